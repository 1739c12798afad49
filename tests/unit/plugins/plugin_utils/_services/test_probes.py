# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""External probes derived from descriptors and hosts: targets, probe types and probing hosts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import probes as services_probes

CERTIFICATE = {"certificates": {"shop": {"owner": "www-data", "ports": ["web"]}}}
PROBERS = {zone: {"name": f"w{zone}", "address": f"10.0.{n}.61", "zone": zone} for n, zone in enumerate("abc", 1)}


def probes(tmp_path: Path, shop: dict[str, Any], zones: str = "ab", address: str = "10.0.1.11") -> list[dict[str, Any]]:
    """Return the probes of a site that has the shop in zone a and probing hosts in the given zones."""
    common = {"tier": "data", "kind": "stateless", "ports": {"web": {"number": 443}}, "operations": ["main"]}
    for name, extra in (("shop", shop), ("watch", {"probes": "web"})):
        file = tmp_path / name / "meta/service.yml"
        file.parent.mkdir(parents=True)
        file.write_text(yaml.safe_dump(common | extra), encoding="utf-8")
    catalogue = services_catalogue.load([tmp_path])
    hosts = {"shop": [{"name": "s", "address": address, "zone": "a"}], "watch": [PROBERS[zone] for zone in zones]}
    placed = catalogue.site_services(["shop", "watch"])
    return services_probes.probes(catalogue, placed, hosts.__getitem__, {"watch": {"web": 9115}})


@pytest.mark.parametrize(
    ("shop", "probe_type", "target"),
    [
        ({"probe": {"port": "web", "path": "/up"}, **CERTIFICATE}, "http", "https://10.0.1.11:443/up"),
        ({"probe": {"port": "web"}}, "http_foreign", "https://10.0.1.11:443/"),
        ({"login": {"port": "web"}, **CERTIFICATE}, "tls", "10.0.1.11:443"),
        ({"login": {"port": "web"}}, "tcp", "10.0.1.11:443"),
    ],
)
def test_probe_type_and_target_follow_from_the_descriptor(
    tmp_path: Path, shop: dict[str, Any], probe_type: str, target: str
) -> None:
    [found] = probes(tmp_path, shop)
    assert found == {
        "service": "shop",
        "host": "s",
        "zone": "a",
        "target": target,
        "way": probe_type,
        "askers": ["10.0.2.61:9115"],
    }


@pytest.mark.parametrize(
    ("zones", "probers"),
    [("", None), ("a", ["10.0.1.61:9115"]), ("abc", ["10.0.2.61:9115", "10.0.3.61:9115"])],
)
def test_probers_in_other_zones_are_preferred(tmp_path: Path, zones: str, probers: list[str] | None) -> None:
    assert [probe["askers"] for probe in probes(tmp_path, {"probe": {"port": "web"}}, zones)] == (
        [probers] if probers else []
    )


def test_ipv6_target_address_is_bracketed(tmp_path: Path) -> None:
    [found] = probes(tmp_path, {"probe": {"port": "web"}}, address="fd00::11")
    assert found["target"] == "https://[fd00::11]:443/"


def test_service_without_probe_or_login_is_not_probed(tmp_path: Path) -> None:
    assert probes(tmp_path, {}) == []
