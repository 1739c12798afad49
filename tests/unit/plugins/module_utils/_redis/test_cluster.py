# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis with Sentinel: how the observed state drives the guard, the setup of a new member and the health check."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import cluster, health
from ansible_collections.holdfast.platform.plugins.module_utils._redis import member as seed
from ansible_collections.holdfast.platform.plugins.module_utils._redis.cluster import ClusterView, Member, Sentinel
from ansible_collections.holdfast.platform.plugins.module_utils._redis.guard import State

HOSTS = {"a": "10.0.0.1:6379", "b": "10.0.0.2:6379", "c": "10.0.0.3:6379"}
TIMED_OUT = "redis is not responding"


def member(name: str, **changes: Any) -> Member:
    """Return a healthy member; a is the primary."""
    if name == "a":
        healthy = Member(name, HOSTS[name], role="master", offset=1000, attached=(HOSTS["b"], HOSTS["c"]), run_id="aaa")
    else:
        healthy = Member(name, HOSTS[name], "slave", HOSTS["a"], linked=True, offset=1000, run_id=f"{name * 3}")
    return replace(healthy, **changes)


def sentinel(name: str, **changes: Any) -> Sentinel:
    healthy = Sentinel(
        name,
        f"{name}:26379",
        HOSTS["a"],
        epoch=3,
        others=2,
        replicas=(HOSTS["b"], HOSTS["c"]),
        flags="master",
    )
    return replace(healthy, **changes)


def reading(
    members: Mapping[str, Member] | None = None, sentinels: Mapping[str, Sentinel] | None = None
) -> ClusterView:
    """Return a reading of a healthy cluster, with some members and Sentinels overridden."""
    return ClusterView(
        {name: member(name) for name in HOSTS} | dict(members or {}),
        {name: sentinel(name) for name in HOSTS} | dict(sentinels or {}),
    )


def down(name: str) -> dict[str, Member]:
    return {name: Member(name, HOSTS[name], error=TIMED_OUT)}


def sentinels_down(*names: str) -> dict[str, Sentinel]:
    return {name: Sentinel(name, f"{name}:26379", error=TIMED_OUT) for name in names}


HEALTHY = reading()
AFTER_FAILOVER = {name: sentinel(name, primary=HOSTS["b"], epoch=4) for name in ("b", "c")}
ALL_DOWN = reading({name: Member(name, HOSTS[name], error=TIMED_OUT) for name in HOSTS}, sentinels_down("a", "b", "c"))
SECOND_PRIMARY = {"b": member("b", role="master", primary="")}


@pytest.mark.parametrize(
    ("observed", "leader"),
    [
        (HEALTHY, "a"),
        (ALL_DOWN, ""),
        pytest.param(reading(down("a")), "", id="the reported primary is down"),
        pytest.param(reading(SECOND_PRIMARY), "a", id="two primaries, the Sentinels decide"),
        pytest.param(reading(SECOND_PRIMARY, AFTER_FAILOVER), "b", id="the highest epoch wins"),
        pytest.param(reading(None, sentinels_down("a", "b", "c")), "a", id="no Sentinel, one primary"),
        pytest.param(
            reading(SECOND_PRIMARY, sentinels_down("a", "b", "c")),
            "a",
            id="no Sentinel, two primaries, one has replicas",
        ),
    ],
)
def test_primary_is_named_by_sentinels_and_confirmed_by_the_member(observed: ClusterView, leader: str) -> None:
    assert observed.name_of(cluster.live_primary(observed)) == leader


def test_two_primaries_with_replicas_and_no_sentinel_are_an_error() -> None:
    second_primary = {"b": member("b", role="master", primary="", attached=(HOSTS["c"],))}
    with pytest.raises(
        Failed, match="several members are primaries, and no Sentinel reports which one is correct: a, b"
    ):
        cluster.live_primary(reading(second_primary, sentinels_down("a", "b", "c")))


