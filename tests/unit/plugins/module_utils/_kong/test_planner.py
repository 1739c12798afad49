# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which entities are created, updated, deleted and kept in a database-backed Kong."""

from __future__ import annotations

import copy
import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kong import hybrid, planner
from ansible_collections.holdfast.platform.plugins.module_utils._kong.planner import KINDS, Plan, Step

CA_ID = "11111111-1111-4111-8111-111111111111"
DECLARED: dict[str, Any] = {
    "_format_version": "3.0",
    "ca_certificates": [{"id": CA_ID, "cert": "PEM\n"}],
    "upstreams": [{"name": "shop", "targets": [{"target": "10.0.0.5:80", "weight": 100}]}],
    "services": [
        {
            "name": "shop",
            "host": "shop",
            "ca_certificates": [CA_ID],
            "routes": [{"name": "shop", "hosts": ["shop.x"], "snis": ["shop.x"], "plugins": [{"name": "cors"}]}],
            "plugins": [{"name": "key-auth", "config": {}}],
        }
    ],
    "consumers": [
        {
            "username": "office",
            "acls": [{"group": "staff"}],
            "keyauth_credentials": [{"key": "open-sesame"}],
            "plugins": [],
        }
    ],
    "plugins": [{"name": "prometheus"}],
}
ALL = {
    "CA certificate " + CA_ID,
    "upstream shop",
    "target 10.0.0.5:80 of upstream shop",
    "service shop",
    "route shop of service shop",
    "consumer office",
    "group staff of consumer office",
    "key of consumer office",
    "plugin prometheus",
    "plugin key-auth of service shop",
    "plugin cors of route shop",
}


class Kong:
    """Stores entities, and adds a default value that is never declared."""

    def __init__(self) -> None:
        self.entities: dict[str, list[dict[str, Any]]] = {kind: [] for kind in KINDS}

    def execute(self, steps: list[Step]) -> None:
        for step in steps:
            old = next((item for item in self.entities[step.kind] if item["id"] == step.identity), {})
            kept = [item for item in self.entities[step.kind] if item["id"] != step.identity]
            if step.body is not None:
                before = old if step.method == "PATCH" else {"retries": 5, "created_at": 1}
                kept.append({**before, **copy.deepcopy(dict(step.body))})
            self.entities[step.kind] = kept

    def sync(self, declared: dict[str, Any]) -> Plan:
        plan = planner.plan(declared, self.entities)
        self.execute([*plan.steps])
        self.execute([*planner.tag_steps(plan, self.entities)])
        return plan


@pytest.fixture
def kong() -> Kong:
    """Return a fake Kong with DECLARED applied."""
    fake = Kong()
    fake.sync(DECLARED)
    return fake


def names(plan: Plan) -> list[str]:
    return planner.describe_steps(plan.steps)


def test_entities_are_created_in_dependency_order() -> None:
    plan = Kong().sync(DECLARED)
    assert {step.name for step in plan.steps} == ALL
    known = set[str]()
    for step in plan.steps:
        assert step.body is not None
        owners = [step.body[field]["id"] for field in planner.PARENTS if step.body.get(field)]
        assert known.issuperset(owners)
        known.add(step.identity)


def test_second_apply_changes_nothing(kong: Kong) -> None:
    plan = kong.sync(DECLARED)
    assert (plan.steps, plan.others) == ([], [])


def test_step_names_paths_ids_and_tags_contain_no_credential(kong: Kong) -> None:
    plan = Kong().sync(DECLARED)
    assert "open-sesame" not in str([(step.name, step.path, step.identity) for step in plan.steps])
    tags = [tag for kind in kong.entities.values() for item in kind for tag in item["tags"]]
    assert all(tag.startswith(planner.TAG_PREFIX) and "sesame" not in tag for tag in tags)


def test_string_lists_stay_fields_and_nested_entities_are_split_off(kong: Kong) -> None:
    [service], [route] = kong.entities["services"], kong.entities["routes"]
    assert (service["ca_certificates"], route["snis"]) == ([CA_ID], ["shop.x"])
    assert "plugins" not in route


@pytest.mark.parametrize(
    ("kind", "change", "name"),
    [
        ("services", {"host": "other"}, "service shop"),
        ("services", {"retries": 9}, "service shop"),  # an undeclared field
        ("targets", {"weight": 0}, "target 10.0.0.5:80 of upstream shop"),
        ("keyauth_credentials", {"tags": []}, "key of consumer office"),
        ("plugins", {"tags": [planner.UNFINISHED_TAG]}, "plugin cors of route shop"),  # left by a killed run
    ],
)
def test_drifted_entity_is_rewritten_once(kong: Kong, kind: str, change: dict[str, Any], name: str) -> None:
    kong.entities[kind][0] |= change
    assert names(kong.sync(DECLARED)) == [f"write {name}"]
    assert names(kong.sync(DECLARED)) == []


def test_undeclared_entities_are_deleted_and_unmanaged_ones_kept(kong: Kong) -> None:
    kong.entities["services"].append({"id": "by-hand", "name": "mine", "tags": None})
    kong.entities["routes"].append({"id": "its-route", "name": "mine", "service": {"id": "by-hand"}, "tags": ["x"]})
    plan = kong.sync({**DECLARED, "services": [], "consumers": []})
    assert names(plan) == [
        "disable route shop of service shop",
        "delete plugin key-auth of service shop",
        "delete plugin cors of route shop",
        "delete key of consumer office",
        "delete group staff of consumer office",
        "delete consumer office",
        "delete route shop of service shop",
        "delete service shop",
    ]
    assert plan.others == ["service mine", "route mine of service mine"]
    assert [item["id"] for item in kong.entities["services"]] == ["by-hand"]


