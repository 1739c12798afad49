# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mirror directories are created once, atomically, and only from verified content."""

from __future__ import annotations

import dataclasses
import json
import struct
import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf as artifact_elf
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock as artifact_lock
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import mirror as artifacts_mirror
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from ansible_collections.holdfast.platform.tools.source_builds import go as artifact_go


def pinned(checksums: dict[str, str]) -> artifact_lock.Artifact:
    """Return the collection's smallest artifact with the given build checksums pinned."""
    artifact = artifact_lock.load().artifacts["pause"]
    assert artifact.build
    build = artifact_lock.Build(**{**vars(artifact.build), "sha256": checksums})
    return artifact_lock.Artifact(**{**vars(artifact), "build": build})


PAUSE = pinned({})
AMD64, ARM64 = 62, 183


def elf(machine: int, order: str = "<") -> bytes:
    return b"\x7fELF\x02" + (b"\x01" if order == "<" else b"\x02") + bytes(12) + struct.pack(f"{order}H", machine)


@pytest.mark.parametrize(
    ("header", "description"),
    [
        (elf(AMD64), "amd64"),
        (elf(ARM64), "arm64"),
        (elf(22, ">"), "an unknown architecture (ELF machine 22)"),
        (b"#!/bin/sh\n" + bytes(20), "a non-Linux platform (not an ELF binary)"),
        (b"", "a non-Linux platform (not an ELF binary)"),
    ],
)
def test_architecture_is_read_from_the_elf_header(header: bytes, description: str) -> None:
    assert artifact_elf.parse_header(header) == description


class FakeGo:
    """A fake Go toolchain that writes a binary for the given ELF machine."""

    def __init__(self, machine: int = AMD64) -> None:
        self.machine, self.builds = machine, 0
        self.meanwhile: Callable[[], None] = lambda: None

    def build(self, _: artifact_lock.Artifact, architecture: str, work: Path, output: Path) -> None:
        self.builds += 1
        assert (architecture, list(work.iterdir())) == ("amd64", [])
        (output / "pause").write_bytes(elf(self.machine))
        self.meanwhile()


@pytest.fixture
def go(monkeypatch: pytest.MonkeyPatch) -> FakeGo:
    fake = FakeGo()
    monkeypatch.setattr(artifact_go, "build", fake.build)
    monkeypatch.setattr(artifact_go, "check_toolchain", lambda go: f"go{go}")
    return fake


def mirror(directory: Path, log: Callable[[str], None] = print) -> artifacts_mirror.Mirror:
    return artifacts_mirror.Mirror(directory, "amd64", "build", log)


def test_missing_artifact_is_built_once(tmp_path: Path, go: FakeGo) -> None:
    local_mirror = mirror(tmp_path)
    assert local_mirror.missing([PAUSE]) == ["pause"]
    local_mirror.fill([PAUSE])
    local_mirror.fill([PAUSE])
    assert (local_mirror.missing([PAUSE]), go.builds) == ([], 1)
    artifact_dir = local_mirror.directory_for(PAUSE)
    image = json.loads((artifact_dir / artifacts_mirror.RECORD).read_text(encoding="utf-8"))["images"]["pause"]
    assert image["reference"] == "holdfast.invalid/pause:3.10.2"
    assert image["sha256"] == archives.sha256(artifact_dir / image["file"])


def test_concurrent_runs_build_an_artifact_once(tmp_path: Path, go: FakeGo) -> None:
    log: list[str] = []
    waiting, log_lock = threading.Event(), threading.Lock()

    def record_message(text: str) -> None:
        with log_lock:
            log.append(text)
        if text.startswith("waiting for"):
            waiting.set()

    second = threading.Thread(target=lambda: mirror(tmp_path, record_message).fill([PAUSE]))

    def meanwhile() -> None:
        second.start()
        assert waiting.wait(60)

    go.meanwhile = meanwhile
    mirror(tmp_path, record_message).fill([PAUSE])
    second.join(60)
    assert go.builds == 1
    assert [text for text in log if text.endswith(": already in the mirror")] == ["pause 3.10.2: already in the mirror"]


def test_interrupted_build_is_ignored_and_cleaned_up(tmp_path: Path, go: FakeGo) -> None:
    def killed() -> None:
        raise KeyboardInterrupt

    go.meanwhile = killed
    local_mirror = mirror(tmp_path)
    with pytest.raises(KeyboardInterrupt):
        local_mirror.fill([PAUSE])
    leftover = tmp_path / f".{local_mirror.directory_for(PAUSE, 'build').name}.abc"  # as left behind by kill -9
    leftover.mkdir()
    assert local_mirror.missing([PAUSE]) == ["pause"]
    go.meanwhile = lambda: None
    local_mirror.fill([PAUSE])
    assert local_mirror.missing([PAUSE]) == []
    assert not leftover.exists()


def test_binary_for_another_architecture_is_rejected(tmp_path: Path, go: FakeGo) -> None:
    go.machine = ARM64
    with pytest.raises(Failed, match=r"pause: .*/pause is built for arm64, expected amd64"):
        mirror(tmp_path).fill([PAUSE])
    assert mirror(tmp_path).missing([PAUSE]) == ["pause"]


def test_build_that_differs_from_the_pinned_checksum_is_rejected(tmp_path: Path, go: FakeGo) -> None:
    with pytest.raises(Failed, match=f"have checksum [0-9a-f]{{64}}, but the lock file expects {'0' * 64}"):
        mirror(tmp_path).fill([pinned({"amd64": "0" * 64})])


