# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Versions that a site chooses with inventory variables."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock, release
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError
from tests.roles import evaluate_in_role, site


def jaeger(version: str, file: Path | None = None) -> lock.Artifact:
    loaded = lock.load(file, chosen=lambda _, variable: version if variable == "jaeger_version" else "")
    return loaded.artifacts["jaeger"]


@pytest.mark.parametrize(("version", "tag"), [("2.12.0", "v1.75.0"), ("2.13.0", "v1.76.0"), ("2.14.0", "v2.14.0")])
def test_version_is_downloaded_from_its_own_release(version: str, tag: str) -> None:
    (download,) = release.downloads(jaeger(version), "arm64")
    base = f"https://github.com/jaegertracing/jaeger/releases/download/{tag}/jaeger-{version}"
    assert (download.url, download.checksum) == (f"{base}-linux-arm64.tar.gz", f"{base}.sha256sum.txt")


def test_seaweedfs_has_versions_of_two_numbers() -> None:
    def urls(version: str) -> list[str]:
        loaded = lock.load(chosen=lambda name, _: version if name == "seaweedfs" else "")
        return loaded.artifacts["seaweedfs"].urls("arm64")

    assert urls("4.100") == ["https://github.com/seaweedfs/seaweedfs/releases/download/4.100/linux_arm64.tar.gz"]
    for version, reason in (("4.6", "is too old"), ("4.60.0", "use two numbers")):
        with pytest.raises(InvalidError, match=f"object_store_version .*{reason}"):
            urls(version)


def test_only_the_locked_version_has_a_build_recipe() -> None:
    assert jaeger(jaeger("").version) == lock.load().artifacts["jaeger"]
    assert jaeger("2.99.0").sources() == ["release"]


def test_own_download_url_is_kept(tmp_path: Path) -> None:
    (file := tmp_path / "own.yml").write_text(lock.LOCK.read_text().replace("//github.com", "//proxy.example"))
    assert jaeger("2.13.0", file).urls("amd64")[0].startswith("https://proxy.example/")


@pytest.mark.parametrize("version", ["2.14", "v2.14.0", "latest", "2.14.0/..", "2.9.0"])
def test_invalid_version_names_its_variable(version: str) -> None:
    with pytest.raises(InvalidError, match=r"inventory: jaeger_version .*: is (not an exact version|too old); use"):
        jaeger(version)


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("role", "everywhere", "on_a_server", "expected"),
    [
        ("consul", {}, "", "1.14.11"),
        ("consul", {"consul_version": "{{ '1.16.3' }}"}, "", "1.16.3"),
        ("consul_agent", {}, "1.16.3", "1.16.3"),
        ("consul", {"consul_version": "1.15.4"}, "1.16.3", "is 1.16.3 for db2, but 1.15.4 for db1"),
    ],
)
def test_roles_see_one_version(tmp_path: Path, role: str, everywhere: dict, on_a_server: str, expected: str) -> None:
    (tmp_path / "inventory/host_vars").mkdir(parents=True)
    (tmp_path / "inventory/host_vars/db2.yml").write_text(f"consul_version: '{on_a_server}'")
    templates = {"version": f"{{{{ __{role}_version }}}}"}
    assert expected in evaluate_in_role(tmp_path, role, site("etcd", "consul"), templates, **everywhere)["version"]
