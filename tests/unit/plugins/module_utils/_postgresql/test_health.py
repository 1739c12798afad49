# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks of a Patroni cluster and of client connections to it, and their messages."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import health
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.health import (
    ProbeResult,
    check_client,
    check_cluster,
)

NAMES = ("data-a1", "data-b1", "data-c1")
LEADER = {
    "name": "data-a1",
    "role": "leader",
    "state": "running",
    "api_url": "https://10.77.1.11:8008/patroni",
    "host": "10.77.1.11",
    "port": 5432,
    "timeline": 3,
}


def standby(name: str, **changes: Any) -> dict[str, Any]:
    """Return a healthy standby as Patroni 4.1 reports it, with overrides; None removes a key."""
    member = LEADER | {
        "name": name,
        "role": "replica",
        "state": "streaming",
        "receive_lag": 0,
        "receive_lsn": "0/6000168",
        "replay_lag": 0,
        "replay_lsn": "0/6000168",
        "lag": 0,
        "lsn": "0/6000168",
    }
    return {key: value for key, value in (member | changes).items() if value is not None}


def cluster(*, a: dict[str, Any] | None = None, b: dict[str, Any] | None = None, **more: Any) -> dict[str, Any]:
    """Return a response to GET /cluster with overrides for members a and b."""
    members = [
        {**LEADER, **(a or {})},
        standby("data-b1", **({"role": "quorum_standby"} | (b or {}))),
        standby("data-c1"),
    ]
    return {"members": members, "scope": "holdfast"} | more


@pytest.mark.parametrize(
    ("response", "problems"),
    [
        pytest.param(cluster(), [], id="healthy"),
        pytest.param(cluster(b={"role": "sync_standby"}), [], id="sync_standby role"),
        pytest.param(cluster(b={"lag": 16 * 1024 * 1024}), [], id="lag at the limit"),
        pytest.param(
            cluster(a={"role": "standby_leader", "state": "streaming"}), [], id="the leader of a standby cluster"
        ),
        pytest.param(
            cluster(a={"role": "standby_leader", "state": "in archive recovery"}),
            ["data-a1 is in archive recovery, not running"],
            id="the leader of a standby cluster without its source",
        ),
        pytest.param(
            cluster(a={"state": "starting"}), ["data-a1 is starting, not running"], id="a leader that is starting"
        ),
        pytest.param(
            cluster(a={"role": "replica", "state": "stopped", "timeline": None}),
            ["0 leaders: nobody", "data-a1 is stopped, not streaming"],
            id="no leader",
        ),
        pytest.param(
            cluster(b={"role": "leader", "state": "running", "timeline": 4}),
            ["2 leaders: data-a1, data-b1", "no synchronous standby: commits are acknowledged by one member only"],
            id="two leaders",
        ),
        pytest.param(
            cluster(b={"state": "stopped", "role": "replica", "lag": "unknown", "timeline": None}),
            [
                "data-b1 is stopped, not streaming",
                "the lag of data-b1 is unknown",
                "no synchronous standby: commits are acknowledged by one member only",
            ],
            id="a standby that is down",
        ),
        pytest.param(
            cluster(b={"state": "running"}), ["data-b1 is running, not streaming"], id="a standby that is not streaming"
        ),
        pytest.param(
            cluster(b={"state": "in archive recovery"}),
            ["data-b1 is in archive recovery, not streaming"],
            id="a standby in archive recovery",
        ),
        pytest.param(
            cluster(b={"state": None, "lag": None}), ["data-b1 is in an unknown state, not streaming"], id="no state"
        ),
        pytest.param(
            cluster(b={"timeline": 2}), ["data-b1 is on timeline 2, the leader on 3"], id="on another timeline"
        ),
        pytest.param(
            cluster(b={"lag": 16 * 1024 * 1024 + 1}), ["data-b1 lags by 16777217 bytes"], id="lag over the limit"
        ),
        pytest.param(
            cluster(
                b={
                    "pending_restart": True,
                    "pending_restart_reason": {"max_connections": {"old_value": "100", "new_value": "200"}},
                }
            ),
            ["data-b1 has a pending restart for changed parameters"],
            id="pending restart",
        ),
        pytest.param(
            cluster(members=[LEADER, standby("data-b1", role="sync_standby")]),
            ["data-c1 is not a member of the cluster (it is down, or never joined)"],
            id="a missing member",
        ),
        pytest.param(
            cluster(members=[*cluster()["members"], standby("data-d1")]),
            ["data-d1 is a member but is not declared"],
            id="an undeclared member",
        ),
        pytest.param(
            cluster(b={"role": "replica"}),
            ["no synchronous standby: commits are acknowledged by one member only"],
            id="no synchronous standby",
        ),
        pytest.param(cluster(pause=True), ["Patroni is paused, so there is no automatic failover"], id="paused"),
        pytest.param(
            {},
            [
                "0 leaders: nobody",
                *(f"{name} is not a member of the cluster (it is down, or never joined)" for name in NAMES),
                "no synchronous standby: commits are acknowledged by one member only",
            ],
            id="an empty response",
        ),
    ],
)
def test_judge_cluster_reports_leader_member_and_replication_problems(
    response: dict[str, Any], problems: list[str]
) -> None:
    assert check_cluster(response, NAMES, synchronous=True) == problems


