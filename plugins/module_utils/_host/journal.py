# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last log lines of a unit, for error messages that explain why it failed."""

from __future__ import annotations

from contextlib import suppress

from .run import Failed, run


def last_log_lines(unit: str, lines: int = 12, invocation: str = "") -> str:
    """Return the last log lines of a unit, or of one invocation of it."""
    # journald reads process output asynchronously, so the lines of a process that just exited may still be missing.
    with suppress(Failed):
        run(["journalctl", "--sync"], check=False, timeout=20)
    select = [f"_SYSTEMD_INVOCATION_ID={invocation}"] if invocation else ["-u", unit]
    return run(["journalctl", "--no-pager", "-q", "-o", "cat", "-n", str(lines), *select], check=False).out.strip()
