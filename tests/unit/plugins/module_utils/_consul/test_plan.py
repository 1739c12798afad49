# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a site declares in Consul against what that holds: changed, removed, left alone."""

from __future__ import annotations

import base64
import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, model
from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import Key
from ansible_collections.holdfast.platform.plugins.module_utils._consul.plan import Held, Step, plan, shown
from ansible_collections.holdfast.platform.plugins.module_utils._consul.state import (
    batches,
    marked_queries,
    marks,
    operation,
    remembered,
    remembering,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

NOTHING: dict[str, Any] = {
    "policies": {},
    "roles": {},
    "acl_tokens": [],
    "config_entries": [],
    "intentions": {},
    "queries": {},
    "kv": {},
}
RULES = 'key_prefix "shop/" { policy = "read" }'
ONE = "527347d3-9653-07dc-adc0-598b8f2b0f4d"
TWO = "627347d3-9653-07dc-adc0-598b8f2b0f4d"
EVERYTHING: dict[str, Any] = {
    "policies": {"shop": {"rules": RULES, "description": "Settings of the shop"}},
    "roles": {"web": {"policies": "shop", "services": ["web"]}},
    "acl_tokens": [
        {"name": "shop", "secrets": [ONE], "former": [], "policies": ["shop"], "roles": [], "services": []},
    ],
    "config_entries": [{"Kind": "service-defaults", "Name": "web", "Protocol": "http", "MeshGateway": {}}],
    "intentions": {"db": {"web": "allow", "*": "deny"}},
    "queries": {"db": {"Service": {"Service": "db", "Failover": {"Targets": [{"Peer": "south"}]}}}},
    "kv": {"shop/limit": 100, "shop/name": "Äpfel", "shop/open": True, "shop/list": ["a", 1]},
}


def wishes(owner: str = "north", **given: Any) -> model.Wishes:
    return model.declared({**NOTHING, **given}, owner)


def export(*items: dict[str, Any]) -> dict[str, Any]:
    return {"kv_exports": [{"file": "a.json", "content": list(items)}]}


def held(declared: model.Wishes) -> dict[Key, Held]:
    """What Consul holds after all of it was carried out."""
    return {key: Held(form, f"id of {key}") for key, form in declared.forms.items()}


def told(steps: Any) -> list[str]:
    return [step.words for step in steps]


def test_what_builds_on_others_comes_later_and_goes_first() -> None:
    everything = wishes(**EVERYTHING)
    assert told(plan(everything, {}).steps) == [
        "add policy shop",
        "add role web",
        "add token shop",
        "add service-defaults web",
        "add service-intentions db",
        "add query db",
        "add kv shop/limit",
        "add kv shop/list",
        "add kv shop/name",
        "add kv shop/open",
    ]
    assert told(plan(wishes(), held(everything)).steps) == [
        "remove kv shop/open",
        "remove kv shop/name",
        "remove kv shop/list",
        "remove kv shop/limit",
        "remove query db",
        "remove service-intentions db",
        "remove service-defaults web",
        "remove token shop",
        "remove role web",
        "remove policy shop",
    ]


def test_what_is_there_is_left_as_it_is() -> None:
    everything = wishes(**EVERYTHING)
    assert plan(everything, held(everything)).steps == []


@pytest.mark.parametrize(
    ("key", "changed"),
    [
        (Key("policy", "shop"), {"Rules": 'operator = "write"'}),
        (Key("role", "web"), {"Policies": [{"Name": "other"}]}),
        (Key("token", "shop"), {"Policies": [{"Name": "other"}]}),
        (Key("service-defaults", "web"), {"Protocol": "tcp"}),
        (Key("query", "db"), {"Service": {"Service": "other"}}),
        (Key("kv", "shop/limit"), {"Value": "101"}),
    ],
)
def test_what_somebody_changed(key: Key, changed: dict[str, Any]) -> None:
    everything = wishes(**EVERYTHING)
    live = held(everything)
    live[key] = Held({**live[key].form, **changed}, "1")
    assert told(plan(everything, live).steps) == [f"change {key}"]
    without = plan(wishes(), {key: live[key]})
    assert without.steps == []  # it is no longer what the site declared
    assert without.kept == ([] if key.kind == "kv" else [key])


def test_what_others_made_stays() -> None:
    theirs = held(wishes("south", **EVERYTHING))
    by_hand = {
        Key("policy", "ops"): Held({"Rules": "x", "Description": "by hand"}, "1"),
        Key("kv", "shop/other"): Held({"Value": "1", "Flags": 0}, "2"),
        Key("mesh", "mesh"): Held({"Kind": "mesh", "Name": "mesh"}, "3"),
    }
    assert plan(wishes(), theirs | by_hand) == plan(wishes(), {})


def test_a_token_of_an_old_value_goes_whoever_changed_it() -> None:
    live = {Key("token", "accessor"): Held({"Description": "changed"}, "accessor", former=True)}
    assert told(plan(wishes(), live).steps) == ["remove token accessor"]


def test_a_token_has_both_values_in_the_middle_of_a_rotation() -> None:
    token = {**EVERYTHING["acl_tokens"][0], "secrets": [ONE, TWO.upper()], "former": [ONE]}
    found = wishes(acl_tokens=[token])
    assert found.secrets == {"shop": ONE, "shop (2)": TWO}
    assert found.former == frozenset()  # one that is accepted is never removed
    assert found.forms[Key("token", "shop")] == found.forms[Key("token", "shop (2)")]


def test_the_difference_shows_no_mark_and_no_token() -> None:
    everything = wishes(**EVERYTHING)
    steps = [*plan(everything, {}).steps, Step(Key("kv", "shop/old"), None, Held({"Value": "1", "Flags": 0}, "1"))]
    difference = shown(steps)
    assert difference["before"] == "kv shop/old: 1\n"
    assert (
        'role web: {"Policies": [{"Name": "shop"}], "ServiceIdentities": [{"ServiceName": "web"}]}\n'
        in (difference["after"])
    )
    assert "kv shop/name: Äpfel\n" in difference["after"]
    assert "holdfast" not in difference["after"]
    assert ONE not in str(difference)


def test_empty_values_are_those_that_were_never_set() -> None:
    """Consul gives back more than it was given, and computes some of it."""
    said = {
        "Kind": "service-intentions",
        "Name": "db",
        "Meta": {},
        "Sources": [
            {"Name": "web", "Action": "allow", "Precedence": 9, "Type": "consul"},
            {"Name": "*", "Action": "deny", "Precedence": 8, "Type": "consul"},
        ],
        "CreateIndex": 5,
        "ModifyIndex": 6,
    }
    key = Key("service-intentions", "db")
    declared = wishes(intentions=EVERYTHING["intentions"]).forms[key]
    assert model.marked(key, entries.normalized(said), "north") == declared


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"policies": {"shop": {}}}, "policies.shop.rules: a policy has rules"),
        ({"policies": {"shop": {"rules": "x", "rule": "y"}}}, "policies.shop.rule: a policy has rules"),
        ({"policies": {"my shop": {"rules": "x"}}}, "policy my shop: a name has letters"),
        ({"policies": {"shop": None}}, "policies.shop: has to be a mapping"),
        ({"roles": {"web": {"policy": "x"}}}, "roles.web.policy: is not known; there are policies, services"),
        ({"roles": {"web": {"policies": [1]}}}, "roles.web.policies: has to be a list of names"),
        ({"config_entries": [{"Kind": "service-defaults"}]}, r"config_entries\[0\]: needs Kind and Name"),
        ({"intentions": {"db": {"web": "yes"}}}, "intentions.db.web: name who may connect, each with allow or deny"),
        ({"intentions": {"db": {}}}, "intentions.db.: name who may connect"),
        ({"queries": {"db": {"Service": "db"}}}, "queries.db: needs Service, as Consul's interface takes it"),
        ({"queries": {"db": {"Service": {"Service": "db"}, "Token": "x"}}}, "queries.db.Token: cannot be declared"),
        ({"kv": {"holdfast/limit": 1}}, "kv.holdfast/limit: a key must not be empty or begin with / or holdfast/"),
        ({"kv": {"/shop/limit": 1}}, "kv./shop/limit: a key must not"),
        ({"kv_exports": [{"file": "a.json", "content": {"a": 1}}]}, "a.json: not an export"),
        (export({"Key": "a"}), "a.json: item 1 has no `key`"),
        (export({"key": "a", "value": "not base64"}), "a.json: a: value is missing or not base64"),
        (export({"key": "a", "value": "", "flags": -1}), "a.json: a: flags must be"),
        (export({"key": "a", "value": "", "namespace": "team"}), "a.json: a: namespaces"),
        ({**export({"key": "a", "value": ""}), "kv": {"a": 1}}, "a.json: a: is declared twice, also as kv.a"),
        (
            {"acl_tokens": [*EVERYTHING["acl_tokens"], {**EVERYTHING["acl_tokens"][0], "name": "till"}]},
            "tokens.till.secret: token shop has the same value",
        ),
        ({"kv": {"shop/limit": None}}, 'kv.shop/limit: has no value; write ""'),
        ({"kv": {"shop/limit": "x" * 400000}}, "kv.shop/limit: has 400000 bytes"),
        (
            {
                "intentions": EVERYTHING["intentions"],
                "config_entries": [{"Kind": "service-intentions", "Name": "db", "Sources": []}],
            },
            "service-intentions db: is declared twice",
        ),
    ],
)
def test_what_can_not_be_declared(given: dict[str, Any], said: str) -> None:
    with pytest.raises(Failed, match=said):
        wishes(**given)


