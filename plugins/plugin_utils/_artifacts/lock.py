# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock file, which pins the version and source of each artifact that a site installs.

The schema is `schemas/artifacts.json`, and docs/artifacts.md documents the keys.
"""

from __future__ import annotations

import hashlib
import json
import re
import string
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ...module_utils._host.version import parse
from .._compat.deprecated_names import LOCK_KEYS
from .._compat.keys import rename_keys
from .._site.problems import InvalidError, Problem, nearest, read, schema_problems

COLLECTION = Path(__file__).resolve().parents[3]
LOCK = COLLECTION / "artifacts.lock.yml"
SITE_LOCK = Path("files/mirror") / LOCK.name
"""The default location of a site's own lock file, relative to the site's directory."""
ARCHITECTURES = ("amd64", "arm64")
# Changing one of these numbers invalidates the existing mirror entries.
FORMATS = {"build": 1, "install": 1, "files": 3}
REMOVED_PACKAGES = frozenset({"./programs/collector"})
"""Source directories of earlier releases, which copies of their lock files still name."""
DEFAULT_TAG = "v{version}"
Chooser = Callable[[str, str], str]
"""Given an artifact and its inventory variable, returns the version that the site chose, or an empty string."""


@dataclass(frozen=True)
class Release:
    """The upstream release. `member` is empty if the URL is the binary itself."""

    url: str
    checksum: str
    member: str = ""
    sha256: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Build:
    """The Go build recipe: packages by binary, versions by module, and build options."""

    binaries: Mapping[str, str]
    modules: Mapping[str, str] = field(default_factory=dict)
    replace: Mapping[str, str] = field(default_factory=dict)
    exclude: Mapping[str, str] = field(default_factory=dict)
    tags: Sequence[str] = field(default_factory=list)
    stamps: Mapping[str, str] = field(default_factory=dict)
    omit: Mapping[str, Sequence[str]] = field(default_factory=dict)
    sha256: Mapping[str, str] = field(default_factory=dict)
    edit: Mapping[str, Mapping[str, str]] = field(default_factory=dict)

    def local_packages(self) -> list[str]:
        """Return the source directories of the binaries that are part of this collection."""
        return sorted(package for package in self.binaries.values() if package.startswith("./"))


@dataclass(frozen=True)
class Image:
    """A container image: binaries in /usr/local/bin on top of Debian packages.

    digest: the registry's manifest digest, for hosts that pull the image. Empty if it is not pinned.
    """

    name: str
    reference: str
    digest: str
    binaries: Sequence[str]
    entrypoint: Sequence[str]
    packages: Sequence[str]
    links: Mapping[str, str]


def _hashed_fields(part: Build | Image) -> dict[str, Any]:
    """Return the fields under the names that a mirror's keys are computed from, so that existing mirrors stay valid."""
    return dict(rename_keys(vars(part), {"binaries": "programs"}))


