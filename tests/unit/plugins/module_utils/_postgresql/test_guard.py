# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The PostgreSQL guard: its decisions for each cluster state (Patroni 4.0.7)."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.guard import (
    Adapter,
    Member,
    State,
    by_address,
    merge,
)
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.patroni_rest import (
    Client,
    FailedError,
    ResponseLostError,
    UnreachableError,
)

MB = 1024 * 1024
A = Member("a", "leader", "running", timeline=3, position=100 * MB)
B = Member("b", "quorum_standby", "running", streaming=True, timeline=3, position=100 * MB)
C = replace(B, name="c")
HEALTHY = State({"a": A, "b": B, "c": C})


def with_(*members: Member, **changes: Any) -> State:
    return replace(HEALTHY, members={**HEALTHY.members, **{member.name: member for member in members}}, **changes)


ASYNC_REPLICAS = [replace(B, role="replica"), replace(C, role="replica")]


@pytest.mark.parametrize(
    ("state", "name", "reasons"),
    [
        (HEALTHY, "a", []),
        (HEALTHY, "b", []),
        (with_(replace(C, error="refused")), "b", ["c is down: refused"]),
        pytest.param(with_(replace(C, error="refused")), "c", [], id="the member to stop is down"),
        pytest.param(with_(replace(C, state="stopped")), "c", [], id="PostgreSQL is stopped on the member to stop"),
        pytest.param(with_(replace(A, state="starting")), "a", [], id="the leader to stop is not running"),
        (with_(replace(C, state="starting")), "b", ["c is starting, not running"]),
        (with_(replace(C, streaming=False)), "b", ["c is not streaming"]),
        (with_(replace(C, timeline=2)), "b", ["c is on timeline 2, the leader on 3"]),
        (
            with_(replace(C, position=80 * MB)),
            "b",
            [f"c lags by {20 * MB} bytes (limit: {16 * MB})"],
        ),
        (with_(replace(C, position=None)), "b", ["the lag of c is unknown"]),
        (with_(replace(C, paused=True)), "b", ["replay is paused on c"]),
        (
            with_(Member("d", error="its address does not answer")),
            "b",
            ["d is down: its address does not answer"],
        ),
        (with_(Member("d", state="running")), "b", ["d is not in the cluster (it is down, or never joined)"]),
        (with_(pause=True), "b", ["Patroni is paused, so there is no automatic failover"]),
        (with_(error="HTTP 502"), "b", ["cannot read the cluster state: HTTP 502"]),
        (with_(*ASYNC_REPLICAS), "b", ["there is no synchronous standby: commits are acknowledged by one member only"]),
        (with_(*ASYNC_REPLICAS, synchronous=False), "b", []),
        (with_(*ASYNC_REPLICAS, synchronous=False), "a", []),
        (
            with_(*ASYNC_REPLICAS),
            "a",
            [
                "there is no synchronous standby: commits are acknowledged by one member only",
                "a is the leader, and no standby is eligible for a switchover",
            ],
        ),
        pytest.param(
            with_(replace(B, failover=False), replace(C, failover=False)),
            "a",
            ["a is the leader, and no standby is eligible for a switchover"],
            id="all standbys are tagged nofailover",
        ),
        pytest.param(
            with_(replace(A, role="replica", streaming=True)),
            "b",
            ["the cluster does not have exactly one leader", "the lag of a is unknown", "the lag of c is unknown"],
            id="no leader",
        ),
        (State({"a": A}), "a", []),
        pytest.param(State({"a": A, "b": B}), "b", [], id="standby of a two-member cluster"),
        pytest.param(State({"a": A, "b": B}), "a", [], id="leader of a two-member cluster"),
        pytest.param(
            State({"a": A, "b": replace(B, error="refused")}),
            "a",
            [
                "b is down: refused",
                "there is no synchronous standby: commits are acknowledged by one member only",
                "a is the leader, and no standby is eligible for a switchover",
            ],
            id="all reasons are reported",
        ),
    ],
)
def test_guard_lists_the_reasons_not_to_stop_a_member(state: State, name: str, reasons: list[str]) -> None:
    assert state.reasons(name) == reasons


@pytest.mark.parametrize(
    ("state", "successor"),
    [
        (HEALTHY, "b"),
        (with_(replace(B, position=99 * MB)), "c"),
        (with_(replace(B, pending_restart=True)), "c"),
        (with_(replace(B, pending_restart=True), replace(C, position=99 * MB)), "c"),
        (with_(replace(B, failover=False)), "c"),
        (with_(replace(B, role="replica")), "c"),
        (with_(replace(B, role="replica"), synchronous=False), "b"),
        (with_(replace(B, error="refused"), replace(C, streaming=False)), ""),
    ],
)
def test_switchover_candidate_is_the_best_eligible_standby(state: State, successor: str) -> None:
    assert state.is_leader("a")
    assert state.successor("a") == successor


@pytest.mark.parametrize(
    ("state", "unmet"),
    [
        (HEALTHY, []),
        (with_(replace(B, error="refused")), ["b is down: refused", "1 of 2 synchronous standbys are back"]),
        (with_(replace(B, role="replica")), ["1 of 2 synchronous standbys are back"]),
        (with_(replace(B, role="replica"), synchronous=False), []),
        (with_(error="HTTP 503"), ["HTTP 503"]),
    ],
)
def test_missing_lists_unmet_conditions_for_a_member_to_rejoin(state: State, unmet: list[str]) -> None:
    assert state.missing("b", HEALTHY) == unmet


