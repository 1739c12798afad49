# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Snapshot retention, snapshot selection and restore planning."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import StoredBackup, format_time
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import (
    bootstrap,
    catalog,
    restore,
    snapshots,
)
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.catalog import Snapshot
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.restore import Cluster, RestoreRequest
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

HOUR, DAY = 3600, 86400
NOW = 1_800_000_000.0


def snapshot(name: str, age: float, *, cluster: str = "ours", state: str = "SUCCESS", demanded: bool = False) -> Any:
    """Return a snapshot as Elasticsearch describes it."""
    mark = {"cluster": cluster, "demanded": demanded}
    return {
        "snapshot": name,
        "state": state,
        "start_time_in_millis": int((NOW - age) * 1000),
        "metadata": {snapshots.METADATA_KEY: mark},
    }


@pytest.mark.parametrize(
    ("available", "keep", "deleted"),
    [
        pytest.param(
            [snapshot(f"h{n}", n * HOUR) for n in range(5)], {"hourly": 3}, ["h3", "h4"], id="the newest hours"
        ),
        pytest.param(
            [snapshot("new", 0), snapshot("yesterday", DAY), snapshot("older", DAY + HOUR)],
            {"hourly": 1, "daily": 2},
            ["older"],
            id="the newest of each day",
        ),
        pytest.param(
            [snapshot("new", 0), snapshot("theirs", 90 * DAY, cluster="older")],
            {"hourly": 1},
            [],
            id="snapshot of another cluster is kept",
        ),
        pytest.param(
            [snapshot("new", 0), snapshot("cut", HOUR, state="FAILED"), snapshot("now", 0, state="IN_PROGRESS")],
            {"hourly": 9},
            ["cut"],
            id="failed snapshot is deleted, running one is kept",
        ),
        pytest.param(
            [
                snapshot("new", 0),
                snapshot("on demand", 13 * DAY, demanded=True),
                snapshot("long ago", 15 * DAY, demanded=True),
            ],
            {"hourly": 1},
            ["long ago"],
            id="on-demand snapshots are kept for two weeks",
        ),
        pytest.param(
            [snapshot("new", 0), snapshot("old", DAY), snapshot("on demand", 0, demanded=True)],
            {"hourly": 0},
            [],
            id="a count of zero deletes nothing",
        ),
        pytest.param([snapshot(f"h{n}", n * HOUR) for n in range(3)], {"hourly": -1}, [], id="-1"),
        pytest.param([snapshot(f"h{n}", n * HOUR) for n in range(3)], {"hourly": "unlimited"}, [], id="unlimited"),
        pytest.param([snapshot(f"s{n}", n) for n in range(3)], {"last": 2}, ["s2"], id="the last two"),
        pytest.param([snapshot("only", 0)], {}, [], id="empty policy deletes nothing"),
        pytest.param([snapshot("cut", 0, state="FAILED")], {"hourly": 1}, [], id="no successful snapshot yet"),
    ],
)
def test_retention_selects_the_snapshots_to_delete(
    available: list[Any], keep: dict[str, Any], deleted: list[str]
) -> None:
    assert snapshots.obsolete_snapshots(available, "ours", keep, "shared", NOW) == deleted


def test_unknown_retention_period_is_rejected() -> None:
    with pytest.raises(Failed, match=r"elasticsearch_backup_keep\.hours: unknown period"):
        snapshots.obsolete_snapshots([snapshot("new", 0)], "ours", {"hours": 24}, "shared", NOW)


#: Data streams that the vendor's distribution creates in every cluster.
AUTOMATIC = [".logs-deprecation.elasticsearch-default", "ilm-history-7"]
STREAMS = ["logs", *AUTOMATIC]
SNAPSHOT = Snapshot.of(
    "shared",
    {
        **snapshot("20261221", 0, cluster="lost"),
        "indices": [
            *("orders-1", "orders-2", ".security-7", "holdfast-verify"),
            *(f".ds-{name}-2026.12.21-000001" for name in STREAMS),
        ],
        "data_streams": STREAMS,
        "feature_states": [{"feature_name": "security", "indices": [".security-7"]}],
    },
)
EVERYTHING = ["logs", "orders-1", "orders-2"]


