# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A refresh from a snapshot of the cluster itself. The scenario `standby` runs the command between two clusters."""

from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import catalog, refresh, snapshots
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, write
from molecule.elasticsearch.conftest import Search
from tests.runs import assert_succeeded

PATTERNS = ["orders-refresh-*"]
KEPT, RESIZED, GONE, OWN = (f"orders-refresh-{name}" for name in ("kept", "resized", "gone", "own"))


def test_indices_become_equal_to_the_snapshot(search: Search, client: Client) -> None:
    def back_up() -> catalog.Snapshot:
        assert_succeeded(search.play("backup"))
        return catalog.choose(catalog.load(client, ["shared"])[0], snapshots.cluster_uuid(client), cluster="current")

    def run(snapshot: catalog.Snapshot) -> refresh.Plan:
        plan = refresh.prepare(client, snapshot, PATTERNS)
        refresh.apply(client, snapshot, PATTERNS, plan)
        return plan

    for name in (KEPT, RESIZED):
        search.index(name, "old")
    without = back_up()
    search.index(GONE, "old")
    snapshot = back_up()
    search.drop(RESIZED)
    write(client, f"/{RESIZED}", "PUT", {"settings": {"number_of_shards": 2}})
    for name in (KEPT, OWN):
        search.index(name, "new")

    assert run(snapshot) == refresh.Plan([RESIZED], [GONE, KEPT], [GONE, KEPT, RESIZED])
    assert [search.items(name) for name in (KEPT, RESIZED, GONE, OWN)] == [{"old"}, {"old"}, {"old"}, {"new"}]
    assert run(snapshot) == refresh.Plan([], [], [])
    write(client, f"/{KEPT}/_close", "POST")  # as a refresh that was killed leaves it
    assert run(snapshot).restore == [KEPT]
    assert run(without).delete == [GONE]
    assert [search.items(name) for name in (KEPT, OWN)] == [{"old"}, {"new"}]
    for name in (KEPT, RESIZED, OWN):
        search.drop(name)
    search.wait_healthy()
