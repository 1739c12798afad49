# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access to a host: the SSH client address, the login user, and the source addresses for outbound connections."""

from __future__ import annotations

import contextlib
import os
import pwd
import socket
from collections.abc import Iterable
from pathlib import Path

#: The discard port. Connecting a UDP socket looks up the route without sending anything.
PORT = 9


def ssh_client_address() -> str:
    """Return the client address of the run's SSH connection, or an empty string if the run does not use SSH.

    sudo removes SSH_CONNECTION from the environment, so the variable is read from the ancestor processes.
    """
    process = os.getpid()
    while process > 1:
        try:
            environment = Path(f"/proc/{process}/environ").read_bytes().split(b"\0")
            status = Path(f"/proc/{process}/stat").read_text(encoding="utf-8", errors="replace")
        except OSError:
            break
        for entry in environment:
            if entry.startswith(b"SSH_CONNECTION="):
                return entry.partition(b"=")[2].decode().partition(" ")[0]
        process = int(status.rpartition(")")[2].split()[1])
    return ""


def user() -> str:
    """Return the login user, before sudo."""
    return os.environ.get("SUDO_USER") or pwd.getpwuid(os.getuid()).pw_name


def has_keys(name: str) -> bool:
    """Return whether a user has authorized keys in a location that sshd still reads after the deployment."""
    with contextlib.suppress(KeyError, OSError):
        files = [Path(pwd.getpwnam(name).pw_dir, ".ssh/authorized_keys"), Path("/etc/ssh/authorized_keys", name)]
        return any(file.is_file() and file.stat().st_size for file in files)
    return False


def source_addresses(peers: Iterable[str]) -> dict[str, str]:
    """Return {peer address: local source address}. The source address is empty if there is no route."""
    sources = {}
    for peer in peers:
        with socket.socket(socket.AF_INET6 if ":" in peer else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            try:
                probe.connect((peer, PORT))
                sources[peer] = probe.getsockname()[0]
            except OSError:
                sources[peer] = ""
    return sources
