# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container images on a host: which ones containerd has, and that all archives are verified before any import."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import images as artifact_images
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed

CTR_OUTPUT = """\
REF                          TYPE                                  DIGEST          SIZE    PLATFORMS   LABELS
registry.example/pause:3     application/vnd.oci.image.manifest.v1 sha256:manifest 1.4 MiB linux/amd64 -
sha256:configuration         application/vnd.oci.image.manifest.v1 sha256:manifest 1.4 MiB linux/amd64 a=b
"""
PAUSE = artifact_images.Image("pause", "registry.example/pause:3", "sha256:configuration", "a" * 64)


def test_ctr_image_list_is_parsed() -> None:
    assert artifact_images.parse(CTR_OUTPUT) == {
        "registry.example/pause:3": "sha256:manifest",
        "sha256:configuration": "sha256:manifest",
    }
    assert artifact_images.parse("REF TYPE DIGEST SIZE PLATFORMS LABELS\n") == {}


def test_only_older_pinned_images_of_the_same_name_are_superseded() -> None:
    rows = ["REF TYPE DIGEST SIZE PLATFORMS LABELS"]
    for reference, labels in {
        "registry.example/pause:3": "io.cri-containerd.pinned=pinned",
        "registry.example/pause:2": "a=b,io.cri-containerd.pinned=pinned",
        "registry.example/pause:1": "a=b",
        "registry.example/other:2": "io.cri-containerd.pinned=pinned",
    }.items():
        rows.append(f"{reference} type sha256:m 1.4 MiB linux/amd64 {labels}")
    assert artifact_images.superseded("\n".join(rows), [PAUSE]) == ["registry.example/pause:2"]


@pytest.mark.parametrize(
    ("listed", "id_", "present"),
    [
        ({"registry.example/pause:3": "m", "sha256:configuration": "m"}, "sha256:configuration", True),
        ({"registry.example/pause:3": "m", "sha256:older": "m"}, "sha256:configuration", False),  # rebuilt
        ({"registry.example/pause:3": "m", "sha256:configuration": "n"}, "sha256:configuration", False),  # other tag
        ({"sha256:configuration": "m"}, "sha256:configuration", False),
        ({"registry.example/pause:3": "m"}, "", True),  # the expected ID is unknown
        ({}, "", False),
        (None, "sha256:configuration", False),  # containerd is not running
    ],
)
def test_image_is_present_when_reference_and_id_match(
    listed: Mapping[str, str] | None, id_: str, present: bool
) -> None:
    image = artifact_images.Image("pause", "registry.example/pause:3", id_)
    assert artifact_images.find_missing([image], listed) == ([] if present else [image])


def test_image_pinned_by_digest_is_matched_by_digest() -> None:
    specs = [{"name": "pause", "reference": "registry.example/pause:3", "digest": "sha256:manifest", "offers": {}}]
    assert (
        artifact_images.find_missing(artifact_images.from_payload(specs, "amd64"), artifact_images.parse(CTR_OUTPUT))
        == []
    )
    specs[0]["digest"] = "sha256:other"
    assert (
        artifact_images.find_missing(artifact_images.from_payload(specs, "amd64"), artifact_images.parse(CTR_OUTPUT))
        != []
    )


def test_image_missing_from_the_mirror_is_refused_unless_pull_is_set() -> None:
    specs = [
        {"name": "pause", "reference": "registry.example/pause:3", "offers": {"arm64": {"id": "i", "sha256": "s"}}}
    ]
    (mirrored,), (unmirrored,) = (
        artifact_images.from_payload(specs, "arm64"),
        artifact_images.from_payload(specs, "amd64"),
    )
    assert (mirrored.sha256, unmirrored.sha256) == ("s", "")
    artifact_images.require_available([mirrored], "arm64", pull=False, setting="kubernetes_node_pull: true")
    artifact_images.require_available([unmirrored], "amd64", pull=True, setting="kubernetes_node_pull: true")
    with pytest.raises(
        Failed, match=r"registry\.example/pause:3 for amd64: the mirror has no archive; allow hosts to pull"
    ):
        artifact_images.require_available([unmirrored], "amd64", pull=False, setting="kubernetes_node_pull: true")


class Containerd:
    """Fake ctr. An imported or pulled image is then listed under the ID that the archive names."""

    def __init__(self) -> None:
        self.calls: list[Sequence[str]] = []
        self.rows = ["REF TYPE DIGEST"]

    def run(self, argv: Sequence[str], **_: Any) -> CommandResult:
        ctr_args = argv[len(artifact_images.CTR) :]
        if ctr_args[1] != "ls":
            self.calls.append(ctr_args[1:])
            name = Path(ctr_args[-1]).read_text() if ctr_args[1] == "import" else ctr_args[-1]
            self.rows += [f"{name} type {name}", f"sha256:{name} type {name}"]
        return CommandResult(0, "\n".join(self.rows), "")


@pytest.fixture
def containerd(monkeypatch: pytest.MonkeyPatch) -> Containerd:
    fake = Containerd()
    monkeypatch.setattr(artifact_images, "run", fake.run)
    monkeypatch.setattr(artifact_images, "IMPORT_TIMEOUT", 0)
    return fake


def archive(directory: Path, name: str) -> artifact_images.Image:
    path = directory / f"{name}.image.tar"
    path.write_text(name)
    return artifact_images.Image(name, name, f"sha256:{name}", hashlib.sha256(name.encode()).hexdigest(), url=str(path))


def test_archives_are_imported_and_other_images_are_pulled(tmp_path: Path, containerd: Containerd) -> None:
    images = [archive(tmp_path, "one"), artifact_images.Image("two", "registry.example/two:1")]
    artifact_images.install(images, {})
    assert [call[0] for call in containerd.calls] == ["import", "pull"]
    assert artifact_images.find_missing(images, artifact_images.list_installed()) == []


def test_nothing_is_imported_when_an_archive_is_corrupt(tmp_path: Path, containerd: Containerd) -> None:
    images = [archive(tmp_path, "one"), archive(tmp_path, "two")]
    Path(images[1].url).write_text("something else")
    with pytest.raises(
        Failed, match=r"two: .*two\.image\.tar is corrupt: its checksum is [0-9a-f]{64}, expected [0-9a-f]{64}"
    ):
        artifact_images.install(images, {})
    assert containerd.calls == []
    Path(images[1].url).unlink()
    with pytest.raises(Failed, match=r"two: .*two\.image\.tar: .*No such file"):
        artifact_images.install(images, {})


def test_import_fails_when_the_expected_id_is_not_listed(tmp_path: Path, containerd: Containerd) -> None:
    (other,) = [archive(tmp_path, "one")]
    image = artifact_images.Image("one", "one", "sha256:expected", other.sha256)
    with pytest.raises(Failed, match="one: imported, but containerd does not list the image ID"):
        artifact_images.install([image], {other.sha256: other.url})
