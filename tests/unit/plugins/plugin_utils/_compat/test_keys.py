# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Descriptors, dashboards and lock files with deprecated keys load as their current spelling does."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import lock
from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.keys import module_arguments
from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import panels
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue

LOCK = """
go: 1.26.0
artifacts:
  demo:
    version: 1.2.3
    install: [demo]
    build: {programs: {demo: example.org/demo/cmd/demo}, modules: {example.org/demo: v1.2.3}}
    images: {web: {reference: example.org/demo:v1, programs: [demo]}}
"""


def load_service(root: Path, descriptor: str) -> catalogue.Catalogue:
    (root / "shop/meta").mkdir(parents=True)
    (root / "shop/meta/service.yml").write_text(f"{{tier: app, kind: stateless, {descriptor}}}", encoding="utf-8")
    return catalogue.load([root])


def test_descriptor_and_dashboard_accept_deprecated_keys(tmp_path: Path) -> None:
    shop = load_service(tmp_path, "verbs: [main, verify], programs: [consul]").service("shop")
    assert (shop.operations, shop.binaries) == (("main", "verify"), ("consul",))
    dashboard = "{title: Shop, panels: [{title: Orders, shows: Order rate., unit: rate, query: orders}]}"
    (tmp_path / "shop/meta/dashboard.yml").write_text(dashboard, encoding="utf-8")
    assert panels.dashboards([shop])[0]["panels"][0]["description"] == "Order rate."


def test_deprecated_key_beside_its_successor_is_rejected(tmp_path: Path) -> None:
    with pytest.raises(catalogue.CatalogueError, match=r"verbs .*: unknown key"):
        load_service(tmp_path, "verbs: [main], operations: [main, verify]")


@pytest.mark.parametrize("key", ["programs", "binaries"])
def test_lock_file_yields_the_mirror_keys_of_ff3bdb2(tmp_path: Path, key: str) -> None:
    (tmp_path / "lock.yml").write_text(LOCK.replace("programs", key), encoding="utf-8")
    demo = lock.load(tmp_path / "lock.yml").artifacts["demo"]
    assert [demo.key(kind, "amd64", "build") for kind in ("build", "install", "files")] == [
        "fe37146abaa9",
        "53bc185b3153",
        "6ee876e3e509",
    ]


def test_silence_for_a_deprecated_alert_covers_its_successor() -> None:
    arguments = module_arguments("silence", {"labels": {"alertname": "CopyOld", "zone": "a"}})
    assert arguments == {"labels": {"alertname": ["CopyOld", "BackupTooOld"], "zone": "a"}}
