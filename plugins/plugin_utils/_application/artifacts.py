# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get an application's artifact onto the controller, and check its checksum."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any

from ...module_utils._host.run import Failed
from .._artifacts import web
from .._artifacts.archives import sha256
from .._artifacts.release import parse_checksum
from .._site.problems import InvalidError, Problem, schema_problems


@contextmanager
def _open(source: str) -> Iterator[IO[bytes]]:
    if source.startswith("https://"):
        with web.get(source) as response:
            yield response
        return
    try:
        with Path(source).open("rb") as file:
            yield file
    except OSError as error:
        raise Failed(f"{source}: {error.strerror}") from error


def read_small(source: str) -> bytes:
    """Return a checksum or signature file. Raises Failed."""
    with _open(source) as file:
        return file.read(web.LIMIT)


def resolve(application: Mapping[str, Any], given: Mapping[str, Any]) -> dict[str, str]:
    """Complete a release's `version`, `sha256` and `source`. Raises InvalidError or Failed."""
    version = given.get("version", "")
    declared = application.get("sha256") if version == application["version"] and not given.get("source") else ""
    checksum = given.get("sha256") or declared
    document = {"version": version, "artifact": given.get("source") or application["artifact"]}
    if problems := schema_problems(document | ({"sha256": checksum} if checksum else {}), "application", ""):
        fixes = {"version": "use letters, digits and . _ + -, as a string"}
        raise InvalidError(
            Problem("the command line", f"release_{one.key}", one.value, one.reason, fixes.get(one.key, one.fix))
            for one in problems
        )
    source = str(document["artifact"]).replace("{version}", version)
    if not source.startswith("https://"):
        source = os.path.normpath(Path(application["file"]).parents[1] / Path(source).expanduser())
    if not checksum:
        try:
            checksum = parse_checksum(read_small(f"{source}.sha256").decode("utf-8-sig", "replace"), file_name(source))
        except Failed as error:
            raise Failed(f"no checksum for {source}: {error}. Add --sha256, or publish that file") from error
    return {"version": str(version), "sha256": str(checksum).lower(), "source": source}


def file_name(source: str) -> str:
    """Return the last part of a URL or path."""
    return source.rpartition("/")[2]


def fetch(release: Mapping[str, str], cache: Path) -> Path:
    """Return a release's artifact in the cache, where it stays for new hosts. Raises Failed."""
    file = cache / release["sha256"]
    if file.is_file() and sha256(file) == release["sha256"]:
        return file
    cache.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache) as directory:
        download = Path(directory, "download")
        with _open(release["source"]) as source, download.open("wb") as target:
            shutil.copyfileobj(source, target)
        if (actual := sha256(download)) != release["sha256"]:
            raise Failed(f"{release['source']}: has the checksum {actual}, but {release['sha256']} is expected")
        download.replace(file)
    return file
