# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Black-box tests of the servers: access control, encryption and file permissions."""

from __future__ import annotations

import json
import re

import pytest

from molecule.consul.conftest import MEMBERS, Consul, shop_token

APP = """
import json, ssl, sys, urllib.error, urllib.request
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
url, token, method = json.load(sys.stdin)
request = urllib.request.Request(url, b"1" if method == "PUT" else None, {"X-Consul-Token": token}, method=method)
try:
    print(urllib.request.urlopen(request, context=tls, timeout=10).read().decode())
except urllib.error.HTTPError as refused:
    print(refused.code)
"""


def request_key(consul: Consul, key: str, token: str, method: str = "GET", host: str = "data-a1") -> str:
    """Send a KV request to a server from an application host in another tier, and return the body or error status."""
    url = f"https://{consul.lab.address(host)}:8501/v1/kv/{key}"
    return consul.lab.run("app-c1", f"python3 -c '{APP}'", json.dumps([url, token, method])).strip()


@pytest.mark.parametrize("host", MEMBERS)
def test_an_application_can_only_read_its_own_keys_on_every_server(consul: Consul, host: str) -> None:
    token = shop_token(consul)
    assert request_key(consul, "shop/limits/orders?raw", token, host=host) == "100"
    assert request_key(consul, "shop/limits/orders", token, "PUT", host=host) == "403"
    assert request_key(consul, "other/key", token, host=host) == "403"
    assert request_key(consul, "shop/limits/orders", "", host=host) == "403"


@pytest.mark.parametrize("host", MEMBERS)
def test_secrets_are_readable_only_by_their_owners(consul: Consul, host: str) -> None:
    files = consul.lab.run(
        host, "stat -c '%a %U %G' /etc/consul.d/* /etc/holdfast/pki/consul/consul.key /var/lib/consul"
    )
    assert files == "640 root consul\n" * 4 + "600 consul consul\n700 consul consul\n"
    search = "grep -rlF -f /dev/stdin /etc /root /usr/local /var/lib/holdfast /run/systemd; true"
    assert consul.lab.run(host, search, consul.management) == "", "the management token is in a file"


def test_gossip_is_encrypted_and_all_members_have_the_keys(consul: Consul) -> None:
    address = consul.lab.address("data-b1")
    output = consul.cli(f"info -http-addr=https://{address}:8501")
    assert "encrypted = true" in output
    key_counts = re.findall(r"\[(\d+)/(\d+)\]", consul.cli("keyring -list"))
    assert key_counts
    assert all(installed == total for installed, total in key_counts)


def test_anonymous_requests_to_an_agent_are_read_only(consul: Consul) -> None:
    local = "shop" if consul.lab.site == "consul" else "nginx"  # the service that this agent registers
    assert local in consul.lab.run("app-c1", "consul catalog services -node app-c1").split()
    resolver = json.dumps({"Kind": "service-resolver", "Name": "postgresql", "Redirect": {"Service": local}})
    for command in ("services register -name postgresql", f"services deregister -id {local}", "config write -"):
        assert "Permission denied" in consul.lab.run("app-c1", f"consul {command} 2>&1", resolver, check=False)
