# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which changes a declaration causes, and what is never removed."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._object_store import plan

RULE = {"ID": "all", "Status": "Enabled", "Expiration": {"Days": 3}}
STATEMENT = {"Effect": "Deny", "Principal": "*", "Action": ["s3:DeleteObject"], "Resource": "arn:aws:s3:::logs/*"}
FULL = {"object_lock": {"Mode": "GOVERNANCE", "Days": 1}, "lifecycle": [RULE], "policy": {"Statement": [STATEMENT]}}
LIVE = plan.desired_objects({"logs": FULL})
UNMARKED = {key: body for key, body in LIVE.items() if key[0] != "marker"}


def steps(declared: dict[str, Any], live: dict[plan.Key, Any]) -> list[str]:
    return [str(change) for change in plan.changes(declared, live).changes]


def test_markers_and_versioning_are_written_before_what_depends_on_them() -> None:
    kinds = [step.split()[1] for step in steps({"logs": FULL}, {})]
    assert kinds == ["bucket", "marker", "marker", "versioning", "object_lock", "lifecycle", "policy"]


def test_equivalent_spellings_change_nothing() -> None:
    spelled = {
        "lifecycle": [{**RULE, "Filter": {}}],
        "policy": {"Statement": [{**STATEMENT, "Action": "s3:DeleteObject"}]},
    }
    assert steps({"logs": FULL | spelled}, LIVE) == []


@pytest.mark.parametrize("declared", [{}, {"logs": {}}])
def test_only_marked_documents_are_removed_and_their_markers_last(declared: dict[str, Any]) -> None:
    assert steps(declared, LIVE) == [
        "remove policy logs",
        "remove lifecycle logs",
        "remove marker logs lifecycle",
        "remove marker logs policy",
    ]
    assert steps(declared, UNMARKED) == []


def test_a_document_that_a_client_changed_is_kept() -> None:
    planned = plan.changes({}, LIVE | {("lifecycle", "logs"): plan.lifecycle_body([{**RULE, "ID": "own"}])})
    assert planned.kept == [("lifecycle", "logs")]
    assert [str(change) for change in plan.visible(planned.changes)] == ["remove policy logs"]


def test_an_absent_bucket_keeps_its_policy_until_it_is_deleted() -> None:
    assert steps({"logs": {"state": "absent"}}, LIVE) == ["remove bucket logs"]
    assert steps({"logs": {"state": "absent"}}, {}) == []