def test_keys_go_in_transactions_that_consul_takes() -> None:
    many = wishes(kv={f"shop/{number:04}": "x" for number in range(300)} | {"shop/large": "x" * 350000})
    found = list(batches(plan(many, {}).steps))
    assert [len(batch) for batch in found] == [127, 127, 46, 1]
    assert operation(found[0][0]) == {
        "KV": {"Verb": "cas", "Key": "shop/0000", "Index": 0, "Value": "eA==", **flags(many, "0000")}
    }
    gone = operation(Step(Key("kv", "shop/0000"), None, Held({"Value": "x", "Flags": 1}, "17")))
    assert gone == {"KV": {"Verb": "delete-cas", "Key": "shop/0000", "Index": 17}}


def test_an_export_keeps_its_bytes_and_flags() -> None:
    items = [{"key": "a", "flags": 42, "value": "/wD+"}, {"key": "holdfast/south/directories", "value": ""}]
    (step,) = plan(wishes(**export(*items)), {}).steps
    assert operation(step)["KV"] == {"Verb": "cas", "Key": "a", "Index": 0, "Value": "/wD+", "Flags": 42}
    assert shown([step])["after"].encode()


def test_the_history_says_who_and_what() -> None:
    wanted = remembering(wishes(kv={"shop/limit": 200, "shop/long": "x" * 500}, author="alice@laptop"))
    now = {Key("kv", "shop/limit"): Held({"Value": "100", "Flags": 0}, "17")}
    steps = plan(wanted, now).steps
    written = remembered(steps, wanted)[0]["KV"]
    assert written["Key"].startswith("holdfast/north/changes/20")
    entry = json.loads(base64.b64decode(written["Value"]))
    assert entry["who"] == "alice@laptop"
    assert entry["changes"] == {
        "shop/limit": {"before": "100", "after": "200"},
        "shop/long": {"before": None, "after": "x" * 100},
    }
    assert remembered([step for step in steps if step.key.name.startswith("holdfast/")], wanted) == []


def flags(many: model.Wishes, name: str) -> dict[str, Any]:
    return {"Flags": many.forms[Key("kv", f"shop/{name}")]["Flags"]}


def test_the_directories_of_keys_are_remembered() -> None:
    own = Key("kv", "holdfast/north/directories")
    many = remembering(wishes(kv={"shop/a": "1", "till/b": "2"}))
    assert many.forms[own]["Value"] == '["shop", "till"]'
    assert own not in remembering(wishes()).forms
    assert told(plan(remembering(wishes()), held(many)).steps)[-1] == "remove kv holdfast/north/directories"


def test_marks_that_somebody_has_changed_count_for_nothing() -> None:
    live = held(remembering(wishes(queries=EVERYTHING["queries"])))
    assert list(marked_queries(live, "north")) == ["db"]
    live[marks("north")] = Held({**live[marks("north")].form, "Value": "by hand"}, "1")
    assert marked_queries(live, "north") == {}
    assert marked_queries({}, "north") == {}
