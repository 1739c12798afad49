# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that a cluster survives: a backup store or member outage, a killed restore and a full database."""

from __future__ import annotations

import json
import time
from typing import Any

import pytest

from molecule.etcd.conftest import MEMBERS, Etcd
from tests.lab.machine import LabError
from tests.runs import assert_succeeded

CURRENT_PASSWORD = "a-password-that-is-newer-than-the-backup"
GATEWAY_SCRIPT = """
import json, ssl, sys, urllib.error, urllib.request
tls = ssl.create_default_context(cafile="/etc/holdfast/pki/etcd/ca.crt")
tls.load_cert_chain("/etc/holdfast/pki/etcd/etcd.crt", "/etc/holdfast/pki/etcd/etcd.key")
path, token, body = json.load(sys.stdin)
url, body = "https://127.0.0.1:2379/v3/" + path, json.dumps(body).encode()
request = urllib.request.Request(url, body, {"Authorization": token})
try:
    print(urllib.request.urlopen(request, context=tls, timeout=10).read().decode())
except urllib.error.HTTPError as refused:
    print(refused.read().decode())
"""


def post(etcd: Etcd, path: str, body: dict[str, Any], token: str = "") -> dict[str, Any]:
    """Call the gateway on data-a1 with an existing token, as a client in any language would."""
    output = etcd.lab.run("data-a1", f"python3 -c '{GATEWAY_SCRIPT}'", json.dumps([path, token, body]))
    return dict(json.loads(output))


def count_kept_directories(etcd: Etcd) -> dict[str, int]:
    """Count the previous data directories that each member has kept."""
    count = "find /var/lib/etcd -path '*/holdfast/before-*/member' -prune | wc -l"
    return {host: int(etcd.lab.run(host, count)) for host in MEMBERS}


@pytest.mark.full
def test_backup_reaches_other_store_when_one_is_down(etcd: Etcd) -> None:
    etcd.ctl("put /test/any thing")
    etcd.lab.run(etcd.leader(), "systemctl start holdfast-backup-etcd")
    first = etcd.last_backup()
    assert sorted(first["repositories"]) == ["backup-a1", "backup-b1"]
    assert not any(result["error"] for result in first["repositories"].values())
    assert first["manifest"]["figures"]["revision"] > 0
    etcd.lab.run("backup-b1", "systemctl stop holdfast-backup-store")
    try:
        backup_run = etcd.play("backup")
        assert backup_run.returncode == 2
        assert "repository backup-b1: " in backup_run.stdout
        second = etcd.last_backup()
        assert second["repositories"]["backup-a1"]["id"] not in ("", first["repositories"]["backup-a1"]["id"])
        verify_run = etcd.play("verify")
        assert verify_run.returncode == 2
        assert "backup of etcd: repository backup-b1: " in verify_run.stdout
        assert "repository backup-a1:" not in verify_run.stdout
    finally:
        etcd.lab.run("backup-b1", "systemctl start holdfast-backup-store")


def test_backup_is_taken_while_a_member_is_down(etcd: Etcd) -> None:
    leader = etcd.leader()
    follower = next(host for host in MEMBERS if host != leader)
    etcd.lab.run(follower, "systemctl stop etcd")
    try:
        assert f"{follower}: " in assert_succeeded(etcd.play("backup"))
        first = etcd.record("backup")
        assert first["outcome"] == "succeeded"
        etcd.lab.stop(follower)
        assert etcd.play("backup").returncode == 4
        second = etcd.record("backup")
        assert (second["outcome"], second["unreachable"]) == ("succeeded", [follower])
        assert second["figures"]["copies"] != first["figures"]["copies"]
    finally:
        etcd.lab.start(follower)
        etcd.lab.run(follower, "systemctl start etcd")


