# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put a program that a package registry carries into the mirror, as if its upstream release had been downloaded."""

from __future__ import annotations

import platform
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives, lock, mirror
from tests.lab.site import MIRROR

ARCHITECTURE = elf.host_architecture(platform.machine())


def provide(name: str, fetch: Callable[[str, Path], None], version: str = "") -> Path:
    """Return an artifact's only file. If the mirror lacks it, `fetch` writes that version to the given path."""
    (artifact,) = lock.load(chosen=lambda other, _variable: version if other == name else "").select([name])
    (program,) = artifact.install
    target = mirror.Mirror(MIRROR, ARCHITECTURE, "release", report=lambda _message: None)

    def make(staging: Path) -> dict[str, Any]:
        fetch(artifact.version, staging / program)
        return {"programs": {program: archives.sha256(staging / program)}, "built": None}

    MIRROR.mkdir(parents=True, exist_ok=True)
    target.create_once(target.directory_for(artifact, "build"), make)
    target.fill([artifact])
    return target.directory_for(artifact, "build") / program
