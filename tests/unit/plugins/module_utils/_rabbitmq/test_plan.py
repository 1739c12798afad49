# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the inventory says of a RabbitMQ cluster, held against what a live one has."""

from __future__ import annotations

import base64
import copy
import hashlib
import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import model, restore
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import plan as rules

VHOSTS: dict[str, Any] = {
    "shop": {
        "limits": {"max-queues": "50"},
        "exchanges": {"events": {"type": "topic", "durable": "yes"}},
        "queues": {"orders": {"arguments": {"x-delivery-limit": 5}}},
        "bindings": [{"source": "events", "queue": "orders", "routing_key": "order.#"}],
        "policies": {"short": {"pattern": "^orders$", "definition": {"max-length": 1000}, "priority": "1"}},
        "operator_policies": {"most": {"pattern": ".*", "definition": {"max-length": 9000}}},
        "parameters": {"shovel": {"move": {"src-uri": "amqps://u:geheim@there", "src-queue": "a"}}},
    }
}
USERS = [
    {"name": "shop", "password": "one", "tags": "monitoring policymaker,", "permissions": {"shop": {"write": ".*"}}}
]


def wanted(vhosts: dict[str, Any] = VHOSTS, users: list[dict[str, Any]] = USERS) -> model.Objects:
    return {**model.vhosts(vhosts), **model.users(users)}


def applied(objects: model.Objects, plan: rules.Plan, before: dict[str, Any]) -> dict[str, Any]:
    """What a cluster says after it has got what the plan writes, with its own additions."""
    after = copy.deepcopy(before)
    for section, entries in plan.writes.items():
        keys = {model.identity(section, entry) for entry in entries}
        kept = [entry for entry in after.get(section, []) if model.identity(section, entry) not in keys]
        after[section] = [*kept, *json.loads(json.dumps(entries))]
    after["global_parameters"] = [{"name": rules.LEDGER, "value": rules.ledger_value(plan.ledger)}]
    return after


def settled(vhosts: dict[str, Any] = VHOSTS, users: list[dict[str, Any]] = USERS) -> dict[str, Any]:
    objects = wanted(vhosts, users)
    return applied(objects, rules.plan(objects, passwords(users), {}), {})


def passwords(users: list[dict[str, Any]] = USERS) -> dict[str, str | None]:
    return {user["name"]: user.get("password") for user in users}


def test_what_was_applied_is_what_is_wanted() -> None:
    plan = rules.plan(wanted(), passwords(), settled())
    assert (plan.writes, plan.goes, plan.obstacles, plan.words) == ({}, [], [], [])
    assert plan.ledger == rules.declared(settled())


def test_a_password_is_kept_as_the_manual_says_and_its_hash_stays() -> None:
    said = next(user for user in settled()["users"] if user["name"] == "shop")
    raw = base64.b64decode(said["password_hash"])
    assert raw[4:] == hashlib.sha256(raw[:4] + b"one").digest()
    assert rules.kept("one", said) == said["password_hash"]
    assert rules.kept("two", said) != said["password_hash"]
    assert rules.kept(None, said) == ""


def test_another_password_is_written_and_never_told() -> None:
    users = [{**USERS[0], "password": "two"}]
    plan = rules.plan(wanted(users=users), passwords(users), settled())
    assert list(plan.writes) == ["users"]
    assert plan.words == ["user shop: another password"]


def test_a_difference_has_no_login_of_another_broker() -> None:
    plan = rules.plan(wanted(), passwords(), {})
    assert any("amqps://***@there" in line for line in plan.after)
    assert not any("geheim" in line for line in [*plan.after, *plan.words])


def test_a_queue_of_another_kind_stands_in_the_way() -> None:
    vhosts = copy.deepcopy(VHOSTS)
    vhosts["shop"]["queues"]["orders"] = {"type": "classic"}
    plan = rules.plan(wanted(vhosts), passwords(), settled())
    assert [line.split(" is there")[0] for line in plan.obstacles] == ["queue shop/orders"]
    assert "queues" not in plan.writes


