# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All secrets are rotated while an application is reading, and no read fails."""

from __future__ import annotations

import json

import pytest

from molecule.consul.conftest import Consul, shop_token
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: Reads a key about ten times a second, each time over a new connection and with the token currently in the file.
READER = """
import json, pathlib, ssl, sys, time, urllib.request
reads, errors = 0, []
while not pathlib.Path("/run/reader-stop").exists():
    try:
        token = json.loads(pathlib.Path("/etc/shop/consul.json").read_text())["password"]
        tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
        request = urllib.request.Request(sys.argv[1], headers={"X-Consul-Token": token})
        assert urllib.request.urlopen(request, context=tls, timeout=10).read() == b"100"
        reads += 1
    except Exception as error:
        errors.append(f"{time.strftime('%T')} {error}")
    time.sleep(0.1)
print(json.dumps([reads, errors]))
"""


@pytest.mark.parametrize(
    "secrets",
    [
        "consul/management,consul/gossip,consul/agent,consul/host,consul/reader,consul/snapshot,consul/metrics,"
        "consul/etcd,consul/shop",
        pytest.param("pki/ca", marks=pytest.mark.full),
    ],
)
def test_no_read_fails_during_rotation(consul: Consul, secrets: str) -> None:
    old, management = shop_token(consul), consul.lab.secret("consul/management")
    url = f"https://{consul.lab.address('data-b1')}:8501/v1/kv/shop/limits/orders?raw"
    start = f"rm -f /run/reader-*; cat > /run/reader.py; nohup python3 /run/reader.py '{url}' > /run/reader-done 2>&1 &"
    consul.lab.run("app-c1", start, READER)
    try:
        assert_succeeded(consul.lab.make("rotate", f"SECRET={secrets}"))
    finally:
        consul.lab.run("app-c1", "touch /run/reader-stop")
        vars(consul).pop("management", None)  # the cached token
    reads, errors = json.loads(
        eventually(lambda: consul.lab.run("app-c1", "cat /run/reader-done"), 20, "the reader exits")
    )
    assert reads > 50
    assert errors == []
    if "consul/shop" in secrets:
        assert shop_token(consul) != old
        for token in (old, management):
            assert "ACL not found" in consul.cli("kv get shop/limits/orders", token=token, check=False)
    assert_succeeded(consul.play("verify"))
