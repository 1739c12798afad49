# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mirror: a directory of artifacts that are created once per machine and shared by all checkouts and sites.

Each subdirectory `<artifact>-<version>-<architecture>-<key>` holds the files for hosts: one archive of binaries, one
archive per image, and `record.json`, which describes them. The key changes with the lock file entry. Directories are
renamed into place once complete, so a killed build leaves nothing behind except in Go's own cache.

Source builds are lab tooling, imported only when one is requested (docs/decisions/0039-source-builds.md).
"""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
import shutil
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from ...module_utils._artifact import elf
from ...module_utils._host.run import Failed
from .._site.problems import InvalidError, Problem
from . import archives, release
from .lock import ARCHITECTURES, Artifact, Image

RECORD = "record.json"
WORK = ".work"
#: Files that a build writes next to its binaries.
PROVENANCE = ("go.mod", "go.sum", RECORD)
ProgressCallback = Callable[[str], None]


def resolve_directory(named: str | None = None) -> Path:
    """Return the mirror directory: the argument, HOLDFAST_MIRROR, or the user's cache directory."""
    if named:
        return Path(named)
    if configured := os.environ.get("HOLDFAST_MIRROR"):
        return Path(configured).expanduser().absolute()
    if os.geteuid() == 0:
        return Path("/var/cache/holdfast/mirror")
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "holdfast" / "mirror"


