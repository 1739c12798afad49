# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Comparison of declared and live objects, and the ledger that proves ownership."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile import ledger
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile.plan import Claim, compare, diff

ROLE, USER, OTHER = ("role", "a"), ("user", "a"), ("user", "b")


@pytest.mark.parametrize(
    ("desired", "live", "claim", "steps", "kept"),
    [
        pytest.param({USER: 1}, {USER: 1}, Claim.INTACT, [], [], id="unchanged"),
        pytest.param({USER: {}}, {}, Claim.NONE, ["add user a"], [], id="new, with an empty body"),
        pytest.param({USER: 1}, {USER: {}}, Claim.NONE, ["change user a"], [], id="adopted"),
        pytest.param({}, {USER: 1}, Claim.INTACT, ["remove user a"], [], id="owned"),
        pytest.param({}, {USER: 1}, Claim.MODIFIED, [], [USER], id="modified"),
        pytest.param({}, {USER: 1}, Claim.NONE, [], [], id="foreign"),
        pytest.param({OTHER: 1}, {USER: 1}, Claim.INTACT, ["add user b", "remove user a"], [], id="renamed"),
    ],
)
def test_plan(desired: dict[Any, Any], live: dict[Any, Any], claim: Claim, steps: list[str], kept: list[Any]) -> None:
    plan = compare(desired, live, claim=lambda _key, _body: claim)
    assert (list(map(str, plan.changes)), plan.kept, plan.due) == (steps, kept, bool(steps))


def test_nothing_is_removed_without_a_proof_of_ownership() -> None:
    assert not compare({}, {USER: 1}).due


@pytest.mark.parametrize(("order", "expected"), [(("role", "user"), [USER, OTHER, ROLE]), ((), [OTHER, ROLE, USER])])
def test_removal_order(order: tuple[str, ...], expected: list[Any]) -> None:
    plan = compare({}, {USER: 1, ROLE: 1, OTHER: 1}, claim=lambda _key, _body: Claim.INTACT, order=order)
    assert [change.key for change in plan.removals] == expected


def test_bodies_are_shown_only_through_the_renderer() -> None:
    plan = compare({ROLE: "s3cret", USER: "s3cret"}, {USER: "old", OTHER: "x"}, claim=lambda _key, _body: Claim.INTACT)
    assert diff(plan.changes, lambda change, body: f"{change.name}: {len(body)}") == {
        "before": "user a: 3\nuser b: 1\n",
        "after": "role a: 6\nuser a: 6\n",
    }
    assert "s3cret" not in repr(plan)


@pytest.mark.parametrize(
    ("row", "width", "key"),
    [
        pytest.param(["queues", "shop", "orders", "44136fa355b3"], 1, ("queues", "shop", "orders"), id="one"),
        pytest.param(["roles", "shop", "declared", "44136fa355b3"], 2, ("roles", "shop"), id="two"),
    ],
)
def test_released_ledger_formats_prove_ownership(row: list[str], width: int, key: tuple[str, ...]) -> None:
    stored = {"format": 1, "objects": [row]}
    loaded = ledger.load(stored, "the ledger", width)
    assert ledger.dump(loaded) == stored
    claims = [ledger.claim(loaded, key, {}), ledger.claim(loaded, key, {"a": 1}), ledger.claim(loaded, USER, {})]
    assert claims == [Claim.INTACT, Claim.MODIFIED, Claim.NONE]


def test_missing_ledger_is_empty_and_a_newer_one_is_refused() -> None:
    assert ledger.load(None, "the ledger") == {}
    with pytest.raises(Failed, match="the ledger has format 2"):
        ledger.load({"format": 2}, "the ledger")
