# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Identify a run for messages and locks, and check whether a local run is still alive."""

from __future__ import annotations

import getpass
import multiprocessing
import os
import re
import socket
from pathlib import Path


def name() -> str:
    """Return the run's identity, such as `alice@laptop, process 4711`. It is the same for all hosts and tasks."""
    # Ansible runs each task in a child process of the run.
    parent = multiprocessing.parent_process()
    return f"{getpass.getuser()}@{socket.gethostname()}, process {parent.pid if parent else os.getpid()}"


def has_exited(controller: str) -> bool:
    """Return whether a run is known to have exited: it ran on this machine, and its process no longer exists.

    A reused PID does not count as the run, because a run has `ansible` in its command line.
    """
    match = re.fullmatch(rf".*@{re.escape(socket.gethostname())}, process (\d+)", controller)
    if match is None:
        return False
    try:
        return b"ansible" not in Path("/proc", match[1], "cmdline").read_bytes()
    except OSError:
        return True
