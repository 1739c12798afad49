# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How Go is invoked. Real builds and their reproducibility are tested in tests/integration/test_mirror.py."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock
from ansible_collections.holdfast.platform.tools.source_builds import go

LOCK = lock.load()


def recipe(name: str) -> tuple[lock.Build, lock.Artifact]:
    build = LOCK.artifacts[name].build
    assert build is not None
    return build, LOCK.artifacts[name]


def test_go_mod_requires_the_module_and_repeats_its_replace_directives() -> None:
    text = go.module(*recipe("kubernetes")).splitlines()
    assert text[:3] == ["module example.invalid/holdfast", "", f"go {LOCK.go}"]
    assert "require k8s.io/kubernetes v1.36.3" in text
    assert "replace k8s.io/streaming => k8s.io/streaming v0.36.3" in text


def test_go_mod_supports_replacement_modules_and_excluded_versions() -> None:
    _, artifact = recipe("etcd")
    build = lock.Build({}, {}, {"a.org/x": "b.org/y@v1.0.0"}, {"c.org/z": "v2.0.0"}, [], {}, {}, {})
    lines = go.module(build, artifact).splitlines()
    assert lines[-2:] == ["replace a.org/x => b.org/y v1.0.0", "exclude c.org/z v2.0.0"]


def test_build_command_stamps_versions_and_trims_paths() -> None:
    argv = go.command(*recipe("kubernetes"), ["k8s.io/kubernetes/cmd/kubeadm"], "out/")
    flags = next(word for word in argv if word.startswith("-ldflags="))
    assert "-X=k8s.io/component-base/version.gitMajor=1 " in f"{flags} "
    assert "-X=k8s.io/component-base/version.gitMinor=36 " in f"{flags} "
    assert "-trimpath" in argv


def test_only_unpinned_builds_skip_debug_information() -> None:
    flag = "-gcflags=all=-dwarf=false"
    assert [flag in go.command(*recipe(name), ["."], "out/") for name in ("kubernetes", "etcd")] == [True, False]


def test_build_environment_overrides_user_go_settings() -> None:
    user_environment = {"GOFLAGS": "-tags=x -p=1 -mod=vendor", "GOPRIVATE": "*", "GONOSUMDB": "*"}
    environment = go.environment("1.26.8", "arm64", user_environment)
    assert environment["GOFLAGS"] == "-p=1"
    assert (environment["GOPRIVATE"], environment["GONOSUMDB"], environment["CGO_ENABLED"]) == ("", "", "0")
    assert (environment["GOARCH"], environment["GOTOOLCHAIN"]) == ("arm64", "go1.26.8")
    assert not {"GOPROXY", "GOSUMDB", "GOCACHE"} & environment.keys()


SOURCE = 'package main\n\nimport (\n\t"fmt"\n\t_ "example.org/a"\n\t"example.org/b"\n)\n'


def test_omitted_imports_are_removed_from_the_source() -> None:
    changed = go.remove_imports(SOURCE, ["example.org/a"], "main.go")
    assert changed == 'package main\n\nimport (\n\t"fmt"\n\t"example.org/b"\n)\n'


def test_omitting_an_absent_import_fails() -> None:
    with pytest.raises(Failed, match=r"main\.go: does not import example.org/c"):
        go.remove_imports(SOURCE, ["example.org/c"], "main.go")


@pytest.mark.parametrize(
    ("script", "message"),
    [
        (None, "no `go` in PATH"),
        ("echo go1.19.8", "is go1.19.8, too old to build artifacts: install the required Go 1.26.8"),
        (
            'if [ "$GOTOOLCHAIN" = local ]; then echo go1.24.4; else exit 1; fi',
            "could not download it through the Go module",
        ),
        ('echo go1.26.8; if [ "$GOTOOLCHAIN" != local ]; then echo off; fi', "GOSUMDB is off"),
    ],
)
def test_unusable_go_toolchain_fails_with_the_reason(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, script: str | None, message: str
) -> None:
    if script is not None:
        (tmp_path / "go").write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        (tmp_path / "go").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(Failed, match=message):
        go.check_toolchain("1.26.8")


