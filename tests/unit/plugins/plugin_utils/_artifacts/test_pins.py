# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pins from a vendor on loopback, and their enforcement by the lock file, the mirror and a host."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible.errors import AnsibleError

from ansible_collections.holdfast.platform.plugins.lookup.consul_lock import lock_file_for
from ansible_collections.holdfast.platform.plugins.module_utils._artifact import images, versions
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock, mirror, pin_file, pins
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from ansible_collections.holdfast.platform.tools.source_builds import go
from tests.vendor_server import Vendor, binary

OTHER = "0" * 64


@dataclass
class Site:
    """A lock file, a mirror and a host."""

    file: Path
    mirror: Path
    host: versions.Host
    name: str = "demo"

    def edit(self, old: str, new: str) -> None:
        text = self.file.read_text(encoding="utf-8")
        assert old in text
        self.file.write_text(text.replace(old, new), encoding="utf-8")

    def artifact(self) -> lock.Artifact:
        return lock.load(self.file).artifacts[self.name]

    def pin(self, architectures: Sequence[str] = lock.ARCHITECTURES) -> dict[str, str]:
        new = pins.find_new(lock.load(self.file, require_pins=False).select([self.name]), architectures)
        before = pin_file.read_text(self.file)
        pin_file.write(self.file, before, pin_file.with_pins(before, new, str(self.file)))
        return new.get(self.name, {})

    def fill(self, source: str = "release", architecture: str = "amd64") -> None:
        mirror.Mirror(self.mirror, architecture, source).fill([self.artifact()])

    def deploy(self, *, hold: bool = False) -> list[str] | None:
        """Install the artifact. Return the binaries that changed, or None if it is held."""
        (payload,), files = mirror.offers(self.mirror, [self.artifact()], "")
        self.host.files = {checksum: str(path) for checksum, path in files.items()}
        specs = [versions.ArtifactSpec.from_payload(payload)]
        if self.host.held(specs, {self.name: str(self.file)} if hold else {}):
            return None
        steps = self.host.plan(specs)
        self.host.apply(steps, 2)
        return versions.changed_binaries(steps)

    def installed(self) -> str:
        return (self.file.parent / "bin/demo").read_bytes()[20:].decode()


@pytest.fixture
def site(tmp_path: Path, vendor: Vendor, monkeypatch: pytest.MonkeyPatch) -> Site:
    monkeypatch.setattr(go, "check_toolchain", lambda version: f"go{version}")
    monkeypatch.setattr(go, "build", lambda *args: (args[3] / "demo").write_bytes(binary(args[1], "built")))
    vendor.publish("1.0.0")
    site = Site(tmp_path / "own.yml", tmp_path / "mirror", versions.Host("x86_64", {}, tmp_path / "host"))
    site.file.write_text(vendor.lock(), encoding="utf-8")
    site.edit("install: [demo]\n", f"install: [demo]\n    directory: {tmp_path}/bin\n")
    return site


def test_both_architectures_and_the_image_are_pinned_once(site: Site, vendor: Vendor) -> None:
    published = vendor.publish("1.0.0")
    assert site.pin() == published == site.artifact().pins
    assert site.pin() == {}
    rows = mirror.Mirror(site.mirror, "arm64", "release").list_downloads([site.artifact()])
    assert {row["url"]: row["sum"] for row in rows} == {
        key: pin for key, pin in published.items() if "amd64" not in key
    }


def test_replaced_release_is_rejected_although_its_checksum_file_matches(site: Site, vendor: Vendor) -> None:
    site.pin()
    vendor.publish("1.0.0", "replaced")
    with pytest.raises(Failed, match=r"own\.yml: pins\.demo: https.*/amd64/demo\.tgz has checksum \w+, but the lock"):
        site.fill()
    assert list(site.mirror.glob("*/")) == []
    with pytest.raises(InvalidError, match=r"pins\.demo: pins .*demo:v1\.0\.0 to sha256:\w+, but upstream") as raised:
        site.pin()
    assert len(raised.value.problems) == 3