@dataclass(frozen=True)
class Artifact:
    """A lock file entry. `install` lists the binaries to symlink in `directory` on hosts. `go` is the global pin.

    file: the lock file's name in messages. pins: `sha256:...` by download URL or image reference, including those of
    other versions. None if the artifact is not pinned.
    """

    name: str
    version: str
    go: str
    install: Sequence[str]
    directory: str
    release: Release | None
    build: Build | None
    images: Sequence[Image]
    file: str = field(default=LOCK.name, compare=False)
    pins: Mapping[str, str] | None = None

    def expand(self, text: str, architecture: str = "", program: str = "") -> str:
        """Expand {version}, {major}, {minor}, {architecture} and {program}."""
        major, minor = [*self.version.split("."), "0"][:2]
        return text.format(version=self.version, major=major, minor=minor, architecture=architecture, program=program)

    def sources(self) -> list[str]:
        """Return the available sources: release, build or both. Pins rule out a build."""
        allowed = ("release", "build") if self.pins is None else ("release",)
        return [source for source in allowed if getattr(self, source)]

    def urls(self, architecture: str) -> list[str]:
        """Return the URLs of the release's downloads."""
        if self.release is None:
            return []
        return list(dict.fromkeys(self.expand(self.release.url, architecture, binary) for binary in self.install))

    def pin(self, origin: str) -> str:
        """Return the pin of a download URL or image reference, or an empty string."""
        return (self.pins or {}).get(origin, "")

    def inline_pins(self, architecture: str) -> dict[str, tuple[str, str]]:
        """Return the key and the `sha256:...` of each `release.sha256` and `digest`, by URL or image reference."""
        key, checksums = f"artifacts.{self.name}", self.release.sha256 if self.release else {}
        downloads = {
            url: (f"{key}.release.sha256.{name}", f"sha256:{checksums[name]}")
            for url in self.urls(architecture)
            if (name := file_name(url)) in checksums
        }
        return downloads | {
            image.reference: (f"{key}.images.{image.name}.digest", image.digest)
            for image in self.images
            if image.digest
        }

    def missing_pin(self, architecture: str) -> Problem | None:
        """Return the problem of a pinned artifact whose pins do not cover its version on an architecture."""
        origins = [*self.urls(architecture), *(image.reference for image in self.images)]
        missing = [origin for origin in origins if not self.pin(origin)]
        if self.pins is None or not missing:
            return None
        reason = f"has no pin for {missing[0]}, which version {self.version} needs on {architecture}"
        fix = f"run `holdfast pin {self.name}`, or playbooks/pin.yml with mirror_names={self.name}"
        return Problem(self.file, f"pins.{self.name}", None, reason, fix)

    def lacks(self, source: str) -> Problem | None:
        """Return why a source cannot provide this artifact, or None if it can. Released images need no download."""
        key = f"artifacts.{self.name}"
        if source == "release" and self.install and not self.release:
            fix = f"set {key}.release to the URLs of a download and its checksum"
            return Problem(self.file, key, None, "has no release to download", fix)
        if source == "build" and not self.build:
            return Problem(self.file, key, None, "has no build recipe", f"download it: `holdfast mirror {self.name}`")
        if source == "build" and self.pins is not None:
            fix = f"run `holdfast mirror {self.name}`, or delete this key to build from source"
            return Problem(self.file, f"pins.{self.name}", None, "pins the release, which no build can match", fix)
        return None

    def key(self, kind: str, architecture: str, source: str) -> str:
        """Return a cache key of twelve hex digits that covers every input that affects the result.

        kind: `build` for the binaries, `install` for those installed on hosts, `files` for all derived archives.
        """
        parts: dict[str, Any] = {
            "format": FORMATS["build"],
            "version": self.version,
            "architecture": architecture,
            "source": source,
        }
        if source == "build":
            parts |= {"go": self.go, "build": self._build_inputs()}
        else:
            parts |= {"release": vars(self.release) if self.release else None, "install": self.install}
            if self.pins is not None:  # so that neither a mirror nor a host reuses files that these pins did not verify
                parts |= {"pins": [self.pin(url) for url in self.urls(architecture)]}
        if kind in ("install", "files"):
            parts |= {"install": [FORMATS["install"], self.install]}
        if kind == "files":
            images = [
                {key: value for key, value in _hashed_fields(image).items() if key != "digest"} for image in self.images
            ]
            parts |= {"images": [FORMATS["files"], self.directory, images]}
        return hashlib.sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()[:12]

    def recipe(self) -> Build:
        """Return the build recipe. Raises LookupError if there is none."""
        if self.build is None:
            raise LookupError(f"{self.name} has no build recipe")
        return self.build

    def _build_inputs(self) -> dict[str, Any]:
        """Return the inputs of a build, which exclude the expected checksum."""
        build = self.recipe()
        files = {
            package / file.relative_to(local_sources(package)): file
            for package in build.local_packages()
            for file in local_sources(package).rglob("*")
            if file.is_file()
        }
        sources = {
            str(name): hashlib.sha256(file.read_bytes()).hexdigest()
            for name, file in files.items()
            if not name.name.endswith("_test.go") and "testdata" not in name.parts  # Go does not compile these in
        }
        # Omit an empty `edit` from the key, so that mirrors from releases without that option stay valid.
        recipe = {name: value for name, value in _hashed_fields(build).items() if name != "edit" or value}
        return {**recipe, "sha256": None, "sources": sources}


@dataclass(frozen=True)
class Lock:
    """The parsed lock file, with artifacts by name."""

    file: str
    go: str
    artifacts: Mapping[str, Artifact]

    def select(self, names: Iterable[str]) -> list[Artifact]:
        """Return the named artifacts, or all artifacts if no names are passed.

        :raises InvalidError: an unknown name.
        """
        selected = list(names) or list(self.artifacts)
        problems = [
            Problem(self.file, f"artifacts.{name}", None, "unknown artifact", nearest(name, self.artifacts))
            for name in selected
            if name not in self.artifacts
        ]
        if problems:
            raise InvalidError(problems)
        return [self.artifacts[name] for name in selected]

    def images(self, names: Iterable[str]) -> list[tuple[Artifact, Image]]:
        """Return the named images, each with its artifact.

        :raises InvalidError: an unknown name.
        """
        by_name = {image.name: (artifact, image) for artifact in self.artifacts.values() for image in artifact.images}
        selected = list(names)
        problems = [
            Problem(self.file, "images", name, "unknown image", nearest(name, by_name))
            for name in selected
            if name not in by_name
        ]
        if problems:
            raise InvalidError(problems)
        return [by_name[name] for name in selected]


