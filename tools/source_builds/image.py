# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container images, written without a registry or a container engine.

The output is reproducible: entries are sorted, owned by root, and timestamped at the Unix epoch. Image archives can be
read by `docker load` and `ctr images import`, and have one base layer and one layer for the binaries
(https://github.com/moby/docker-image-spec/blob/main/spec.md).
"""

from __future__ import annotations

import hashlib
import io
import json
import tarfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts.archives import (
    add_binary,
    create_tar,
    sha256,
)

CREATED = "1970-01-01T00:00:00Z"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
BIN_DIR = "usr/local/bin"
TMP_DIR = "tmp"


@dataclass(frozen=True)
class Content:
    """An image's contents: binaries by name, symlinks by absolute path, and an optional root filesystem archive."""

    reference: str
    architecture: str
    entrypoint: Sequence[str]
    binaries: Mapping[str, Path]
    links: Mapping[str, str]
    base: Path | None = None


def write(target: Path, content: Content) -> str:
    """Write an image archive and return the image ID, by which container engines and the CRI identify the image.

    Temporarily needs the same amount of disk space again, next to the target.
    """
    layers = [content.base] if content.base else []
    top_layer = target.with_name(f".{target.name}.layer")
    try:
        with create_tar(top_layer) as output:
            _write_top_layer(output, content)
        layers.append(top_layer)
        digests = [sha256(layer) for layer in layers]
        config = _config(content, digests)
        image_id = hashlib.sha256(config).hexdigest()
        name = f"{image_id}.json"
        files = [f"{digest}.tar" for digest in digests]
        manifest = [{"Config": name, "RepoTags": [content.reference], "Layers": files}]
        with create_tar(target) as output:
            _add_bytes(output, "manifest.json", json.dumps(manifest).encode())
            _add_bytes(output, name, config)
            for file, layer in zip(files, layers, strict=True):
                entry = tarfile.TarInfo(file)
                entry.size = layer.stat().st_size
                with layer.open("rb") as source:
                    output.addfile(entry, source)
    finally:
        top_layer.unlink(missing_ok=True)
    return f"sha256:{image_id}"


def _write_top_layer(output: tarfile.TarFile, content: Content) -> None:
    """Write the binaries, the symlinks and /tmp, with each directory before its contents."""
    paths: dict[str, Path | str | None] = {f"{BIN_DIR}/{name}": path for name, path in content.binaries.items()}
    paths |= {path.lstrip("/"): link for path, link in content.links.items()}
    paths[TMP_DIR] = None
    for path in list(paths):
        paths |= {str(parent): None for parent in PurePosixPath(path).parents if str(parent) != "."}
    for path in sorted(paths):
        target = paths[path]
        if isinstance(target, Path):
            add_binary(output, path, target)
            continue
        entry = tarfile.TarInfo(path)
        entry.type = tarfile.DIRTYPE if target is None else tarfile.SYMTYPE
        entry.linkname = target or ""
        entry.mode = 0o1777 if path == TMP_DIR else 0o755 if target is None else 0o777
        output.addfile(entry)


def _config(content: Content, digests: Sequence[str]) -> bytes:
    return json.dumps(
        {
            "architecture": content.architecture,
            "os": "linux",
            "created": CREATED,
            "config": {"Env": [f"PATH={PATH}"], "Entrypoint": list(content.entrypoint), "WorkingDir": "/"},
            "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}" for digest in digests]},
            "history": [{"created": CREATED, "created_by": "holdfast"} for _ in digests],
        },
        sort_keys=True,
    ).encode()


def _add_bytes(output: tarfile.TarFile, name: str, content: bytes) -> None:
    entry = tarfile.TarInfo(name)
    entry.size, entry.mode = len(content), 0o644
    output.addfile(entry, io.BytesIO(content))
