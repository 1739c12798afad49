# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of the guard, the health check and a removal."""

from __future__ import annotations

import os
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._object_store import guard, health, removal
from ansible_collections.holdfast.platform.plugins.module_utils._object_store.cluster import SERVERS, Member, View

A, B, C = (Member({}, frozenset(volumes), "4.53") for volumes in ({1, 2}, {2, 3}, {1, 3}))
DEAD = Member(dict.fromkeys(SERVERS, "is down"))
NO_DATABASE = {"filer": "is down"}


def view(**members: Member) -> View:
    return View({"a": A, "b": B, "c": C} | members, "a")


@pytest.mark.parametrize(
    ("members", "reasons"),
    [
        ({}, []),
        ({"c": DEAD}, ["the master on c is down", "a has the only available replica of volumes 1"]),
        ({"c": Member()}, ["a has the only available replica of volumes 1"]),
        ({"c": replace(C, errors=NO_DATABASE)}, ["the filer on c is down"]),
        ({"a": replace(A, errors=NO_DATABASE), "c": replace(C, errors=NO_DATABASE)}, []),
    ],
)
def test_a_member_stops_only_if_the_others_can_take_over(members: dict[str, Member], reasons: list[str]) -> None:
    assert guard.State(view(**members)).reasons("a") == reasons


def test_a_member_that_still_serves_volumes_is_not_down() -> None:
    state = guard.State(view(b=replace(B, errors=DEAD.errors), c=DEAD))
    assert (state.down("b"), state.down("c")) == (False, True)


def test_the_successor_is_a_working_member() -> None:
    assert guard.State(view(b=DEAD)).successor("a") == "c"
    assert guard.State(view(b=DEAD, c=DEAD)).successor("a") == ""


def test_a_process_with_another_binary_is_overdue() -> None:
    assert not guard.runs_replaced_binary(os.getpid(), Path(sys.executable))
    assert guard.runs_replaced_binary(os.getpid(), Path(__file__))
    assert not guard.runs_replaced_binary(0, Path(__file__))


def test_mixed_versions_are_a_problem_except_on_the_way_up() -> None:
    mixed = view(c=replace(C, version="4.100"))
    assert health.find_problems(view()) == health.find_problems(mixed, "4.100") == []
    assert "members run different versions" in health.find_problems(mixed)[0]
    assert health.find_problems(mixed, "4.53") == ["c runs 4.100 and cannot be downgraded to 4.53"]


def test_a_removal_needs_a_stopped_member_and_working_others() -> None:
    assert removal.refusals(view(b=DEAD), "b") == []
    assert removal.refusals(view(), "b") == ["b is still running"]
    assert "the master on c is down" in removal.refusals(view(b=DEAD, c=DEAD), "b")
