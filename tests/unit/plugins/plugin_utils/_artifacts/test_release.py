# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Vendor releases: download URLs, and verification against the vendor's checksum file."""

from __future__ import annotations

import dataclasses
import hashlib
import io
import tarfile
import zipfile
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock as artifact_lock
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import release as artifact_release

SUM = "a" * 64
OTHER = "b" * 64


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"{SUM}", SUM),
        (f"{SUM.upper()}\n", SUM),
        (f"{OTHER}  other.tgz\n{SUM}  demo.tgz\n", SUM),
        (f"{SUM} *demo.tgz\n", SUM),
        (f"{SUM}  release/demo.tgz\n", SUM),
        (f"{OTHER}  other.tgz\n", "no SHA-256 for demo.tgz"),
        (f"{SUM}  demo.tgz\n{OTHER}  demo.tgz\n", "multiple checksums for demo.tgz"),
        ("<html>not found</html>", "no SHA-256 for demo.tgz"),
        ("", "no SHA-256 for demo.tgz"),
    ],
)
def test_checksum_is_parsed_from_vendor_checksum_files(text: str, expected: str) -> None:
    if len(expected) == 64:
        assert artifact_release.parse_checksum(text, "demo.tgz") == expected
    else:
        with pytest.raises(Failed, match=expected):
            artifact_release.parse_checksum(text, "demo.tgz")


def test_archive_is_one_download_and_bare_binaries_are_one_each() -> None:
    lock = artifact_lock.load()
    (etcd,) = artifact_release.downloads(lock.artifacts["etcd"], "arm64")
    assert etcd.url.endswith("/v3.6.8/etcd-v3.6.8-linux-arm64.tar.gz")
    assert etcd.binaries["etcdutl"] == "etcd-v3.6.8-linux-arm64/etcdutl"
    kubernetes = artifact_release.downloads(lock.artifacts["kubernetes"], "amd64")
    assert [download.url.rpartition("/")[2] for download in kubernetes] == ["kubeadm", "kubelet", "kubectl"]


def artifact(directory: Path, checksums: str, pinned: dict[str, str] | None = None) -> artifact_lock.Artifact:
    """Simulate, in a directory, a vendor that publishes one archive with the binary `bin/demo`."""
    with tarfile.open(directory / "demo.tgz", "w:gz") as archive:
        entry = tarfile.TarInfo("bin/demo")
        entry.size = 4
        archive.addfile(entry, io.BytesIO(b"demo"))
    (directory / "sums").write_text(checksums.format(sum=digest(directory)), encoding="utf-8")
    url = f"file://{directory}"
    release = artifact_lock.Release(f"{url}/demo.tgz", f"{url}/sums", "bin/{program}", pinned or {})
    return artifact_lock.Artifact("demo", "1.0.0", "1.26.8", ["demo"], "/usr/local/bin", release, None, [])


def digest(directory: Path) -> str:
    return hashlib.sha256((directory / "demo.tgz").read_bytes()).hexdigest()


def fetch(directory: Path, demo: artifact_lock.Artifact) -> Path:
    work, output = directory / "work", directory / "output"
    work.mkdir()
    output.mkdir()
    artifact_release.fetch(demo, "amd64", work, output)
    return output / "demo"


def test_binary_is_fetched_when_the_vendor_checksum_matches(tmp_path: Path) -> None:
    binary = fetch(tmp_path, artifact(tmp_path, "{sum}  demo.tgz\n"))
    assert binary.read_bytes() == b"demo"
    assert binary.stat().st_mode & 0o777 == 0o755


def test_binary_is_extracted_from_a_zip_archive(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "demo.zip", "w") as archive:
        archive.writestr("demo", b"demo")
    digest = hashlib.sha256((tmp_path / "demo.zip").read_bytes()).hexdigest()
    (tmp_path / "sums").write_text(f"{digest}  demo.zip\n", encoding="utf-8")
    url = f"file://{tmp_path}"

    def zip_artifact(member: str) -> artifact_lock.Artifact:
        release = artifact_lock.Release(f"{url}/demo.zip", f"{url}/sums", member)
        return artifact_lock.Artifact("demo", "1.0.0", "1.26.8", ["demo"], "/usr/local/bin", release, None, [])

    binary = fetch(tmp_path, zip_artifact("{program}"))
    assert (binary.read_bytes(), binary.stat().st_mode & 0o777) == (b"demo", 0o755)
    with pytest.raises(Failed, match=r"demo\.zip: other"):
        artifact_release.fetch(zip_artifact("other"), "amd64", tmp_path / "work", tmp_path / "output")


@pytest.mark.parametrize(
    ("checksums", "pinned", "message"),
    [
        (f"{SUM}  demo.tgz", {}, f"sums expects {SUM}"),
        ("{sum}  demo.tgz", {"demo.tgz": SUM}, f"the lock file expects {SUM}"),
        ("{sum}  other.tgz", {}, "no SHA-256 for demo.tgz"),
    ],
)
def test_binary_with_wrong_or_missing_checksum_is_rejected(
    tmp_path: Path, checksums: str, pinned: dict[str, str], message: str
) -> None:
    with pytest.raises(Failed, match=message):
        fetch(tmp_path, artifact(tmp_path, checksums, pinned))
    assert list((tmp_path / "output").iterdir()) == []


def test_failed_download_does_not_suggest_a_build(tmp_path: Path) -> None:
    demo = dataclasses.replace(artifact(tmp_path, "{sum}"), build=artifact_lock.load().artifacts["pause"].build)
    (tmp_path / "demo.tgz").unlink()
    with pytest.raises(Failed, match=r"demo\.tgz: .*exists, and the controller's network access$"):
        fetch(tmp_path, demo)


def test_jaeger_is_downloaded_from_the_release_of_its_go_module() -> None:
    jaeger = artifact_lock.load().artifacts["jaeger"]
    (download,) = artifact_release.downloads(jaeger, "amd64")
    (tag,) = jaeger.recipe().modules.values()
    assert {url.split("/")[-2] for url in (download.url, download.checksum)} == {jaeger.expand(tag)}