def test_existing_entities_that_match_a_declaration_are_adopted() -> None:
    kong = Kong()
    kong.entities["services"] = [{"id": "old", "name": "shop", "host": "elsewhere", "tags": ["mine"]}]
    kong.entities["ca_certificates"] = [{"id": "old-ca", "cert": "PEM", "tags": None}]
    plan = kong.sync(DECLARED)
    assert plan.others == []
    [service] = kong.entities["services"]
    assert (service["id"], service["host"], service["ca_certificates"]) == ("old", "shop", ["old-ca"])
    assert kong.entities["routes"][0]["service"] == {"id": "old"}
    assert kong.sync(DECLARED).steps == []


def test_target_is_created_under_its_upstream() -> None:
    steps = {step.kind: step for step in Kong().sync(DECLARED).steps}
    upstream = steps["upstreams"].identity
    assert (steps["targets"].method, steps["targets"].path) == ("POST", f"/upstreams/{upstream}/targets")
    assert steps["upstreams"].path == f"/upstreams/{upstream}"


def test_declared_tags_are_kept_beside_the_ownership_tag() -> None:
    kong, declared = Kong(), {"services": [{"name": "shop", "host": "x", "tags": ["team-a"]}]}
    kong.sync(declared)
    assert kong.entities["services"][0]["tags"][0] == "team-a"
    assert kong.sync(declared).steps == []


def test_leaving_hybrid_mode_deletes_the_marker_last_and_its_target_first() -> None:
    kong = Kong()
    assert kong.sync(json.loads(hybrid.add_marker(json.dumps(DECLARED).encode()))).steps[-1].kind == "targets"
    assert [step.name for step in kong.sync({}).steps[-2:]] == [
        "target 127.0.0.1:1 of upstream holdfast-declared",
        "upstream holdfast-declared",
    ]


def protected(scope: str, route: str = "orders") -> dict[str, Any]:
    """Return a configuration with one route, and key-auth on the route, its service or globally."""
    auth = {place: [{"name": "key-auth"}] if place == scope else [] for place in ("route", "service", "global")}
    routes = [{"name": route, "paths": ["/"], "plugins": auth["route"]}]
    service = {"name": "orders", "host": "orders", "routes": routes, "plugins": auth["service"]}
    return {"services": [service], "plugins": auth["global"]}


def exposed(routes: list[dict[str, Any]], plugins: list[dict[str, Any]]) -> list[str]:
    """Return the routes that reach a service without any plugin."""
    scopes = [(item.get("route") or item.get("service") or {}).get("id") for item in plugins]
    served = [item for item in routes if item.get("service")]
    return [item["name"] for item in served if not {None, item["id"], item["service"]["id"]}.intersection(scopes)]


STATES = [{}, protected("route"), protected("route", "renamed"), protected("service"), protected("global")]


@pytest.mark.parametrize("before", STATES)
@pytest.mark.parametrize("after", STATES)
def test_a_route_is_never_served_without_its_plugin(before: dict[str, Any], after: dict[str, Any]) -> None:
    """Between two waits, a member may combine the routes of one moment with the plugins of another."""
    kong = Kong()
    kong.sync(before)
    moments = [copy.deepcopy(kong.entities)]
    for step in planner.plan(after, kong.entities).steps:
        moments = moments[-1:] if step.wait else moments
        kong.execute([step])
        moments.append(copy.deepcopy(kong.entities))
        assert not any(exposed(item["routes"], other["plugins"]) for item in moments for other in moments), step.name
        interrupted = copy.deepcopy(kong)
        interrupted.sync(after)
        assert interrupted.sync(after).steps == []
        assert [bool(item["service"]) for item in interrupted.entities["routes"]] == [True] * bool(after)


@pytest.mark.parametrize(
    ("kind", "entity", "parent", "kept"),
    [
        ("keyauth_credentials", {"key": "k"}, "consumer", ["consumer office", "group staff of consumer office"]),
        ("oauth2_credentials", {"client_id": "c"}, "consumer", ["consumer office", "group staff of consumer office"]),
        ("plugins", {"name": "acl"}, "route", ["route shop of service shop"]),
        ("targets", {"target": "x:1"}, "upstream", ["upstream shop", "target 10.0.0.5:80 of upstream shop"]),
        (
            "routes",
            {"name": "mine"},
            "service",
            [
                f"CA certificate {CA_ID}",
                "upstream shop",
                "target 10.0.0.5:80 of upstream shop",
                "service shop",
                "plugin key-auth of service shop",
            ],
        ),
    ],
)
def test_entities_that_unmanaged_entities_depend_on_are_kept(
    kong: Kong, kind: str, entity: dict[str, Any], parent: str, kept: list[str]
) -> None:
    kong.entities[kind].append(
        {**entity, "id": "foreign", parent: {"id": kong.entities[planner.PARENTS[parent]][0]["id"]}}
    )
    plan = kong.sync({})
    assert plan.kept == kept
    assert {step.name for step in plan.steps if step.method == "DELETE"} == ALL - set(kept)
    assert [item["name"] for item in kong.entities["routes"] if item["service"]] == ["mine"] * (kind == "routes")
    assert kong.sync({}).steps == []
    kong.entities[kind] = [item for item in kong.entities[kind] if item["id"] != "foreign"]
    kong.sync({})
    assert not any(kong.entities.values())