@pytest.mark.parametrize(
    ("observed", "name", "reasons"),
    [
        (HEALTHY, "a", []),
        (HEALTHY, "b", []),
        pytest.param(reading(down("c")), "c", [], id="the member itself is down"),
        pytest.param(reading(down("c")), "b", [f"c is down: {TIMED_OUT}"], id="another member is down"),
        pytest.param(
            reading(down("c")), "a", [f"c is down: {TIMED_OUT}"], id="stopping the primary while a replica is down"
        ),
        pytest.param(
            reading({"c": member("c", offset=0)}),
            "b",
            [],
            id="lag within the limit",
        ),
        pytest.param(
            reading({"a": member("a", offset=9_000_000)}),
            "b",
            ["c lags by 8999000 bytes (limit: 1048576)"],
            id="a replica lags",
        ),
        pytest.param(
            reading({"c": member("c", linked=False)}),
            "b",
            ["c has no replication link to a"],
            id="replication link is down",
        ),
        pytest.param(
            reading({"c": member("c", primary="10.0.0.9:6379")}),
            "b",
            ["c replicates from 10.0.0.9:6379, not a"],
            id="a replica follows another primary",
        ),
        pytest.param(
            reading({"c": member("c", loading=True)}), "b", ["c is still loading its data"], id="a replica is loading"
        ),
        pytest.param(
            reading(None, sentinels_down("c")),
            "b",
            [
                f"the Sentinel of c is down: {TIMED_OUT}",
                "1 of 3 Sentinels would remain, but electing a primary requires 2",
            ],
            id="a Sentinel is down",
        ),
        pytest.param(reading(None, sentinels_down("b")), "b", [], id="the member's own Sentinel is down"),
        pytest.param(
            reading(None, {"c": sentinel("c", flags="master,failover_in_progress")}),
            "b",
            ["a failover is in progress", "1 of 3 Sentinels would remain, but electing a primary requires 2"],
            id="failover in progress",
        ),
        pytest.param(
            reading({name: member(name, linked=False) for name in "bc"}),
            "a",
            [
                "b has no replication link to a",
                "c has no replication link to a",
                "a is the primary, and no replica can be promoted",
            ],
            id="no replica can be promoted",
        ),
        pytest.param(
            reading(down("a"), AFTER_FAILOVER),
            "c",
            [
                "no member is the primary",
                f"a is down: {TIMED_OUT}",
                "b replicates from a, not a primary",
                "the Sentinel of a reports a as the primary",
                "1 of 3 Sentinels would remain, but electing a primary requires 2",
            ],
            id="in the middle of a failover",
        ),
    ],
)
def test_guard_lists_reasons_against_stopping_a_member(observed: ClusterView, name: str, reasons: list[str]) -> None:
    assert State(observed).reasons(name) == reasons


def test_successor_is_the_replica_that_sentinel_would_promote() -> None:
    assert State(HEALTHY).successor("a") == "b"
    assert State(reading({"b": member("b", linked=False)})).successor("a") == "c"
    assert State(HEALTHY).is_leader("a")
    assert not State(HEALTHY).is_leader("b")


def test_replica_priority_decides_which_replica_may_be_promoted() -> None:
    assert State(reading({"c": member("c", priority=10)})).successor("a") == "c"
    assert State(reading({"b": member("b", priority=0)})).successor("a") == "c"
    none_eligible = reading({name: member(name, priority=0) for name in "bc"})
    assert State(none_eligible).reasons("a") == ["a is the primary, and no replica can be promoted"]
    assert State(none_eligible).reasons("b") == []


@pytest.mark.parametrize(
    ("observed", "reasons"),
    [
        (HEALTHY, []),
        pytest.param(
            reading({"c": member("c", offset=990)}), ["c lags by 10 bytes"], id="a non-successor replica lags"
        ),
        pytest.param(reading({"b": member("b", offset=1), "c": member("c", offset=0)}),
                     ["b lags by 999 bytes", "c lags by 1000 bytes"], id="both replicas lag"),
        pytest.param(reading({"c": member("c", offset=990, priority=0)}), [], id="a replica with priority 0 lags"),
        pytest.param(
            reading({"c": member("c", linked=False)}), ["c has no replication link to a"], id="replication link is down"
        ),
        pytest.param(reading(down("c")), [f"c is down: {TIMED_OUT}"], id="a replica that only the Sentinels may reach"),
    ],
)  # fmt: skip
def test_switchover_waits_for_all_eligible_replicas_to_catch_up(observed: ClusterView, reasons: list[str]) -> None:
    assert State(observed).lagging_replicas("a") == reasons


