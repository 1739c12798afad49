# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka for the lab: the release's libraries from Maven, in the layout of Apache's archive, placed in the mirror."""

from __future__ import annotations

import sys
import tarfile
import tempfile
from pathlib import Path

from tests.lab import downloads, machine

#: Apache's archive has these logging bridges, which the libraries do not declare.
LOGGING = [("org.apache.logging.log4j", name, "2.25.5") for name in ("log4j-slf4j-impl", "log4j-1.2-api")]
DEPENDENCY = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
PROJECT = """<project><modelVersion>4.0.0</modelVersion><groupId>lab</groupId><artifactId>kafka</artifactId>
<version>1</version><dependencies>{}</dependencies></project>"""


def ensure(version: str = "") -> Path:
    """Return the archive of a version, by default the lock file's, and assemble it if necessary. Raises LabError."""

    def fetch(wanted: str, file: Path) -> None:
        machine.require({"mvn": "maven"})
        machine.log_progress(f"fetching Kafka {wanted} (once per machine)")
        libraries = [("org.apache.kafka", name, wanted) for name in ("kafka_2.13", "kafka-tools")] + LOGGING
        with tempfile.TemporaryDirectory() as work:
            project, home = Path(work, "pom.xml"), Path(work, f"kafka_2.13-{wanted}")
            project.write_text(PROJECT.format("".join(DEPENDENCY.format(*one) for one in libraries)), encoding="utf-8")
            goal = ["dependency:copy-dependencies", f"-DoutputDirectory={home}/libs"]
            machine.run(["mvn", "-q", "-B", "-C", "-f", str(project), *goal])
            with tarfile.open(file, "w:gz", compresslevel=1) as archive:
                archive.add(home, home.name)

    return downloads.provide("kafka", fetch, version)


if __name__ == "__main__":
    ensure(sys.argv[1])
