# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consul health checks for the collection's services, tested with the real descriptors."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.lookup.consul_services import service_definition, with_passing_checks
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import load

HOST = {"name": "data-a1", "address": "10.77.1.11", "zone": "a", "fqdn": "data-a1.lab.internal"}
TLS_OPTIONS = {"tls_server_name": "data-a1.lab.internal"}


@pytest.mark.parametrize(
    ("name", "port", "check"),
    [
        pytest.param(
            "postgresql",
            5000,
            {"http": "https://10.77.1.11:8008/health", **TLS_OPTIONS},
            id="probe and login ports differ",
        ),
        pytest.param("etcd", 2379, {"http": "https://10.77.1.11:2379/health", **TLS_OPTIONS}, id="no login port"),
        pytest.param("redis", 6379, {"tcp": "10.77.1.11:6379"}, id="no probe"),
        pytest.param("prometheus", 9090, {"tcp": "10.77.1.11:9090"}, id="probe requires a password"),
    ],
)
def test_service_is_registered_with_its_client_port_and_health_check(
    name: str, port: int, check: dict[str, Any]
) -> None:
    service = load().service(name)
    found = service_definition(service, HOST, {port.name: port.number for port in service.ports.values()})
    check_defaults = {"interval": "10s", "timeout": "5s", "status": "passing"}
    assert found == {"port": port, "checks": [{"name": "serves", **check_defaults, **check}]}


def test_service_without_login_or_probe_is_not_registered() -> None:
    assert service_definition(load().service("node_exporter"), HOST, {"metrics": 9100}) == {}


def test_declared_checks_start_as_passing_unless_ttl_or_status_is_set() -> None:
    unchanged_checks = [{"ttl": "30s"}, {"tcp": "a:1", "status": "critical"}]
    found = with_passing_checks({"port": 1, "checks": [{"tcp": "a:1"}, *unchanged_checks]})
    assert found == {"port": 1, "checks": [{"tcp": "a:1", "status": "passing"}, *unchanged_checks]}
