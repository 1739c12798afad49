# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""etcd cluster health problems and their messages."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Member, Status
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.health import Reading, find_problems

NAMES = ("a1", "b1", "c1")
EXPECTED = {name: f"https://{name}:2379" for name in NAMES}
MEMBERS = [Member(f"id-{name}", name, (f"https://{name}:2380",), (EXPECTED[name],)) for name in NAMES]
STATUSES = {
    url: Status(
        url, f"id-{name}", leader="id-b1", version="3.5.16", revision=7, raft_index=5000, db_bytes=100, learner=False
    )
    for name, url in EXPECTED.items()
}
HEALTHY = Reading(MEMBERS, STATUSES)
QUOTA = 1000


def responses(**changes: Any) -> dict[str, Status | str]:
    """Return each member's response: its status with the given changes, or an error message in its place."""
    result: dict[str, Status | str] = {}
    for name, url in EXPECTED.items():
        change = changes.get(name, {})
        result[url] = change if isinstance(change, str) else replace(STATUSES[url], **change)
    return result


@pytest.mark.parametrize(
    ("reading", "problems"),
    [
        pytest.param(HEALTHY, [], id="healthy"),
        pytest.param(
            Reading(error="no etcd member responded: x: refused"),
            ["cannot read the cluster state: no etcd member responded: x: refused"],
            id="no member responds",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1="no etcd member responded: timed out")),
            ["a1 is not responding: no etcd member responded: timed out"],
            id="a member is down",
        ),
        pytest.param(
            replace(HEALTHY, members=MEMBERS[1:], answers=responses(a1="refused")),
            ["a1 is not a member of the cluster", "a1 is not responding: refused"],
            id="a member was removed",
        ),
        pytest.param(
            replace(HEALTHY, members=[replace(MEMBERS[0], learner=True), *MEMBERS[1:]]),
            ["a1 is still a learner"],
            id="a learner",
        ),
        pytest.param(
            replace(HEALTHY, members=[*MEMBERS, Member("9", "d1", (), ()), Member("8", "", (), ())]),
            ["d1 is a member but is not declared", "(not started) is a member but is not declared"],
            id="undeclared members",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"leader": "0"}, b1={"leader": "0"}, c1={"leader": "0"})),
            ["members report no leader"],
            id="no leader",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"leader": "0"})),
            ["members report no leader"],
            id="partitioned member",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"leader": "id-a1"})),
            ["members follow different leaders: id-a1, id-b1"],
            id="two leaders",
        ),
        pytest.param(replace(HEALTHY, answers=responses(a1={"raft_index": 4000})), [], id="lag at the limit"),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"raft_index": 3999})),
            ["a1 lags by 1001 log entries"],
            id="lag over the limit",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"db_bytes": 800})), [], id="database at 80 percent of quota"
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(a1={"db_bytes": 801})),
            ["the database of a1 uses 801 of 1000 bytes"],
            id="database over 80 percent of quota",
        ),
        pytest.param(
            replace(HEALTHY, answers=responses(c1={"errors": ("one", "two")})),
            ["c1 reports: one", "c1 reports: two"],
            id="errors",
        ),
        pytest.param(replace(HEALTHY, alarms=["NOSPACE on member 11"]), ["alarm NOSPACE on member 11"], id="an alarm"),
        pytest.param(
            replace(HEALTHY, open_door=True),
            ["a client without a password was accepted: authentication is disabled"],
            id="authentication is disabled",
        ),
        pytest.param(
            Reading(MEMBERS, responses(a1="refused", b1={"db_bytes": 999}), ["CORRUPT on member 1"], open_door=True),
            [
                "a1 is not responding: refused",
                "the database of b1 uses 999 of 1000 bytes",
                "alarm CORRUPT on member 1",
                "a client without a password was accepted: authentication is disabled",
            ],
            id="several problems at once",
        ),
    ],
)
def test_each_cluster_problem_is_reported(reading: Reading, problems: list[str]) -> None:
    assert find_problems(EXPECTED, reading, quota=QUOTA) == problems


def test_raft_lag_threshold_is_configurable() -> None:
    reading = replace(HEALTHY, answers=responses(a1={"raft_index": 4989}))
    assert find_problems(EXPECTED, reading, quota=QUOTA, behind=10) == ["a1 lags by 11 log entries"]
