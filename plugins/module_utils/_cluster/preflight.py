# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks: run all checks before anything is stopped, and report all problems at once."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterable
from pathlib import Path

from .._host.run import Failed


class PreflightError(Failed):
    """A preflight check failed; nothing was changed. `reasons` lists all problems."""

    def __init__(self, operation: str, reasons: list[str]) -> None:
        """Build the message from the operation (`restore of redis`) and the reasons why it cannot run."""
        super().__init__(f"{operation}: nothing was changed, because {'; and '.join(reasons)}")
        self.reasons = reasons


def require(operation: str, *checks: Callable[[], Iterable[str]]) -> None:
    """Run all checks, each of which returns its problems. An error in a check counts as a problem.

    Raises PreflightError with all problems.
    """
    reasons: list[str] = []
    for check in checks:
        try:
            reasons += check()
        except Failed as error:
            reasons.append(str(error))
    if reasons:
        raise PreflightError(operation, reasons)


def check_free_space(directory: Path, needed: int) -> list[str]:
    """Return a problem if `needed` bytes do not fit in a directory, which need not exist yet."""
    existing = next(path for path in (directory, *directory.parents) if path.exists())
    free = shutil.disk_usage(existing).free
    if free >= needed:
        return []
    return [f"{directory} needs {needed // 2**20 + 1} MiB, but {existing} has {free // 2**20} MiB free"]
