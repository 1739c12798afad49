# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Archives and images can be read back and are reproducible byte for byte."""

from __future__ import annotations

import hashlib
import io
import json
import tarfile
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives
from ansible_collections.holdfast.platform.tools.source_builds import debian_tree, image


def write_binary(directory: Path, name: str, mtime: int = 0) -> Path:
    path = directory / name
    path.write_bytes(name.encode())
    path.chmod(0o700 if mtime else 0o755)
    return path


def base(directory: Path) -> Path:
    target = directory / "base.tar"
    with archives.create_tar(target) as output:
        entry = tarfile.TarInfo("usr")
        entry.type, entry.mode = tarfile.DIRTYPE, 0o755
        output.addfile(entry)
    return target


def content(directory: Path, order: int = 1, root: Path | None = None) -> image.Content:
    binaries = {name: write_binary(directory, name) for name in ["two", "one"][::order]}
    links = dict([("/usr/sbin/iptables", "nft"), ("/usr/bin/sh", "/usr/local/bin/one")][::order])
    return image.Content("registry.example/demo:v1", "arm64", ["/usr/local/bin/one"], binaries, links, root)


def read(path: Path) -> dict[str, bytes]:
    with tarfile.open(path) as archive:
        return {entry.name: file.read() for entry in archive if (file := archive.extractfile(entry))}


def test_image_has_a_valid_manifest_config_and_layers(tmp_path: Path) -> None:
    target = tmp_path / "demo.tar"
    image_id = image.write(target, content(tmp_path, root=base(tmp_path)))
    files = read(target)
    (manifest,) = json.loads(files["manifest.json"])
    assert manifest["RepoTags"] == ["registry.example/demo:v1"]
    config = json.loads(files[manifest["Config"]])
    assert manifest["Config"] == f"{image_id.removeprefix('sha256:')}.json"
    assert manifest["Config"] == f"{hashlib.sha256(files[manifest['Config']]).hexdigest()}.json"
    assert (config["architecture"], config["os"]) == ("arm64", "linux")
    assert config["config"]["Entrypoint"] == ["/usr/local/bin/one"]
    digests = [f"sha256:{hashlib.sha256(files[layer]).hexdigest()}" for layer in manifest["Layers"]]
    assert config["rootfs"]["diff_ids"] == digests
    assert len(digests) == 2
    with tarfile.open(fileobj=io.BytesIO(files[manifest["Layers"][1]])) as layer:
        entries = {entry.name: entry for entry in layer}
        assert list(entries) == sorted(entries)
        assert entries["usr/local/bin/one"].mode == 0o755
        assert entries["tmp"].mode == 0o1777
        assert entries["usr/sbin/iptables"].linkname == "nft"
        assert {(entry.uid, entry.gid, entry.mtime, entry.uname) for entry in layer} == {(0, 0, 0, "")}
    assert not list(tmp_path.glob(".*")), "the temporary layer file was left behind"


def test_images_and_archives_are_reproducible(tmp_path: Path) -> None:
    first, second = tmp_path / "a", tmp_path / "b"
    for number, directory in enumerate((first, second)):
        directory.mkdir()
        image_content = content(directory, order=1 if number else -1)
        image.write(directory / "image.tar", image_content)
        archives.archive(
            {name: write_binary(directory, name, mtime=number) for name in image_content.binaries}, directory / "x.tar"
        )
    assert (first / "image.tar").read_bytes() == (second / "image.tar").read_bytes()
    assert (first / "x.tar").read_bytes() == (second / "x.tar").read_bytes()
    assert read(first / "x.tar") == {"one": b"one", "two": b"two"}


URIS = """Reading package lists...
NOTE: This is only a simulation!
'http://deb.example/debian/pool/main/c/conntrack-tools/conntrack_1%3a1.4.7-1%2bb2_amd64.deb' conntrack_1%3a1.4.7-1+b2_amd64.deb 35944 SHA256:ab
'http://deb.example/debian/pool/main/n/netbase/netbase_6.4_all.deb' netbase_6.4_all.deb 12728 SHA256:cd
"""  # noqa: E501


def test_packages_are_parsed_from_apt_download_uris() -> None:
    assert debian_tree.parse_uris(URIS) == {
        "conntrack_1%3a1.4.7-1+b2_amd64.deb": "conntrack=1:1.4.7-1+b2",
        "netbase_6.4_all.deb": "netbase=6.4",
    }


def test_apt_sources_use_the_machines_debian_mirrors() -> None:
    uris = ["https://deb.nodesource.com/node_20.x", "http://deb.example/debian/", "http://deb.example/debian-security/"]
    keys = "[signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]"
    assert debian_tree.sources(uris).splitlines() == [
        f"deb {keys} http://deb.example/debian/ bookworm main",
        f"deb {keys} http://deb.example/debian/ bookworm-updates main",
        f"deb {keys} http://deb.example/debian-security/ bookworm-security main",
    ]
    with pytest.raises(Failed, match="require a Debian mirror"):
        debian_tree.sources(uris[:1])
