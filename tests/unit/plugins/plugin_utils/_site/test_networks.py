# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses, networks, netmasks and ranges."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.filter.network import by_family
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs, model, networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError


@pytest.mark.parametrize(
    ("text", "result"),
    [
        ("10.0.0.5", ["10.0.0.5"]),
        (" 10.20.0.0/255.255.0.0", ["10.20.0.0/16"]),
        ("10.0.0.4 - 10.0.0.9", ["10.0.0.4/30", "10.0.0.8/31"]),
        ("fd00::/64", ["fd00::/64"]),
    ],
)
def test_addresses_netmasks_and_ranges_are_normalized(text, result):
    assert networks.parse(text, "x") == result


@pytest.mark.parametrize(
    "text",
    [
        "10.1",
        "10.1/16",
        "010.0.0.1",
        "10.0.0.0/33",
        "10.0.0.0/255.0.255.0",
        "10.0.0.9-10.0.0.4",
        "db-1",
        "10.0.0.5/24",
        5,
    ],
)
def test_invalid_address_network_or_range_is_rejected(text):
    with pytest.raises(InvalidValueError):
        networks.parse(text, "x")


def test_firewall_sources_are_merged_and_split_by_address_family():
    sources = ["10.1.2.3", "fd00::1", "10.1.0.0/255.255.0.0", "10.0.0.1", "10.0.0.1"]
    assert by_family(sources) == {"ip": ["10.1.0.0/16", "10.0.0.1"], "ip6": ["fd00::1"]}


def test_site_networks_are_normalized_to_cidr_notation():
    document = {
        "plugin": "holdfast.platform.site",
        "name": "north",
        "domain": "north.example.org",
        "network": "10.20.0.0/255.255.0.0",
        "admin": ["10.1.0.0/255.255.0.0", "10.2.0.2-10.2.0.3", "10.3.0.1"],
        "zones": {"a": {"cidr": {"app": "10.20.1.0/255.255.255.0"}}},
        "pools": {"app": {"tier": "app", "hosts": [{"name": "app1", "zone": "a", "address": "10.20.1.11"}]}},
    }
    site = model.build(document, catalogue.load())
    assert (site.network, site.zones) == ("10.20.0.0/16", {"a": {"app": "10.20.1.0/24"}})
    assert site.admin == ("10.1.0.0/16", "10.2.0.2/31", "10.3.0.1")
    variables = {"site_pod_network": "10.244.0.0/255.255.0.0", "site_clients": ["10.4.0.0/255.255.0.0"]}
    assert not list(inputs.coerce_variables(variables, "all.yml"))
    assert variables == {"site_pod_network": "10.244.0.0/16", "site_clients": ["10.4.0.0/16"]}


@pytest.mark.parametrize(
    ("addresses", "merged"),
    [
        ([], ()),
        (["10.0.0.10", "10.0.0.9", "10.0.0.10"], ("10.0.0.9", "10.0.0.10")),
        (["10.0.0.9", "10.0.0.0/24", "10.0.1.0"], ("10.0.0.0/24", "10.0.1.0")),
        (["10.0.0.0", "10.0.0.0/24"], ("10.0.0.0/24",)),
        (["10.0.0.0/8", "10.1.0.0/16", "10.1.1.1", "11.0.0.1"], ("10.0.0.0/8", "11.0.0.1")),
        (["10.0.0.5/32", "10.0.0.5"], ("10.0.0.5",)),
        (["fd00::2", "fd00::/64", "10.0.0.1", "fd01::1"], ("10.0.0.1", "fd00::/64", "fd01::1")),
    ],
)
def test_merged_sorts_and_drops_duplicate_or_contained_networks(addresses: list[str], merged: tuple[str, ...]) -> None:
    assert tuple(networks.merged(addresses)) == merged