def local_sources(package: str) -> Path:
    """Return the directory of a package such as ./programs/pause: in the build tools, or else in the collection."""
    tool = COLLECTION / "tools/source_builds" / package
    return tool if tool.is_dir() else COLLECTION / package


def file_name(url: str) -> str:
    """Return the name of the file that a URL points to."""
    return urlsplit(url).path.rpartition("/")[2]


def read_document(path: Path) -> dict[str, Any]:
    """Read a lock file without validating it. A file with only `pins` takes the rest from the collection's.

    :raises InvalidError: the file is unreadable or not a YAML mapping.
    """
    document = read(path, path.name)
    return {**read(LOCK), **document} if document.keys() == {"pins"} else document


def load(file: Path | str | None = None, *, require_pins: bool = True, chosen: Chooser | None = None) -> Lock:
    """Load a lock file, by default the collection's.

    require_pins: reject a pinned artifact whose pins cover its version on no architecture.
    chosen: the site's versions. Plugins always pass this, because a site's pins may cover only those versions.
    :raises InvalidError: with all validation errors.
    """
    path = Path(file or LOCK)
    document = rename_keys(read_document(path), LOCK_KEYS)
    problems = schema_problems(document, "artifacts", path.name)
    if not problems:
        shipped = {} if path == LOCK else read(LOCK)["artifacts"]
        entries = {name: _inherit(entry, shipped.get(name)) for name, entry in document["artifacts"].items()}
        document = {**document, "artifacts": {name: _resolve(name, entry, chosen) for name, entry in entries.items()}}
        problems = [
            problem
            for name, entry in document["artifacts"].items()
            for problem in _validate(path.name, f"artifacts.{name}", entry)
        ]
    if problems:
        raise InvalidError(problems)
    pins = {name: values or {} for name, values in (document.get("pins") or {}).items()}
    artifacts = {
        name: _artifact(name, entry, document["go"], str(path) if file else path.name, pins.get(name))
        for name, entry in document["artifacts"].items()
    }
    for name in pins:
        if name in artifacts:
            problems += _validate_pins(artifacts[name], require_pins=require_pins)
        else:
            problems.append(Problem(str(path), f"pins.{name}", None, "unknown artifact", nearest(name, artifacts)))
    if problems:
        raise InvalidError(problems)
    return Lock(path.name, document["go"], artifacts)


def _inherit(entry: Mapping[str, Any], shipped: Mapping[str, Any] | None) -> Mapping[str, Any]:
    """Bring a site's entry up to date with the collection's, of which it may be an older copy."""
    if shipped is None:
        return entry
    if REMOVED_PACKAGES.intersection(entry.get("build", {}).get("binaries", {}).values()):
        return shipped
    updated = {key: shipped[key] for key in ("variable", "minimum") if key in shipped} | dict(entry)
    release = shipped.get("release", {})
    if entry.get("release") in [_with_tag(release, tag) for tag in (DEFAULT_TAG, *release.get("tags", {}).values())]:
        updated["release"] = release
    return updated


def _resolve(name: str, entry: Mapping[str, Any], chosen: Chooser | None) -> dict[str, Any]:
    """Return an entry at the site's version, with that version's release tag. Raises InvalidError."""
    resolved = dict(entry)
    version = chosen(name, entry["variable"]) if chosen and entry.get("variable") else ""
    if version not in ("", entry["version"]):
        if refusal := _refuse_version(name, entry, version):
            raise InvalidError([Problem("inventory", entry["variable"], version, *refusal)])
        resolved["version"] = version
        resolved.pop("build", None)  # a recipe's modules, patches and checksums fit only its own version
    if release := entry.get("release"):
        resolved["release"] = _with_tag(release, release.get("tags", {}).get(resolved["version"], DEFAULT_TAG))
    return resolved


def _refuse_version(name: str, entry: Mapping[str, Any], version: str) -> tuple[str, str] | None:
    """Return the reason and the fix if a site cannot choose this version."""
    dots, count = (1, "two") if entry["version"].count(".") == 1 else (2, "three")
    if not re.fullmatch(r"[0-9]+" + r"\.[0-9]+" * dots, version):
        return "is not an exact version", f"use {count} numbers, such as {entry['version']}"
    if "minimum" in entry and parse(f"{version}.0") < parse(f"{entry['minimum']}.0"):
        return "is too old", f"use {entry['minimum']} or newer"
    if "release" not in entry:
        return "cannot be downloaded", f"set artifacts.{name}.release in the lock file"
    return None