def test_only_what_was_declared_and_nobody_has_changed_goes() -> None:
    live = settled()
    live["policies"].append({"vhost": "shop", "name": "by-hand", "pattern": ".*", "definition": {"max-length": 1}})
    live["exchanges"][0]["type"] = "fanout"  # deleted by hand, and made anew
    plan = rules.plan(wanted({"shop": {}}, []), {}, live)
    assert [model.describe(key) for key in plan.goes] == [
        "operator policy shop/most",
        "parameter shop/shovel/move",
        "limits of shop",
        "binding shop: events -> orders (order.#)",
        "queue shop/orders",
        "policy shop/short",
        "permission shop/shop",
        "user shop",
    ]
    assert plan.left == ["exchange shop/events is declared no more, and stays: somebody has changed it since"]


def test_a_virtual_host_goes_as_a_whole() -> None:
    plan = rules.plan(wanted({}, USERS), passwords(), settled())
    assert [model.describe(key) for key in plan.goes] == ["vhost shop"]


def test_a_newer_ledger_is_refused() -> None:
    with pytest.raises(Failed, match="a newer Holdfast wrote it"):
        rules.declared({"global_parameters": [{"name": rules.LEDGER, "value": {"format": 2}}]})


@pytest.mark.parametrize(
    ("vhosts", "reason"),
    [
        ({"a": {"queue": {}}}, "rabbitmq_vhosts.a.queue: is not known"),
        ({"a": {"queues": ["b"]}}, r"rabbitmq_vhosts.a.queues: \['b'\] is no mapping"),
        ({"a": {"queues": {"b": {"durable": "perhaps"}}}}, "queues.b.durable: 'perhaps' is no truth"),
        (
            {"a": {"policies": {"b": {"pattern": False}}}},
            "policies.b.pattern: False is no text; put the word into quotes",
        ),
        ({"a": {"limits": {"max-queues": "many"}}}, "limits.max-queues: 'many' is no whole number"),
        ({"a": {"bindings": [{"source": "x"}]}}, r"bindings\[0\]: needs a source, and a queue"),
        ({"a": {"policies": {"p": {"definition": {"max-length": 1}}}}}, "policies.p: needs a pattern"),
        ({"a": {"policies": {"p": {"pattern": ["x", "y"]}}}}, "policies.p.pattern: must be one string"),
        ({"a": {"default_queue_type": "lazy"}}, "default_queue_type: 'lazy' is not one of quorum, stream, classic"),
        ({"a": {"queues": {"b": {"auto_delete": True}}}}, "queues.b: only a queue with `type: classic`"),
        ({"a": {"exchanges": {"amq.topic": {}}}}, "exchanges.amq.topic: RabbitMQ reserves"),
        ({"a": {"limits": {"max-channels": 1}}}, "limits.max-channels: is not known"),
        ({"a": {"limits": {"max-queues": True}}}, "limits.max-queues: True is no whole number"),
    ],
)
def test_what_is_wrong_is_named_with_its_place(vhosts: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        model.vhosts(vhosts)


def test_truths_lists_and_numbers_may_be_texts() -> None:
    found = wanted()
    assert found["exchanges", "shop", "events"]["durable"] is True
    assert found["parameters", "shop", "vhost-limits", "limits"] == {"value": {"max-queues": 50}}
    assert found["policies", "shop", "short"]["priority"] == 1
    assert found["users", "shop"]["tags"] == ["monitoring", "policymaker"]
    assert found["queues", "shop", "orders"]["arguments"] == {"x-queue-type": "quorum", "x-delivery-limit": 5}


def test_a_virtual_host_has_the_time_to_go() -> None:
    """RabbitMQ empties it queue by queue, and stops when nobody waits."""
    waits = {}

    class Asked:
        def ask(self, _member: str, path: str, *, method: str, seconds: float, **_: Any) -> None:
            waits[f"{method} {path}"] = seconds

    rules.carry_out(Asked(), "a", rules.plan(wanted({}, USERS), passwords(), settled()))
    assert waits["DELETE /vhosts/shop"] >= 1800
    assert list(waits)[:2] == ["DELETE /parameters/shovel/shop/move", "DELETE /vhosts/shop"]


METADATA = {"description": "d", "tags": ["t"], "default_queue_type": "stream"}


@pytest.mark.parametrize(
    "exported",
    [
        pytest.param({**METADATA, "metadata": {"description": "d", "default_queue_type": "undefined"}}, id="4.0"),
        pytest.param({"description": "d", "tags": ["t"], "metadata": METADATA}, id="4.1.1"),
        pytest.param({"metadata": METADATA}, id="4.3"),
    ],
)
def test_every_export_format_of_a_virtual_host_is_read(exported: dict[str, Any]) -> None:
    assert not rules.plan(model.vhosts({"a": METADATA}), {}, {"vhosts": [{"name": "a", **exported}]}).writes


def test_a_changed_field_is_named_and_sent_as_metadata() -> None:
    plan = rules.plan(model.vhosts({"a": {}}), {}, {"vhosts": [{"name": "a", "default_queue_type": "classic"}]})
    assert plan.words == ['vhost a: set default_queue_type from "classic" to "quorum"']
    assert plan.writes["vhosts"][0]["metadata"]["default_queue_type"] == "quorum"


def test_a_removed_user_limit_is_deleted() -> None:
    limited = [{**USERS[0], "limits": {"max-channels": 5}}]
    assert rules.plan(wanted(), passwords(), settled(users=limited)).cleared == [("shop", "max-channels")]


def test_an_object_that_a_declared_one_needs_is_not_removed() -> None:
    vhosts = {"shop": {**VHOSTS["shop"], "queues": {}}}
    (obstacle,) = rules.plan(wanted(vhosts), passwords(), settled()).obstacles
    assert obstacle.startswith("binding shop: events -> orders (order.#) needs queue shop/orders")


def test_only_the_degraded_queues_are_removed_before_a_restart() -> None:
    before = settled({"shop": {"queues": {"stuck": {}, "renamed": {}}}})
    plan = rules.plan(wanted({"shop": {"queues": {"new": {}}}}), passwords(), before)
    early = rules.removals_of(plan, [("shop", "stuck"), ("shop", "foreign")])
    assert (early.goes, early.writes, early.ledger) == ([("queues", "shop", "stuck")], {}, plan.former)


def test_a_restore_overwrites_nothing_and_revives_nothing_that_was_undeclared() -> None:
    backup = settled()
    backup["queues"] += [{"vhost": "shop", "name": name} for name in ("by-hand", "amq.gen-1")]
    backup["permissions"].append({"vhost": "shop", "user": "manual"})
    backup["users"].append({"name": "manual", "password_hash": "abcd"})
    raised = {"short": {"pattern": "^orders$", "definition": {"max-length": 10**6}}}
    chosen = restore.select(backup, settled({"shop": {**VHOSTS["shop"], "policies": raised}}, []))
    assert list(map(model.describe, chosen.entries)) == ["user manual", "permission shop/manual", "queue shop/by-hand"]
    assert chosen.entries["users", "manual"]["password_hash"] == "abcd"
    assert chosen.entries["queues", "shop", "by-hand"]["arguments"] == {"x-queue-type": "classic"}
    assert chosen.differs == [("policies", "shop", "short")]
    assert chosen.skipped == [("permissions", "shop", "shop"), ("users", "shop")]


def test_a_restore_recreates_an_undeclared_virtual_host_for_the_queues_of_applications() -> None:
    backup = settled()
    assert not restore.select(backup, {}).entries
    backup["queues"].append({"vhost": "shop", "name": "by-hand"})
    assert list(restore.select(backup, {}).entries) == [("vhosts", "shop"), ("queues", "shop", "by-hand")]
