# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Download of an artifact's binaries from its upstream release, verified against the published checksum."""

from __future__ import annotations

import hashlib
import re
import shutil
import tarfile
import zipfile
from dataclasses import dataclass
from pathlib import Path

from ...module_utils._host.run import Failed
from . import archives, web
from .lock import Artifact, file_name


@dataclass(frozen=True)
class Download:
    """One release file. `binaries` maps binaries to their paths in the archive (empty if the file is the binary)."""

    url: str
    checksum: str
    sha256: str
    binaries: dict[str, str]


def downloads(artifact: Artifact, architecture: str) -> list[Download]:
    """Return the downloads that provide the hosts' binaries. `sha256` is the checksum in the lock file, or empty."""
    release = artifact.release
    if release is None:
        return []
    by_url: dict[str, Download] = {}
    for binary in artifact.install:
        url, checksum, member = (
            artifact.expand(text, architecture, binary) for text in (release.url, release.checksum, release.member)
        )
        pinned = artifact.pin(url).removeprefix("sha256:") or release.sha256.get(file_name(url), "")
        by_url.setdefault(url, Download(url, checksum, pinned, {})).binaries[binary] = member
    return list(by_url.values())


def parse_checksum(text: str, name: str) -> str:
    """Return a file's SHA-256 from an upstream checksum file: `<checksum>  <name>` lines, or a single checksum.

    :raises Failed: there is no checksum for the file, or more than one.
    """
    lines = [line.split() for line in text.splitlines() if line.strip()]
    if len(lines) == 1 and len(lines[0]) == 1:
        checksums = [lines[0][0]]
    else:
        checksums = [line[0] for line in lines if len(line) == 2 and line[1].lstrip("*").rpartition("/")[2] == name]
    if len(checksums) != 1 or not re.fullmatch(r"[0-9a-fA-F]{64}", checksums[0]):
        raise Failed(
            f"the upstream checksum file has {'no SHA-256' if len(checksums) < 2 else 'multiple checksums'} for {name}"
        )
    return checksums[0].lower()


def published_checksum(download: Download) -> str:
    """Return the SHA-256 that upstream publishes for a download. Raises Failed."""
    text = web.read(download.checksum).decode("utf-8", "replace")
    algorithm = download.checksum.rpartition(".")[2]
    if algorithm in ("md5", "sha1", "sha512"):
        return _sha256_from_other_checksum(download, algorithm, text)
    return parse_checksum(text, file_name(download.url))


def _sha256_from_other_checksum(download: Download, algorithm: str, text: str) -> str:
    """Compute the SHA-256 of a download for which upstream publishes none, and verify what it does. Raises Failed."""
    other, sha256 = hashlib.new(algorithm, usedforsecurity=False), hashlib.sha256()
    with web.get(download.url) as response:
        while block := response.read(1 << 20):
            other.update(block)
            sha256.update(block)
    # `gpg --print-md`, which Apache uses, writes the file's name and then groups of digits.
    name, _, groups = text.lower().partition(": ")
    published = "".join(groups.split()) if name == file_name(download.url).lower() else "".join(name.split()[:1])
    if published != other.hexdigest():
        found = f"the {algorithm.upper()} checksum {other.hexdigest()}"
        raise Failed(f"{download.url} has {found}, which is not that in {download.checksum}")
    return sha256.hexdigest()


def fetch(artifact: Artifact, architecture: str, work: Path, output: Path) -> None:
    """Download an artifact's binaries into a directory.

    :raises Failed: a download failed, does not match its checksum, or is missing a binary.
    """
    for download in downloads(artifact, architecture):
        file = work / file_name(download.url)
        try:
            expected = download.sha256 or published_checksum(download)
            with web.get(download.url) as response, file.open("wb") as stream:
                shutil.copyfileobj(response, stream, 1 << 20)
        except web.RequestError as error:
            advice = f"check that {artifact.name} {artifact.version} exists, and the controller's network access"
            raise Failed(f"{error}; {advice}") from None
        actual = archives.sha256(file)
        if actual != expected:
            raise Failed(_mismatch(artifact, architecture, download, actual, expected))
        for binary, member in download.binaries.items():
            if member:
                _extract(file, member, output / binary)
            else:
                shutil.copyfile(file, output / binary)
            (output / binary).chmod(0o755)


def _mismatch(artifact: Artifact, architecture: str, download: Download, actual: str, expected: str) -> str:
    found = f"{download.url} has checksum {actual}"
    if not download.sha256:
        return f"{artifact.name}: {found}, but {download.checksum} expects {expected}"
    key = f"pins.{artifact.name}" if artifact.pin(download.url) else artifact.inline_pins(architecture)[download.url][0]
    return (
        f"{artifact.file}: {key}: {found}, but the lock file expects {expected}; the download is corrupt or was "
        f"replaced: `holdfast pin {artifact.name} --check` compares the pin with upstream's checksum file"
    )


def _extract(archive: Path, member: str, target: Path) -> None:
    try:
        if zipfile.is_zipfile(archive):
            with zipfile.ZipFile(archive) as packed, packed.open(member) as binary, target.open("wb") as output:
                shutil.copyfileobj(binary, output, 1 << 20)
            return
        with tarfile.open(archive) as files:
            source = files.extractfile(member)
            if source is None:
                raise Failed(f"{archive.name}: {member} is not a regular file")
            with source, target.open("wb") as output:
                shutil.copyfileobj(source, output, 1 << 20)
    except (KeyError, tarfile.TarError, zipfile.BadZipFile) as error:
        raise Failed(f"{archive.name}: {member}: {error}") from None