@pytest.mark.parametrize(
    ("declared", "synchronous", "response"),
    [
        pytest.param(NAMES, False, cluster(b={"role": "replica"}), id="asynchronous on purpose"),
        pytest.param(("data-a1",), True, {"members": [LEADER]}, id="one member only"),
    ],
)
def test_judge_cluster_uses_declared_members_and_sync_mode(
    declared: tuple[str, ...], synchronous: bool, response: dict[str, Any]
) -> None:
    assert check_cluster(response, declared, synchronous=synchronous) == []


def test_judge_cluster_uses_the_lag_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(health, "MAX_LAG", 10)
    assert check_cluster(cluster(b={"lag": 11}), NAMES, synchronous=True) == ["data-b1 lags by 11 bytes"]


def test_settings_are_compared_in_the_units_of_the_server() -> None:
    observed = ProbeResult(
        False,
        {"shared_buffers": "1GB", "log_min_duration_statement": "250ms", "wal_log_hints": "on"},
        {"shared_buffers": "8kB", "log_min_duration_statement": "ms"},
    )
    desired = {"shared_buffers": "1024MB", "log_min_duration_statement": 250, "wal_log_hints": True}
    assert check_client("pool", observed, replica=False, settings=desired) == []
    assert check_client("pool", observed, replica=False, settings={"log_min_duration_statement": 251}) == [
        "pool: log_min_duration_statement is '250ms', not '251'"
    ]


@pytest.mark.parametrize(
    ("observed", "replica", "problems"),
    [
        (ProbeResult(replica=False, settings={"max_connections": "200", "data_checksums": "on"}), False, []),
        (ProbeResult(replica=True, settings={"max_connections": "200", "data_checksums": "on"}), True, []),
        (
            ProbeResult(replica=True, settings={"max_connections": "200", "data_checksums": "on"}),
            False,
            ["pool routes to a replica, not to a leader"],
        ),
        (
            ProbeResult(replica=False, settings={"max_connections": "100"}),
            True,
            [
                "pool routes to a leader, not to a replica",
                "pool: data_checksums is None, not 'on'",
                "pool: max_connections is '100', not '200'",
            ],
        ),
        ("connection to server at 10.77.1.11 refused", False, ["pool: connection to server at 10.77.1.11 refused"]),
    ],
)
def test_judge_client_reports_wrong_role_settings_and_connection_errors(
    observed: ProbeResult | str, replica: bool, problems: list[str]
) -> None:
    settings = {"data_checksums": "on", "max_connections": 200}
    assert check_client("pool", observed, replica=replica, settings=settings) == problems