@pytest.mark.parametrize(
    ("restore_request", "cluster", "names", "with_global_state", "note"),
    [
        pytest.param(RestoreRequest(), Cluster("new"), EVERYTHING, True, "API keys were restored", id="a new cluster"),
        pytest.param(
            RestoreRequest(),
            Cluster("new", [*AUTOMATIC, ".security-7"]),
            EVERYTHING,
            True,
            "API keys were restored",
            id="with ILM history",
        ),
        pytest.param(
            RestoreRequest(), Cluster("new", api_keys=True), EVERYTHING, False, "already has API keys", id="with keys"
        ),
        pytest.param(
            RestoreRequest(), Cluster("new", ["logs"]), EVERYTHING[1:], False, "same names: logs", id="with an index"
        ),
        pytest.param(
            RestoreRequest(), Cluster("lost"), EVERYTHING, False, "its own, newer ones", id="the same cluster, emptied"
        ),
        pytest.param(
            RestoreRequest(),
            Cluster("lost", ["logs", *AUTOMATIC]),
            EVERYTHING[1:],
            False,
            "its own, newer ones",
            id="a running cluster",
        ),
        pytest.param(
            RestoreRequest(global_state="always"),
            Cluster("new", ["x"]),
            EVERYTHING,
            True,
            "API keys were restored",
            id="always",
        ),
        pytest.param(RestoreRequest(global_state="never"), Cluster("new"), EVERYTHING, False, "", id="never"),
        pytest.param(
            RestoreRequest(["orders-*"]), Cluster("new"), EVERYTHING[1:], False, "no lifecycle policy", id="by name"
        ),
        pytest.param(
            RestoreRequest(["*"]),
            Cluster("lost", AUTOMATIC),
            EVERYTHING,
            False,
            "no lifecycle policy",
            id="by a wide pattern",
        ),
        pytest.param(
            RestoreRequest(["logs"], "old-"),
            Cluster("lost", ["logs"]),
            ["logs"],
            False,
            "no lifecycle policy",
            id="with a prefix",
        ),
    ],
)
def test_restore_plan_selects_indices_and_global_state(
    restore_request: RestoreRequest, cluster: Cluster, names: list[str], with_global_state: bool, note: str
) -> None:
    plan = restore.plan(restore_request, SNAPSHOT, cluster)
    assert (plan.names, plan.global_state, plan.detach) == (names, with_global_state, bool(restore_request.names))
    assert note in " ".join(plan.notes) if note else not plan.notes


@pytest.mark.parametrize(
    ("restore_request", "existing", "message"),
    [
        (RestoreRequest(["orders-1"]), ["orders-1"], "orders-1 exists. Delete it first"),
        (RestoreRequest(["orders-1"], "old-"), ["old-orders-1"], "old-orders-1 exists"),
        (RestoreRequest(["ilm-*"]), [], "has no matching application indices"),
    ],
)
def test_restore_that_would_overwrite_or_match_nothing_fails(
    restore_request: RestoreRequest, existing: list[str], message: str
) -> None:
    with pytest.raises(Failed, match=message):
        restore.plan(restore_request, SNAPSHOT, Cluster("lost", existing))


def snapshot_at(hour: int, cluster: str, *names: str, replaces: tuple[str, ...] = ()) -> Snapshot:
    """A snapshot that is named after its hour."""
    return Snapshot(
        StoredBackup("s3", f"{hour:08}", NOW + hour * HOUR), cluster, ["holdfast-verify", *names], [], replaces
    )