def test_new_version_needs_new_pins_and_the_old_ones_allow_a_rollback(site: Site, vendor: Vendor) -> None:
    site.pin()
    site.fill()
    site.deploy()
    published = vendor.publish("2.0.0")
    site.edit("version: 1.0.0  ", "version: 2.0.0  ")
    with pytest.raises(InvalidError, match=r"own\.yml: pins\.demo: has no pin for .*v2\.0\.0.*`holdfast pin demo`"):
        site.artifact()
    assert site.pin() == published
    site.fill()
    assert (site.deploy(), site.installed()) == (["demo"], "original 2.0.0")
    site.edit("version: 2.0.0  ", "version: 1.0.0  ")
    vendor.files.clear()
    assert (site.deploy(), site.installed()) == (["demo"], "original 1.0.0")


def test_deleting_the_last_pin_does_not_unpin_the_artifact(site: Site) -> None:
    site.file.write_text(site.file.read_text(encoding="utf-8") + "pins:\n  demo:\n", encoding="utf-8")
    with pytest.raises(InvalidError, match="has no pin for"):
        site.artifact()
    assert len(site.pin()) == 3


def test_architecture_without_pins_is_refused_and_can_be_added_later(site: Site) -> None:
    site.pin(["amd64"])
    site.fill()
    with pytest.raises(InvalidError, match=r"pins\.demo: has no pin for .*/arm64/demo\.tgz"):
        site.fill(architecture="arm64")
    assert len(site.pin()) == 1
    assert mirror.Mirror(site.mirror, "amd64", "release").missing([site.artifact()]) == []


def test_source_build_does_not_satisfy_a_pin(site: Site, vendor: Vendor) -> None:
    site.fill("build")
    site.deploy()
    digest = site.pin()[f"{vendor.address}/team/demo:v1.0.0"]
    with pytest.raises(InvalidError, match=r"own\.yml: pins\.demo: .* only as a source build; run `holdfast mirror"):
        site.deploy()
    with pytest.raises(InvalidError, match=r"pins\.demo: pins the release, which no build can match"):
        site.fill("build")
    assert site.installed() == "built"
    site.fill()
    assert site.deploy(hold=True) is None
    assert (site.deploy(), site.installed()) == (["demo"], "original 1.0.0")
    payload, _ = mirror.images(site.mirror, lock.load(site.file).images(["demo"]), "")
    (image,) = images.from_payload(payload, "amd64")
    assert (image.sha256, image.digest) == ("", digest)
    with pytest.raises(Failed, match="set kubernetes_node_pull: true"):
        images.require_available([image], "amd64", pull=False, setting="kubernetes_node_pull: true")


@pytest.mark.parametrize(("content", "changed"), [("original", []), ("replaced", ["demo"])])
def test_earlier_download_is_verified_again(site: Site, vendor: Vendor, content: str, changed: list[str]) -> None:
    site.fill()
    site.deploy()
    vendor.publish("1.0.0", content)
    site.pin()
    with pytest.raises(InvalidError, match="only as a download that these pins did not verify"):
        site.deploy()
    site.fill()
    assert site.deploy(hold=not changed) == changed, "identical binaries are neither held nor restarted"
    assert site.installed() == f"{content} 1.0.0"


