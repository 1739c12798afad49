# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add an artifact's container images to a mirror, from the binaries of a source build."""

from __future__ import annotations

import hashlib
import shutil
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts.lock import Artifact, Image
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts.mirror import (
    WORK,
    Mirror,
    file_metadata,
    require_record,
)
from ansible_collections.holdfast.platform.tools.source_builds import debian_tree
from ansible_collections.holdfast.platform.tools.source_builds.image import Content, write

BASE = "base.tar"


@dataclass(frozen=True)
class Entry:
    """A mirror subdirectory and its record."""

    directory: Path
    record: Mapping[str, Any]


def built_reference(artifact: Artifact, image: Image) -> str:
    """Return the name of a built image. One with patched or replaced sources must not pass for upstream's."""
    recipe = artifact.recipe()
    if recipe.omit or recipe.edit or recipe.local_packages():
        return f"holdfast.invalid/{image.name}:{image.reference.rpartition(':')[2]}"
    return image.reference


def images(mirror: Mirror, artifact: Artifact, binaries: Path, staging: Path) -> dict[str, dict[str, Any]]:
    """Write the image archives to `staging`, and return their records by name."""
    records = {}
    for image in artifact.images:
        reference = built_reference(artifact, image)
        mirror.report(f"{artifact.name} {artifact.version}: assembling {reference}")
        file = staging / f"{image.name}.image.tar"
        base = _base(mirror, image.packages) if image.packages else None
        content = Content(
            reference=reference,
            architecture=mirror.architecture,
            entrypoint=image.entrypoint,
            binaries={program: binaries / program for program in image.binaries},
            links=image.links,
            base=base.directory / BASE if base else None,
        )
        records[image.name] = {
            "id": write(file, content),
            "reference": reference,
            "packages": base.record["packages"] if base else {},
            **file_metadata(file),
        }
    return records


def _base(mirror: Mirror, packages: Iterable[str]) -> Entry:
    """Return the root filesystem with these packages, built once and shared by all images that use them."""
    names, suite = sorted(packages), debian_tree.SUITE
    key = hashlib.sha256(" ".join([suite, *names]).encode()).hexdigest()[:12]
    target = mirror.directory / f"debian-{suite}-{mirror.architecture}-{key}"

    def make(staging: Path) -> dict[str, Any]:
        mirror.report(f"Debian {suite}: downloading {', '.join(names)} with dependencies")
        work = staging / WORK
        work.mkdir()
        versions = debian_tree.make(names, mirror.architecture, work, staging / BASE)
        shutil.rmtree(work)
        return {"packages": versions}

    mirror.create_once(target, make)
    return Entry(target, require_record(target))
