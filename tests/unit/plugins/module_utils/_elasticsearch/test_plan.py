# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an inventory declares of an Elasticsearch cluster, held against what a live one says."""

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
GIVEN: dict[str, dict[str, Any]] = {
    "settings": {SETTING[1]: 1500},
    "index_templates": {
        "orders": {"index_patterns": ["orders-*"], "template": {"settings": {"number_of_replicas": 1}}}
    },
}
#: The same, as Elasticsearch 8.19 gives it back.
MADE: rules.Objects = {
    SETTING: "1500",
    TEMPLATE: {
        "index_patterns": ["orders-*"],
        "template": {"settings": {"index": {"number_of_replicas": "1"}}},
        "composed_of": [],
    },
}
WANTED = rules.declared(GIVEN)


def settled(made: rules.Objects = MADE) -> rules.Objects:
    """What a cluster has after a run."""
    ledger = {key: (rules.fingerprint(WANTED[key]), rules.fingerprint(body)) for key, body in made.items()}
    return {**made, LEDGER_KEY: rules.ledger_body(ledger)}


@pytest.mark.parametrize(
    ("wanted", "live", "steps", "left"),
    [
        pytest.param(WANTED, settled(), [], [], id="as it was declared"),
        pytest.param(
            WANTED,
            {},
            ["add cluster setting cluster.max_shards_per_node", "add index template orders"],
            [],
            id="nothing there",
        ),
        pytest.param(
            WANTED,
            {**settled(), TEMPLATE: {**MADE[TEMPLATE], "priority": 7}},
            ["change index template orders"],
            [],
            id="somebody has changed it",
        ),
        pytest.param(
            {**WANTED, TEMPLATE: {"index_patterns": ["other-*"]}},
            settled(),
            ["change index template orders"],
            [],
            id="declared otherwise",
        ),
        pytest.param(
            {},
            settled(),
            ["remove index template orders", "remove cluster setting cluster.max_shards_per_node"],
            [],
            id="declared no more",
        ),
        pytest.param(
            {}, {**settled(), SETTING: "9"}, ["remove index template orders"], [SETTING], id="and changed since"
        ),
        pytest.param(
            {},
            {("settings", rules.ALLOCATION): "primaries"},
            ["let lost copies be made anew, which a restart that was cut off had stopped"],
            [],
            id="a restart was cut off",
        ),
        pytest.param(
            {},
            {("settings", rules.EXCLUDED): rules.excluding("by-hand", "data-b1")},
            ["let all members have copies again, which a removal that was cut off had stopped"],
            [],
            id="a removal was cut off",
        ),
        pytest.param({}, {("settings", rules.EXCLUDED): "by-hand"}, [], [], id="somebody drains a member by hand"),
        pytest.param(
            WANTED,
            {**settled(), (rules.TRANSIENT, SETTING[1]): "5", (rules.TRANSIENT, "undeclared"): "1"},
            ["clear the transient value that overrides cluster setting cluster.max_shards_per_node"],
            [],
            id="a transient value overrides it",
        ),
        pytest.param({}, {**MADE, ("roles", "theirs"): {}}, [], [], id="never declared"),
        pytest.param(
            WANTED,
            {**settled(), TEMPLATE: {**MADE[TEMPLATE], "modified_date": "2026-11-02", "created_date_millis": 5}},
            [],
            [],
            id="only dated by Elasticsearch",
        ),
    ],
)
def test_the_plan(wanted: rules.Objects, live: rules.Objects, steps: list[str], left: list[Key]) -> None:
    found = rules.plan(wanted, live)
    assert (found.steps, found.left) == (steps, left)
    assert found.due == bool(steps or left)


def test_what_vanished_by_itself_is_forgotten_without_a_word() -> None:
    gone = {LEDGER_KEY: settled()[LEDGER_KEY]}
    found = rules.plan({}, gone)
    assert (found.steps, found.due) == ([], True)


@pytest.mark.parametrize(
    ("given", "reason"),
    [
        ({"roles": {"shop": "all"}}, "elasticsearch_roles.shop: has to be a mapping, and is 'all'"),
        ({"component_templates": {LEDGER: {}}}, f"elasticsearch_component_templates.{LEDGER}: this name is Holdfast's"),
    ],
)
def test_a_wrong_declaration_is_named(given: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        rules.declared(given)


def test_a_ledger_of_a_newer_format_stops_the_run() -> None:
    with pytest.raises(Failed, match="has format 2: a newer Holdfast wrote it"):
        rules.plan({}, {LEDGER_KEY: {"_meta": {"format": 2}}})


@pytest.mark.parametrize(
    ("section", "said", "found"),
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
def test_answers_are_read_as_documented(section: str, said: Any, found: Any) -> None:
    assert KINDS[section].read(said) == found


def test_a_name_may_hold_anything() -> None:
    assert rules.where(("pipelines", "a/b ü?")) == "/_ingest/pipeline/a%2Fb%20%C3%BC%3F"


def test_a_seal_breaks_when_the_password_or_its_hash_changes() -> None:
    seal = rules.seal("$2a$10$x", "right")
    live = {LEDGER_KEY: rules.ledger_body({}, {"shop": seal})}
    assert rules.read_seals(live) == {"shop": seal}
    assert seal not in (rules.seal("$2a$10$y", "right"), rules.seal("$2a$10$x", "wrong"))
    assert rules.read_seals({LEDGER_KEY: {"_meta": {"format": 1, "objects": []}}}) == {}


@pytest.mark.parametrize("value", [None, "by-hand", "by-hand,x-*"])
def test_a_member_that_leaves_is_named_beside_others_and_taken_back(value: str | None) -> None:
    once = rules.excluding(value, "data-b1")
    assert once.endswith("data-b1")
    assert rules.excluding(once, "data-c1") == rules.excluding(value, "data-c1")
    assert rules.not_excluding(once) == value
