# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host remembers of an unfinished rolling operation, so that any controller can resume it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._host import durable

DIRECTORY = Path("/var/lib/holdfast/rollout")


def boot_id() -> str:
    """Return the identifier that the kernel draws at each boot."""
    return Path("/proc/sys/kernel/random/boot_id").read_text(encoding="utf-8").strip()


def read(directory: Path = DIRECTORY) -> dict[str, dict[str, Any]]:
    """Return the entries by operation, such as `reboot` or `restart-redis`.

    An entry has `selection` and `since` (epoch). From the host's turn on it has `healthy`, the services that have to
    be healthy again. `done` tells that the host has rebooted or its member has restarted.
    """
    found = {}
    for path in directory.glob("*.json"):
        with suppress(OSError, ValueError):
            entry = json.loads(path.read_text(encoding="utf-8"))
            found[path.stem] = {**entry, "done": entry.get("done") or entry.get("boot_id") not in (None, boot_id())}
    return found


def write(name: str, entry: Mapping[str, Any], directory: Path = DIRECTORY) -> None:
    """Replace an entry. Raises OSError."""
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    durable.write(directory / f"{name}.json", json.dumps(entry) + "\n")


def update(name: str, **changes: Any) -> None:
    """Change keys of an entry. Raises OSError."""
    write(name, {**read().get(name, {}), **changes})


def remove(name: str, directory: Path = DIRECTORY) -> None:
    """End an operation on this host."""
    (directory / f"{name}.json").unlink(missing_ok=True)
