# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every type of object that a site can declare in Consul, at each lifecycle stage. NAME is a name placeholder."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

#: For each stage: which of a row's three declarations applies, and the object name. The last stage declares nothing.
STAGES = {
    "created": (0, "till"),
    "changed": (1, "till"),
    "attributes removed": (2, "till"),
    "renamed": (1, "desk"),
    "deleted": (None, "desk"),
}
READ, WRITE = 'key_prefix "NAME/" { policy = "read" }', 'key_prefix "NAME/" { policy = "write" }'


@dataclass(frozen=True)
class Row:
    """One object: its variable, its key in that variable (empty for a list), and its API path.

    `stages` has three pairs of a declaration and the expected state in Consul. In the expected state, None means unset.
    A stage that is None does not declare the object.
    """

    variable: str
    key: str
    path: str
    stages: tuple[tuple[Any, Any] | None, ...]


def entry(kind: str, name: str, *stages: dict[str, Any] | tuple[dict[str, Any], dict[str, Any]] | None) -> Row:
    """Return the row for a configuration entry. Unless a stage is a pair, the expected state is the declaration."""
    head = {"Kind": kind} if kind == "mesh" else {"Kind": kind, "Name": name}
    pairs = [stage if stage is None or isinstance(stage, tuple) else (stage, stage) for stage in stages]
    return Row(
        "consul_config_entries", "", f"config/{kind}/{name}", tuple(p and ({**head, **p[0]}, p[1]) for p in pairs)
    )


def route(**destination: Any) -> dict[str, Any]:
    return {"Routes": [{"Match": {"HTTP": {"PathPrefix": "/a"}}, "Destination": destination}]}


def links(*names: str) -> list[dict[str, str]]:
    return [{"Name": name} for name in names]


HTTP = {"Protocol": "http"}
SUBSETS = {"Subsets": {"v1": {"Filter": "Service.Meta.v == 1"}, "v2": {"OnlyPassing": True}}}
PEERED = {"Name": "shop", "Peer": "south", "Action": "allow"}
LOCAL = {"Name": "shop", "Action": "deny"}
ZEROS = {"Limits": {"MaxConnections": 0}, "PassiveHealthCheck": {"EnforcingConsecutive5xx": 0}}
QUERY = {"Service": {"Service": "NAME", "OnlyPassing": True, "Tags": ["a"]}, "DNS": {"TTL": "5s"}}
OTHER_QUERY = {"Service": {"Service": "shop", "OnlyPassing": False, "Tags": ["b"]}, "DNS": {"TTL": "9s"}}
ROWS = [
    Row("consul_kv", "NAME/limit", "kv/NAME/limit",
        (("a", {"Value": "YQ=="}), (1, {"Value": "MQ=="}), ("", {"Value": None}))),
    Row("consul_kv", "NAME", "kv/NAME", (("a", {"Value": "YQ=="}), ("b", {"Value": "Yg=="}), None)),
    Row("consul_policies", "NAME", "acl/policies", (
        ({"rules": READ, "description": "one"}, {"Description": "one [", "Rules": READ}),
        ({"rules": WRITE, "description": "two"}, {"Description": "two [", "Rules": WRITE}),
        ({"rules": WRITE}, {"Description": "[", "Rules": WRITE}),
    )),
    Row("consul_roles", "NAME", "acl/roles", (
        ({"policies": ["NAME"], "services": ["a"], "description": "one"},
         {"Policies": links("NAME"), "ServiceIdentities": [{"ServiceName": "a"}], "Description": "one ["}),
        ({"policies": ["shop"], "services": ["b"], "description": "two"},
         {"Policies": links("shop"), "ServiceIdentities": [{"ServiceName": "b"}], "Description": "two ["}),
        ({}, {"Policies": None, "ServiceIdentities": None, "Description": "["}),
    )),
    Row("consul_tokens", "NAME", "acl/tokens", (
        ({"secret": "consul/spare", "policies": ["shop"], "services": ["a"]},
         {"Policies": links("shop"), "Roles": None, "ServiceIdentities": [{"ServiceName": "a"}]}),
        ({"secret": "consul/spare", "policies": ["NAME"], "roles": ["NAME"], "services": ["b"]},
         {"Policies": links("NAME"), "Roles": links("NAME"), "ServiceIdentities": [{"ServiceName": "b"}]}),
        ({"secret": "consul/spare"}, {"Policies": None, "Roles": None, "ServiceIdentities": None}),
    )),
    Row("consul_intentions", "NAME-db", "config/service-intentions/NAME-db", (
        ({"shop": "allow", "*": "deny"},
         {"Sources": [{"Name": "shop", "Action": "allow"}, {"Name": "*", "Action": "deny"}]}),
        ({"shop": "deny", "*": "allow"},
         {"Sources": [{"Name": "shop", "Action": "deny"}, {"Name": "*", "Action": "allow"}]}),
        ({"shop": "deny"}, {"Sources": [LOCAL]}),
    )),
    Row("consul_queries", "NAME", "query", (
        (QUERY, QUERY),
        (OTHER_QUERY, OTHER_QUERY),
        ({"Service": {"Service": "shop"}}, {"Service": {"Tags": None}, "DNS": {"TTL": None}}),
    )),
    entry("proxy-defaults", "global",
          {"Config": {"local_request_timeout_ms": 0, "trace": False}},
          {"Config": {"local_request_timeout_ms": 5, "trace": True}},
          ({}, {"Config": None})),
    entry("mesh", "mesh",
          {"TransparentProxy": {"MeshDestinationsOnly": True}},
          {"TransparentProxy": {"MeshDestinationsOnly": False}, "HTTP": {"SanitizeXForwardedClientCert": True}},
          ({}, {"HTTP": None})),
    # The third stage removes the protocol and the subsets in the same run as the router and splitter that need them.
    entry("service-defaults", "NAME",
          {**HTTP, "Meta": {"team": "a"}, "UpstreamConfig": {"Defaults": ZEROS}},
          ({"Protocol": "HTTP2", "Meta": {"team": "b"},
            "UpstreamConfig": {"Defaults": {"PassiveHealthCheck": {"Interval": "2s"}}}},
           {"Protocol": "http2", "Meta": {"team": "b"}, "UpstreamConfig": {"Defaults": {"Limits": None}}}),
          ({}, {"Protocol": None, "Meta": {"team": None}, "UpstreamConfig": None})),
    entry("service-resolver", "NAME",
          ({**SUBSETS, "ConnectTimeout": "90s"}, {**SUBSETS, "ConnectTimeout": "1m30s"}),
          ({**SUBSETS, "DefaultSubset": "v2", "ConnectTimeout": "0.25s"},
           {"DefaultSubset": "v2", "ConnectTimeout": "250ms"}),
          ({}, {"Subsets": None, "DefaultSubset": None, "ConnectTimeout": None})),
    entry("service-splitter", "NAME",
          {"Splits": [{"Weight": 100.0, "ServiceSubset": "v1"}, {"Weight": 0, "ServiceSubset": "v2"}]},
          {"Splits": [{"Weight": 33.3, "ServiceSubset": "v1"}, {"Weight": 66.7, "ServiceSubset": "v2"}]},
          None),
    entry("service-router", "NAME",
          route(ServiceSubset="v1", NumRetries=2, RequestTimeout="5s"),
          (route(ServiceSubset="v2", NumRetries=0), route(ServiceSubset="v2", NumRetries=None, RequestTimeout=None)),
          None),
    entry("service-intentions", "NAME-billing",
          {"Sources": [PEERED]},
          {"Sources": [PEERED, LOCAL]},
          ({"Sources": [LOCAL]}, {"Sources": [{**LOCAL, "Peer": None}]})),
    entry("ingress-gateway", "NAME-in",
          {"TLS": {"Enabled": True}, "Listeners": [{"Port": 81, "Services": links("NAME-db")}]},
          {"TLS": {"Enabled": False}, "Listeners": [{"Port": 82, "Protocol": "http2", "Services": links("NAME")}]},
          ({}, {"Listeners": None})),
    entry("terminating-gateway", "NAME-out",
          {"Services": [{"Name": "a", "SNI": "a.example", "CAFile": "/a"}]},
          {"Services": [{"Name": "b", "SNI": "b.example", "CAFile": "/b"}]},
          ({"Services": links("b")}, {"Services": [{"Name": "b", "SNI": None, "CAFile": None}]})),
    entry("exported-services", "default",
          {"Services": [{"Name": "NAME-db", "Consumers": [{"Peer": "south"}, {"Peer": "east"}]}]},
          {"Services": [{"Name": "NAME-billing", "Consumers": [{"Peer": "west"}]}]},
          ({}, {"Services": None})),
]  # fmt: skip


