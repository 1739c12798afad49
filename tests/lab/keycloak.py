# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keycloak for the lab: upstream's release archive, which Maven also publishes, placed in the mirror as a download."""

from __future__ import annotations

import platform
import sys
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives, lock, mirror
from tests.lab import machine
from tests.lab.site import MIRROR

ARCHIVE = "keycloak.tar.gz"


def ensure(version: str = "") -> Path:
    """Return the archive of a version, by default the lock file's, and fetch it if necessary. Raises LabError."""
    (artifact,) = lock.load(chosen=lambda name, _variable: version if name == "keycloak" else "").select(["keycloak"])
    target = mirror.Mirror(MIRROR, elf.host_architecture(platform.machine()), "release", report=lambda _message: None)

    def fetch(staging: Path) -> dict[str, Any]:
        machine.require({"mvn": "maven"})
        machine.log_progress(f"fetching Keycloak {artifact.version} (once per machine)")
        coordinates = f"org.keycloak:keycloak-quarkus-dist:{artifact.version}:tar.gz"
        machine.run(
            ["mvn", "-q", "-B", "-C", "dependency:copy", f"-Dartifact={coordinates}", f"-DoutputDirectory={staging}"]
        )
        next(staging.glob("*.tar.gz")).rename(staging / ARCHIVE)
        return {"programs": {ARCHIVE: archives.sha256(staging / ARCHIVE)}, "built": None}

    MIRROR.mkdir(parents=True, exist_ok=True)
    target.create_once(target.directory_for(artifact, "build"), fetch)
    target.fill([artifact])
    return target.directory_for(artifact, "build") / ARCHIVE


if __name__ == "__main__":
    for argument in sys.argv[1:]:
        ensure(argument)
