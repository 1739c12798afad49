# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore from snapshots: one index, an index under another name, and everything after the loss of all members."""

from __future__ import annotations

import json
import re
import subprocess
import threading

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import snapshots
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client
from molecule.elasticsearch.conftest import MEMBERS, WIPE, Search
from tests.runs import assert_succeeded, assert_unchanged, data_loss_name

pytestmark = pytest.mark.full

#: The vendor's distribution creates data streams of these names by itself. The lab's server does not, so tests do.
AUTOMATIC = (".logs-deprecation.elasticsearch-default", "ilm-history-7")


def put(search: Search, path: str, body: object) -> None:
    status, response = search.app_request(path, "PUT", body, login=search.admin)
    assert status in (200, 201), response


def create_automatic_indices(search: Search) -> None:
    for name in AUTOMATIC:
        search.drop(name)
        put(search, f"/{name}", {"settings": {"index.hidden": True}})


def lose_all_members(search: Search) -> str:
    """Take a snapshot and wipe the members. Return the name that confirms the loss of the old cluster."""
    assert_succeeded(search.play("backup"))
    for host in MEMBERS:
        search.lab.run(host, WIPE, timeout=120)
    refused = search.play("site")
    assert refused.returncode == 2
    assert "contains snapshots of a previous elasticsearch cluster" in refused.stdout, refused.stdout[-3000:]
    return data_loss_name(refused, "elasticsearch")


def output(done: subprocess.CompletedProcess[str]) -> str:
    """The output of a successful run on one line, with its warnings."""
    return " ".join((assert_succeeded(done) + done.stderr).split())


def run_restore(search: Search, **given: object) -> str:
    """Run a restore with the given role variables."""
    variables = {f"elasticsearch_restore_{name}": value for name, value in given.items()}
    return output(search.play("restore", "-e", json.dumps(variables)))


def test_an_index_is_restored_alone_or_under_another_name(search: Search) -> None:
    search.index("orders-kept", "before")
    create_automatic_indices(search)
    for tier in ("short", "audit"):
        put(search, f"/holdfast-logs-{tier}-2099.01.01/_doc/1", {"message": "a record"})
    assert_succeeded(search.play("backup"))
    saved = search.admin_get("/_snapshot/shared/*?order=desc&size=1")["snapshots"][0]["indices"]
    assert {*AUTOMATIC, ".security-7", "holdfast-logs-audit-2099.01.01"} <= set(saved)
    assert not [name for name in saved if name.startswith(("holdfast-logs-short", "holdfast-logs-long", "holdfast-tr"))]
    search.index("orders-kept", "after")
    refused = search.play("restore", "-e", json.dumps({"elasticsearch_restore_indices": ["orders-kept"]}))
    assert refused.returncode == 2
    assert "orders-kept exists" in refused.stdout
    run_restore(search, indices=["orders-kept"], prefix="orders-old-")
    assert search.items("orders-old-orders-kept") == {"before"}
    assert search.items("orders-kept") == {"before", "after"}
    search.drop("orders-kept")
    listed = assert_succeeded(search.play("restore", "--check", "-e", "elasticsearch_restore_indices=orders-kept"))
    assert re.search(r"\d{14}\w{4} of \S+ in shared: cluster current", listed), listed
    summary = run_restore(search)
    assert '"came_back": 1,' in summary
    assert '"documents": 1,' in summary
    assert "users, roles, API keys, templates, policies and settings were not restored" in summary
    assert search.items("orders-kept") == {"before"}
    for name in ("orders-kept", "orders-old-orders-kept"):
        search.drop(name)


def test_a_snapshot_waits_for_an_unassigned_primary_shard(client: Client) -> None:
    """Simulate the restart of a member that holds an index without replicas."""
    member, rule = MEMBERS[0], "index.routing.allocation.require._name"
    settings = {"number_of_replicas": 0, rule: "absent"}
    client.request_member(member, "/orders-away?wait_for_active_shards=0", method="PUT", body={"settings": settings})
    timer = threading.Timer(
        3, client.request_member, (member, "/orders-away/_settings"), {"method": "PUT", "body": {rule: None}}
    )
    timer.start()
    try:
        name = snapshots.take_snapshot(client, "shared", snapshots.cluster_uuid(client), demanded=True)
        assert "orders-away" in client.request_member(member, f"/_snapshot/shared/{name}")["snapshots"][0]["indices"]
        client.request_member(member, f"/_snapshot/shared/{name}", method="DELETE", seconds=60)
    finally:
        timer.join()
        client.request_member(member, "/orders-away", method="DELETE")


def test_a_snapshot_is_taken_while_the_first_host_is_down(search: Search) -> None:
    def latest() -> dict[str, str]:
        return dict(search.admin_get("/_snapshot/shared/*?order=desc&size=1", MEMBERS[1])["snapshots"][0])

    search.wait_healthy()
    before = latest()
    search.lab.stop(MEMBERS[0])
    try:
        result = search.play("backup")
        assert result.returncode == 4, result.stdout[-3000:]
        after = latest()
        assert after["snapshot"] != before["snapshot"], result.stdout[-3000:]
        assert after["state"] == "SUCCESS"
    finally:
        search.lab.start(MEMBERS[0])
        search.wait_healthy()


def test_the_timer_takes_snapshots_only_on_the_master(search: Search) -> None:
    unit = "holdfast-backup-elasticsearch.service"
    command = f"systemctl start {unit} && journalctl -o cat -n 4 -u {unit}"
    journals = {host: search.lab.run(host, command, timeout=120) for host in MEMBERS}
    master = search.leader()
    assert [host for host in MEMBERS if "snapshot 20" in journals[host]] == [master], journals
    assert_succeeded(search.play("verify"))


def test_a_lost_cluster_is_restored_onto_empty_members(search: Search) -> None:
    """An empty cluster is refused. The restore recovers manually created objects and keeps the current passwords."""
    search.index("orders-lost", "kept")
    role = {"cluster": ["monitor"]}
    assert search.app_request("/_security/role/manual", "PUT", role, login=search.admin)[0] == 200
    lose_all_members(search)
    assert_succeeded(search.play("restore"))
    assert search.items("orders-lost", MEMBERS[1]) == {"kept"}
    assert search.admin_get("/_security/role/manual")["manual"]["cluster"] == ["monitor"]
    assert_unchanged(search.play("site"))
    assert_succeeded(search.play("verify"))
    search.drop("orders-lost")


def test_a_restore_after_a_new_cluster_has_taken_its_first_snapshot(search: Search) -> None:
    """As with an object store, which cannot be read before there is a cluster."""
    search.index("orders-lost", "kept")
    put(search, "/_security/user/undeclared", {"password": "the old password", "roles": []})
    put(search, "/_security/user/rotated", {"password": "the old password", "roles": []})
    name = lose_all_members(search)
    assert "snapshots of another cluster" in output(search.play("site", "-e", f"site_confirm_data_loss={name}"))
    create_automatic_indices(search)
    put(search, "/_security/user/rotated", {"password": "the new password", "roles": []})
    assert '"global_state": true' in run_restore(search)
    assert search.items("orders-lost") == {"kept"}
    logins = [("undeclared", "the old password"), ("rotated", "the new password"), ("rotated", "the old password")]
    assert [search.app_request("/_security/_authenticate", login=login)[0] for login in logins] == [200, 200, 401]
    # The repository now has snapshots of several clusters, and the running one supersedes the others.
    search.drop("orders-lost")
    run_restore(search, indices="orders-lost")
    assert search.items("orders-lost") == {"kept"}
    search.drop("orders-lost")