def test_only_member_of_a_cluster_may_stop() -> None:
    single = ClusterView({"a": member("a", attached=())}, {"a": sentinel("a", others=0)})
    assert State(single).reasons("a") == []


@pytest.mark.parametrize(
    ("observed", "has_data", "standing"),
    [
        (HEALTHY, True, seed.MEMBER),
        (ALL_DOWN, True, seed.MEMBER),
        (HEALTHY, False, seed.JOINABLE),
        (ALL_DOWN, False, seed.UNFORMED),
    ],
)
def test_membership_state_follows_from_local_data_and_the_cluster(
    observed: ClusterView, has_data: bool, standing: str
) -> None:
    assert seed.membership_status(observed, "c", has_data=has_data) == standing


def test_empty_host_cannot_join_without_a_primary() -> None:
    with pytest.raises(
        Failed, match=r"c has no data and cannot join: b responded, but there is no primary .*report: a"
    ):
        seed.membership_status(reading(down("a") | down("c")), "c", has_data=False)


WATCH = seed.Monitor("lab", "c", 2, 5000, 30000, "sentinel", "secret")


def seeds(
    membership: str, observed: ClusterView, primary: str = "", directory: Path | None = None, **states: str
) -> dict[Path, str]:
    processes = {
        "server": seed.Process(directory or Path("/s"), "user x\n", states.get("server", "down")),
        "sentinel": seed.Process(directory or Path("/w"), "user y\n", states.get("sentinel", "down")),
    }
    return seed.initial_files(membership, observed, processes, HOSTS["c"], WATCH, primary=primary)


def test_initial_files_are_generated_for_bootstrap_and_join() -> None:
    assert seeds(seed.UNFORMED, ALL_DOWN) == {}
    formed = seeds(seed.UNFORMED, ALL_DOWN, primary=HOSTS["a"])
    assert formed == seeds(seed.JOINABLE, HEALTHY)
    assert formed[Path("/s/server.conf")].endswith("\nreplicaof 10.0.0.1 6379\n")
    assert "sentinel monitor lab 10.0.0.1 6379 2\n" in formed[Path("/w/sentinel.conf")]
    assert formed[Path("/s/users.acl")] == "user x\n"
    assert Path("/s/first-start") in formed
    first = seeds(seed.UNFORMED, ALL_DOWN, primary=HOSTS["c"])
    assert "replicaof" not in first[Path("/s/server.conf")]


@pytest.mark.parametrize(
    ("membership", "state", "repointed"),
    [
        pytest.param(seed.UNFORMED, "down", True, id="the cluster is reinitialized"),
        pytest.param(seed.UNFORMED, "yes", False, id="the Sentinel is running and knows the primary"),
        pytest.param(seed.JOINABLE, "down", False, id="the other Sentinels update it"),
    ],
)
def test_stopped_sentinel_is_repointed_only_on_reinitialization(
    tmp_path: Path, membership: str, state: str, *, repointed: bool
) -> None:
    file = tmp_path / "sentinel.conf"
    file.write_text("sentinel monitor lab 10.0.0.2 6379 2\n")
    result = seeds(membership, HEALTHY, HOSTS["a"], tmp_path, sentinel=state)
    assert ("sentinel monitor lab 10.0.0.1 6379 2\n" in result.get(file, "")) is repointed


@pytest.mark.parametrize(
    ("has_data", "answered", "primary", "standing", "written"),
    [
        pytest.param(False, False, "", seed.UNFORMED, [], id="a previous cluster may need a restore"),
        pytest.param(False, False, "a", seed.UNFORMED, ["first-start", "server.conf", "users.acl"], id="bootstrap"),
        pytest.param(False, True, "", seed.JOINABLE, ["first-start", "server.conf", "users.acl"], id="join"),
        pytest.param(True, False, "", seed.MEMBER, ["users.acl"], id="existing data"),
    ],
)
def test_initial_files_of_a_sharded_member_depend_on_its_state(
    tmp_path: Path, primary: str, standing: str, written: list[str], *, has_data: bool, answered: bool
) -> None:
    if has_data:
        (tmp_path / "server.conf").touch()
    membership = seed.shard_membership_status(has_data=has_data, answered=answered)
    processes = {"server": seed.Process(tmp_path, "user x\n", "down")}
    result = seed.initial_files(
        membership, ClusterView({}, {}), processes, HOSTS["a"], WATCH, primary=HOSTS.get(primary, "")
    )
    assert membership == standing
    assert sorted(path.name for path in result) == written


