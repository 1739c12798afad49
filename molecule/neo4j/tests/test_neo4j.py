# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client needs TLS and a declared user."""

from __future__ import annotations

import pytest
from neo4j.exceptions import AuthError, ServiceUnavailable

from molecule.neo4j.conftest import Graph


def test_only_the_declared_users_exist(graph: Graph) -> None:
    assert graph.users() == {"holdfast", "shop_a"}
    with pytest.raises(AuthError):
        graph.query("RETURN 1", ("shop_a", "wrong"))


def test_a_connection_needs_tls(graph: Graph) -> None:
    with pytest.raises(ServiceUnavailable):
        graph.query("RETURN 1", tls=False)
    listening = graph.lab.run(graph.host, "ss -Hltnp | grep java").splitlines()
    assert sorted(line.split()[3].rpartition(":")[2] for line in listening) == ["7473", "7687"]


def test_status_shows_the_server(graph: Graph) -> None:
    assert graph.holdfast.services()["neo4j"]["state"] == "healthy"


def test_an_application_host_reaches_the_server_by_the_name_that_connect_prints(graph: Graph) -> None:
    name = "neo4j.neo4j.internal"
    assert name in graph.holdfast("connect", "neo4j", "--user", "shop")
    client = f"openssl s_client -brief -connect {name}:7687 -verify_hostname {name} -CAfile /etc/holdfast/ca.crt"
    assert "Verification: OK" in graph.lab.run("app-c1", f"{client} 2>&1")
