# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host's journal of unfinished rolling operations, which allows any controller to resume them."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._host import durable

DIRECTORY = Path("/var/lib/holdfast/rollout")


def boot_id() -> str:
    """Return the random ID that the kernel generates at each boot."""
    return Path("/proc/sys/kernel/random/boot_id").read_text(encoding="utf-8").strip()


def read(directory: Path = DIRECTORY) -> dict[str, dict[str, Any]]:
    """Return the entries by operation, such as `reboot` or `restart-redis`.

    An entry has `selection` and `since` (epoch). Once the host's turn starts it also has `healthy`, the services that
    must become healthy again. `done` means that the host has rebooted or its member has restarted.
    """
    entries = {}
    for path in directory.glob("*.json"):
        with suppress(OSError, ValueError):
            entry = json.loads(path.read_text(encoding="utf-8"))
            entries[path.stem] = {**entry, "done": entry.get("done") or entry.get("boot_id") not in (None, boot_id())}
    return entries


def write(name: str, entry: Mapping[str, Any], directory: Path = DIRECTORY) -> None:
    """Replace an entry. Raises OSError."""
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    durable.write(directory / f"{name}.json", json.dumps(entry) + "\n")


def update(name: str, **changes: Any) -> None:
    """Change keys of an entry. Raises OSError."""
    write(name, {**read().get(name, {}), **changes})


def remove(name: str, directory: Path = DIRECTORY) -> None:
    """Remove an operation's entry from this host's journal."""
    (directory / f"{name}.json").unlink(missing_ok=True)