CLUSTER = {
    "members": [
        {"name": "a", "role": "leader", "state": "running", "timeline": 3, "tags": {"zone": "a"}},
        {"name": "b", "role": "quorum_standby", "state": "streaming", "tags": {"nofailover": True}, "lag": 0},
        {"name": "c", "role": "replica", "state": "streaming"},
    ]
}
MEMBER_STATUS = {
    "a": {"state": "running", "role": "primary", "timeline": 3, "xlog": {"location": 900}},
    "b": {
        "state": "running",
        "timeline": 3,
        "replication_state": "streaming",
        "xlog": {"received_location": 900, "replayed_location": 800, "paused": True},
        "pending_restart": True,
        "pending_restart_reason": {"max_connections": {"old_value": "100", "new_value": "200"}},
    },
    "c": "https://c:8008: refused",
    "d": "https://d:8008: refused",
}


def test_merge_combines_cluster_view_and_member_status() -> None:
    assert merge(by_address(CLUSTER, {}, MEMBER_STATUS), MEMBER_STATUS) == {
        "a": Member("a", "leader", "running", timeline=3, position=900),
        "b": Member(
            "b",
            "quorum_standby",
            "running",
            streaming=True,
            timeline=3,
            position=800,
            paused=True,
            failover=False,
            pending={"max_connections": {"old_value": "100", "new_value": "200"}},
            pending_restart=True,
        ),
        "c": Member("c", "replica", error="https://c:8008: refused"),
        "d": Member("d", error="https://d:8008: refused"),
    }


def test_older_patroni_reports_streaming_only_in_the_cluster_view() -> None:
    responses = {"c": {"state": "running"}}
    assert merge(by_address(CLUSTER, {}, responses), responses)["c"].streaming


class FakeClient(Client):
    """A client with canned member responses. A POST is recorded, and raises `outcome` if that is set."""

    def __init__(self, cluster: Any, statuses: dict[str, Any], outcome: Exception | None = None) -> None:
        super().__init__(list(statuses))
        self.answers = {**{(url, "/patroni"): response for url, response in statuses.items()}}
        self.answers |= {(url, "/cluster"): cluster for url in statuses} | {(url, "/config"): {} for url in statuses}
        self.outcome = outcome
        self.requests: list[tuple[str, str, object]] = []

    def request(self, url: str, path: str, *, method: str = "GET", body: object = None, **_: Any) -> Any:
        if method == "POST":
            self.requests.append((url, path, body))
            if self.outcome:
                raise self.outcome
            return ""
        return self.answers[url, path]


def _renamed(*restarted: str) -> tuple[FakeClient, Adapter]:
    """Hosts db1, db2, db3 were renamed to pg1, pg2, pg3.

    Patroni uses the new name only on restarted members. The old names are still listed in the cluster.
    """
    urls = {f"pg{i}": f"https://10.0.0.{i}:8008" for i in "123"}
    members, statuses = [], {}
    for name, url in urls.items():
        old, is_leader = name.replace("pg", "db"), name == "pg1"
        state = {"state": "running" if is_leader else "streaming", "api_url": f"{url}/patroni", "timeline": 1}
        members.append({"name": old, "role": "leader" if is_leader else "quorum_standby", **state})
        if name in restarted:
            members[-1] |= {"role": "replica", "state": "stopped"}
            members.append({"name": name, "role": "quorum_standby", **state})
        xlog = {"location": 9} if is_leader else {"replayed_location": 9}
        statuses[url] = {"state": "running", "timeline": 1, "xlog": xlog, "patroni": {"name": members[-1]["name"]}}
        statuses[url] |= {} if is_leader else {"replication_state": "streaming"}
    client = FakeClient({"members": members}, statuses)
    return client, Adapter(client, urls, 16 * MB)


@pytest.mark.parametrize("restarted", [(), ("pg2",), ("pg2", "pg3")])
def test_renamed_hosts_are_matched_to_members_by_address(restarted: tuple[str, ...]) -> None:
    client, adapter = _renamed(*restarted)
    state = adapter.load()
    assert sorted(state.members) == ["pg1", "pg2", "pg3"]
    assert [state.reasons(name) for name in state.members] == [[], [], []]
    assert state.is_leader("pg1")
    adapter.switch_over("pg1", "pg2")
    candidate = "pg2" if restarted else "db2"
    assert client.requests == [("https://10.0.0.1:8008", "/switchover", {"leader": "db1", "candidate": candidate})]
    assert {name for name in state.members if adapter.overdue(name)} == {"pg1", "pg2", "pg3"} - set(restarted)


@pytest.mark.parametrize(
    ("outcome", "refused"),
    [
        (None, False),
        (FailedError("https://a: HTTP 503: Switchover status unknown", 503), False),
        (ResponseLostError("https://a: timed out"), False),
        (FailedError("https://a: HTTP 412: candidate name does not match with sync_standby", 412), True),
        (FailedError("https://a: HTTP 503: Switchover failed", 503), True),
        (UnreachableError("https://a: Connection refused"), True),
    ],
)
def test_switchover_with_unknown_outcome_is_not_a_failure(outcome: Exception | None, refused: bool) -> None:
    adapter = Adapter(FakeClient({}, {"https://a": {}}, outcome), {"a": "https://a"}, 1)
    if refused:
        with pytest.raises(Failed, match="Patroni request /switchover failed"):
            adapter.switch_over("a", "b")
    else:
        adapter.switch_over("a", "b")
