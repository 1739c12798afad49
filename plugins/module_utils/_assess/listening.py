# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Listening processes on a host and their systemd units."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

from .._host.run import run

USER = re.compile(r'\("([^"]+)",pid=(\d+)')
UNIT = re.compile(r"/([^/\n]+\.(?:service|scope))(?=[/\n]|$)")


def read() -> list[dict[str, Any]]:
    """List the listening sockets. Requires root to see the process names of other users. Raises Failed."""
    return parse(run(["ss", "-Hltunp"], timeout=30).out, unit_of)


def parse(text: str, unit: Callable[[str], str]) -> list[dict[str, Any]]:
    """Return a unique {protocol, address, port, program, unit} for each line of `ss -Hltunp` that has a process.

    Sockets without a process belong to the kernel, or to a network namespace that encloses this host. unit: returns the
    unit for a PID.
    """
    listeners = []
    for line in text.splitlines():
        protocol, _, _, _, local, *_ = line.split()
        address, _, port = local.rpartition(":")
        for program, process in USER.findall(line)[:1]:
            listener = {
                "protocol": protocol,
                "address": address.partition("%")[0].strip("[]"),
                "port": int(port),
                "program": program,
                "unit": unit(process),
            }
            if listener not in listeners:
                listeners.append(listener)
    return listeners


def unit_of(process: str) -> str:
    """Return the innermost systemd unit of a process, or an empty string if it has none or has exited."""
    try:
        cgroups = Path(f"/proc/{process}/cgroup").read_text(encoding="utf-8")
    except OSError:
        return ""
    return next(iter(UNIT.findall(cgroups)[::-1]), "")
