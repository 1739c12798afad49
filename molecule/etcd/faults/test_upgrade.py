# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rolling upgrade reaches every member, with the leader last, while a client writes."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Iterator

import pytest

from molecule.etcd.conftest import MEMBERS, Etcd
from tests.integration import newer_packages
from tests.runs import assert_succeeded

pytestmark = pytest.mark.full
PACKAGES = ("etcd-client", "etcd-server")

# Writes keys 0, 1, ... in sequence until the file /tmp/enough exists. Retries each key until a member accepts it.
WRITER = """
import base64, json, os, ssl, sys, time, urllib.request
endpoints, password = json.load(sys.stdin)
tls = ssl.create_default_context(cafile="/etc/holdfast/pki/etcd/ca.crt")
tls.load_cert_chain("/etc/holdfast/pki/etcd/etcd.crt", "/etc/holdfast/pki/etcd/etcd.key")
def post(endpoint, path, body, token=""):
    request = urllib.request.Request(endpoint + "/v3/" + path, json.dumps(body).encode(), {"Authorization": token})
    return json.load(urllib.request.urlopen(request, context=tls, timeout=3))
def login():
    for endpoint in endpoints:
        try:
            return post(endpoint, "auth/authenticate", {"name": "root", "password": password})["token"]
        except OSError:
            pass
    return ""
token, number, gap, errors, last, since = login(), 0, 0.0, 0, time.monotonic(), time.monotonic()
while not os.path.exists("/tmp/enough"):
    if time.monotonic() - since > 30:  # a token lasts one minute
        token, since = login(), time.monotonic()
    key = base64.b64encode(f"/test/written/{number}".encode()).decode()
    try:
        post(endpoints[0], "kv/put", {"key": key, "value": key}, token)
    except OSError:
        errors += 1
        endpoints.append(endpoints.pop(0))
        continue
    now = time.monotonic()
    gap, last, number = max(gap, now - last), now, number + 1
    time.sleep(0.05)
gap = max(gap, time.monotonic() - last)
print(json.dumps({"written": number, "gap": round(gap, 2), "errors": errors}))
"""


@pytest.fixture(autouse=True)
def _no_leftovers(etcd: Etcd) -> Iterator[None]:
    yield
    newer_packages.withdraw(etcd.lab, MEMBERS)
    etcd.lab.run("data-a1", "touch /tmp/enough; etcdctl version >/dev/null")


def test_upgrade_without_newer_packages_changes_nothing(etcd: Etcd) -> None:
    output = assert_succeeded(etcd.play("upgrade"))
    assert etcd.record("upgrade")["figures"] == {"members": 0, "packages": "", "switchovers": 0}
    row = next(line for line in output.splitlines() if line.startswith("etcd "))
    assert row.split()[2] == "0", row


def test_rolling_upgrade_restarts_leader_last(etcd: Etcd) -> None:
    newer_packages.offer(etcd.lab, MEMBERS, PACKAGES, "1")
    urls = json.dumps([[f"https://{etcd.lab.address(host)}:2379" for host in MEMBERS], etcd.password()])
    leader = etcd.leader()
    etcd.lab.run("data-a1", "rm -f /tmp/enough")
    writer = subprocess.Popen(
        ["docker", "exec", "-i", str(etcd.lab.containers["data-a1"].name), "python3", "-c", WRITER],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
    )  # fmt: skip
    assert writer.stdin
    writer.stdin.write(urls)
    writer.stdin.close()
    writer.stdin = None
    start, moment = time.monotonic(), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    assert_succeeded(etcd.play("upgrade"))
    etcd.lab.run("data-a1", "touch /tmp/enough")
    statistics = json.loads(writer.communicate(timeout=60)[0])
    print(f"upgrade of three members: {time.monotonic() - start:.0f} s; concurrent writer: {statistics}")
    assert 0 < statistics["gap"] < 10
    count = int(etcd.ctl("get --prefix --keys-only /test/written/ | grep -c ."))
    assert count >= statistics["written"] > 0

    versions = newer_packages.versions(etcd.lab, MEMBERS, PACKAGES)
    assert all(version.endswith("+lab1") for installed in versions.values() for version in installed.values()), versions
    start_times = {
        host: etcd.lab.run(host, "systemctl show etcd -P ExecMainStartTimestamp --timestamp=unix") for host in MEMBERS
    }
    assert max(start_times, key=lambda host: start_times[host]) == leader, "the leader was not the last to start"
    record = etcd.record("upgrade")
    assert (record["outcome"], record["figures"]["members"], record["figures"]["switchovers"]) == ("succeeded", 3, 1)
    assert etcd.last_backup(leader)["manifest"]["time"] >= moment, "no backup was taken before the upgrade"
    assert_succeeded(etcd.play("verify"))
