# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planning from declared and live Consul state: which objects are changed, removed or left alone."""

from __future__ import annotations

import base64
import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, model
from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import Key
from ansible_collections.holdfast.platform.plugins.module_utils._consul.plan import LiveObject, plan, render_diff
from ansible_collections.holdfast.platform.plugins.module_utils._consul.state import (
    batches,
    history_operations,
    operation,
    query_markers_key,
    read_record,
    with_bookkeeping,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._reconcile.plan import Change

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
SECRET_ONE = "527347d3-9653-07dc-adc0-598b8f2b0f4d"
SECRET_TWO = "627347d3-9653-07dc-adc0-598b8f2b0f4d"
EVERYTHING: dict[str, Any] = {
    "policies": {"shop": {"rules": RULES, "description": "Settings of the shop"}},
    "roles": {"web": {"policies": "shop", "services": ["web"]}},
    "acl_tokens": [
        {"name": "shop", "secrets": [SECRET_ONE], "former": [], "policies": ["shop"], "roles": [], "services": []},
    ],
    "config_entries": [{"Kind": "service-defaults", "Name": "web", "Protocol": "http", "MeshGateway": {}}],
    "intentions": {"db": {"web": "allow", "*": "deny"}},
    "queries": {"db": {"Service": {"Service": "db", "Failover": {"Targets": [{"Peer": "south"}]}}}},
    "kv": {"shop/limit": 100, "shop/name": "Äpfel", "shop/open": True, "shop/list": ["a", 1]},
}


def desired(owner: str = "north", **declaration: Any) -> model.DesiredState:
    return model.parse_desired_state({**NOTHING, **declaration}, owner)


def export(*items: dict[str, Any]) -> dict[str, Any]:
    return {"kv_exports": [{"file": "a.json", "content": list(items)}]}


def live_state(declared: model.DesiredState) -> dict[Key, LiveObject]:
    """Return the live state of Consul after the declaration has been applied."""
    return {key: LiveObject(form, f"id of {key}") for key, form in declared.forms.items()}


def descriptions(steps: Any) -> list[str]:
    return [str(step) for step in steps]


def test_dependent_objects_are_added_last_and_removed_first() -> None:
    everything = desired(**EVERYTHING)
    assert descriptions(plan(everything, {}).changes) == [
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
    assert descriptions(plan(desired(), live_state(everything)).changes) == [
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


def test_plan_is_empty_when_live_state_matches() -> None:
    everything = desired(**EVERYTHING)
    assert plan(everything, live_state(everything)).changes == []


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
def test_drifted_object_is_corrected_if_declared_and_kept_otherwise(key: Key, changed: dict[str, Any]) -> None:
    everything = desired(**EVERYTHING)
    live = live_state(everything)
    live[key] = LiveObject({**live[key].form, **changed}, "1")
    assert descriptions(plan(everything, live).changes) == [f"change {key}"]
    without = plan(desired(), {key: live[key]})
    assert without.changes == []  # the object no longer matches what the site declared
    assert without.kept == ([] if key.kind == "kv" else [key])


def test_unmanaged_objects_and_those_of_other_sites_are_kept() -> None:
    other_site = live_state(desired("south", **EVERYTHING))
    unmanaged = {
        Key("policy", "ops"): LiveObject({"Rules": "x", "Description": "by hand"}, "1"),
        Key("kv", "shop/other"): LiveObject({"Value": "1", "Flags": 0}, "2"),
        Key("mesh", "mesh"): LiveObject({"Kind": "mesh", "Name": "mesh"}, "3"),
    }
    assert plan(desired(), other_site | unmanaged) == plan(desired(), {})


def test_token_with_a_retired_secret_is_removed_even_if_modified() -> None:
    live = {Key("token", "accessor"): LiveObject({"Description": "changed"}, "accessor", former=True)}
    assert descriptions(plan(desired(), live).changes) == ["remove token accessor"]


def test_token_has_both_secrets_during_a_rotation() -> None:
    token = {**EVERYTHING["acl_tokens"][0], "secrets": [SECRET_ONE, SECRET_TWO.upper()], "former": [SECRET_ONE]}
    found = desired(acl_tokens=[token])
    assert found.secrets == {"shop": SECRET_ONE, "shop (2)": SECRET_TWO}
    assert found.former == frozenset()  # an accepted value is never removed
    assert found.forms[Key("token", "shop")] == found.forms[Key("token", "shop (2)")]


def test_diff_omits_ownership_markers_and_token_secrets() -> None:
    everything = desired(**EVERYTHING)
    steps = [
        *plan(everything, {}).changes,
        Change(Key("kv", "shop/old"), "kv shop/old", None, LiveObject({"Value": "1", "Flags": 0}, "1")),
    ]
    diff = render_diff(steps)
    assert diff["before"] == "kv shop/old: 1\n"
    assert (
        'role web: {"Policies": [{"Name": "shop"}], "ServiceIdentities": [{"ServiceName": "web"}]}\n' in (diff["after"])
    )
    assert "kv shop/name: Äpfel\n" in diff["after"]
    assert "holdfast" not in diff["after"]
    assert SECRET_ONE not in str(diff)


def test_empty_and_computed_fields_are_ignored_in_comparison() -> None:
    """Consul returns more fields than it was sent, and computes some of them."""
    reported = {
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
    declared = desired(intentions=EVERYTHING["intentions"]).forms[key]
    assert model.add_marker(key, entries.normalized(reported), "north") == declared


@pytest.mark.parametrize(
    ("declaration", "reported"),
    [
        ({"policies": {"shop": {}}}, "policies.shop.rules: a policy takes rules"),
        ({"policies": {"shop": {"rules": "x", "rule": "y"}}}, "policies.shop.rule: a policy takes rules"),
        ({"policies": {"my shop": {"rules": "x"}}}, "policy my shop: a name may contain only letters"),
        ({"policies": {"shop": None}}, "policies.shop: must be a mapping"),
        ({"roles": {"web": {"policy": "x"}}}, "roles.web.policy: unknown key; valid keys are policies, services"),
        ({"roles": {"web": {"policies": [1]}}}, "roles.web.policies: must be a list of names"),
        ({"config_entries": [{"Kind": "service-defaults"}]}, r"config_entries\[0\]: needs Kind and Name"),
        (
            {"intentions": {"db": {"web": "yes"}}},
            "intentions.db.web: list the source services, each with allow or deny",
        ),
        ({"intentions": {"db": {}}}, "intentions.db.: list the source services"),
        ({"queries": {"db": {"Service": "db"}}}, "queries.db: needs Service, in Consul's API format"),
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
        ({"kv": {"shop/limit": None}}, 'kv.shop/limit: has no value; use ""'),
        ({"kv": {"shop/limit": "x" * 400000}}, "kv.shop/limit: is 400000 bytes long"),
        (
            {
                "intentions": EVERYTHING["intentions"],
                "config_entries": [{"Kind": "service-intentions", "Name": "db", "Sources": []}],
            },
            "service-intentions db: is declared twice",
        ),
    ],
)
def test_invalid_declarations_are_rejected(declaration: dict[str, Any], reported: str) -> None:
    with pytest.raises(Failed, match=reported):
        desired(**declaration)


def test_kv_writes_are_batched_within_transaction_limits() -> None:
    many = desired(kv={f"shop/{number:04}": "x" for number in range(300)} | {"shop/large": "x" * 350000})
    found = list(batches(plan(many, {}).changes))
    assert [len(batch) for batch in found] == [127, 127, 46, 1]
    assert operation(found[0][0]) == {
        "KV": {"Verb": "cas", "Key": "shop/0000", "Index": 0, "Value": "eA==", **flags(many, "0000")}
    }
    deletion = operation(
        Change(Key("kv", "shop/0000"), "kv shop/0000", None, LiveObject({"Value": "x", "Flags": 1}, "17"))
    )
    assert deletion == {"KV": {"Verb": "delete-cas", "Key": "shop/0000", "Index": 17}}


def test_kv_export_keeps_its_bytes_and_flags() -> None:
    items = [{"key": "a", "flags": 42, "value": "/wD+"}, {"key": "holdfast/south/directories", "value": ""}]
    (step,) = plan(desired(**export(*items)), {}).changes
    assert operation(step)["KV"] == {"Verb": "cas", "Key": "a", "Index": 0, "Value": "/wD+", "Flags": 42}
    assert render_diff([step])["after"].encode()


def test_kv_history_records_author_and_changes() -> None:
    wanted = with_bookkeeping(desired(kv={"shop/limit": 200, "shop/long": "x" * 500}, author="alice@laptop"))
    now = {Key("kv", "shop/limit"): LiveObject({"Value": "100", "Flags": 0}, "17")}
    steps = plan(wanted, now).changes
    written = history_operations(steps, wanted)[0]["KV"]
    assert written["Key"].startswith("holdfast/north/changes/20")
    entry = json.loads(base64.b64decode(written["Value"]))
    assert entry["who"] == "alice@laptop"
    assert entry["changes"] == {
        "shop/limit": {"before": "100", "after": "200"},
        "shop/long": {"before": None, "after": "x" * 100},
    }
    assert history_operations([step for step in steps if step.key.name.startswith("holdfast/")], wanted) == []


def flags(many: model.DesiredState, name: str) -> dict[str, Any]:
    return {"Flags": many.forms[Key("kv", f"shop/{name}")]["Flags"]}


def test_managed_kv_prefixes_are_recorded() -> None:
    prefixes_key = Key("kv", "holdfast/north/directories")
    many = with_bookkeeping(desired(kv={"shop/a": "1", "till/b": "2"}))
    assert many.forms[prefixes_key]["Value"] == '["shop", "till"]'
    assert prefixes_key not in with_bookkeeping(desired()).forms
    assert (
        descriptions(plan(with_bookkeeping(desired()), live_state(many)).changes)[-1]
        == "remove kv holdfast/north/directories"
    )


def test_modified_or_missing_query_markers_are_ignored() -> None:
    live = live_state(with_bookkeeping(desired(queries=EVERYTHING["queries"])))
    key = query_markers_key("north")
    assert list(read_record(live, key, "north")) == ["db"]
    live[key] = LiveObject({**live[key].form, "Value": "by hand"}, "1")
    assert read_record(live, key, "north") == {}
    assert read_record({}, key, "north") == {}