@pytest.mark.parametrize(
    ("old", "new", "key"),
    [
        ('v{version}"}', f'v{{version}}", digest: "sha256:{OTHER}"}}', "images.demo.digest"),
        ("      member:", f'      sha256: {{demo.tgz: "{OTHER}"}}\n      member:', "release.sha256.demo.tgz"),
    ],
)
def test_contradicting_inline_pin_is_reported(site: Site, old: str, new: str, key: str) -> None:
    site.edit(old, new)
    with pytest.raises(InvalidError, match=re.escape(f"own.yml: artifacts.demo.{key}: pins ")):
        site.pin()
    site.edit(new, old)
    site.pin()
    site.edit(old, new)
    with pytest.raises(InvalidError, match=re.escape(f"artifacts.demo.{key}: contradicts pins.demo")):
        site.artifact()


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("pins: {etdc: }", "pins.etdc: unknown artifact; did you mean 'etcd'"),
        ("pins: {collector: }", "pins.collector: has no pin for"),
        ("pins: {etcd: {x: abc}}", "sha256: and 64 lowercase hexadecimal digits"),
        ("pins: [etcd]", "must be a mapping or empty"),
    ],
)
def test_invalid_pins_are_reported(tmp_path: Path, text: str, message: str) -> None:
    (file := tmp_path / "own.yml").write_text(text, encoding="utf-8")
    with pytest.raises(InvalidError, match=message):
        lock.load(file)


def test_consul_version_of_a_running_cluster_is_also_pinned(site: Site, vendor: Vendor, tmp_path: Path) -> None:
    site.name = "consul"
    site.edit("\n  demo:\n", "\n  consul:\n")
    site.fill()
    vendor.publish("2.0.0")
    site.edit("version: 1.0.0  ", "version: 2.0.0  ")
    site.pin()
    with pytest.raises(AnsibleError, match=r"has no 1\.0\.0 that matches pins\.consul"):
        lock_file_for("1.0.0", site.file, site.mirror, tmp_path)
    site.edit("version: 2.0.0  ", "version: 1.0.0  ")
    site.pin()
    site.fill()
    running = site.artifact()
    site.edit("version: 1.0.0  ", "version: 2.0.0  ")
    assert lock.load(lock_file_for("1.0.0", site.file, site.mirror, tmp_path)).select(["consul"]) == [running]


def test_artifact_without_a_release_cannot_be_pinned(tmp_path: Path) -> None:
    (file := tmp_path / "own.yml").write_text(Vendor("127.0.0.1").lock() + "pins: {homemade: }", encoding="utf-8")
    with pytest.raises(InvalidError, match=r"pins\.homemade: the artifact has no release to pin"):
        lock.load(file)


@pytest.mark.parametrize("kind", ["md5", "sha1"])
def test_release_with_a_weak_checksum_is_verified_and_pinned_by_its_sha256(site: Site, vendor: Vendor, kind) -> None:
    published = vendor.publish("1.0.0")
    site.edit("/sums", f"/demo.tgz.{kind}")
    vendor.files[f"/v1.0.0/amd64/demo.tgz.{kind}"] = b"0" * 32
    with pytest.raises(Failed, match=rf"demo\.tgz has the {kind.upper()} checksum \w+, which is not that in https"):
        site.fill()
    checksum = hashlib.new(kind, vendor.files["/v1.0.0/amd64/demo.tgz"], usedforsecurity=False).hexdigest()
    vendor.files[f"/v1.0.0/amd64/demo.tgz.{kind}"] = f"{checksum}\n".encode()
    site.fill()
    assert site.deploy() == ["demo"]
    assert site.pin(["amd64"]) == {origin: pin for origin, pin in published.items() if "arm64" not in origin}


def test_release_with_a_checksum_in_the_format_of_gpg_is_verified(site: Site, vendor: Vendor) -> None:
    vendor.publish("1.0.0")
    site.edit("/sums", "/demo.tgz.sha512")
    groups = hashlib.sha512(vendor.files["/v1.0.0/amd64/demo.tgz"]).digest().hex(" ", 4).upper()
    vendor.files["/v1.0.0/amd64/demo.tgz.sha512"] = f"demo.tgz: {groups[9:]}\n".encode()
    with pytest.raises(Failed, match="has the SHA512 checksum"):
        site.fill()
    vendor.files["/v1.0.0/amd64/demo.tgz.sha512"] = f"demo.tgz: {groups[:53]}\n          {groups[54:]}\n".encode()
    site.fill()
    assert site.deploy() == ["demo"]
