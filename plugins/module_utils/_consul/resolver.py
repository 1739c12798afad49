# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the DNS forwarder for Consul first in /etc/resolv.conf.

The module `consul_resolver` uses this file, and hosts run it as a script whenever /etc/resolv.conf changes. So it
imports only the standard library.
"""

from __future__ import annotations

import sys
from pathlib import Path

FILE = Path("/etc/resolv.conf")
#: The name servers that systemd-resolved uses, the global ones first.
UPSTREAMS = Path("/run/systemd/resolve/resolv.conf")


def is_resolved(file: Path = FILE) -> bool:
    """Return whether the file is a symlink to a systemd-resolved file."""
    return file.is_symlink() and file.resolve().parent.parts[-2:] in (("systemd", "resolve"), ("lib", "systemd"))


def lines(file: Path) -> list[str]:
    """Return the lines of a file; none if it is missing."""
    try:
        return file.read_text(encoding="utf-8", errors="surrogateescape").splitlines()
    except FileNotFoundError:
        return []


def is_first(address: str, file: Path) -> bool:
    """Return whether the address is the first name server of the file."""
    servers = [words[1] for words in map(str.split, lines(file)) if words[:1] == ["nameserver"] and words[1:]]
    return servers[:1] == [address]


def put_first(address: str, file: Path = FILE, *, check: bool = False) -> bool:
    """Make the address the first name server, and return whether the file changed. A symlink is left alone."""
    if file.is_symlink() or is_first(address, file):
        return False
    if not check:
        rest = [line for line in lines(file) if line.split()[:2] != ["nameserver", address]]
        draft = file.with_name(f".{file.name}.holdfast")
        draft.write_text("\n".join([f"nameserver {address}", *rest, ""]), encoding="utf-8", errors="surrogateescape")
        draft.chmod(0o644)
        draft.replace(file)
    return True


def manual_problems(address: str, file: Path = FILE) -> list[str]:
    """Return the problems in the file that only the host's administrator can fix."""
    messages = []
    if any(words[:1] == ["options"] and "rotate" in words for words in map(str.split, lines(file))):
        messages.append(
            f"{file} has `options rotate`, so some lookups of .consul names go to other name servers and fail. "
            "Remove the option"
        )
    if file.is_symlink() and not is_resolved(file) and not is_first(address, file):
        messages.append(
            f"{file} is a symlink to {file.resolve()}, where {address} is not the first name server. Configure this "
            "address in the software that writes the file"
        )
    return messages


def problems(address: str, file: Path = FILE, upstreams: Path = UPSTREAMS) -> list[str]:
    """Return all problems that keep lookups from reaching the address."""
    messages = manual_problems(address, file)
    if is_resolved(file) and not is_first(address, upstreams):
        messages.append(
            f"{address} is not the first global name server of systemd-resolved. Deploy with the tag "
            "consul_names, and move the servers in `DNS=` in resolved.conf to a network interface"
        )
    if not file.is_symlink() and not is_first(address, file):
        messages.append(f"{file} does not begin with `nameserver {address}`. Deploy with the tag consul_names")
    return messages


if __name__ == "__main__":
    put_first(sys.argv[1])