def test_older_go_switches_to_the_pinned_toolchain(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    script = 'if [ "$GOTOOLCHAIN" = local ]; then echo go1.24.4; else echo "$GOTOOLCHAIN"; echo sum.golang.org; fi'
    (tmp_path / "go").write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    (tmp_path / "go").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert go.check_toolchain("1.26.8") == "go1.26.8"


def test_module_is_patched_in_a_copy(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    origin, work = tmp_path / "origin", tmp_path / "work"
    (origin / "cmd").mkdir(parents=True)
    work.mkdir()
    (origin / "cmd/main.go").write_text(SOURCE, encoding="utf-8")
    (origin / "cmd/main.go").chmod(0o444)
    (origin / "cmd").chmod(0o555)
    (work / "go.mod").write_text("module x\n", encoding="utf-8")
    monkeypatch.setattr(go, "_run", lambda argv, *_: f"{origin}\n" if "list" in argv else "")
    recipe = {"modules": {"example.org/demo": "v1.0.0"}, "omit": {"example.org/demo/cmd/main.go": ["example.org/a"]}}
    build = lock.Build({}, recipe["modules"], {}, {}, [], {}, recipe["omit"], {})
    go._patch_modules(build, work, {})
    assert (work / "go.mod").read_text() == "module x\nreplace example.org/demo => ./changed-0\n"
    assert "example.org/a" not in (work / "changed-0/cmd/main.go").read_text()
    assert (origin / "cmd/main.go").read_text() == SOURCE


def test_in_tree_binary_is_built_with_all_its_packages(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    source, work, output = tmp_path / "programs/demo", tmp_path / "work", tmp_path / "output"
    for directory in (source / "part", work, output):
        directory.mkdir(parents=True)
    for name in ("main.go", "part/part.go", "go.mod"):
        (source / name).write_text(name, encoding="utf-8")
    monkeypatch.setattr(lock, "COLLECTION", tmp_path)
    seen: list[str] = []
    monkeypatch.setattr(go, "_run", lambda _argv, at, _environ: seen.extend(path.name for path in at.rglob("*.go")))
    build = lock.Build({"demo": "./programs/demo"}, {}, {}, {}, [], {}, {}, {})
    go.build(lock.Artifact("demo", "1.2.3", "1.26.8", ["demo"], "/bin", None, build, []), "amd64", work, output)
    assert sorted(seen) == ["main.go", "part.go"]
    assert [path.name for path in output.iterdir()] == ["go.mod"]


def test_edit_replaces_every_occurrence_literally() -> None:
    assert go.apply_edits("a(1); b; a(1)", {"a(1)": r"c{\1}"}, "main.go") == r"c{\1}; b; c{\1}"


def test_edit_that_no_longer_matches_is_rejected() -> None:
    with pytest.raises(Failed, match=r"main\.go: does not contain `d`, which is listed in `edit`"):
        go.apply_edits("a; b", {"a": "c", "d": "e"}, "main.go")


def test_collector_manifest_lists_each_component_under_its_kind() -> None:
    _, artifact = recipe("etcd")
    modules = {
        go.COLLECTOR_BUILDER: "v{version}",
        "a.org/receiver/otlpreceiver": "v{version}",
        "b.org/extension/storage/filestorage": "v{major}.{minor}.0",
    }
    assert json.loads(go.collector_manifest(lock.Build({}, modules, {}, {}, [], {}, {}, {}), artifact, "agent")) == {
        "dist": {"name": "agent", "version": "3.6.8", "output_path": "agent"},
        "receivers": [{"gomod": "a.org/receiver/otlpreceiver v3.6.8"}],
        "extensions": [{"gomod": "b.org/extension/storage/filestorage v3.6.0"}],
        "processors": [],
        "exporters": [],
        "connectors": [],
    }


def test_every_module_of_the_collector_is_in_its_manifest_once() -> None:
    build, artifact = recipe("collector")
    manifest = json.loads(go.collector_manifest(build, artifact, "agent"))
    del manifest["dist"]
    listed = [component["gomod"].split()[0] for components in manifest.values() for component in components]
    assert sorted([*listed, go.COLLECTOR_BUILDER]) == sorted(build.modules)