@dataclass(frozen=True)
class Mirror:
    """A mirror for one host architecture and one source (release or build). `report` receives progress messages."""

    directory: Path
    architecture: str
    source: str
    report: ProgressCallback = print

    def directory_for(self, artifact: Artifact, kind: str = "files") -> Path:
        """Return an artifact's directory. kind: `files` for the archives, or `build` for their input binaries."""
        stem = f"{artifact.name}-{artifact.version}-{self.architecture}"
        key = artifact.key(kind, self.architecture, self.source)
        return self.directory / f"{stem}{'-programs' if kind == 'build' else ''}-{key}"

    def missing(self, artifacts: Sequence[Artifact]) -> list[str]:
        """Return the names of the artifacts that are available from the source but missing from the mirror.

        :raises InvalidError: a pinned artifact has no pins for this architecture.
        """
        require_pins(artifacts, self.architecture)
        return [
            artifact.name
            for artifact in artifacts
            if self.source in artifact.sources() and _read(self.directory_for(artifact)) is None
        ]

    def unavailable(self, artifacts: Iterable[Artifact]) -> dict[str, Problem]:
        """Return the artifacts that the source cannot provide, by name. Images count as provided if hosts pull them."""
        return {artifact.name: problem for artifact in artifacts if (problem := artifact.lacks(self.source))}

    def fill(self, artifacts: Sequence[Artifact]) -> None:
        """Download or build the missing artifacts. With releases, skip those that upstream publishes only as images.

        :raises InvalidError: the source cannot provide an artifact, or a pin is missing. Nothing was created.
        :raises Failed: a download or build failed, or does not match the lock file.
        """
        if problems := self.unavailable(artifacts):
            raise InvalidError(problems.values())
        require_pins(artifacts, self.architecture)
        self.directory.mkdir(parents=True, exist_ok=True)
        for artifact in artifacts:
            started, title = time.monotonic(), f"{artifact.name} {artifact.version}"
            if self.source not in artifact.sources():
                self.report(f"{title}: upstream publishes only images, which hosts pull")
            elif self.create_once(self.directory_for(artifact), partial(self._create_archives, artifact)):
                self.report(f"{title}: done in {time.monotonic() - started:.1f} s")
            else:
                self.report(f"{title}: already in the mirror")

    def list_downloads(self, artifacts: Iterable[Artifact]) -> list[dict[str, str]]:
        """List a site's downloads for these artifacts as {artifact, version, url, sum}.

        `sum` is `sha256:...` if the lock file or the mirror has the checksum, and otherwise the checksum's source.
        """
        rows = self._release_rows if self.source == "release" else self._build_rows
        return [
            {"artifact": artifact.name, "version": artifact.version, "url": url, "sum": text}
            for artifact in artifacts
            for url, text in rows(artifact)
        ]

    def _release_rows(self, artifact: Artifact) -> Iterator[tuple[str, str]]:
        for download in release.downloads(artifact, self.architecture):
            yield download.url, f"sha256:{download.sha256}" if download.sha256 else download.checksum
        for image in artifact.images:
            yield image.reference, artifact.pin(image.reference) or image.digest or "not pinned"

    def _build_rows(self, artifact: Artifact) -> Iterator[tuple[str, str]]:
        if artifact.build is None or artifact.pins is not None:
            return
        record = _read(self.directory_for(artifact))
        expected = artifact.build.sha256.get(self.architecture) or (
            combined_checksum(record["programs"]) if record else ""
        )
        built = f"built sha256:{expected}" if expected else "not built yet"
        for name, version in artifact.build.modules.items():
            yield f"go module {name}@{artifact.expand(version)}", f"checksum database; {built}"
        for package in artifact.build.local_packages():
            yield f"this collection and the dependencies in {package}/go.mod", f"checksum database; {built}"
        for image in artifact.images:
            newest = dict.fromkeys(image.packages, "newest")
            packages = record["images"][image.name]["packages"] if record else newest
            for name, version in packages.items():
                yield f"debian package {name}={version}", "apt's signed indexes"

    def create_once(self, target: Path, make: Callable[[Path], Mapping[str, Any]]) -> bool:
        """Create a directory unless it exists. Of several concurrent runs, one creates it and the others wait."""
        if _read(target) is not None:
            return False
        with self._locked(target):
            if _read(target) is not None:
                return False
            for leftover in self.directory.glob(f".{target.name}.*"):
                if leftover.is_dir():
                    shutil.rmtree(leftover)  # left behind by a killed run: a live run would hold the lock
            staging = Path(tempfile.mkdtemp(dir=self.directory, prefix=f".{target.name}."))
            try:
                record = make(staging)
                (staging / RECORD).write_text(json.dumps(record, indent=1, sort_keys=True) + "\n", encoding="utf-8")
                staging.chmod(0o755)
                for file in staging.iterdir():
                    with file.open("rb") as handle:
                        os.fsync(handle.fileno())
                staging.replace(target)
            except BaseException:
                shutil.rmtree(staging, ignore_errors=True)
                raise
        return True

    @contextmanager
    def _locked(self, target: Path) -> Iterator[None]:
        """Lock one mirror subdirectory. The lock is released when the process exits."""
        with (self.directory / f".{target.name}.lock").open("w") as handle:
            try:
                fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                self.report(f"waiting for another run to finish creating {target.name}")
                fcntl.flock(handle, fcntl.LOCK_EX)
            yield

    def _create_archives(self, artifact: Artifact, staging: Path) -> dict[str, Any]:
        """Create an artifact's archives for hosts."""
        binaries = self.directory_for(artifact, "build")
        self.create_once(binaries, partial(self._create_binaries, artifact))
        record = {
            "name": artifact.name,
            "version": artifact.version,
            "architecture": self.architecture,
            "source": self.source,
            **require_record(binaries),
            "archive": None,
            "images": {},
        }
        if artifact.install:
            archive = staging / f"{artifact.name}.tar"
            archives.archive({program: binaries / program for program in artifact.install}, archive)
            record["archive"] = {
                **file_metadata(archive),
                "programs": list(artifact.install),
                "directory": artifact.directory,
            }
        if self.source == "build":
            from ansible_collections.holdfast.platform.tools.source_builds import assemble  # noqa: PLC0415

            record["images"] = assemble.images(self, artifact, binaries, staging)
        return record

    def _create_binaries(self, artifact: Artifact, staging: Path) -> dict[str, Any]:
        """Download or build an artifact's binaries, and verify their checksums and architecture."""
        work, title, built = staging / WORK, f"{artifact.name} {artifact.version}", None
        work.mkdir()
        if self.source == "release":
            self.report(f"{title}: downloading the upstream release")
            release.fetch(artifact, self.architecture, work, staging)
        else:
            from ansible_collections.holdfast.platform.tools.source_builds import go  # noqa: PLC0415

            built = go.check_toolchain(artifact.go)
            self.report(f"{title}: building with {built}")
            go.build(artifact, self.architecture, work, staging)
        shutil.rmtree(work)
        binaries = {
            file.name: archives.sha256(file) for file in sorted(staging.iterdir()) if file.name not in PROVENANCE
        }
        for name in elf.binaries(binaries):
            actual = elf.architecture(staging / name)
            if actual != self.architecture:
                raise Failed(f"{artifact.name}: {staging / name} is built for {actual}, expected {self.architecture}")
        expected = artifact.build.sha256.get(self.architecture) if artifact.build and built else None
        if expected and expected != combined_checksum(binaries):
            raise Failed(
                f"{artifact.name}: the binaries built with {built} have checksum {combined_checksum(binaries)}, "
                f"but the lock file expects {expected}: the sources differ from the pinned ones, or the lock file's "
                "checksum is for another version"
            )
        return {"programs": binaries, "built": built}


def require_pins(artifacts: Iterable[Artifact], architecture: str) -> None:
    """Raise InvalidError if a pinned artifact has no pins for an architecture."""
    if problems := [problem for artifact in artifacts if (problem := artifact.missing_pin(architecture))]:
        raise InvalidError(problems)


