# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a refresh deletes, closes and restores."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.refresh import Local, Plan, follows, plan


@pytest.mark.parametrize(
    ("wanted", "local", "broken", "expected"),
    [
        pytest.param({"a": 1}, {}, [], Plan([], [], ["a"]), id="new"),
        pytest.param({"a": 1}, {"a": Local("new", 1)}, [], Plan([], [], []), id="current"),
        pytest.param({"a": 1}, {"a": Local("new", 1)}, ["a"], Plan([], ["a"], ["a"]), id="interrupted"),
        pytest.param({"a": 1}, {"a": Local("old", 1)}, [], Plan([], ["a"], ["a"]), id="outdated"),
        pytest.param({"a": 1}, {"a": Local("", 1)}, [], Plan([], ["a"], ["a"]), id="former active site"),
        pytest.param({"a": 2}, {"a": Local("old", 1)}, [], Plan(["a"], [], ["a"]), id="other shard count"),
        pytest.param({"a": 0}, {"a": Local("old", 0)}, [], Plan(["a"], [], ["a"]), id="data stream"),
        pytest.param({}, {"a": Local("old", 1)}, [], Plan(["a"], [], []), id="deleted at the active site"),
        pytest.param({}, {"a": Local("", 1)}, ["a"], Plan([], [], []), id="the standby's own"),
    ],
)
def test_plan(wanted, local, broken, expected):
    assert plan("new", wanted, local, broken) == expected


def test_only_matching_application_indices_follow():
    names = ["orders-1", "cache", ".security-7", "holdfast-verify", "holdfast-logs-audit-000001", "holdfast-traces-x"]
    assert [name for name in names if follows(name, ["*"])] == ["orders-1", "cache"]
    assert [name for name in names if follows(name, ["orders-*"])] == ["orders-1"]
