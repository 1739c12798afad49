# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd guard: its decision for each cluster state."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Member, Status
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.guard import State

NAMES = ("a", "b", "c")


def member(name: str, *, learner: bool = False) -> Member:
    return Member(name.upper(), name, (f"https://{name}:2380",), (f"https://{name}:2379",), learner)


def status(name: str, *, leader: str = "A", index: int = 5000) -> Status:
    return Status(f"https://{name}:2379", name.upper(), leader, "3.5.16", 7, index, 1, learner=False)


HEALTHY = State([member(name) for name in NAMES], {name: status(name) for name in NAMES})
UNREACHABLE = "no etcd member responded: refused"


def without(*names: str, state: State = HEALTHY) -> State:
    return replace(state, answers={**state.answers, **dict.fromkeys(names, UNREACHABLE)})


@pytest.mark.parametrize(
    ("state", "name", "reasons"),
    [
        (HEALTHY, "a", []),
        (HEALTHY, "b", []),
        pytest.param(
            without("c"),
            "b",
            [f"c is down: {UNREACHABLE}", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="another member is down",
        ),
        pytest.param(without("c"), "c", [], id="the member itself is down"),
        pytest.param(without("a", "c"), "c", [], id="the member and another are down"),
        pytest.param(
            replace(without("b", "c"), error="no leader"),
            "a",
            ["cannot read the etcd cluster state: no leader"],
            id="quorum is lost",
        ),
        pytest.param(
            replace(without("b", "c"), error="no leader"), "b", [], id="quorum is lost and the member is down"
        ),
        pytest.param(
            replace(
                HEALTHY,
                members=[*HEALTHY.members, member("d", learner=True)],
                answers={**HEALTHY.answers, "d": status("d")},
            ),
            "b",
            ["d is a learner, and not a voter yet"],
            id="another member is a learner",
        ),
        pytest.param(
            replace(HEALTHY, members=[member("a"), member("b"), member("c", learner=True)]),
            "c",
            ["c is a learner"],
            id="the member itself is a learner",
        ),
        pytest.param(
            replace(HEALTHY, members=[*HEALTHY.members, replace(member("d"), name="")]),
            "b",
            ["(not started) is down: it was never started", "2 of 4 voters would remain healthy, but the quorum is 3"],
            id="a member that was added and never started",
        ),
        pytest.param(
            replace(HEALTHY, alarms=["NOSPACE on member A"]), "b", ["alarm NOSPACE on member A"], id="an alarm"
        ),
        pytest.param(
            replace(HEALTHY, answers={**HEALTHY.answers, "c": status("c", leader="0")}),
            "b",
            ["c has no leader", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="a member has no leader",
        ),
        pytest.param(
            replace(HEALTHY, answers={**HEALTHY.answers, "c": status("c", leader="C")}),
            "b",
            ["members follow different leaders: A, C"],
            id="two leaders",
        ),
        pytest.param(
            replace(HEALTHY, answers={**HEALTHY.answers, "c": status("c", index=3000)}),
            "b",
            ["c lags by 2000 log entries", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="a member lags",
        ),
        pytest.param(State([member("a")], {"a": status("a")}), "a", [], id="single-member cluster"),
        pytest.param(
            State([member("a"), member("b")], {"a": status("a"), "b": status("b")}),
            "b",
            ["1 of 2 voters would remain healthy, but the quorum is 2"],
            id="two-member cluster",
        ),
        pytest.param(
            State([member(name) for name in "abcde"], {**{name: status(name) for name in "abcd"}, "e": UNREACHABLE}),
            "b",
            [f"e is down: {UNREACHABLE}"],
            id="five members: one at a time even if quorum would hold",
        ),
    ],
)
def test_guard_lists_reasons_not_to_stop_a_member(state: State, name: str, reasons: list[str]) -> None:
    assert state.reasons(name) == reasons


@pytest.mark.parametrize(
    ("state", "name", "is_leader", "successor"),
    [
        (HEALTHY, "a", True, "b"),
        (HEALTHY, "b", False, "a"),
        (without("b"), "a", True, "c"),
        (without("b", "c"), "a", True, ""),
        (without("a"), "a", False, "b"),
        (replace(HEALTHY, answers={**HEALTHY.answers, "c": status("c", index=5001)}), "a", True, "c"),
    ],
)
def test_guard_identifies_the_leader_and_its_successor(
    state: State, name: str, is_leader: bool, successor: str
) -> None:
    assert (state.is_leader(name), state.successor(name)) == (is_leader, successor)


RENAMED = replace(HEALTHY, members=[replace(member("a"), name="old"), member("b"), member("c")])


@pytest.mark.parametrize("extra_statuses", [{}, {"old": status("a")}], ids=["by address", "by both names"])
def test_renamed_host_is_matched_to_its_existing_member(extra_statuses: dict[str, Status]) -> None:
    state = replace(RENAMED, answers={**RENAMED.answers, **extra_statuses})
    assert (state.reasons("a"), state.is_leader("a"), state.successor("a")) == ([], True, "b")
    assert (state.reasons("b"), state.successor("b")) == ([], "c")
    assert state.missing("a", state) == []


def test_hosts_with_swapped_names_are_matched_to_their_members() -> None:
    swapped = replace(HEALTHY, answers={"a": status("b"), "b": status("a"), "c": status("c", index=3000)})
    assert (swapped.is_leader("b"), swapped.successor("b")) == (True, "b"), "etcd still knows host a as b"
    assert swapped.reasons("a")[0] == "c lags by 2000 log entries"


@pytest.mark.parametrize(
    ("state", "problems"),
    [
        (HEALTHY, []),
        (without("b"), [f"b is down: {UNREACHABLE}"]),
        (replace(HEALTHY, error="no leader"), ["no leader"]),
        (State([member("a")], HEALTHY.answers), ["b is not a member of the cluster"]),
        (replace(HEALTHY, answers={**HEALTHY.answers, "b": status("b", leader="0")}), ["b has no leader"]),
    ],
)
def test_guard_reports_why_a_member_has_not_recovered(state: State, problems: list[str]) -> None:
    assert state.missing("b", HEALTHY) == problems
