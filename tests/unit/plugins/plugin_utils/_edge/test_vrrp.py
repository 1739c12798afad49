# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts share which virtual IP."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import vrrp
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

API = {"address": "10.0.0.10/24"}
WEB = {"address": "10.0.0.20/24", "router_id": 65}


def instances(*hosts: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the instances of the last host."""
    members = [{"name": f"h{number}", "address": f"10.0.0.{number}"} for number in range(1, len(hosts) + 1)]
    settings = {
        member["name"]: {**vrrp.ELECTION, **overrides} for member, overrides in zip(members, hosts, strict=True)
    }
    return vrrp.instances(members[-1]["name"], members, settings)


def test_hosts_with_the_same_virtual_ip_are_peers() -> None:
    api, web = instances(API, WEB, API, {**API, "port": "443", "instances": {"web": WEB}})
    assert (api["name"], api["peers"], api["priority"]) == ("shared", ["10.0.0.1", "10.0.0.3"], 248)
    assert (web["name"], web["peers"], web["priority"], web["port"]) == ("web", ["10.0.0.2"], 249, 443)


@pytest.mark.parametrize(
    ("overrides", "reason"),
    [
        ({}, "keepalived_address: h2 has no virtual IP"),
        ({"address": "10.0.0.20"}, "keepalived_address .*not a virtual IP"),
        ({"address": "10.0.0.300/24"}, "not a virtual IP"),
        ({"address": "10.0.0.1/24"}, "is the address of h1"),
        ({"address": "10.0.0.20/24"}, "keepalived_router_id .*10.0.0.10 on h1 and for 10.0.0.20 on h2"),
        ({**API, "router_id": 65}, "has this router ID on h2 and 64 on h1"),
        ({**API, "router_id": 256}, "from 1 to 255"),
        ({**API, "instances": {"web": {"address": "10.0.0.20/24"}}}, "keepalived_instances.web.router_id"),
        ({**API, "instances": {"web": API}}, "declares it twice"),
        ({"instances": {"web": {**WEB, "chek": "tcp"}}}, "did you mean 'check'"),
        ({"instances": {"web": {**WEB, "check": "udp"}}}, "https, http or tcp"),
        ({**API, "path": '/a" b'}, "keepalived_path .*without spaces"),
    ],
)
def test_invalid_vrrp_settings_are_rejected(overrides: dict[str, Any], reason: str) -> None:
    with pytest.raises(InvalidError, match=reason):
        instances(API, overrides)


def test_each_virtual_ip_gets_a_rule_with_address_and_host_labels() -> None:
    assert vrrp.virtual_ips({"a1": ""}, {"a1": {}}) == []
    [group] = vrrp.virtual_ips({"a1": "10.0.0.10/24"}, {"b1": {"edge": {"address": "10.0.0.20/24"}}})
    labels = [rule["labels"] for rule in group["rules"]]
    assert labels == [{"address": "10.0.0.10", "host": "a1"}, {"address": "10.0.0.20", "host": "b1"}]
