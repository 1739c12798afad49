# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing and validation of the lock file."""

from __future__ import annotations

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock as artifact_lock
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

ENTRY: dict[str, Any] = {
    "version": "1.2.3",
    "install": ["demo"],
    "release": {"url": "https://example.org/v{version}/demo-{architecture}", "checksum": "https://example.org/sums"},
    "build": {
        "binaries": {"demo": "example.org/demo/cmd/demo"},
        "modules": {"example.org/demo": "v{version}"},
        "stamps": {"example.org/demo.version": "{major}.{minor}"},
    },
    "images": {"demo": {"reference": "example.org/demo:v{version}"}},
}


def changed(entry: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """Return a copy of the entry with the value at a path replaced, or removed if the value is None."""
    result = copy.deepcopy(entry)
    *parents, last = path.split(".")
    node = result
    for parent in parents:
        node = node[parent]
    if value is None:
        del node[last]
    else:
        node[last] = value
    return result


def load(directory: Path, entry: dict[str, Any]) -> artifact_lock.Artifact:
    path = directory / "artifacts.lock.yml"
    path.write_text(yaml.safe_dump({"go": "1.26.8", "artifacts": {"demo": entry}}), encoding="utf-8")
    return artifact_lock.load(path).artifacts["demo"]


def test_collection_lock_file_is_valid() -> None:
    lock = artifact_lock.load()
    assert lock.artifacts["etcd"].images[0].reference == f"registry.k8s.io/etcd:{lock.artifacts['etcd'].version}-0"
    assert [name for name, artifact in lock.artifacts.items() if not artifact.build] == [
        "keycloak",
        "kafka",
        "neo4j",
        "ollama",
        "helm",
    ]


def test_placeholders_are_filled_in(tmp_path: Path) -> None:
    demo = load(tmp_path, ENTRY)
    assert demo.expand("{version} {major} {minor} {architecture}", "arm64") == "1.2.3 1 2 arm64"
    assert demo.images[0].reference == "example.org/demo:v1.2.3"
    assert demo.images[0].entrypoint == ["/usr/local/bin/demo"]


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        ("version", "v1.2.3", "artifacts.demo.version (\"v1.2.3\"): not valid here; a version"),
        ("install", ["dmo"], "artifacts.demo.install (\"dmo\"): is not built; did you mean 'demo'?"),
        ("images.demo.binaries", ["other"], "artifacts.demo.images.demo.binaries (\"other\"): is not built"),
        ("images.demo.reference", "demo", "registry, path and tag"),
        ("release.url", "http://example.org/x", "artifacts.demo.release.url"),
        ("release.url", "https://example.org/{arch}",
         "{arch} is not a valid placeholder; valid placeholders: architecture"),
        ("release.url", "https://example.org/{", "is not a valid placeholder"),
        ("release.checksum", None, "artifacts.demo.release.checksum: missing; specify the https URL"),
        ("release.sha256", {"demo-amd64": "abc"}, "64 lowercase hexadecimal digits"),
        ("build.modules", {"example.org/other": "v1.0.0"}, "artifacts.demo.build.binaries.demo (\"example.org/demo"),
        ("build.modules", {"example.org/demo": "latest"}, "a version with a leading v"),
        ("build.binaries", {"demo": "./programs/none"}, "no such directory"),
        ("build.cgo", True, "artifacts.demo.build.cgo (true): unknown key"),
        ("build.sha256", {"x86_64": "0" * 64}, "amd64 or arm64"),
        ("install", None, "artifacts.demo.install: missing; list the release's binaries"),
    ],
)  # fmt: skip
def test_invalid_entry_is_reported_with_file_key_and_reason(
    tmp_path: Path, path: str, value: Any, message: str
) -> None:
    with pytest.raises(InvalidError) as raised:
        load(tmp_path, changed(ENTRY, path, value))
    assert "artifacts.lock.yml: " in str(raised.value)
    assert message in str(raised.value)


def test_entry_without_build_or_release_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(InvalidError, match=r"artifacts\.demo: has no source; set build, release or both"):
        load(tmp_path, {"version": "1.2.3", "install": ["demo"]})


@pytest.mark.parametrize(
    ("path", "value", "build", "files"),
    [
        ("build.stamps", {}, True, True),
        ("version", "1.2.4", True, True),
        ("images.demo.entrypoint", ["/demo", "-x"], False, True),
        ("release.checksum", "https://example.org/other", False, False),
        # The expected checksum does not affect the binary.
        ("build.sha256", {"amd64": "0" * 64}, False, False),
        ("images.demo.digest", "sha256:" + "0" * 64, False, False),
    ],
)
def test_cache_key_changes_only_with_inputs_that_affect_the_result(
    tmp_path: Path, path: str, value: Any, build: bool, files: bool
) -> None:
    before, after = load(tmp_path, ENTRY), load(tmp_path, changed(ENTRY, path, value))
    differs = [before.key(kind, "amd64", "build") != after.key(kind, "amd64", "build") for kind in ("build", "files")]
    assert differs == [build, files]


@pytest.mark.parametrize(
    ("file", "differs"),
    [
        ("main.go", True),
        ("part/part.go", True),
        ("go.sum", True),
        ("part/part_test.go", False),
        ("testdata/x", False),
    ],
)
def test_cache_key_tracks_in_tree_sources_but_not_their_tests(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, file: str, differs: bool
) -> None:
    monkeypatch.setattr(artifact_lock, "COLLECTION", tmp_path)
    changed_file = tmp_path / "programs/demo" / file
    changed_file.parent.mkdir(parents=True)
    demo = load(tmp_path, {"version": "1.2.3", "install": ["demo"], "build": {"binaries": {"demo": "./programs/demo"}}})
    changed_file.write_text("before", encoding="utf-8")
    before = demo.key("install", "amd64", "build")
    changed_file.write_text("after", encoding="utf-8")
    assert (demo.key("install", "amd64", "build") != before) == differs


def test_cache_keys_differ_by_architecture_and_source(tmp_path: Path) -> None:
    demo = load(tmp_path, ENTRY)
    cases = [("amd64", "build"), ("arm64", "build"), ("amd64", "release")]
    assert len({demo.key("files", *case) for case in cases}) == 3


def test_unknown_artifact_name_is_rejected_with_a_suggestion() -> None:
    with pytest.raises(InvalidError, match=r"artifacts\.etcdd: unknown artifact; did you mean 'etcd'"):
        artifact_lock.load().select(["etcdd"])