def _with_tag(release: Mapping[str, Any], tag: str) -> dict[str, Any]:
    """Replace {tag} and drop `tags`, so that the tags of other versions do not affect a mirror's keys."""
    return {
        key: value.replace("{tag}", tag) if isinstance(value, str) else value
        for key, value in release.items()
        if key != "tags"
    }


def _validate(file: str, key: str, entry: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the problems that the schema cannot detect."""
    build, release = entry.get("build"), entry.get("release")
    if not build and not release:
        yield Problem(file, key, None, "has no source", "set build, release or both")
    if not entry.get("install") and not entry.get("images"):
        yield Problem(file, key, None, "provides no binaries or images", "set install, images or both")
    if release and "install" not in entry:
        yield Problem(file, f"{key}.install", None, "missing", "list the release's binaries to install on hosts")
    if build:
        yield from _validate_build(file, key, entry)
    for key_path, text in _templates(key, entry):
        if unknown := _placeholders(text) - FIELDS:
            reason = f"{{{sorted(unknown)[0]}}} is not a valid placeholder"
            yield Problem(file, key_path, text, reason, f"valid placeholders: {', '.join(sorted(FIELDS))}")


def _validate_pins(artifact: Artifact, *, require_pins: bool) -> Iterator[Problem]:
    key = f"pins.{artifact.name}"
    if artifact.lacks("release"):
        yield Problem(artifact.file, key, None, "the artifact has no release to pin", "delete this key")
        return
    missing = [problem for architecture in ARCHITECTURES if (problem := artifact.missing_pin(architecture))]
    if require_pins and len(missing) == len(ARCHITECTURES):
        yield missing[0]
    inline = {origin: pin for name in ARCHITECTURES for origin, pin in artifact.inline_pins(name).items()}
    for origin, (inline_key, value) in inline.items():
        if artifact.pin(origin) not in ("", value):
            yield Problem(artifact.file, inline_key, None, f"contradicts {key} for {origin}", "delete the wrong one")


def _validate_build(file: str, key: str, entry: Mapping[str, Any]) -> Iterator[Problem]:
    binaries, modules = entry["build"]["binaries"], entry["build"].get("modules", {})
    required = {f"{key}.install": entry.get("install", [])}
    for name, image in entry.get("images", {}).items():
        required[f"{key}.images.{name}.binaries"] = image.get("binaries", [name])
    for key_path, names in required.items():
        for program in [program for program in names if program not in binaries]:
            yield Problem(file, key_path, program, "is not built", nearest(program, binaries))
    for program, package in binaries.items():
        key_path = f"{key}.build.binaries.{program}"
        if package.startswith("./"):
            if not local_sources(package).is_dir():
                yield Problem(file, key_path, package, "no such directory", "use a directory in this collection")
        elif not any(f"{package}/".startswith(f"{module}/") for module in modules):
            yield Problem(
                file, key_path, package, "is not in any listed module", "add its module and version to modules"
            )


FIELDS = frozenset({"version", "major", "minor", "architecture", "program"})


def _placeholders(text: str) -> set[str]:
    try:
        return {name for _, name, _, _ in string.Formatter().parse(text) if name is not None}
    except ValueError:  # an unmatched brace
        return {"a brace"}


def _templates(key: str, entry: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the strings that may contain placeholders, with their keys."""
    for name in ("url", "checksum", "member"):
        if name in entry.get("release", {}):
            yield f"{key}.release.{name}", entry["release"][name]
    for part in ("modules", "replace", "exclude", "stamps"):
        for name, text in entry.get("build", {}).get(part, {}).items():
            yield f"{key}.build.{part}.{name}", text
    for name, image in entry.get("images", {}).items():
        yield f"{key}.images.{name}.reference", image["reference"]


def _artifact(name: str, entry: Mapping[str, Any], go: str, file: str, pins: Mapping[str, str] | None) -> Artifact:
    artifact = Artifact(
        name=name,
        version=entry["version"],
        go=go,
        install=entry.get("install", []),
        directory=entry.get("directory", "/usr/local/bin"),
        release=Release(**entry["release"]) if "release" in entry else None,
        build=Build(**entry["build"]) if "build" in entry else None,
        images=[],
        file=file,
        pins=pins,
    )
    images = [
        Image(
            name=image,
            reference=artifact.expand(spec["reference"]),
            digest=spec.get("digest", ""),
            binaries=spec.get("binaries", [image]),
            entrypoint=spec.get("entrypoint", [f"/usr/local/bin/{spec.get('binaries', [image])[0]}"]),
            packages=spec.get("packages", []),
            links=spec.get("links", {}),
        )
        for image, spec in entry.get("images", {}).items()
    ]
    return replace(artifact, images=images)
