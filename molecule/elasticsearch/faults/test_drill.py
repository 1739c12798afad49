# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Elasticsearch drill, with intact and damaged snapshots."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.drill import MARKER
from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.drills import Drills

INDEX = "orders-drilled"
REPOSITORY = "/srv/shared/elasticsearch"


def indices(search: Search) -> set[str]:
    return {row["index"] for row in search.admin_get("/_cat/indices?format=json&expand_wildcards=all")}


@pytest.fixture(scope="module")
def drills(search: Search) -> Iterator[Drills]:
    """Take a snapshot with 20 new documents. The files that it adds are listed in /var/tmp/blobs."""
    search.index(INDEX, *map(str, range(20)))
    search.lab.run(MEMBERS[0], "touch /var/tmp/blobs")
    found = Drills(search.lab, "elasticsearch", "elasticsearch")
    found.back_up()
    new = search.lab.run(MEMBERS[0], f"find {REPOSITORY}/indices -name '__*' -newer /var/tmp/blobs")
    search.lab.run(MEMBERS[0], "cat > /var/tmp/blobs", new)
    yield found
    search.drop(INDEX)


def test_drill_counts_the_documents_and_replaces_a_leftover_index(search: Search, drills: Drills) -> None:
    search.index(INDEX, "after")
    before = indices(search)
    assert search.app_request("/holdfast-drill", "PUT", {"settings": {MARKER: "true"}}, login=search.admin)[0] == 200
    assert drills.passes()["documents"] >= 20
    assert indices(search) == before
    assert len(search.items(INDEX)) == 21


def test_drill_keeps_an_index_that_it_did_not_create(search: Search, drills: Drills) -> None:
    assert search.app_request("/holdfast-drill", "PUT", login=search.admin)[0] == 200
    try:
        assert "exists that no drill created" in drills.fails()
        assert "holdfast-drill" in indices(search)
    finally:
        search.drop("holdfast-drill")


def test_corrupt_snapshot_fails_the_drill_and_leaves_a_green_cluster(search: Search, drills: Drills) -> None:
    damage = "dd if=/dev/urandom of=$file bs=1 count=16 seek=100 conv=notrunc status=none"
    search.lab.run(MEMBERS[0], "tar -cPf /var/tmp/blobs.tar -T /var/tmp/blobs")
    try:
        search.lab.run(MEMBERS[0], f"for file in $(cat /var/tmp/blobs); do {damage}; done")
        assert re.search("a shard cannot be restored: .*CorruptIndexException", drills.fails())
    finally:
        search.lab.run(MEMBERS[0], "tar -xPf /var/tmp/blobs.tar")
    assert "holdfast-drill" not in indices(search)
    assert search.admin_get("/_cluster/health")["status"] == "green"
