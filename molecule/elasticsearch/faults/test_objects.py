# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every kind of declared object is created, changed, reduced, renamed and deleted.

The lab's server has no index or snapshot lifecycle management, and no ingest processors.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import plan, state
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import Client, accepts_login
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.runs import assert_succeeded

MEMBER, OWNER = MEMBERS[0], "test"
SPEED = "indices.recovery.max_bytes_per_sec"


@dataclass(frozen=True)
class Kind:
    """The smallest body, and two values for each optional attribute, both in the form that Elasticsearch returns."""

    minimal: Mapping[str, Any]
    attributes: Mapping[str, tuple[Any, Any]]


def index(**settings: str) -> dict[str, Any]:
    return {"settings": {"index": settings}}


def grant(name: str) -> list[dict[str, Any]]:
    return [{"names": [name], "privileges": ["read"], "allow_restricted_indices": False}]


def directory(**settings: str) -> dict[str, str]:
    return {"location": "objects-test", **settings}


META = ({"team": "a", "old": 1}, {"team": "b"})
TEMPLATE = (index(refresh_interval="5s", number_of_shards="2"), index(refresh_interval="9s"))
KINDS = {
    "repositories": Kind(
        {"type": "fs", "settings": directory()},
        {"settings": (directory(compress="false"), directory(chunk_size="1gb"))},
    ),
    "pipelines": Kind({"processors": []}, {"description": ("a", "{{b}}"), "version": (1, 2), "_meta": META}),
    "component_templates": Kind({"template": {}}, {"template": TEMPLATE, "version": (1, 2), "_meta": META}),
    "index_templates": Kind(
        {"index_patterns": ["objects-*"]},
        {
            "index_patterns": (["objects-a*"], ["objects-b*"]),
            "template": TEMPLATE,
            "priority": (7, 8),
            "version": (1, 2),
            "_meta": META,
        },
    ),
    "roles": Kind(
        {"cluster": []},
        {
            "cluster": (["monitor"], ["manage_own_api_key"]),
            "indices": (grant("a"), grant("b")),
            "run_as": (["a"], ["b"]),
            "metadata": META,
        },
    ),
    "role_mappings": Kind(
        {"enabled": True, "roles": ["none"], "rules": {"field": {"username": "nobody"}}},
        {
            "enabled": (True, False),
            "roles": (["a"], ["b"]),
            "rules": ({"field": {"username": "a"}}, {"field": {"username": "b"}}),
            "metadata": META,
        },
    ),
    "users": Kind(
        {"roles": [], "full_name": "", "enabled": True},
        {"roles": (["a"], ["b"]), "full_name": ("A", "Bä"), "enabled": (True, False)},
    ),
}


def converge(client: Client, declared: Mapping[str, Any], passwords: Mapping[str, str] | None = None) -> plan.Objects:
    """Reconcile, assert that a second pass changes nothing, and return the live objects."""
    desired = plan.declared(declared)
    state.reconcile(client, MEMBER, desired, passwords or {}, owner=OWNER)
    again, outdated = state.reconcile(client, MEMBER, desired, passwords or {}, owner=OWNER)
    assert (again.steps, again.kept, list(outdated)) == ([], [], [])
    return state.read(client, MEMBER, {(section, ""): None for section in declared})


@pytest.fixture
def _pruned(client: Client) -> Iterator[None]:
    yield
    converge(client, {})


@pytest.mark.usefixtures("_pruned")
@pytest.mark.parametrize("section", KINDS)
def test_an_object_converges_throughout_its_lifecycle(client: Client, section: str) -> None:
    kind = KINDS[section]
    body = {**kind.minimal, **{name: values[0] for name, values in kind.attributes.items()}}

    def apply(name: str = "first") -> plan.Objects:
        live = converge(client, {section: {name: body}})
        for attribute in kind.attributes:
            assert (live[section, name].get(attribute) or None) == (body.get(attribute) or None), attribute
        return live

    apply()
    for attribute, values in kind.attributes.items():
        body[attribute] = values[1]
        apply()
    for attribute in kind.attributes:
        del body[attribute]
        body = {**kind.minimal, **body}
        apply()
    assert (section, "first") not in apply("second")
    assert (section, "second") not in converge(client, {section: {}})


@pytest.mark.usefixtures("_pruned")
def test_a_cluster_setting_converges_throughout_its_lifecycle(client: Client) -> None:
    other = "cluster.max_shards_per_node"
    for declared in ({SPEED: "50mb"}, {SPEED: "60mb"}, {other: "1500"}, {}):
        live = converge(client, {"settings": declared})
        assert {name: live["settings", name] for name in (SPEED, other) if ("settings", name) in live} == declared


@pytest.mark.usefixtures("_pruned")
def test_a_password_converges_throughout_its_lifecycle(client: Client) -> None:
    passwords = ("first password", "second password")
    for password in (*passwords, None):
        user = {**KINDS["users"].minimal, "enabled": bool(password)}
        converge(client, {"users": {"first": user}}, {"first": password} if password else {})
        valid = [
            candidate for candidate in passwords if accepts_login(client.members[MEMBER], client.ca, "first", candidate)
        ]
        assert valid == ([password] if password else [])


@pytest.mark.usefixtures("_pruned")
def test_overlapping_templates_are_refused_and_leave_nothing_behind(client: Client) -> None:
    body = KINDS["index_templates"].minimal
    converge(client, {"index_templates": {"first": body}})
    with pytest.raises(Failed, match="index template second: its patterns overlap those of first"):
        converge(client, {"index_templates": {"first": body, "second": body}})
    assert ("index_templates", "second") not in converge(client, {"index_templates": {"first": body}})


def test_files_and_nested_settings_are_applied_and_a_transient_override_is_cleared(
    search: Search, client: Client, tmp_path: Path
) -> None:
    pipeline = {"description": "{{zone}} at {{_ingest.timestamp}}", "processors": []}
    template = {"index_patterns": ["from-file-*"], "composed_of": ["from-file"]}
    files = {
        "pipeline": pipeline,
        "component_template": {"template": TEMPLATE[1]},
        "index_template": {"index_templates": [{"name": "exported", "index_template": template}]},
    }
    settings = search.admin_get("/_cluster/settings")["persistent"]["cluster"]["routing"]["allocation"]["disk"]
    variables: dict[str, Any] = {
        "elasticsearch_cluster_settings": {
            "persistent": {
                "cluster.routing.allocation.disk": settings,
                "indices": {"recovery.max_bytes_per_sec": "100mb"},
            }
        }
    }
    for kind, content in files.items():
        (tmp_path / kind).mkdir()
        (tmp_path / kind / "from-file.json").write_text(json.dumps(content), encoding="utf-8")
        variables[f"elasticsearch_{kind}_files"] = [f"{tmp_path / kind}/*.json"]
    client.request_member(MEMBER, "/_cluster/settings", method="PUT", body={"transient": {SPEED: "5mb"}})
    assert_succeeded(search.play("site", "-e", json.dumps(variables)))
    live = search.admin_get("/_cluster/settings?flat_settings=true")
    assert (live["persistent"][SPEED], live["transient"]) == ("100mb", {})
    assert search.admin_get("/_ingest/pipeline/from-file") == {"from-file": pipeline}
    assert search.admin_get("/_index_template/exported") == files["index_template"]
    assert_succeeded(search.play("site"))
    assert search.app_request("/_component_template/from-file", login=search.admin)[0] == 404
