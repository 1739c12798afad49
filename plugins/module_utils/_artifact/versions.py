# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Artifacts on a host: one directory per version, and a symlink that selects the active version.

    /opt/holdfast/artifacts/<name>/<version>-<key>/<program>, record.json
    /opt/holdfast/artifacts/<name>/current -> <version>-<key>
    /usr/local/bin/<program> -> /opt/holdfast/artifacts/<name>/current/<program>

An archive that is unpacked becomes the directory `current` beside it, which is linked like a program.

A version directory is renamed into place once all of its binaries are unpacked and verified. A second rename activates
it. No active version changes until all artifacts of a call are on the host.
"""

from __future__ import annotations

import fcntl
import hashlib
import json
import os
import shutil
import tarfile
import tempfile
import urllib.error
import urllib.request
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Any

from .._host import directories, durable
from .._host.run import Failed
from . import elf, tree

ROOT = Path("/opt/holdfast/artifacts")
RECORD = "record.json"
TIMEOUT = 60
"""Read timeout for mirror downloads, in seconds."""
_OPENER = urllib.request.build_opener()
CHUNK = 1 << 20


@dataclass(frozen=True)
class Offer:
    """An artifact's archive in the mirror. If sha256 is empty there is none, and only a local version is usable.

    checksums: the SHA-256 of each binary, if the artifact is pinned.
    """

    key: str
    sha256: str = ""
    size: int = 0
    url: str = ""
    checksums: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ArtifactSpec:
    """An artifact version to activate. `offers` are keyed by architecture, with the preferred offer first."""

    name: str
    version: str
    binaries: Sequence[str]
    directory: Path
    offers: Mapping[str, Sequence[Offer]]
    unpack: bool = False

    @property
    def links(self) -> list[str]:
        """The names of the symlinks in `directory`."""
        return [*self.binaries, *([tree.NAME] if self.unpack else [])]

    @classmethod
    def from_payload(cls, entry: Mapping[str, Any], *, unpack: bool = False) -> ArtifactSpec:
        """Parse an entry of the controller's payload."""
        offers = {name: [Offer(**offer) for offer in candidates] for name, candidates in entry["offers"].items()}
        directory = Path(entry["directory"])
        return cls(entry["name"], entry["version"], entry["binaries"], directory, offers, unpack)


@dataclass(frozen=True)
class Step:
    """The planned changes for one artifact. `before` is the active version, or empty."""

    wanted: ArtifactSpec
    target: Path
    offer: Offer
    fetch: bool
    before: str
    link: Sequence[str]
    unlink: Sequence[Path]

    @property
    def changed(self) -> bool:
        return bool(self.fetch or self.before != self.target.name or self.link or self.unlink)


