# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routing, authentication and access control on every Kong host."""

from __future__ import annotations

import json

from molecule.kong.conftest import Gateway
from tests.runs import assert_succeeded

#: Requests the entire configuration from the Admin API without a client certificate.
UNAUTHENTICATED_REQUEST = """
import http.client, ssl
connection = http.client.HTTPSConnection("127.0.0.1", 8444, context=ssl._create_unverified_context())
connection.request("GET", "/config")
print(connection.getresponse().status)
"""


def test_site_service_is_routed_by_host_name(gate: Gateway) -> None:
    for host in gate.hosts:
        assert gate.get(host, "prometheus", "/-/ready").status == 401  # from Prometheus itself, over verified TLS
        assert gate.get(host, "office", headers={"Host": "nobody.gate.internal"}).status == 404


def test_key_authentication_and_acls(gate: Gateway) -> None:
    key = gate.key()
    for host in gate.hosts:
        assert gate.office(host).status == 401
        assert gate.office(host, key=f"{key}x").status == 401
        echo = gate.office(host, "/a?b=c", key).echo
        assert (echo["path"], echo["x-consumer-username"]) == ("/a?b=c", "office")
        assert "apikey" not in echo
        assert gate.office(host, "/staff", key).status == 200
        assert gate.office(host, "/staff", gate.key("phone")).status == 403


def test_rate_limit_is_enforced(gate: Gateway) -> None:
    key = gate.key("phone")
    statuses = [gate.office(gate.hosts[0], "/slow", key).status for _ in range(12)]
    assert set(statuses) == {200, 429}
    assert statuses.count(200) <= 10  # the limit is five per minute, and the requests may span two minutes


def test_all_members_have_the_same_configuration(gate: Gateway) -> None:
    [config_hash] = gate.config_hashes()
    assert set(config_hash) != {"0"}


def test_credentials_are_not_exposed(gate: Gateway) -> None:
    host = gate.hosts[0]
    listening = gate.lab.run(host, "ss -Hltn | awk '{print $4}'").split()
    assert {address for address in listening if address.endswith((":8444", ":8001", ":8002"))} == {"127.0.0.1:8444"}
    assert gate.lab.run(host, f"python3 -c '{UNAUTHENTICATED_REQUEST}'").strip() == "400"
    key = gate.key()
    files = gate.lab.run(
        host, "grep -rlF -f /dev/stdin /etc /usr/local/kong /var/log /var/lib/holdfast; true", key
    ).split()
    assert files
    find_readable = f"stat -L -c '%a %n' {' '.join(files)} | grep -v '00 '; true"
    assert gate.lab.run(host, find_readable) == "", "a credential is readable by other users"


def test_access_log_omits_the_api_key(gate: Gateway) -> None:
    host, key = gate.hosts[0], gate.key()
    assert gate.office(host, f"/logged?apikey={key}").status == 200
    log = json.loads(gate.lab.run(host, "grep /logged /usr/local/kong/logs/access.log | tail -n1"))
    assert (log["path"], log["status"], log["host"]) == ("/logged", 200, "office.gate.internal")
    assert key not in json.dumps(log)


def test_verify_passes(gate: Gateway) -> None:
    assert_succeeded(gate.play("verify"))
