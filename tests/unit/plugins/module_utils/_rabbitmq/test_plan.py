# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planning from the inventory and the live definitions of a RabbitMQ cluster."""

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
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile import ledger

VHOSTS: dict[str, Any] = {
    "shop": {
        "limits": {"max-queues": "50"},
        "exchanges": {"events": {"type": "topic", "durable": "yes"}},
        "queues": {"orders": {"arguments": {"x-delivery-limit": 5}}},
        "bindings": [{"source": "events", "queue": "orders", "routing_key": "order.#"}],
        "policies": {"short": {"pattern": "^orders$", "definition": {"max-length": 1000}, "priority": "1"}},
        "operator_policies": {"most": {"pattern": ".*", "definition": {"max-length": 9000}}},
        "parameters": {"shovel": {"move": {"src-uri": "amqps://u:hunter2@there", "src-queue": "a"}}},
    }
}
USERS = [
    {"name": "shop", "password": "one", "tags": "monitoring policymaker,", "permissions": {"shop": {"write": ".*"}}}
]


def wanted(vhosts: dict[str, Any] = VHOSTS, users: list[dict[str, Any]] = USERS) -> model.Objects:
    return {**model.parse_vhosts(vhosts), **model.parse_users(users)}


def applied(objects: model.Objects, plan: rules.Plan, before: dict[str, Any]) -> dict[str, Any]:
    """Return a cluster's definitions after the plan's writes, including the cluster's own additions."""
    after = copy.deepcopy(before)
    for key, entry in plan.entries.items():
        kept = [other for other in after.get(key[0], []) if model.identity(key[0], other) != key]
        after[key[0]] = [*kept, json.loads(json.dumps(entry))]
    after["global_parameters"] = [{"name": rules.LEDGER, "value": ledger.dump(plan.declared)}]
    return after


def converged(vhosts: dict[str, Any] = VHOSTS, users: list[dict[str, Any]] = USERS) -> dict[str, Any]:
    objects = wanted(vhosts, users)
    return applied(objects, rules.plan(objects, passwords(users), {}), {})


def passwords(users: list[dict[str, Any]] = USERS) -> dict[str, str | None]:
    return {user["name"]: user.get("password") for user in users}


def test_plan_is_empty_after_it_was_applied() -> None:
    plan = rules.plan(wanted(), passwords(), converged())
    assert (plan.changes, plan.steps, plan.due) == ([], [], False)
    assert plan.declared == rules.read_ledger(converged())


def test_password_hash_has_the_documented_format_and_is_reused() -> None:
    live_user = next(user for user in converged()["users"] if user["name"] == "shop")
    raw = base64.b64decode(live_user["password_hash"])
    assert raw[4:] == hashlib.sha256(raw[:4] + b"one").digest()
    assert rules.reuse_or_create_hash("one", live_user) == live_user["password_hash"]
    assert rules.reuse_or_create_hash("two", live_user) != live_user["password_hash"]
    assert rules.reuse_or_create_hash(None, live_user) == ""


def test_changed_password_is_written_but_not_reported() -> None:
    users = [{**USERS[0], "password": "two"}]
    plan = rules.plan(wanted(users=users), passwords(users), converged())
    assert list(plan.entries) == [("users", "shop")]
    assert rules.render_diff(plan) == {"before": "", "after": ""}
    assert plan.steps == ["user shop: set password"]


def test_diff_masks_the_credentials_of_another_broker() -> None:
    plan = rules.plan(wanted(), passwords(), {})
    assert "amqps://***@there" in rules.render_diff(plan)["after"]
    assert "hunter2" not in str([rules.render_diff(plan), plan.steps])


def test_existing_queue_of_another_type_blocks_the_declared_queue() -> None:
    vhosts = copy.deepcopy(VHOSTS)
    vhosts["shop"]["queues"]["orders"] = {"type": "classic"}
    with pytest.raises(Failed, match=r"^queue shop/orders exists as [^;]*$"):
        rules.plan(wanted(vhosts), passwords(), converged())


