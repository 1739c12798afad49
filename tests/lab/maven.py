# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Libraries from Maven Central, for services whose own archives the lab cannot download."""

from __future__ import annotations

import tarfile
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from tests.lab import machine

DEPENDENCY = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
PROJECT = """<project><modelVersion>4.0.0</modelVersion><groupId>lab</groupId><artifactId>archive</artifactId>
<version>1</version><dependencies>{}</dependencies></project>"""


def assemble(file: Path, directory: str, libraries: Sequence[str], scripts: Mapping[str, str] | None = None) -> None:
    """Write an archive that has `group:name:version` libraries in a directory, and scripts by path. Raises LabError."""
    machine.require({"mvn": "maven"})
    machine.log_progress(f"fetching {libraries[0]} (once per machine)")
    with tempfile.TemporaryDirectory() as work:
        project, home = Path(work, "pom.xml"), Path(work, "release")
        dependencies = "".join(DEPENDENCY.format(*library.split(":")) for library in libraries)
        project.write_text(PROJECT.format(dependencies), encoding="utf-8")
        goal = ["dependency:copy-dependencies", f"-DoutputDirectory={home / directory}"]
        machine.run(["mvn", "-q", "-B", "-C", "-f", str(project), *goal])
        for name, text in (scripts or {}).items():
            (home / name).parent.mkdir(exist_ok=True)
            (home / name).write_text(text, encoding="utf-8")
            (home / name).chmod(0o755)
        with tarfile.open(file, "w:gz", compresslevel=1) as archive:
            archive.add(home, home.name)