def test_config_files_of_a_running_member_are_not_overwritten(tmp_path: Path) -> None:
    for name in ("server.conf", "sentinel.conf", "users.acl"):
        (tmp_path / name).touch()
    assert seeds(seed.MEMBER, HEALTHY, "", tmp_path, server="yes", sentinel="yes") == {}
    assert seeds(seed.MEMBER, ALL_DOWN, "", tmp_path, server="yes", sentinel="yes") == {}
    stale = seeds(seed.MEMBER, HEALTHY, "", tmp_path, server="no", sentinel="yes")
    assert stale == {tmp_path / "users.acl": "user x\n"}
    stopped = seeds(seed.MEMBER, HEALTHY, "", tmp_path, server="down", sentinel="yes")
    assert stopped[tmp_path / "server.conf"].endswith("replicaof 10.0.0.1 6379\n")
    assert sorted(path.name for path in stopped) == ["server.conf", "users.acl"]


def test_sentinel_id_is_stable_and_differs_between_members() -> None:
    assert WATCH.identity == replace(WATCH, quorum=3, password="other").identity
    assert WATCH.identity != replace(WATCH, name="b").identity
    assert len(WATCH.identity) == 40


def test_sentinel_credentials_are_read_from_its_config_file() -> None:
    text = 'sentinel auth-user lab sentinel\nsentinel auth-pass lab "old"\nsentinel sentinel-pass old\nport 0\n'
    text += "sentinel auth-pass other foreign\n"
    assert seed.read_sentinel_credentials(text, WATCH) == {
        "auth-user": "sentinel",
        "auth-pass": "old",
        "sentinel-user": "",
        "sentinel-pass": "old",
    }


@pytest.mark.parametrize(
    ("observed", "problems"),
    [
        (HEALTHY, []),
        pytest.param(reading(down("c")), [f"c is down: {TIMED_OUT}"], id="a member is down"),
        pytest.param(
            reading(None, {"c": sentinel("c", others=3)}),
            [
                "the Sentinel of c lists 3 other Sentinels, but 2 are declared; "
                "run `holdfast remove` for a member that is permanently gone"
            ],
            id="an undeclared Sentinel",
        ),
        pytest.param(
            reading(None, {"c": sentinel("c", unusable="NOQUORUM 1 usable Sentinels")}),
            ["the Sentinel of c would be unable to fail over: NOQUORUM 1 usable Sentinels"],
            id="no quorum",
        ),
        pytest.param(
            reading({"a": member("a", attached=(*member("a").attached, "10.0.0.9:6379"))}),
            ["10.0.0.9:6379 replicates from a but is not a declared member"],
            id="an undeclared replica",
        ),
        pytest.param(
            reading({"b": member("b", facts={"aof_last_write_status": "err"})}),
            ["b could not write its append-only file: err"],
            id="a full disk",
        ),
    ],
)
def test_health_check_reports_member_and_sentinel_problems(observed: ClusterView, problems: list[str]) -> None:
    assert health.find_problems(observed) == problems


def test_info_output_is_parsed_into_a_member() -> None:
    facts = {
        "role": "master",
        "master_repl_offset": "77",
        "run_id": "f00",
        "slave0": "ip=10.0.0.2,port=6379,state=online,offset=77,lag=0",
        "slave1": "ip=10.0.0.3,port=6379,state=wait_bgsave,offset=0,lag=0",
    }
    result = cluster.parse_member("a", HOSTS["a"], facts)
    assert (result.role, result.offset, result.attached, result.primary) == ("master", 77, (HOSTS["b"],), "")
    replica_info = {"role": "slave", "master_host": "fd00::1", "master_port": "6379", "slave_repl_offset": "7"}
    replica = cluster.parse_member("b", HOSTS["b"], replica_info | {"slave_priority": "0"})
    assert (replica.primary, replica.priority) == ("[fd00::1]:6379", 0)
