# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A marker that makes other operations on a service refuse until a resumable operation has finished.

Unlike the cluster lock, it outlives the run. Unlike a held unit, it also applies while the service is running.
"""

from __future__ import annotations

from pathlib import Path

from .._host import durable
from .._host.run import Failed

#: Holds one file per service, with the error message for other operations.
ROOT = Path("/var/lib/holdfast/unfinished")


def mark(service: str, advice: str, root: Path = ROOT) -> None:
    """Make other operations on the service fail with `advice`."""
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    durable.write(root / service, advice)


def clear(service: str, root: Path = ROOT) -> None:
    """Allow other operations again."""
    (root / service).unlink(missing_ok=True)


def is_marked(service: str, root: Path = ROOT) -> bool:
    """Return whether an operation on the service is unfinished."""
    return (root / service).is_file()


def refuse(service: str, root: Path = ROOT) -> None:
    """Raise Failed if an operation on the service is unfinished."""
    if is_marked(service, root):
        raise Failed((root / service).read_text(encoding="utf-8"))