class Host:
    """The artifacts on this host. `files` maps checksums to the archives that the controller uploaded."""

    def __init__(self, machine: str, files: Mapping[str, str], root: Path = ROOT) -> None:
        self.architecture, self.files, self.root = elf.host_architecture(machine), files, root

    # -- planning ------------------------------------------------------------------------------------------------------
    def held(self, wanted: Sequence[ArtifactSpec], hold: Mapping[str, str]) -> dict[str, str]:
        """Return the artifacts that are held at a version other than the requested one, with that version.

        hold: per artifact, a file whose existence freezes the version. An artifact that is not installed is never held,
        nor is one whose binaries already have the pinned checksums.
        """
        versions = {}
        for spec in wanted:
            active = self._active_version(spec.name)
            offers = spec.offers.get(self.architecture, [])
            requested = [f"{spec.version}-{offer.key}" for offer in offers]
            if not active or active in requested or spec.name not in hold or not Path(hold[spec.name]).exists():
                continue
            binaries = _recorded_binaries(self.root / spec.name / active)
            installed = {name: metadata["sha256"] for name, metadata in binaries.items()}
            if not installed or installed not in [offer.checksums for offer in offers]:
                versions[spec.name] = active.rpartition("-")[0]
        return versions

    def _active_version(self, name: str) -> str:
        """Return the active version with its key, or an empty string if there is none."""
        current = self.root / name / "current"
        return current.readlink().name if current.is_symlink() else ""

    def plan(self, wanted: Sequence[ArtifactSpec]) -> list[Step]:
        """Plan the changes without making any.

        :raises Failed: an artifact is unavailable for this host, or an unmanaged file occupies a symlink's path.
        """
        steps = [self._step(spec) for spec in wanted]
        problems = [problem for step in steps for problem in self._conflicts(step)]
        if problems:
            raise Failed("; ".join(problems))
        return steps

    def _step(self, wanted: ArtifactSpec) -> Step:
        offers = wanted.offers.get(self.architecture, [])
        artifact_dir = self.root / wanted.name
        places = [(artifact_dir / f"{wanted.version}-{offer.key}", offer) for offer in offers]
        local = [(version_dir, offer) for version_dir, offer in places if self._is_complete(version_dir, wanted)]
        usable = local or [(version_dir, offer) for version_dir, offer in places if offer.sha256]
        if not usable:
            available = sorted(
                name for name, candidates in wanted.offers.items() if any(offer.sha256 for offer in candidates)
            )
            raise Failed(
                f"{wanted.name} {wanted.version} for {self.architecture}: the mirror has "
                f"{f'an archive for {available[0]} only' if available else 'no archive'}; fill the mirror "
                f"(playbooks/mirror.yml with mirror_architecture={self.architecture}, "
                f"or `holdfast mirror {wanted.name}`)"
            )
        target, offer = usable[0]
        before = self._active_version(wanted.name)
        old = _recorded_binaries(artifact_dir / before) if before else {}
        return Step(
            wanted=wanted,
            target=target,
            offer=offer,
            fetch=not local,
            before=before,
            link=[name for name in wanted.links if not self._is_managed_link(wanted, wanted.directory / name)],
            unlink=[
                wanted.directory / name
                for name in old
                if name not in wanted.binaries and self._is_managed_link(wanted, wanted.directory / name)
            ],
        )

    def _link(self, wanted: ArtifactSpec, program: str) -> Path:
        return self.root / wanted.name / "current" / program

    def _is_managed_link(self, wanted: ArtifactSpec, path: Path) -> bool:
        return path.is_symlink() and path.readlink() == self._link(wanted, path.name)

    def _conflicts(self, step: Step) -> Iterator[str]:
        for name in step.link:
            path = step.wanted.directory / name
            if path.is_symlink() and str(path.readlink()).startswith(f"{self.root}/"):
                continue  # belongs to another artifact or to an older layout
            if path.is_symlink() or path.exists():
                yield (
                    f"{path}: exists and is not managed by Holdfast, so {step.wanted.name} was not installed; "
                    "remove the file first"
                )

    def _is_complete(self, place: Path, wanted: ArtifactSpec) -> bool:
        """Return whether a version exists and its binaries have the recorded sizes. Checksums would take seconds."""
        binaries = _recorded_binaries(place)
        if wanted.unpack and not (place / tree.NAME).is_dir():
            return False
        try:
            return set(binaries) == set(wanted.binaries) and all(
                (place / name).stat().st_size == metadata["size"] for name, metadata in binaries.items()
            )
        except OSError:
            return False

    # -- applying ------------------------------------------------------------------------------------------------------
    def fetch(self, steps: Sequence[Step]) -> None:
        """Download the missing versions without activating them.

        :raises Failed: a download or its verification failed.
        """
        with self._locked():
            self._download_all(steps)

    def apply(self, steps: Sequence[Step], keep: int) -> None:
        """Download the missing versions, activate them, and keep only the `keep` most recently active versions.

        :raises Failed: a download or its verification failed. The active versions are unchanged.
        """
        with self._locked():
            self._download_all(steps)
            for step in steps:
                self._activate(step)
                self._prune(step, keep)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        directories.make_public(self.root)  # not all binaries run as root
        with (self.root / ".lock").open("w") as handle:
            fcntl.flock(handle, fcntl.LOCK_EX)
            yield

    def _download_all(self, steps: Sequence[Step]) -> None:
        for step in steps:
            if step.fetch:
                self._download(step)

    def _download(self, step: Step) -> None:
        artifact_dir = step.target.parent
        directories.make_public(artifact_dir)
        for leftover in artifact_dir.glob(".new-*"):
            shutil.rmtree(leftover)  # left behind by a killed run
        staging = Path(tempfile.mkdtemp(dir=artifact_dir, prefix=".new-"))
        try:
            title = f"{step.wanted.name} {step.wanted.version}"
            location = self.files.get(step.offer.sha256) or step.offer.url
            try:
                with open_archive(location) as source:
                    binaries, actual = _unpack(source, staging)
            except (OSError, tarfile.TarError, EOFError) as error:
                raise Failed(f"{title}: {location}: {error}") from error
            if actual != step.offer.sha256:
                raise Failed(f"{title}: {location} is corrupt: its checksum is {actual}, expected {step.offer.sha256}")
            self._verify_binaries(title, location, staging, binaries, step.wanted)
            record = {"name": step.wanted.name, "version": step.wanted.version, "programs": binaries}
            (staging / RECORD).write_text(json.dumps(record, sort_keys=True), encoding="utf-8")
            for file in staging.iterdir():
                with file.open("rb") as handle:
                    os.fsync(handle.fileno())
            if step.wanted.unpack:
                tree.unpack(staging / step.wanted.binaries[0])
            staging.chmod(0o755)
            if step.target.exists():  # but is incomplete
                step.target.replace(staging.with_name(f"{staging.name}-damaged"))
            staging.replace(step.target)
        finally:
            for leftover in artifact_dir.glob(".new-*"):
                shutil.rmtree(leftover)

    def _verify_binaries(
        self, title: str, location: str, staging: Path, binaries: Mapping[str, Any], wanted: ArtifactSpec
    ) -> None:
        if set(binaries) != set(wanted.binaries):
            raise Failed(
                f"{title}: {location} contains {', '.join(sorted(binaries))}, expected {', '.join(wanted.binaries)}"
            )
        for name in elf.binaries(wanted.binaries):
            actual = elf.architecture(staging / name)
            if actual != self.architecture:
                raise Failed(f"{title}: {name} in {location} is built for {actual}, expected {self.architecture}")

    def _activate(self, step: Step) -> None:
        current = step.target.parent / "current"
        if step.before != step.target.name:
            durable.symlink(current, Path(step.target.name))
            os.utime(step.target)  # record the activation time, which determines the versions to keep
        if step.link:
            step.wanted.directory.mkdir(parents=True, exist_ok=True)
        for name in step.link:
            durable.symlink(step.wanted.directory / name, self._link(step.wanted, name))
        for path in step.unlink:
            path.unlink()

    def _prune(self, step: Step, keep: int) -> None:
        versions = [path for path in step.target.parent.iterdir() if path.is_dir() and not path.is_symlink()]
        latest = [step.before, step.target.name]
        versions.sort(key=lambda path: (latest.index(path.name) if path.name in latest else -1, path.stat().st_mtime))
        for path in versions[:-keep]:
            shutil.rmtree(path)