def _with_name(value: Any, name: str) -> Any:
    return json.loads(json.dumps(value).replace("NAME", name))


def variables(stage: str) -> dict[str, Any]:
    """Return the site's variables at a stage. The shop's policy and token are always declared."""
    number, name = STAGES[stage]
    result: dict[str, Any] = {row.variable: {} if row.key else [] for row in ROWS}
    result["consul_policies"]["shop"] = {"rules": 'key_prefix "shop/" { policy = "read" }'}
    result["consul_tokens"]["shop"] = {"secret": "consul/shop", "policies": ["shop"]}
    for row in ROWS:
        declared = None if number is None else row.stages[number]
        if declared and row.key:
            result[row.variable][row.key] = declared[0]
        elif declared:
            result[row.variable].append(declared[0])
    return dict(_with_name(result, name))


def _matches(live: Any, expected: Any, key: str = "") -> bool:
    if expected is None:
        return live in (None, "", [], {})
    if isinstance(expected, dict):
        return isinstance(live, dict) and all(_matches(live.get(key), item, key) for key, item in expected.items())
    if isinstance(expected, list):
        return isinstance(live, list) and len(live) == len(expected) and all(map(_matches, live, expected))
    return str(live).startswith(expected) if key == "Description" else bool(live == expected)


def _read(get: Callable[[str], Any], row: Row, name: str) -> Any:
    response = get(row.path.replace("NAME", name))
    if not isinstance(response, list):
        return response
    matching = (
        item
        for item in response
        if name in (item.get("Name"), item.get("Description", "").partition(" ")[0]) or "Key" in item
    )
    item = next(matching, None)
    return get(f"acl/policy/{item['ID']}") if item and row.path == "acl/policies" else item


def differences(get: Callable[[str], Any], stage: str) -> list[str]:
    """Return the differences between Consul and the expected state at a stage. `get` reads an API path."""
    number, name = STAGES[stage]
    mismatches = []
    for row in ROWS:
        declared, live = None if number is None else row.stages[number], _read(get, row, name)
        if not (_matches(live, _with_name(declared[1], name)) if declared else live is None):
            mismatches.append(f"{row.path}: {live}")
        if stage == "renamed" and "NAME" in row.path + row.key and (old := _read(get, row, "till")):
            mismatches.append(f"{row.path} under its old name: {old}")
    return mismatches
