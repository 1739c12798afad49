# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planning from the declared and the live state of an Elasticsearch cluster."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import plan as rules
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import (
    KINDS,
    LEDGER,
    LEDGER_KEY,
    Key,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

TEMPLATE: Key = ("index_templates", "orders")
SETTING: Key = ("settings", "cluster.max_shards_per_node")
DECLARED: dict[str, dict[str, Any]] = {
    "settings": {SETTING[1]: 1500},
    "index_templates": {
        "orders": {"index_patterns": ["orders-*"], "template": {"settings": {"number_of_replicas": 1}}}
    },
}
#: The same objects, as Elasticsearch 8.19 returns them.
APPLIED: rules.Objects = {
    SETTING: "1500",
    TEMPLATE: {
        "index_patterns": ["orders-*"],
        "template": {"settings": {"index": {"number_of_replicas": "1"}}},
        "composed_of": [],
    },
}
WANTED = rules.declared(DECLARED)


def converged(applied: rules.Objects = APPLIED) -> rules.Objects:
    """Return the live state of a cluster after a run."""
    ledger = {key: (rules.fingerprint(WANTED[key]), rules.fingerprint(body)) for key, body in applied.items()}
    return {**applied, LEDGER_KEY: rules.ledger_body(ledger)}


@pytest.mark.parametrize(
    ("wanted", "live", "steps", "kept"),
    [
        pytest.param(WANTED, converged(), [], [], id="no drift"),
        pytest.param(
            WANTED,
            {},
            ["add cluster setting cluster.max_shards_per_node", "add index template orders"],
            [],
            id="empty cluster",
        ),
        pytest.param(
            WANTED,
            {**converged(), TEMPLATE: {**APPLIED[TEMPLATE], "priority": 7}},
            ["change index template orders"],
            [],
            id="live object drifted",
        ),
        pytest.param(
            {**WANTED, TEMPLATE: {"index_patterns": ["other-*"]}},
            converged(),
            ["change index template orders"],
            [],
            id="declaration changed",
        ),
        pytest.param(
            {},
            converged(),
            ["remove index template orders", "remove cluster setting cluster.max_shards_per_node"],
            [],
            id="no longer declared",
        ),
        pytest.param(
            {},
            {**converged(), SETTING: "9"},
            ["remove index template orders"],
            [SETTING],
            id="no longer declared and drifted",
        ),
        pytest.param(
            {},
            {("settings", rules.ALLOCATION): "primaries"},
            ["re-enable replica allocation after an interrupted restart"],
            [],
            id="interrupted restart",
        ),
        pytest.param(
            {},
            {("settings", rules.EXCLUDED): rules.add_exclusion("manual", "data-b1")},
            ["clear the allocation exclusion of an interrupted member removal"],
            [],
            id="interrupted removal",
        ),
        pytest.param({}, {("settings", rules.EXCLUDED): "manual"}, [], [], id="member drained manually"),
        pytest.param(
            WANTED,
            {**converged(), (rules.TRANSIENT, SETTING[1]): "5", (rules.TRANSIENT, "undeclared"): "1"},
            ["clear the transient value that overrides cluster setting cluster.max_shards_per_node"],
            [],
            id="transient value overrides a setting",
        ),
        pytest.param({}, {**APPLIED, ("roles", "theirs"): {}}, [], [], id="never declared"),
        pytest.param(
            WANTED,
            {**converged(), TEMPLATE: {**APPLIED[TEMPLATE], "modified_date": "2026-11-02", "created_date_millis": 5}},
            [],
            [],
            id="only server timestamps differ",
        ),
    ],
)
def test_plan_reconciles_declared_and_live_state(
    wanted: rules.Objects, live: rules.Objects, steps: list[str], kept: list[Key]
) -> None:
    result = rules.plan(wanted, live)
    assert (result.steps, result.kept) == (steps, kept)
    assert result.due == bool(steps or kept)


def test_vanished_objects_update_the_ledger_without_reported_steps() -> None:
    ledger_only = {LEDGER_KEY: converged()[LEDGER_KEY]}
    result = rules.plan({}, ledger_only)
    assert (result.steps, result.due) == ([], True)


@pytest.mark.parametrize(
    ("declared", "reason"),
    [
        ({"roles": {"shop": "all"}}, "elasticsearch_roles.shop: must be a mapping, but is 'all'"),
        (
            {"component_templates": {LEDGER: {}}},
            f"elasticsearch_component_templates.{LEDGER}: this name is reserved by Holdfast",
        ),
    ],
)
def test_invalid_declaration_error_names_the_variable(declared: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        rules.declared(declared)


def test_newer_ledger_format_is_refused() -> None:
    with pytest.raises(Failed, match="has format 2: a newer version of Holdfast wrote it"):
        rules.plan({}, {LEDGER_KEY: {"_meta": {"format": 2}}})


@pytest.mark.parametrize(
    ("section", "response", "result"),
    [
        # https://www.elastic.co/guide/en/elasticsearch/reference/8.19/ilm-get-lifecycle.html
        (
            "lifecycles",
            {"my_policy": {"version": 1, "modified_date": 82392349, "policy": {"phases": {}}, "in_use_by": {}}},
            {"my_policy": {"policy": {"phases": {}}}},
        ),
        # https://www.elastic.co/guide/en/elasticsearch/reference/8.19/security-api-get-role.html
        (
            "roles",
            {"superuser": {"metadata": {"_reserved": True}}, "shop": {"cluster": [], "metadata": {}}},
            {"shop": {"cluster": [], "metadata": {}}},
        ),
    ],
)
def test_documented_api_responses_are_parsed(section: str, response: Any, result: Any) -> None:
    assert KINDS[section].read(response) == result


def test_object_name_is_url_encoded() -> None:
    assert rules.object_path(("pipelines", "a/b ü?")) == "/_ingest/pipeline/a%2Fb%20%C3%BC%3F"


def test_password_digest_changes_with_the_password_or_its_hash() -> None:
    digest = rules.password_digest("$2a$10$x", "right")
    live = {LEDGER_KEY: rules.ledger_body({}, {"shop": digest})}
    assert rules.read_password_digests(live) == {"shop": digest}
    assert digest not in (rules.password_digest("$2a$10$y", "right"), rules.password_digest("$2a$10$x", "wrong"))
    assert rules.read_password_digests({LEDGER_KEY: {"_meta": {"format": 1, "objects": []}}}) == {}


@pytest.mark.parametrize("value", [None, "manual", "manual,x-*"])
def test_allocation_exclusion_is_added_and_removed_beside_existing_ones(value: str | None) -> None:
    excluded = rules.add_exclusion(value, "data-b1")
    assert excluded.endswith("data-b1")
    assert rules.add_exclusion(excluded, "data-c1") == rules.add_exclusion(value, "data-c1")
    assert rules.remove_exclusion(excluded) == value
