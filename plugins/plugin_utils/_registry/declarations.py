# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn `registry_images` and `registry_charts` into items. Of an image archive, only the metadata is read."""

from __future__ import annotations

import glob
import json
import posixpath
import re
import tarfile
import zlib
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from ...module_utils._registry.content import CHART, DOCKER_ARCHIVE, OCI_ARCHIVE, UPSTREAM, Item, digest_of
from .._site.problems import InvalidError, InvalidValueError, Problem, check_keys

#: A component of a repository's name, and a tag, in the OCI distribution specification.
COMPONENT, TAG = r"[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*", r"[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}"
HOST = r"[a-z0-9]+(?:(?:\.|-+)[a-z0-9]+)*(?::[0-9]+)?"
PATH = rf"({COMPONENT}(?:/{COMPONENT})*)(?::({TAG}))?(?:@(sha256:[0-9a-f]{{64}}))?"
CHART_KEYS = ("apiVersion", "name", "version", "appVersion", "kubeVersion", "description", "type")


class Reference(NamedTuple):
    """A normalized image reference. It has a tag, a digest or both."""

    host: str
    path: str
    tag: str
    digest: str


def parse_reference(text: Any, key: str) -> Reference:
    """Complete a reference as containerd does: `traefik` is `docker.io/library/traefik:latest`.

    :raises InvalidValueError: the value is not a reference.
    """
    host, slash, rest = str(text).partition("/")
    if not (slash and ("." in host or ":" in host or host == "localhost")):
        host, rest = "docker.io", str(text)
    match = re.fullmatch(PATH, rest)
    if not (isinstance(text, str) and match and re.fullmatch(HOST, host)):
        raise InvalidValueError(key, text, "not an image reference", "write it as example.org/shop:1.2, in lowercase")
    path, tag, digest = match.groups("")
    host = "docker.io" if host == "index.docker.io" else host
    path = f"library/{path}" if host == "docker.io" and "/" not in path else path
    return Reference(host, path, tag or ("" if digest else "latest"), digest)


def items(images: Sequence[Any], charts: Sequence[str], directory: Path, own: str) -> list[Item]:
    """Return the declared content. directory: the base of relative paths. own: this registry's name and pull port.

    :raises InvalidError: with a problem for each invalid entry.
    """
    found: dict[str, Item] = {}
    problems = []
    for variable, entries in (("registry_images", images), ("registry_charts", charts)):
        for number, entry in enumerate(entries):
            key, is_image = f"{variable}[{number}]", variable == "registry_images"
            try:
                for item in [_image(entry, key, directory, own)] if is_image else _charts(entry, key, directory):
                    _add(found, item)
            except InvalidValueError as error:
                problems.append(Problem("inventory", *error.args))
    if problems:
        raise InvalidError(problems)
    return list(found.values())


def _add(found: dict[str, Item], item: Item) -> None:
    first = found.setdefault(item.name, item)
    if first.digest != item.digest:
        raise InvalidValueError(item.key, item.name, f"{first.key} has this name with other content", "keep only one")


def _image(entry: Any, key: str, directory: Path, own: str) -> Item:
    has_archive = isinstance(entry, dict)
    if has_archive:
        check_keys(entry, key, ("name", "archive"), ("name", "archive"))
    host, path, tag, digest = parse_reference(*((entry["name"], f"{key}.name") if has_archive else (entry, key)))
    # Distribution cannot store a repository with a colon in its name.
    repository = path if host == own else f"{host.replace(':', '_')}/{path}"
    source = f"{host}/{path}@{digest}" if digest else f"{host}/{path}:{tag}"  # skopeo refuses a reference with both
    item = Item(key, UPSTREAM, repository, tag or digest, source, digest)
    if not has_archive:
        if host == own:
            raise InvalidValueError(key, entry, "this registry cannot be its own upstream", "write {name:, archive:}")
        return item
    file = directory / Path(str(entry["archive"])).expanduser()
    kind, identity = _read_archive(file, f"{key}.archive")
    if digest and (kind, identity) != (OCI_ARCHIVE, digest):
        reason = "the archive is not an OCI archive with this digest"
        raise InvalidValueError(f"{key}.name", entry["name"], reason, "remove the digest")
    return replace(item, kind=kind, source=str(file), digest=identity)


def _read_archive(file: Path, key: str) -> tuple[str, str]:
    """Return an image archive's kind, and its image ID or the digest of its manifest."""
    try:
        with tarfile.open(file, "r:") as archive:
            # Docker writes both formats, but its OCI index can list architectures that the archive lacks.
            is_docker = "manifest.json" in map(posixpath.normpath, archive.getnames())
            listing = json.loads(_member(archive, "manifest.json" if is_docker else "index.json"))
            digests = (
                [digest_of(_member(archive, image["Config"])) for image in listing]
                if is_docker
                else [str(image["digest"]) for image in listing["manifests"]]
            )
    except OSError as error:
        raise InvalidValueError(key, None, f"cannot read {file}: {error.strerror}", "correct the path") from None
    except (tarfile.TarError, LookupError, TypeError, ValueError):
        reason = f"{file} is not a complete docker-archive or OCI archive"
        raise InvalidValueError(key, None, reason, "export it again, without compression") from None
    if len(digests) != 1:
        raise InvalidValueError(key, None, f"{file} has {len(digests)} images", "export each to its own archive")
    return DOCKER_ARCHIVE if is_docker else OCI_ARCHIVE, digests[0]


def _member(archive: tarfile.TarFile, pattern: str) -> bytes:
    """Return the first file with this path, in which `*` stands for one directory. Raises KeyError."""
    expression = re.escape(posixpath.normpath(pattern)).replace(r"\*", "[^/]+")
    for member in archive:
        if re.fullmatch(expression, posixpath.normpath(member.name)) and (stream := archive.extractfile(member)):
            return stream.read()
    raise KeyError(pattern)


def _charts(pattern: str, key: str, directory: Path) -> list[Item]:
    files = sorted(glob.glob(str(Path(pattern).expanduser()), root_dir=directory))  # noqa: PTH207 - may be absolute
    if not files:
        raise InvalidValueError(key, pattern, "matches no file", f"relative paths start at {directory}")
    return [_chart(directory / file, key) for file in files]


def _chart(file: Path, key: str) -> Item:
    try:
        with tarfile.open(file, "r:gz") as archive:
            # This loader returns only strings, so version 1.10 does not become 1.1.
            chart = yaml.load(_member(archive, "*/Chart.yaml"), Loader=yaml.BaseLoader)  # noqa: S506
        name, tag = chart["name"], chart["version"].replace("+", "_")
        valid = re.fullmatch(COMPONENT, name) and re.fullmatch(TAG, tag)
    except (OSError, EOFError, zlib.error, tarfile.TarError, yaml.YAMLError, LookupError, TypeError, AttributeError):
        raise InvalidValueError(key, None, f"{file} is not a packaged chart", "create it with `helm package`") from None
    if not valid:
        reason = f"{file} has a name or version that a registry cannot store"
        raise InvalidValueError(key, f"{name}:{tag}", reason, "use a lowercase name and a semantic version")
    metadata = json.dumps({field: chart[field] for field in CHART_KEYS if field in chart})
    return Item(key, CHART, f"charts/{name}", tag, str(file), digest_of(file.read_bytes()), metadata)
