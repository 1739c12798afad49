# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Charts that the controller sends: an archive, a directory, or one that wraps plain manifests."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ...module_utils._host.run import Failed
from ...module_utils._kubernetes import applyset
from ...module_utils._kubernetes.client import to_yaml
from .._artifacts import web
from .._site import documents, limits
from .._site.problems import InvalidValueError, bytes_of

#: The template only includes a file, so `{{ }}` in a manifest stays text.
_WRAPPER = {
    "Chart.yaml": "apiVersion: v2\nname: manifests\nversion: 1.0.0\n",
    "templates/objects.yaml": '{{ .Files.Get "objects.yaml" }}\n',
}


def _encode(content: bytes) -> str:
    return base64.b64encode(content).decode()


def local(key: str, name: str, directory: Path) -> dict[str, Any]:
    """Return the `archive` or the `files` of a chart on the controller. Raises InvalidValueError or InvalidError."""
    path = directory / Path(name).expanduser()
    if path.is_file():
        return {"archive": _encode(bytes_of(path, str(path)))}
    if not (path / "Chart.yaml").is_file():
        fix = f"relative paths start at {directory}; a chart from a repository needs `repository` or oci://"
        raise InvalidValueError(key, name, "neither an archive nor a directory with Chart.yaml", fix)
    files, size = {}, 0
    for file in _walk(path):
        size += file.stat().st_size
        if size > limits.FILE_BYTES:
            raise InvalidValueError(key, name, f"larger than {limits.FILE_BYTES >> 20} MiB", "use `helm package`")
        files[str(file.relative_to(path))] = _encode(bytes_of(file, str(file)))
    return {"files": files}


def _walk(directory: Path) -> Iterator[Path]:
    """Yield a chart's files. Like Helm, this follows links, which subcharts often are."""
    for path in sorted(directory.iterdir()):
        if not path.is_dir():
            yield path
        elif path.name != ".git":
            yield from _walk(path)


def read_manifests(key: str, entries: Sequence[Any], directory: Path, cache: Path) -> list[Any]:
    """Return the documents of files, patterns and URLs. cache: keeps each download under its checksum."""
    files = []
    for number, entry in enumerate(entries):
        if isinstance(entry, str):
            files += documents.find([entry], directory, key)
        else:
            files.append(_download(f"{key}[{number}]", entry["url"], entry["sha256"], cache))
    return [document for file in files for document in documents.parse(file)]


def _download(key: str, url: str, checksum: str, cache: Path) -> Path:
    file = cache / f"{checksum}.yaml"
    if not file.is_file() or hashlib.sha256(file.read_bytes()).hexdigest() != checksum:
        try:
            content = web.read(url)
        except web.RequestError as error:
            raise InvalidValueError(key, None, str(error), f"without internet access, save it as {file}") from None
        if (actual := hashlib.sha256(content).hexdigest()) != checksum:
            raise InvalidValueError(f"{key}.sha256", checksum, f"the download has {actual}", "find out why")
        cache.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
    return file


def wrap(key: str, given: Sequence[Any]) -> Mapping[str, Any]:
    """Return the `files` of a chart with these objects. CRDs go to crds/, so that they are never deleted."""
    try:
        objects = applyset.parse(given)
    except Failed as error:
        raise InvalidValueError(key, None, str(error), "correct the manifests") from None
    files = dict(_WRAPPER, **{"objects.yaml": ""})
    for manifest in objects:
        name = "crds/definitions.yaml" if manifest["kind"] == "CustomResourceDefinition" else "objects.yaml"
        # Helm deletes this string from everything that it renders.
        text = to_yaml(manifest).replace("<no value>", "\\u003cno value>")
        files[name] = f"{files.get(name, '')}---\n{text}\n"
    return {"files": {name: _encode(text.encode()) for name, text in files.items()}}
