# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Member failures, the restart guard and member removal."""

from __future__ import annotations

import json
import time

import pytest

from molecule.elasticsearch.conftest import APP, MEMBERS, Search
from tests.chaos.ledger import Ledger, writing
from tests.integration.conftest import ROOT
from tests.runs import ROLLED_BACK, assert_succeeded, assert_unchanged
from tests.waiting import eventually

#: Endpoints that show the temporary exclusions of a removal.
EXCLUSION_PATHS = (
    "/_cluster/settings?flat_settings=true",
    "/_cluster/state/metadata?filter_path=**.voting_config_exclusions",
)


def write(search: Search, name: str, host: str) -> bool:
    """Whether the application's document was indexed within two seconds."""
    endpoint = f"/orders-faults/_doc/{name}?wait_for_active_shards=1&timeout=2s"
    return search.app_request(endpoint, "PUT", {"item": name}, host=host, login=search.shop)[0] in (200, 201)


@pytest.mark.contract
def test_writes_resume_within_seconds_of_a_master_failure(search: Search) -> None:
    master = search.leader()
    other = next(host for host in MEMBERS if host != master)
    eventually(lambda: write(search, "before", other), 30, "the first document")
    search.wait_healthy()
    search.lab.run(master, "systemctl kill -s KILL elasticsearch; systemctl stop elasticsearch")
    start = time.monotonic()
    try:
        eventually(lambda: write(search, "after", other), 30, "a write", pause=0.1)
        assert time.monotonic() - start < 15
        assert search.app_request("/orders-faults/_doc/before", host=other, login=search.shop)[0] == 200
    finally:
        search.lab.run(master, "systemctl start elasticsearch")
    search.wait_healthy()
    assert_succeeded(search.play("verify"))


@pytest.mark.full
def test_searches_succeed_five_seconds_after_a_zone_is_lost(search: Search) -> None:
    search.wait_healthy()
    settings = search.prepare(APP, "searched")
    eventually(lambda: not search.sync_problem(), 60, "each member has a shard copy")
    zone = next(zone for zone in "ab" if search.leader().endswith(f"{zone}1") or zone == "b")
    ledger = Ledger(search.lab, APP, 20.0)
    try:
        with writing(ledger, search.client, {**settings, "timeout": 1, "searches": True}, "searches") as entries:
            time.sleep(2)
            killed = time.monotonic()
            search.lab.lab.zone_kill(zone)
            time.sleep(30)
        late = [entry for entry in entries if entry.begun > killed + 5]
        assert len(late) > 200
        assert [entry for entry in late if entry.outcome != "acknowledged"] == []
    finally:
        search.lab.lab.zone_heal(zone)
    search.wait_healthy()
    search.drop("orders-chaos-searched")


@pytest.mark.contract
def test_no_member_stops_while_another_is_down(search: Search) -> None:
    search.lab.run("data-c1", "systemctl stop elasticsearch")
    option = (
        "-e",
        json.dumps({"elasticsearch_settings": {"node.store.allow_mmap": False, "http.max_header_size": "17kb"}}),
    )
    started = search.start_time("data-a1")
    try:
        refused = search.play("site", "--limit", "data-a1", *option)
        assert refused.returncode == 2
        assert "data-a1 cannot be stopped now: " in refused.stdout
        assert "data-c1 is unreachable: " in refused.stdout
        assert ROLLED_BACK in refused.stdout
        assert search.start_time("data-a1") == started
    finally:
        search.lab.run("data-c1", "systemctl start elasticsearch")
    search.wait_healthy()
    assert_succeeded(search.play("site"))


def test_check_mode_warns_without_quorum(search: Search) -> None:
    try:
        for host in MEMBERS[1:]:
            search.lab.run(host, "systemctl stop elasticsearch")
        checked = search.play("site", "--check")
    finally:
        for host in MEMBERS[1:]:
            search.lab.run(host, "systemctl start --no-block elasticsearch")
    search.wait_healthy()
    output = " ".join((checked.stdout + checked.stderr).split())
    assert "cannot read the current state of Elasticsearch, so everything is reported as a change: " in output
    assert f"{MEMBERS[0]} cannot elect a master without a quorum" in output


def exclusions(search: Search, host: str) -> str:
    """Return the exclusions that a removal left behind."""
    responses = [search.admin_get(path, host) for path in EXCLUSION_PATHS]
    return json.dumps([responses[0]["persistent"].get("cluster.routing.allocation.exclude._name"), responses[1]])


@pytest.mark.full
@pytest.mark.parametrize("dead", [False, True])
def test_a_member_is_removed_and_rejoins(search: Search, dead: bool) -> None:
    """The other members receive all its data, including shards without replicas."""
    removed = search.leader()
    other = next(host for host in MEMBERS if host != removed)
    before = exclusions(search, other)
    search.index("orders-kept", "kept")
    pinned = {"settings": {"number_of_replicas": 0, "index.routing.allocation.require._name": removed}}
    if dead:
        search.wait_healthy()
        search.lab.stop(removed)
    else:
        assert search.app_request("/orders-lonely", "PUT", pinned, login=search.admin)[0] == 200
        refused = search.lab.make("remove", f"HOST={removed}", "SERVICE=elasticsearch")
        assert "has the only copy of orders-lonely, which cannot be relocated to another member: " in refused.stdout
        assert (exclusions(search, other), search.admin_get("/_cat/nodes?format=json").__len__()) == (before, 3)
        unpinned = {"index.routing.allocation.require._name": None}
        assert search.app_request("/orders-lonely/_settings", "PUT", unpinned, login=search.admin)[0] == 200
        document = "/orders-lonely/_doc/kept?refresh=true"
        assert search.app_request(document, "PUT", {"item": "kept"}, login=search.shop)[0] == 201
    try:
        assert_succeeded(search.lab.make("remove", f"HOST={removed}", "SERVICE=elasticsearch", "ARGS=--check"))
        assert_succeeded(search.lab.make("remove", f"HOST={removed}", "SERVICE=elasticsearch"))
        assert removed not in {node["name"] for node in search.admin_get("/_cat/nodes?format=json&h=name", other)}
        assert exclusions(search, other) == before
        assert search.items("orders-kept", other) == {"kept"}
        assert dead or search.items("orders-lonely", other) == {"kept"}
        assert_unchanged(search.lab.make("remove", f"HOST={removed}", "SERVICE=elasticsearch"))
    finally:
        if dead:
            search.lab.start(removed)
    assert_succeeded(search.play("site"))
    search.wait_healthy()
    for name in ("orders-kept", "orders-lonely"):
        search.drop(name)
    assert_succeeded(search.play("verify"))


@pytest.mark.full
def test_an_interrupted_removal_is_cleaned_up(search: Search) -> None:
    """Verification reports the leftover exclusion, and the next deployment clears it."""
    removed = MEMBERS[1]
    before = exclusions(search, MEMBERS[0])
    options = ("--tags", "elasticsearch", "-e", f"remove_host={removed}")
    search.lab.play_and_kill(ROOT / "playbooks/remove.yml", *options, when="Stop Elasticsearch on the removed member")
    search.lab.run(removed, "systemctl start elasticsearch", timeout=300)
    problem = f"{removed} is excluded from shard allocation because its removal was interrupted"
    assert problem in search.play("verify").stdout
    assert_succeeded(search.play("site"))
    assert exclusions(search, MEMBERS[0]) == before
    search.wait_healthy()
    assert_succeeded(search.play("verify"))
