# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect SSH jump hosts from ssh arguments and from the effective ssh configuration."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor

# ssh(1): -J; ssh_config(5): ProxyJump and ProxyCommand.
_PROXY = re.compile(r"(?:^|\s)-J|proxy(?:jump|command)", re.IGNORECASE)


def candidate_hosts(text: str) -> set[str]:
    """Return every word in ssh arguments or a setting that could be a jump host, if the text configures a proxy.

    A ProxyCommand can be any command, so it is not parsed. The caller matches the words against the site's hosts.
    """
    if not _PROXY.search(text):
        return set()
    words = re.split(r"[\s,=/'\"]+", re.sub(r"(^|\s)-J", " ", text))
    hosts = (re.sub(r":\d+$", "", word.rpartition("@")[2]).strip("[]") for word in words)
    return {host for host in hosts if re.fullmatch(r"[\w.:][\w.:-]*", host)}


def resolve_hops(connections: Iterable[Sequence[str]], ask: Callable[[Sequence[str]], str]) -> set[str]:
    """Return the names and addresses that the connections pass through, including chained jump hosts.

    connections: ssh command lines, with the destination last. ask: returns the `ssh -G` output for a command line.
    """
    hops: set[str] = set()
    pending = list(connections)
    with ThreadPoolExecutor(8) as pool:
        while pending:
            lines = [line for output in pool.map(ask, pending) for line in output.splitlines()]
            new = {host for line in lines for host in candidate_hosts(line)} - hops
            if hops:  # a jump host name may be an alias in the ssh configuration
                new |= {line.split()[1] for line in lines if line.startswith("hostname ")} - hops
            hops |= new
            pending = [["ssh", host] for host in new]
    return hops


def effective_config(argv: Sequence[str]) -> str:
    """Return the effective ssh configuration for a command line, without connecting."""
    return subprocess.run([*argv[:-1], "-G", argv[-1]], capture_output=True, text=True, check=False).stdout
