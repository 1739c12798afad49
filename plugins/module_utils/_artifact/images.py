# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container images on a host: list those in containerd's Kubernetes namespace, and import the missing ones.

An image is present if its reference exists and has the ID (configuration digest) that the mirror records. The CRI
plugin stores that ID as a second reference for every image, so one listing covers both checks.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._bundle.wire import hash_file
from .._host.run import Failed, run
from .._host.wait import until
from . import versions

CTR = ("/usr/local/bin/ctr", "--namespace", "k8s.io")
PINNED = "io.cri-containerd.pinned"
"""The label that exempts an image from kubelet garbage collection, because no registry may be available to pull it
again (containerd, internal/cri/labels)."""
HOSTS = "/etc/containerd/certs.d"
IMPORT_TIMEOUT = 30
"""Seconds to wait for the CRI plugin to register an imported image."""


@dataclass(frozen=True)
class Image:
    """A required image.

    If the mirror has no archive, id and sha256 are empty, and digest identifies the manifest to pull.
    """

    name: str
    reference: str
    id: str = ""
    sha256: str = ""
    size: int = 0
    url: str = ""
    digest: str = ""


def from_payload(entries: Sequence[Mapping[str, Any]], architecture: str) -> list[Image]:
    """Parse the controller's payload: {name, reference, digest, offers by architecture} per image."""
    return [
        Image(
            entry["name"], entry["reference"], **entry["offers"].get(architecture, {"digest": entry.get("digest", "")})
        )
        for entry in entries
    ]


def parse(shown: str) -> dict[str, str]:
    """Parse the output of `ctr images ls` into {reference: manifest digest}."""
    rows = [line.split() for line in shown.splitlines()[1:]]
    return {row[0]: row[2] for row in rows if len(row) > 2}


def superseded(shown: str, images: Sequence[Image]) -> list[str]:
    """Return the pinned images in the output of `ctr images ls` that another version replaces, for unpinning."""
    names = {image.reference.rpartition(":")[0] for image in images}
    required = {image.reference for image in images}
    pinned = [row.split()[0] for row in shown.splitlines() if f"{PINNED}=pinned" in row]
    return [reference for reference in pinned if reference.rpartition(":")[0] in names and reference not in required]


def list_installed() -> dict[str, str] | None:
    """Return containerd's images in the format of `parse`, or None if containerd is not running."""
    try:
        result = run([*CTR, "images", "ls"], timeout=60, check=False)
    except Failed:  # not installed yet
        return None
    return None if result.status else parse(result.out)


def find_missing(images: Sequence[Image], has: Mapping[str, str] | None) -> list[Image]:
    """Return the images that are missing from containerd or whose contents differ."""
    has = has or {}
    return [image for image in images if not _is_present(image, has)]


def _is_present(image: Image, has: Mapping[str, str]) -> bool:
    manifest = has.get(image.reference)
    matches = image.digest in ("", manifest) and (not image.id or has.get(image.id) == manifest)
    return manifest is not None and matches


def require_available(images: Sequence[Image], architecture: str, *, pull: bool, setting: str) -> None:
    """Raise Failed if one of the images can be neither imported nor pulled. setting: the one that allows pulling."""
    unavailable = [image for image in images if not image.sha256]
    if not pull and (pinned := [image.reference for image in unavailable if image.digest]):
        raise Failed(
            f"{', '.join(pinned)}: the lock file pins the registry's digest, but this host may not pull images; "
            f"set {setting}"
        )
    if unavailable and not pull:
        raise Failed(
            f"{', '.join(image.reference for image in unavailable)} for {architecture}: the mirror has no archive; "
            f"allow hosts to pull images with {setting}. In a lab, fill the mirror (`make mirror`)"
        )


def install(images: Sequence[Image], files: Mapping[str, str]) -> None:
    """Verify all archives, then import them. Pull the images that have no archive in the mirror.

    Imported images are pinned against kubelet garbage collection until another version replaces them.

    :raises Failed: an archive is corrupt, or containerd rejects it.
    """
    with tempfile.TemporaryDirectory(dir="/var/tmp", prefix="holdfast-images-") as directory:  # noqa: S108 - private
        archives = {image.sha256: _archive(image, files, directory) for image in images if image.sha256}
        for image in images:
            if image.sha256:
                archive = str(archives[image.sha256])
                # Bypass containerd's transfer service, which takes twice as long.
                run([*CTR, "images", "import", "--local", "--label", f"{PINNED}=pinned", archive], timeout=900)
            else:
                _pull(image)
    for reference in superseded(run([*CTR, "images", "ls"]).out, images):
        run([*CTR, "images", "label", reference, f"{PINNED}="])
    if missing := until(lambda: [image.reference for image in find_missing(images, list_installed())], IMPORT_TIMEOUT):
        raise Failed(
            f"{', '.join(missing)}: imported, but containerd does not list the image ID that the mirror records"
        )


def _pull(image: Image) -> None:
    """Pull an image. Protect a digest-pinned one from garbage collection, because kubelet would re-pull it by tag."""
    exact = f"{image.reference}@{image.digest}" if image.digest else image.reference
    run([*CTR, "images", "pull", "--hosts-dir", HOSTS, exact], timeout=1800)
    if image.digest:
        run([*CTR, "images", "tag", "--force", exact, image.reference])
        run([*CTR, "images", "label", image.reference, f"{PINNED}=pinned"])


def _archive(image: Image, files: Mapping[str, str], directory: str) -> Path:
    """Return the verified local archive of an image: either uploaded, or downloaded into the directory."""
    location = files.get(image.sha256) or image.url
    archive = Path(location)
    try:
        if not location.startswith("/"):
            archive = Path(directory, image.sha256)
            with versions.open_archive(location) as source, archive.open("wb") as copy:
                shutil.copyfileobj(source, copy, versions.CHUNK)
        actual, _ = hash_file(archive)
    except OSError as error:
        raise Failed(f"{image.reference}: {location}: {error}") from error
    if actual != image.sha256:
        raise Failed(f"{image.reference}: {location} is corrupt: its checksum is {actual}, expected {image.sha256}")
    return archive
