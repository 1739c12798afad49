# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka for the lab: the release's libraries from Maven, in the layout of Apache's archive, placed in the mirror."""

from __future__ import annotations

import sys
from pathlib import Path

from tests.lab import downloads, maven

#: Apache's archive has these logging bridges, which the libraries do not declare.
LOGGING = [f"org.apache.logging.log4j:{name}:2.25.5" for name in ("log4j-slf4j-impl", "log4j-1.2-api")]
#: The only version for which labs can get MirrorMaker.
WITH_MIRROR_MAKER = "4.3.2"


def ensure(version: str = "") -> Path:
    """Return the archive of a version, by default the lock file's, and assemble it if necessary. Raises LabError."""

    def fetch(wanted: str, file: Path) -> None:
        names = ["kafka_2.13", "kafka-tools", *(["connect-mirror"] if wanted == WITH_MIRROR_MAKER else [])]
        maven.assemble(file, "libs", [*(f"org.apache.kafka:{name}:{wanted}" for name in names), *LOGGING])

    return downloads.provide("kafka", fetch, version)


if __name__ == "__main__":
    ensure(sys.argv[1])
