# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is created, changed and deleted in a Kong with a database, and what stays."""

from __future__ import annotations

import copy
import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kong import led, stored
from ansible_collections.holdfast.platform.plugins.module_utils._kong.stored import KINDS, Plan, Step

AUTHORITY = "11111111-1111-4111-8111-111111111111"
DECLARED: dict[str, Any] = {
    "_format_version": "3.0",
    "ca_certificates": [{"id": AUTHORITY, "cert": "PEM\n"}],
    "upstreams": [{"name": "shop", "targets": [{"target": "10.0.0.5:80", "weight": 100}]}],
    "services": [
        {
            "name": "shop",
            "host": "shop",
            "ca_certificates": [AUTHORITY],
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
    "CA certificate " + AUTHORITY,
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
    """Holds entities, with a default that nobody declares."""

    def __init__(self) -> None:
        self.held: dict[str, list[dict[str, Any]]] = {kind: [] for kind in KINDS}

    def take(self, steps: list[Step]) -> None:
        for step in steps:
            old = next((one for one in self.held[step.kind] if one["id"] == step.identity), {})
            kept = [one for one in self.held[step.kind] if one["id"] != step.identity]
            if step.body is not None:
                before = old if step.method == "PATCH" else {"retries": 5, "created_at": 1}
                kept.append({**before, **copy.deepcopy(dict(step.body))})
            self.held[step.kind] = kept

    def bring(self, declared: dict[str, Any]) -> Plan:
        plan = stored.plan(declared, self.held)
        self.take([*plan.steps])
        self.take([*stored.marks(plan, self.held)])
        return plan


@pytest.fixture
def kong() -> Kong:
    """It serves what is declared."""
    made = Kong()
    made.bring(DECLARED)
    return made


def names(plan: Plan) -> list[str]:
    return stored.told(plan.steps)


def test_what_is_declared_comes_in_the_order_in_which_it_is_needed() -> None:
    plan = Kong().bring(DECLARED)
    assert {step.name for step in plan.steps} == ALL
    known = set[str]()
    for step in plan.steps:
        assert step.body is not None
        owners = [step.body[field]["id"] for field in stored.PARENTS if step.body.get(field)]
        assert known.issuperset(owners)
        known.add(step.identity)


def test_it_is_the_same_afterwards(kong: Kong) -> None:
    plan = kong.bring(DECLARED)
    assert (plan.steps, plan.others) == ([], [])


def test_names_and_identities_tell_no_credential(kong: Kong) -> None:
    plan = Kong().bring(DECLARED)
    assert "open-sesame" not in str([(step.name, step.path, step.identity) for step in plan.steps])
    tags = [tag for kind in kong.held.values() for one in kind for tag in one["tags"]]
    assert all(tag.startswith(stored.MARK) and "sesame" not in tag for tag in tags)


def test_lists_of_words_are_no_entities(kong: Kong) -> None:
    [service], [route] = kong.held["services"], kong.held["routes"]
    assert (service["ca_certificates"], route["snis"]) == ([AUTHORITY], ["shop.x"])
    assert "plugins" not in route


@pytest.mark.parametrize(
    ("kind", "change", "name"),
    [
        ("services", {"host": "other"}, "service shop"),
        ("services", {"retries": 9}, "service shop"),  # which nobody declared
        ("targets", {"weight": 0}, "target 10.0.0.5:80 of upstream shop"),
        ("keyauth_credentials", {"tags": []}, "key of consumer office"),
        ("plugins", {"tags": [stored.UNFINISHED]}, "plugin cors of route shop"),  # killed in between
    ],
)
def test_what_somebody_changed_is_put_right(kong: Kong, kind: str, change: dict[str, Any], name: str) -> None:
    kong.held[kind][0] |= change
    assert names(kong.bring(DECLARED)) == [f"write {name}"]
    assert names(kong.bring(DECLARED)) == []


def test_what_is_not_declared_any_more_goes_and_the_rest_stays(kong: Kong) -> None:
    kong.held["services"].append({"id": "by-hand", "name": "mine", "tags": None})
    kong.held["routes"].append({"id": "its-route", "name": "mine", "service": {"id": "by-hand"}, "tags": ["x"]})
    plan = kong.bring({**DECLARED, "services": [], "consumers": []})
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
    assert [one["id"] for one in kong.held["services"]] == ["by-hand"]


def test_what_was_there_by_the_same_name_is_taken_over() -> None:
    kong = Kong()
    kong.held["services"] = [{"id": "old", "name": "shop", "host": "elsewhere", "tags": ["mine"]}]
    kong.held["ca_certificates"] = [{"id": "old-ca", "cert": "PEM", "tags": None}]
    plan = kong.bring(DECLARED)
    assert plan.others == []
    [service] = kong.held["services"]
    assert (service["id"], service["host"], service["ca_certificates"]) == ("old", "shop", ["old-ca"])
    assert kong.held["routes"][0]["service"] == {"id": "old"}
    assert kong.bring(DECLARED).steps == []


def test_a_target_is_made_below_its_upstream() -> None:
    steps = {step.kind: step for step in Kong().bring(DECLARED).steps}
    upstream = steps["upstreams"].identity
    assert (steps["targets"].method, steps["targets"].path) == ("POST", f"/upstreams/{upstream}/targets")
    assert steps["upstreams"].path == f"/upstreams/{upstream}"


def test_tags_of_the_site_stay_beside_the_mark() -> None:
    kong, declared = Kong(), {"services": [{"name": "shop", "host": "x", "tags": ["team-a"]}]}
    kong.bring(declared)
    assert kong.held["services"][0]["tags"][0] == "team-a"
    assert kong.bring(declared).steps == []


def test_leaving_hybrid_mode_deletes_the_marker_last_and_its_target_first() -> None:
    kong = Kong()
    assert kong.bring(json.loads(led.marked(json.dumps(DECLARED).encode()))).steps[-1].kind == "targets"
    assert [step.name for step in kong.bring({}).steps[-2:]] == [
        "target 127.0.0.1:1 of upstream holdfast-declared",
        "upstream holdfast-declared",
    ]


def protected(where: str, route: str = "orders") -> dict[str, Any]:
    """Return a configuration with one route, and key-auth on the route, its service or globally."""
    auth = {place: [{"name": "key-auth"}] if place == where else [] for place in ("route", "service", "global")}
    routes = [{"name": route, "paths": ["/"], "plugins": auth["route"]}]
    service = {"name": "orders", "host": "orders", "routes": routes, "plugins": auth["service"]}
    return {"services": [service], "plugins": auth["global"]}


def exposed(routes: list[dict[str, Any]], plugins: list[dict[str, Any]]) -> list[str]:
    """Return the routes that lead to a service without any plugin."""
    scopes = [(one.get("route") or one.get("service") or {}).get("id") for one in plugins]
    served = [one for one in routes if one.get("service")]
    return [one["name"] for one in served if not {None, one["id"], one["service"]["id"]}.intersection(scopes)]


STATES = [{}, protected("route"), protected("route", "renamed"), protected("service"), protected("global")]


@pytest.mark.parametrize("before", STATES)
@pytest.mark.parametrize("after", STATES)
def test_a_route_is_never_served_without_its_plugin(before: dict[str, Any], after: dict[str, Any]) -> None:
    """Between two waits, a member may combine the routes of one moment with the plugins of another."""
    kong = Kong()
    kong.bring(before)
    moments = [copy.deepcopy(kong.held)]
    for step in stored.plan(after, kong.held).steps:
        moments = moments[-1:] if step.wait else moments
        kong.take([step])
        moments.append(copy.deepcopy(kong.held))
        assert not any(exposed(one["routes"], other["plugins"]) for one in moments for other in moments), step.name
        interrupted = copy.deepcopy(kong)
        interrupted.bring(after)
        assert interrupted.bring(after).steps == []
        assert [bool(one["service"]) for one in interrupted.held["routes"]] == [True] * bool(after)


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
                f"CA certificate {AUTHORITY}",
                "upstream shop",
                "target 10.0.0.5:80 of upstream shop",
                "service shop",
                "plugin key-auth of service shop",
            ],
        ),
    ],
)
def test_what_others_depend_on_is_kept(
    kong: Kong, kind: str, entity: dict[str, Any], parent: str, kept: list[str]
) -> None:
    kong.held[kind].append({**entity, "id": "foreign", parent: {"id": kong.held[stored.PARENTS[parent]][0]["id"]}})
    plan = kong.bring({})
    assert plan.kept == kept
    assert {step.name for step in plan.steps if step.method == "DELETE"} == ALL - set(kept)
    assert [one["name"] for one in kong.held["routes"] if one["service"]] == ["mine"] * (kind == "routes")
    assert kong.bring({}).steps == []
    kong.held[kind] = [one for one in kong.held[kind] if one["id"] != "foreign"]
    kong.bring({})
    assert not any(kong.held.values())
