# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How Consul knows whether a service of the house works, with the house's own descriptors."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.lookup.consul_services import offer, starting_healthy
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import load

HOST = {"name": "data-a1", "address": "10.77.1.11", "zone": "a", "fqdn": "data-a1.lab.internal"}
PROBED = {"tls_server_name": "data-a1.lab.internal"}


@pytest.mark.parametrize(
    ("name", "port", "asked"),
    [
        pytest.param(
            "postgresql", 5000, {"http": "https://10.77.1.11:8008/health", **PROBED}, id="probe and login differ"
        ),
        pytest.param("etcd", 2379, {"http": "https://10.77.1.11:2379/health", **PROBED}, id="nobody logs in"),
        pytest.param("redis", 6379, {"tcp": "10.77.1.11:6379"}, id="no probe"),
        pytest.param("prometheus", 9090, {"tcp": "10.77.1.11:9090"}, id="the probe wants a password"),
    ],
)
def test_a_service_is_where_programs_log_in_and_serves_when_its_probe_says_so(
    name: str, port: int, asked: dict[str, Any]
) -> None:
    service = load().service(name)
    found = offer(service, HOST, {port.name: port.number for port in service.ports.values()})
    often = {"interval": "10s", "timeout": "5s", "status": "passing"}
    assert found == {"port": port, "checks": [{"name": "serves", **often, **asked}]}


def test_what_nobody_asks_is_no_service() -> None:
    assert offer(load().service("node_exporter"), HOST, {"metrics": 9100}) == {}


def test_declared_checks_start_as_passing() -> None:
    own = [{"ttl": "30s"}, {"tcp": "a:1", "status": "critical"}]
    found = starting_healthy({"port": 1, "checks": [{"tcp": "a:1"}, *own]})
    assert found == {"port": 1, "checks": [{"tcp": "a:1", "status": "passing"}, *own]}