def test_only_previously_declared_unmodified_objects_are_deleted() -> None:
    live = converged()
    live["policies"].append({"vhost": "shop", "name": "by-hand", "pattern": ".*", "definition": {"max-length": 1}})
    live["exchanges"][0]["type"] = "fanout"  # deleted and recreated manually
    plan = rules.plan(wanted({"shop": {}}, []), {}, live)
    assert [model.describe(key) for key in plan.deletions] == [
        "operator policy shop/most",
        "parameter shop/shovel/move",
        "limits of shop",
        "binding shop: events -> orders (order.#)",
        "queue shop/orders",
        "policy shop/short",
        "permission shop/shop",
        "user shop",
    ]
    assert plan.kept == [("exchanges", "shop", "events")]


def test_vhost_deletion_covers_its_contents_in_one_step() -> None:
    plan = rules.plan(wanted({}, [{**USERS[0], "permissions": {}}]), passwords(), converged())
    assert [model.describe(key) for key in plan.deletions] == ["vhost shop"]


def test_a_newer_ledger_is_refused() -> None:
    with pytest.raises(Failed, match="a newer version of Holdfast wrote it"):
        rules.read_ledger({"global_parameters": [{"name": rules.LEDGER, "value": {"format": 2}}]})


@pytest.mark.parametrize(
    ("vhosts", "reason"),
    [
        ({"a": {"queue": {}}}, "rabbitmq_vhosts.a.queue: unknown key"),
        ({"a": {"queues": ["b"]}}, r"rabbitmq_vhosts.a.queues: \['b'\] is not a valid mapping"),
        ({"a": {"queues": {"b": {"durable": "perhaps"}}}}, "queues.b.durable: 'perhaps' is not a valid boolean"),
        (
            {"a": {"policies": {"b": {"pattern": False}}}},
            "policies.b.pattern: False is not a valid string; put the value in quotes",
        ),
        ({"a": {"limits": {"max-queues": "many"}}}, "limits.max-queues: 'many' is not a valid integer"),
        ({"a": {"bindings": [{"source": "x"}]}}, r"bindings\[0\]: needs a source, and either a destination queue"),
        ({"a": {"policies": {"p": {"definition": {"max-length": 1}}}}}, "policies.p: needs a pattern"),
        ({"a": {"policies": {"p": {"pattern": ["x", "y"]}}}}, "policies.p.pattern: must be a single string"),
        ({"a": {"default_queue_type": "lazy"}}, "default_queue_type: 'lazy' is not one of quorum, stream, classic"),
        ({"a": {"queues": {"b": {"auto_delete": True}}}}, "queues.b: only a queue with `type: classic`"),
        ({"a": {"exchanges": {"amq.topic": {}}}}, "exchanges.amq.topic: RabbitMQ reserves"),
        ({"a": {"limits": {"max-channels": 1}}}, "limits.max-channels: unknown key"),
        ({"a": {"limits": {"max-queues": True}}}, "limits.max-queues: True is not a valid integer"),
    ],
)
def test_invalid_vhost_declaration_error_names_the_path(vhosts: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        model.parse_vhosts(vhosts)


def test_booleans_lists_and_numbers_may_be_given_as_strings() -> None:
    parsed = wanted()
    assert parsed["exchanges", "shop", "events"]["durable"] is True
    assert parsed["parameters", "shop", "vhost-limits", "limits"] == {"value": {"max-queues": 50}}
    assert parsed["policies", "shop", "short"]["priority"] == 1
    assert parsed["users", "shop"]["tags"] == ["monitoring", "policymaker"]
    assert parsed["queues", "shop", "orders"]["arguments"] == {"x-queue-type": "quorum", "x-delivery-limit": 5}


def test_vhost_deletion_has_a_long_timeout_and_follows_its_shovels() -> None:
    """RabbitMQ empties a virtual host queue by queue, and stops when the client stops waiting."""
    timeouts = {}

    class FakeClient:
        def request_member(self, _member: str, path: str, *, method: str, seconds: float, **_: Any) -> None:
            timeouts[f"{method} {path}"] = seconds

    rules.apply_plan(
        FakeClient(),
        "a",
        "holdfast",
        rules.plan(wanted({}, [{**USERS[0], "permissions": {}}]), passwords(), converged()),
    )
    assert timeouts["DELETE /vhosts/shop"] >= 1800
    assert list(timeouts)[:2] == ["DELETE /parameters/shovel/shop/move", "DELETE /vhosts/shop"]


def test_built_in_exchange_in_the_ledger_is_forgotten_instead_of_deleted() -> None:
    entry = {"vhost": "shop", "name": "amq.rabbitmq.log", "type": "topic"}
    objects = wanted() | model.parse_definitions({"exchanges": [entry]})
    plan = rules.plan(wanted(), passwords(), applied(objects, rules.plan(objects, passwords(), {}), {}))
    assert (plan.deletions, set(plan.declared)) == ([], set(wanted()))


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
    assert not rules.plan(model.parse_vhosts({"a": METADATA}), {}, {"vhosts": [{"name": "a", **exported}]}).writes


def test_a_changed_field_is_named_and_sent_as_metadata() -> None:
    plan = rules.plan(model.parse_vhosts({"a": {}}), {}, {"vhosts": [{"name": "a", "default_queue_type": "classic"}]})
    assert plan.steps == ['vhost a: set default_queue_type from "classic" to "quorum"']
    assert plan.entries["vhosts", "a"]["metadata"]["default_queue_type"] == "quorum"


def test_a_removed_user_limit_is_deleted() -> None:
    limited = [{**USERS[0], "limits": {"max-channels": 5}}]
    requests = []

    class FakeClient:
        def request_member(self, _member: str, path: str, *, method: str, **_: Any) -> None:
            requests.append(f"{method} {path}")

    rules.apply_plan(FakeClient(), "a", "holdfast", rules.plan(wanted(), passwords(), converged(users=limited)))
    assert requests[:2] == ["POST /definitions", "DELETE /user-limits/shop/max-channels"]


def test_removing_a_queue_that_a_declared_binding_needs_is_blocked() -> None:
    vhosts = {"shop": {**VHOSTS["shop"], "queues": {}}}
    with pytest.raises(Failed, match=r"^binding shop: events -> orders \(order.#\) needs queue shop/orders[^;]*$"):
        rules.plan(wanted(vhosts), passwords(), converged())


def test_only_the_degraded_queues_are_removed_before_a_restart() -> None:
    before = converged({"shop": {"queues": {"stuck": {}, "renamed": {}}}})
    plan = rules.plan(wanted({"shop": {"queues": {"new": {}}}}), passwords(), before)
    early = rules.removals_of(plan, [("shop", "stuck"), ("shop", "foreign")])
    assert (early.deletions, early.writes, early.declared) == ([("queues", "shop", "stuck")], [], plan.former)


def test_restore_skips_existing_and_no_longer_declared_objects() -> None:
    backup = converged()
    backup["queues"] += [{"vhost": "shop", "name": name} for name in ("by-hand", "amq.gen-1")]
    backup["permissions"].append({"vhost": "shop", "user": "manual"})
    backup["users"].append({"name": "manual", "password_hash": "abcd"})
    raised = {"short": {"pattern": "^orders$", "definition": {"max-length": 10**6}}}
    chosen = restore.select(backup, converged({"shop": {**VHOSTS["shop"], "policies": raised}}, []))
    assert list(map(model.describe, chosen.entries)) == ["user manual", "permission shop/manual", "queue shop/by-hand"]
    assert chosen.entries["users", "manual"]["password_hash"] == "abcd"
    assert chosen.entries["queues", "shop", "by-hand"]["arguments"] == {"x-queue-type": "classic"}
    assert chosen.differs == [("policies", "shop", "short")]
    assert chosen.skipped == [("permissions", "shop", "shop"), ("users", "shop")]


def test_restore_recreates_an_undeclared_vhost_for_application_queues() -> None:
    backup = converged()
    assert not restore.select(backup, {}).entries
    backup["queues"].append({"vhost": "shop", "name": "by-hand"})
    assert list(restore.select(backup, {}).entries) == [("vhosts", "shop"), ("queues", "shop", "by-hand")]
