# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Small image archives and packaged charts."""

from __future__ import annotations

import gzip
import hashlib
import io
import json
import tarfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

OCI = "application/vnd.oci.image"


def digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def tar(files: Mapping[str, bytes]) -> bytes:
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as archive:
        for name, data in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return stream.getvalue()


def image(content: bytes, architecture: str = "amd64") -> tuple[bytes, bytes]:
    """Return the configuration and the only layer of an image."""
    layer = tar({"content": content})
    config = {"architecture": architecture, "os": "linux", "rootfs": {"type": "layers", "diff_ids": [digest(layer)]}}
    return json.dumps(config).encode(), layer


def docker_archive(file: Path, content: bytes = b"shop", *, images: int = 1) -> str:
    """Write a docker-archive, and return the image ID."""
    config, layer = image(content)
    name = f"{digest(config).removeprefix('sha256:')}.json"
    manifest = [{"Config": name, "RepoTags": ["shop:1"], "Layers": ["layer.tar"]}] * images
    file.write_bytes(tar({"layer.tar": layer, name: config, "manifest.json": json.dumps(manifest).encode()}))
    return digest(config)


def oci_archive(file: Path, content: bytes = b"till") -> str:
    """Write an OCI archive of an image for two architectures, and return the digest of its index."""
    files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}'}

    def blob(kind: str, data: bytes) -> dict[str, Any]:
        files[f"blobs/{digest(data).replace(':', '/')}"] = data
        return {"mediaType": f"{OCI}.{kind}", "digest": digest(data), "size": len(data)}

    def document(kind: str, **fields: Any) -> dict[str, Any]:
        return blob(kind, json.dumps({"schemaVersion": 2, "mediaType": f"{OCI}.{kind}", **fields}).encode())

    manifests = []
    for architecture in ("amd64", "arm64"):
        config, layer = image(content + architecture.encode(), architecture)
        parts = {"config": blob("config.v1+json", config), "layers": [blob("layer.v1.tar", layer)]}
        platform = {"architecture": architecture, "os": "linux"}
        manifests.append(document("manifest.v1+json", **parts) | {"platform": platform})
    index = document("index.v1+json", manifests=manifests)
    file.write_bytes(tar(files | {"index.json": json.dumps({"schemaVersion": 2, "manifests": [index]}).encode()}))
    return str(index["digest"])


def chart(file: Path, name: str = "shop", version: str = "1.0.0", values: bytes = b"{}") -> str:
    """Write a packaged chart with a dependency, and return the file's digest."""
    files = {
        f"{name}/charts/cache/Chart.yaml": b"apiVersion: v2\nname: cache\nversion: 9.0.0\n",
        f"{name}/Chart.yaml": f"apiVersion: v2\nname: {name}\nversion: {version}\nappVersion: '1.10'\n".encode(),
        f"{name}/values.yaml": values,
    }
    file.write_bytes(gzip.compress(tar(files), mtime=0))
    return digest(file.read_bytes())