def test_listing_shows_the_source_of_every_artifact(tmp_path: Path, go: FakeGo) -> None:
    lock = artifact_lock.load()
    rows = mirror(tmp_path).list_downloads(lock.artifacts.values())
    assert {row["artifact"] for row in rows} == {name for name, artifact in lock.artifacts.items() if artifact.build}
    assert {
        "artifact": "etcd",
        "version": "3.6.8",
        "url": "go module go.etcd.io/etcd/server/v3@v3.6.8",
    }.items() <= next(row for row in rows if row["artifact"] == "etcd").items()
    assert "this collection and the dependencies in ./programs/pause/go.mod" in [row["url"] for row in rows]
    released = artifacts_mirror.Mirror(tmp_path, "amd64", "release").list_downloads([lock.artifacts["containerd"]])
    assert [row["sum"] for row in released] == [f"{row['url']}.sha256sum" for row in released]


@pytest.mark.parametrize(("digest", "listed"), [(f"sha256:{'a' * 64}", f"sha256:{'a' * 64}"), ("", "not pinned")])
def test_listing_shows_whether_an_image_is_pinned(tmp_path: Path, digest: str, listed: str) -> None:
    pause = dataclasses.replace(PAUSE, images=(dataclasses.replace(PAUSE.images[0], digest=digest),))
    rows = artifacts_mirror.Mirror(tmp_path, "amd64", "release").list_downloads([pause])
    assert [(row["url"], row["sum"]) for row in rows] == [(pause.images[0].reference, listed)]


def test_artifact_checksum_matches_sha256sum_of_its_binaries(tmp_path: Path) -> None:
    # printf a > a; printf b > b; sha256sum a b | sha256sum
    checksums = {name: archives.sha256(path) for name in "ba" if (path := tmp_path / name) and path.write_text(name)}
    assert (
        artifacts_mirror.combined_checksum(checksums)
        == "cb13f400dcb618e400d0f7d54f7cdb330d37a07272cb99a1016cda5830a10556"
    )


def test_record_has_the_artifact_name_version_and_architecture(tmp_path: Path, go: FakeGo) -> None:
    local_mirror = mirror(tmp_path)
    local_mirror.fill([PAUSE])
    record = json.loads((local_mirror.directory_for(PAUSE) / artifacts_mirror.RECORD).read_text(encoding="utf-8"))
    assert (record["name"], record["version"], record["architecture"]) == ("pause", "3.10.2", "amd64")


def test_hosts_are_offered_the_archives_in_the_mirror(tmp_path: Path, go: FakeGo) -> None:
    demo = artifact_lock.Artifact(**{**vars(PAUSE), "install": ["pause"]})
    ((before,), files) = artifacts_mirror.offers(tmp_path, [demo], "")
    assert files == {}
    # Only the key is offered: a host that already has this version needs no mirror.
    assert before["offers"]["amd64"] == [{"key": demo.key("install", "amd64", "build")}]
    mirror(tmp_path).fill([demo])
    ((after,), files) = artifacts_mirror.offers(tmp_path, [demo], "http://mirror.example/x/")
    (offer,) = after["offers"]["amd64"]
    assert files[offer["sha256"]] == mirror(tmp_path).directory_for(demo) / "pause.tar"
    assert offer["url"] == f"http://mirror.example/x/{mirror(tmp_path).directory_for(demo).name}/pause.tar"
    assert [offer.keys() for offer in after["offers"]["arm64"]] == [{"key"}]


def test_image_only_artifact_cannot_be_installed_on_hosts(tmp_path: Path) -> None:
    with pytest.raises(InvalidError, match=r'names \("pause"\): has no binaries to install on hosts'):
        artifacts_mirror.offers(tmp_path, [PAUSE], "")


def test_hosts_are_offered_the_images_in_the_mirror(tmp_path: Path, go: FakeGo) -> None:
    images = artifact_lock.load().images(["pause"])
    ((before,), files) = artifacts_mirror.images(tmp_path, images, "")
    assert (before["reference"], before["offers"], files) == ("registry.k8s.io/pause:3.10.2", {}, {})
    artifact, _ = images[0]
    images = [(pinned({}), images[0][1])]
    mirror(tmp_path).fill([images[0][0]])
    ((after,), files) = artifacts_mirror.images(tmp_path, images, "http://mirror.example/x/")
    assert list(after["offers"]) == ["amd64"]
    offer = after["offers"]["amd64"]
    artifact_dir = mirror(tmp_path).directory_for(artifact)
    assert files == {offer["sha256"]: artifact_dir / "pause.image.tar"}
    assert offer["url"] == f"http://mirror.example/x/{artifact_dir.name}/pause.image.tar"
    assert offer["id"].startswith("sha256:")
    assert after["reference"] == "holdfast.invalid/pause:3.10.2"
    record = artifact_dir / artifacts_mirror.RECORD  # as an earlier release wrote it
    record.write_text(record.read_text().replace("holdfast.invalid", "registry.k8s.io"))
    assert artifacts_mirror.images(tmp_path, images, "")[0][0]["reference"] == before["reference"]
    with pytest.raises(InvalidError, match=r"images \(\"paus\"\): unknown image; did you mean 'pause'"):
        artifact_lock.load().images(["paus"])
