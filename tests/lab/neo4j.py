# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Neo4j for the lab: the release's libraries from Maven, in the layout of the vendor's archive, in the mirror."""

from __future__ import annotations

import sys
from pathlib import Path

from tests.lab import downloads, maven

#: Maven does not have the two launchers in `bin`.
LAUNCHER = """#!/bin/sh
home=$(dirname "$(dirname "$(readlink -f "$0")")")
exec java -Xmx128m -XX:TieredStopAtLevel=1 -Dbasedir="$home" -cp "$home/lib/*" org.neo4j.server.startup.{} "$@"
"""


def ensure(version: str = "") -> Path:
    """Return the archive of a version, by default the lock file's, and assemble it if necessary. Raises LabError."""

    def fetch(wanted: str, file: Path) -> None:
        scripts = {
            "bin/neo4j": LAUNCHER.format("Neo4jCommand"),
            "bin/neo4j-admin": LAUNCHER.format("Neo4jAdminCommand"),
        }
        maven.assemble(file, "lib", [f"org.neo4j:neo4j:{wanted}"], scripts)

    return downloads.provide("neo4j", fetch, version)


if __name__ == "__main__":
    ensure(sys.argv[1])
