# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lock files and mirrors from the release ff3bdb2 keep working."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock


@pytest.fixture(scope="module")
def released(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A site's copy of the release's lock file."""
    argv = ["git", "show", "ff3bdb2:artifacts.lock.yml"]
    shown = subprocess.run(argv, cwd=lock.COLLECTION, capture_output=True, check=False)
    if shown.returncode:
        pytest.skip("the history of this checkout lacks ff3bdb2")
    (file := tmp_path_factory.mktemp("site") / "own.yml").write_bytes(shown.stdout)
    return file


def test_collector_from_removed_sources_is_replaced(released: Path) -> None:
    assert lock.load(released).artifacts["collector"] == lock.load().artifacts["collector"]


@pytest.mark.parametrize(
    ("name", "source", "keys"),
    [
        ("kubernetes", "release", "5b538c8024c6 27240b6809e9 b155103df700"),
        ("kubernetes", "build", "2cdb30548dda b512c870aeed 9cff77810802"),
        ("etcd", "release", "d6b2f1cb7f0b 5fb1363d6635 7f556cfb409e"),
        ("etcd", "build", "d44110399e1b 9ab5073f22b2 7de0704c828a"),
        ("containerd", "release", "2aa92176d6d3 edf278eac9f0 bb995703ec05"),
        ("containerd", "build", "dab6b51e5f50 62ca556fd492 fa9dca5f03bf"),
        ("cni-plugins", "release", "c49bccf12d46 589eabd4918b 26207d6b7a13"),
        ("cni-plugins", "build", "1a1c863bbcf0 eea35a2dffc3 961cf0f78f61"),
        ("coredns", "build", "e70b06d4d557 ae9652f98161 c6d110a7298a"),
        ("flannel", "build", "b6aa71955687 ce8b7e1c9d8e c1a3d0aba3d7"),
        ("kube-network-policies", "build", "e4630ea74aef 20720bedd967 f7243f3d17e0"),
        ("metrics-server", "build", "21899bcbe40b 54a5863389df 0a8e10e3b096"),
        ("pause", "build", "7492df58863b 1cf2d49e6727 5449e099c6ae"),
        ("consul", "release", "416f62aaf38f 229e40105e21 41851199639d"),
        ("consul", "build", "48a2e55762b0 d8e80f61226f decd7f1a4b39"),
        ("jaeger", "release", "4b938d4e1043 21767d25c368 624038e8399b"),
        ("jaeger", "build", "cfb894234577 209f3b4663d8 984b57471fc2"),
    ],
)
def test_mirror_keys_are_unchanged(name: str, source: str, keys: str) -> None:
    """Other keys would rebuild every mirror. They may change only with an entry's version or recipe."""
    artifact = lock.load().artifacts[name]
    assert [artifact.key(kind, "amd64", source) for kind in ("build", "install", "files")] == keys.split()


@pytest.mark.parametrize("version", ["", "2.13.0", "2.14.1"])
def test_copy_follows_the_version_variables_and_release_tags(released: Path, version: str) -> None:
    chosen = {"consul": version, "jaeger": version}
    own, shipped = (lock.load(file, chosen=lambda name, _: chosen.get(name, "")) for file in (released, None))
    assert own.select(["consul", "jaeger", "pause"]) == shipped.select(["consul", "jaeger", "pause"])