def changed_binaries(steps: Sequence[Step]) -> list[str]:
    """Return the active binaries whose contents changed. Call this after the steps have been applied."""
    changed = []
    for step in steps:
        old = _recorded_binaries(step.target.parent / step.before) if step.before else {}
        new = _recorded_binaries(step.target) or dict.fromkeys(step.wanted.binaries)  # check mode: not known yet
        changed += [name for name, metadata in new.items() if metadata is None or metadata != old.get(name)]
    return sorted(changed)


def _recorded_binaries(place: Path) -> dict[str, Any]:
    try:
        return dict(json.loads((place / RECORD).read_text(encoding="utf-8"))["programs"])
    except (OSError, ValueError):
        return {}


@contextmanager
def open_archive(location: str) -> Iterator[IO[bytes]]:
    if location.startswith("/"):
        with Path(location).open("rb") as file:
            yield file
        return
    try:
        with _OPENER.open(location, timeout=TIMEOUT) as response:
            yield response
    except urllib.error.URLError as error:
        raise Failed(f"{location}: {getattr(error, 'reason', error)}") from error


class _HashingReader:
    """A stream that is hashed as it is read."""

    def __init__(self, source: IO[bytes]) -> None:
        self.source, self.digest = source, hashlib.sha256()

    def read(self, size: int = CHUNK) -> bytes:
        block = self.source.read(size)
        self.digest.update(block)
        return block


def _unpack(source: IO[bytes], target: Path) -> tuple[dict[str, dict[str, Any]], str]:
    """Extract an archive's binaries into a directory. Return {name: {sha256, size}} and the archive's checksum."""
    stream, binaries = _HashingReader(source), {}
    with tarfile.open(fileobj=stream, mode="r|") as archive:  # type: ignore[call-overload]
        for entry in archive:
            content = archive.extractfile(entry)
            if content is None or "/" in entry.name or entry.name.startswith("."):
                raise Failed(f"{entry.name}: unexpected entry; the archive may contain only binaries")
            binary = _HashingReader(content)
            with (target / entry.name).open("wb") as output:
                shutil.copyfileobj(binary, output, CHUNK)
            (target / entry.name).chmod(0o755)
            binaries[entry.name] = {"sha256": binary.digest.hexdigest(), "size": entry.size}
    while stream.read():
        pass
    return binaries, stream.digest.hexdigest()
