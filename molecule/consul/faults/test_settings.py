# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One command changes a key. A blocking query sees the change, and the history records its author."""

from __future__ import annotations

import getpass
import json
from datetime import datetime

import pytest

from molecule.consul.conftest import Consul, shop_token
from tests.runs import assert_succeeded
from tests.waiting import eventually

#: Waits for the next value of a key with a blocking query, and prints it with the time. Standard input: URL and token.
WATCHER = """
import json, ssl, sys, time, urllib.request
url, token = json.load(sys.stdin)
tls = ssl.create_default_context(cafile="/etc/holdfast/ca.crt")
def query(index):
    request = urllib.request.Request(f"{url}?raw&wait=5m&index={index}", headers={"X-Consul-Token": token})
    response = urllib.request.urlopen(request, context=tls, timeout=400)
    return response.headers["X-Consul-Index"], response.read().decode()
index, first = query(0)
print("waiting", flush=True)
value = first
while value == first:
    index, value = query(index)
print(json.dumps([value, time.time()]), flush=True)
"""
KEY = "shop/limits/orders"


def test_a_change_reaches_a_watcher_and_records_its_author(consul: Consul, capsys: pytest.CaptureFixture[str]) -> None:
    lab, read_output = consul.lab, "cat /run/watcher.out"
    url = f"https://{lab.address('data-b1')}:8501/v1/kv/{KEY}"
    lab.run("app-c1", "cat > /run/watcher.py", WATCHER)
    start = "umask 077; cat > /run/input; nohup python3 /run/watcher.py < /run/input > /run/watcher.out 2>&1 &"
    lab.run("app-c1", f"{start} sleep 1; rm /run/input", json.dumps([url, shop_token(consul)]))
    eventually(lambda: "waiting" in lab.run("app-c1", read_output), 20, "the watcher is waiting")
    try:
        assert_succeeded(
            consul.play("site", "-e", json.dumps({"consul_kv": {KEY: 200, "shop/features/new-checkout": True}}))
        )
        value, seen_at = json.loads(
            eventually(lambda: lab.run("app-c1", read_output).splitlines()[1], 20, "the watcher sees the change")
        )
        assert value == "200"
        site_name = lab.evaluate("site_name")
        newest = consul.cli(f"kv get -keys holdfast/{site_name}/changes/").splitlines()[-1]
        entry = json.loads(consul.cli(f"kv get {newest}"))
        assert entry["who"].startswith(f"{getpass.getuser()}@")
        assert entry["changes"] == {KEY: {"before": "100", "after": "200"}}
        with capsys.disabled():
            latency = seen_at - datetime.fromisoformat(entry["time"]).timestamp()
            print(f"\nthe watcher saw the change {latency * 1000:.0f} ms after the write started")
    finally:
        assert_succeeded(consul.play("site"))
