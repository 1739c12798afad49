# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from typing import Any

import pytest

from tests.chaos.services.postgresql import members_sync_problem

MEMBERS = ["data-a1", "data-b1", "data-c1"]


def member(role: str, state: str = "streaming", **overrides: Any) -> dict[str, Any]:
    return {"role": role, "state": state, "timeline": 3, "lag": 0, **overrides}


def cluster(**changed: dict[str, Any]) -> dict[str, dict[str, Any]]:
    healthy = {"a": member("leader", "running"), "b": member("quorum_standby"), "c": member("quorum_standby")}
    return {f"data-{name}1": value for name, value in {**healthy, **changed}.items() if value}


@pytest.mark.parametrize(
    ("states", "problem"),
    [
        (cluster(), ""),
        (cluster(b={}), "data-b1 did not join"),
        (cluster(a=member("replica")), "expected exactly one leader"),
        (cluster(a=member("leader", "starting")), "data-a1 is the leader but is starting"),
        (cluster(b=member("quorum_standby", timeline=2)), "different timelines"),
        (cluster(b=member("quorum_standby", **{"lag": 2000000})), "data-b1 is streaming, 2000000 bytes behind"),
        (cluster(b=member("quorum_standby", **{"lag": "unknown"})), "unknown bytes behind"),
        (cluster(b=member("replica", "stopped")), "data-b1 is stopped"),
        (cluster(b=member("replica")), "data-b1 is not a synchronous standby yet"),
    ],
)
def test_sync_check_reports_patroni_cluster_problems(states: dict[str, dict[str, Any]], problem: str) -> None:
    verdict = members_sync_problem(states, MEMBERS)
    assert (problem in verdict) if problem else verdict == ""
