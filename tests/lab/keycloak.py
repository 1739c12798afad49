# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keycloak for the lab: upstream's release archive, which Maven also publishes, placed in the mirror as a download."""

from __future__ import annotations

import sys
from pathlib import Path

from tests.lab import downloads, machine


def ensure(version: str = "") -> Path:
    """Return the archive of a version, by default the lock file's, and fetch it if necessary. Raises LabError."""

    def fetch(wanted: str, file: Path) -> None:
        machine.require({"mvn": "maven"})
        machine.log_progress(f"fetching Keycloak {wanted} (once per machine)")
        artifact = f"-Dartifact=org.keycloak:keycloak-quarkus-dist:{wanted}:tar.gz"
        machine.run(["mvn", "-q", "-B", "-C", "dependency:copy", artifact, f"-DoutputDirectory={file.parent}"])
        next(file.parent.glob("*.tar.gz")).rename(file)

    return downloads.provide("keycloak", fetch, version)


if __name__ == "__main__":
    for argument in sys.argv[1:]:
        ensure(argument)