def unverified(directory: Path, artifact: Artifact) -> Problem | None:
    """Return the problem of a mirror that has a pinned artifact's version, but not the files that the pins specify."""
    if artifact.pins is None or any(
        _read(Mirror(directory, architecture, "release").directory_for(artifact)) for architecture in ARCHITECTURES
    ):
        return None
    records = [_read(path) or {} for path in directory.glob(f"{artifact.name}-{artifact.version}-*/")]
    sources = {record["source"] for record in records if record.get("version") == artifact.version}
    if not sources:
        return None
    held = "a download that these pins did not verify" if "release" in sources else "a source build"
    reason = f"pins the release, but the mirror has {artifact.name} {artifact.version} only as {held}"
    fix = f"run `holdfast mirror {artifact.name}`, or playbooks/mirror.yml with mirror_names={artifact.name}"
    return Problem(artifact.file, f"pins.{artifact.name}", None, reason, fix)


def offers(directory: Path, artifacts: Iterable[Artifact], url: str) -> tuple[list[dict[str, Any]], dict[str, Path]]:
    """Return the artifact payload for hosts (module_utils/_artifact/versions.py) and the mirror's files by checksum.

    `url` is where the mirror is served. Without it, the controller uploads the files.
    :raises InvalidError: an artifact has no binaries for hosts, or the mirror's files do not match its pins.
    """
    payload, files = [], {}
    for artifact in artifacts:
        if not artifact.install:
            reason = "has no binaries to install on hosts"
            raise InvalidError([Problem("artifact", "names", artifact.name, reason, "it provides only images")])
        if problem := unverified(directory, artifact):
            raise InvalidError([problem])
        by_architecture: dict[str, list[dict[str, Any]]] = {}
        for architecture in ARCHITECTURES:
            candidates = by_architecture.setdefault(architecture, [])
            for source in artifact.sources():
                offer: dict[str, Any] = {"key": artifact.key("install", architecture, source)}
                entry_dir = Mirror(directory, architecture, source).directory_for(artifact)
                record = _read(entry_dir)
                if record is not None:
                    archive = record["archive"]
                    files[archive["sha256"]] = entry_dir / archive["file"]
                    offer |= {"sha256": archive["sha256"], "size": archive["size"]}
                    offer["url"] = f"{url.rstrip('/')}/{entry_dir.name}/{archive['file']}" if url else ""
                    if artifact.pins is not None:
                        offer["checksums"] = record["programs"]
                candidates.append(offer)
        metadata = {"name": artifact.name, "version": artifact.version, "binaries": list(artifact.install)}
        payload.append({**metadata, "directory": artifact.directory, "offers": by_architecture})
    return payload, files


def images(
    directory: Path, selected: Iterable[tuple[Artifact, Image]], url: str
) -> tuple[list[dict[str, Any]], dict[str, Path]]:
    """Return the image payload for hosts (module_utils/_artifact/images.py) and the mirror's archives by checksum.

    An image has an offer only for the architectures that have an archive in the mirror. A pinned image has none:
    the archives are source builds. The reference is that of the archive, because a modified image has its own.
    """
    payload, files = [], {}
    for artifact, image in selected:
        by_architecture, reference = {}, image.reference
        for architecture in ARCHITECTURES if "build" in artifact.sources() else ():
            entry_dir = Mirror(directory, architecture, "build").directory_for(artifact)
            record = _read(entry_dir)
            if record is None:
                continue
            image_record = record["images"][image.name]
            files[image_record["sha256"]] = entry_dir / image_record["file"]
            offer = {name: image_record[name] for name in ("id", "sha256", "size")}
            offer["url"] = f"{url.rstrip('/')}/{entry_dir.name}/{image_record['file']}" if url else ""
            by_architecture[architecture], reference = offer, image_record["reference"]
        digest = artifact.pin(image.reference) or image.digest
        metadata = {"name": image.name, "reference": reference, "digest": digest}
        payload.append({**metadata, "offers": by_architecture})
    return payload, files


def combined_checksum(binaries: Mapping[str, str]) -> str:
    """Return the combined checksum of several binaries: the SHA-256 of their sha256sum output, sorted by name."""
    text = "".join(f"{binaries[name]}  {name}\n" for name in sorted(binaries))
    return hashlib.sha256(text.encode()).hexdigest()


def _read(directory: Path) -> dict[str, Any] | None:
    try:
        record: dict[str, Any] = json.loads((directory / RECORD).read_text(encoding="utf-8"))
    except FileNotFoundError:
        return None
    return record


def require_record(directory: Path) -> dict[str, Any]:
    """Return the record of a mirror subdirectory. Raises Failed if it has none."""
    record = _read(directory)
    if record is None:
        raise Failed(f"{directory}: was deleted while in use; rerun the command")
    return record


def file_metadata(file: Path) -> dict[str, Any]:
    """Describe an archive for a record."""
    return {"file": file.name, "sha256": archives.sha256(file), "size": file.stat().st_size}