def test_killed_restore_can_be_rerun_without_data_loss(etcd: Etcd) -> None:
    """The old data and the current password survive, the backup's leases do not, and old tokens never block."""
    etcd.ctl("put /test/restore/kept before; etcdctl put /holdfast/postgresql/none/sync stale")
    lease = etcd.ctl("lease grant 3600").split()[1]
    etcd.ctl(f"put --lease={lease} /test/restore/leased old")
    etcd.lab.run(etcd.leader(), "systemctl start holdfast-backup-etcd")
    backup_id = etcd.last_backup()["repositories"]["backup-b1"]["id"]
    before = json.loads(etcd.ctl("get /test/restore/kept -w json"))["header"]["revision"]
    etcd.ctl("put /test/restore/kept after")
    kept_before = count_kept_directories(etcd)
    password = etcd.password()
    token = post(etcd, "auth/authenticate", {"name": "root", "password": password})["token"]
    etcd.ctl(f"user passwd root --interactive=false <<< {CURRENT_PASSWORD}")

    try:
        options = ("-e", f"etcd_restore_time={backup_id[:12]}", "-e", f"etcd_root_password={CURRENT_PASSWORD}")
        etcd.killed("restore", "Swap the data of all members", *options)
        start = time.monotonic()
        assert_succeeded(etcd.play("restore", *options))
        statistics = etcd.record("restore")["figures"]
        print(f"restore of three members: {time.monotonic() - start:.0f} s, outage {statistics['outage_seconds']} s")
        assert statistics["copy"] == backup_id[:8]
        # The response must be immediate. With etcd's simple tokens, a client would block until the log catches up.
        response = post(etcd, "kv/range", {"key": "L3Rlc3Q="}, token)
        assert "header" in response or response["message"].endswith(("auth store is old", "invalid auth token")), (
            response
        )
        with pytest.raises(LabError, match="authentication failed"):
            etcd.ctl("get /test/restore/kept")
    finally:
        etcd.ctl(f"--user root:{CURRENT_PASSWORD} user passwd root --interactive=false <<< {password}", login=False)

    restored = json.loads(etcd.ctl("get --prefix /test/restore/ -w json"))
    assert etcd.ctl("get --prefix /test/restore/").split() == ["/test/restore/kept", "before"]
    assert restored["header"]["revision"] > before + 1_000_000_000
    assert etcd.ctl("get /holdfast/postgresql/none/sync").strip() == ""
    # One from the completed run, and another if the killed run had reached the swap.
    added = {host: count - kept_before[host] for host, count in count_kept_directories(etcd).items()}
    assert set(added.values()) <= {1, 2}, added
    assert_succeeded(etcd.play("verify"))


def test_maintenance_frees_full_database_and_writes_resume(etcd: Etcd) -> None:
    """Maintenance compacts, defragments with the leader last, and disarms the alarm once there is free space."""
    small = ("-e", json.dumps({"etcd_quota_backend_bytes": 16 * 1024 * 1024}))
    assert_succeeded(etcd.play("site", *small))
    fill = "dd if=/dev/urandom bs=1M count=1 status=none | base64 -w0 | head -c 1000000 > /tmp/megabyte"
    etcd.ctl(f"version; {fill}; for i in $(seq 40); do etcdctl put /test/large < /tmp/megabyte || break; done")
    assert etcd.ctl("alarm list").count("NOSPACE") >= 1
    verify_run = etcd.play("verify", *small)
    assert verify_run.returncode == 2
    assert "alarm NOSPACE" in verify_run.stdout
    leader = etcd.leader()
    show_journal = "journalctl -q -o cat -u holdfast-maintain-etcd -n 6"
    journal = etcd.lab.run(leader, f"systemctl start holdfast-maintain-etcd; {show_journal}")
    order = [line.split(":2379")[0].split("//")[1] for line in journal.splitlines() if "defragmented" in line]
    assert len(order) == len(MEMBERS)
    assert order[-1] == etcd.lab.address(leader)
    assert etcd.ctl("alarm list").strip() == ""
    etcd.ctl("put /test/large small")
    assert_succeeded(etcd.play("site"))
