# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exit codes, and the error that ends a command with a message. docs/cli.md documents the codes."""

from __future__ import annotations

ERROR = 1
TASK_FAILED = 2
STATUS_UNKNOWN = 3
UNREACHABLE = 4
USAGE = 64  # EX_USAGE: Click's own 2 would read as "down" or "a task failed"
NOT_CONFIRMED = 77  # EX_NOPERM
SIGNAL_BASE = 128


class CommandError(Exception):
    """A problem that the user can act on. It is printed without a traceback."""

    def __init__(self, message: str, code: int = ERROR) -> None:
        super().__init__(message)
        self.code = code