LOST = [snapshot_at(1, "lost", "orders", "gone"), snapshot_at(2, "lost", "orders")]
TWO_CLUSTERS = [*LOST, snapshot_at(3, "new", "orders")]
RECOVERED = [*LOST, snapshot_at(3, "new"), snapshot_at(4, "new", "orders", replaces=("lost",))]


@pytest.mark.parametrize(
    ("available", "options", "hour"),
    [
        pytest.param(
            [*LOST, snapshot_at(3, "new", "holdfast-logs-audit-1", *AUTOMATIC)],
            {},
            2,
            id="snapshot of the empty cluster is skipped",
        ),
        pytest.param(LOST, {"patterns": ["gone"]}, 1, id="latest snapshot that has the index"),
        pytest.param(TWO_CLUSTERS, {"cluster": "lost"}, 2, id="a cluster by UUID"),
        pytest.param(TWO_CLUSTERS, {"cluster": "current"}, 3, id="the running cluster"),
        pytest.param(TWO_CLUSTERS, {"target": "00000003"}, 3, id="by name"),
        pytest.param(TWO_CLUSTERS, {"target": format_time(NOW + 2.5 * HOUR)}, 2, id="before the new cluster"),
        pytest.param(RECOVERED, {}, 4, id="after a recovery"),
        pytest.param(RECOVERED, {"target": format_time(NOW + 3.5 * HOUR)}, 2, id="during the recovery"),
        pytest.param(RECOVERED, {"patterns": ["gone"]}, 1, id="an index that only the predecessor had"),
    ],
)
def test_restore_selects_the_latest_matching_snapshot(
    available: list[Snapshot], options: dict[str, Any], hour: int
) -> None:
    assert int(catalog.choose(available, "new", **options).copy.id) == hour


@pytest.mark.parametrize(
    ("available", "options", "message"),
    [
        (
            TWO_CLUSTERS,
            {},
            r"several clusters.*Cluster lost: latest snapshot 00000002.*Cluster new \(the running one\)",
        ),
        (TWO_CLUSTERS, {"patterns": ["orders"]}, "several clusters"),
        (LOST, {"cluster": "current"}, "cluster current has no snapshots"),
        (LOST, {"patterns": ["order"]}, "no matching snapshot contains order; the latest, 00000002 .* contains orders"),
        (LOST, {"target": "00000009"}, "there is no snapshot 00000009"),
        (LOST, {"target": format_time(NOW)}, "no snapshot is older than"),
        ([], {}, "no readable repository has a complete snapshot"),
    ],
)
def test_ambiguous_or_unmatched_snapshot_selection_fails(
    available: list[Snapshot], options: dict[str, Any], message: str
) -> None:
    with pytest.raises(Failed, match=message):
        catalog.choose(available, "new", **options)


def test_index_is_restored_once_its_primary_shards_are_started() -> None:
    def shard(index: str, state: str, prirep: str = "p") -> dict[str, str]:
        return {"index": index, "state": state, "prirep": prirep}

    names = ["orders-1", "logs"]
    stream = ".ds-logs-2026.12.21-000001"
    assert restore.missing([], names) == (["logs", "orders-1"], False)
    assert restore.missing([shard("orders-1", "STARTED"), shard(stream, "INITIALIZING")], names) == (["logs"], True)
    replica = shard("orders-1", "UNASSIGNED", "r")
    assert restore.missing([shard("orders-1", "STARTED"), replica, shard(stream, "STARTED")], names) == ([], False)


def test_previous_cluster_is_detected_from_its_snapshot_repository(tmp_path: Path) -> None:
    assert bootstrap.previous_clusters([str(tmp_path), str(tmp_path / "missing")]) == []
    (tmp_path / "index.latest").write_bytes((17).to_bytes(8, "big"))
    assert [loss.name for loss in bootstrap.previous_clusters([str(tmp_path)])] == [f"elasticsearch/{tmp_path.name}-17"]
