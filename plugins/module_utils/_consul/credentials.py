# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry today's ACL policies, roles and tokens across a restore, which replaces them with those of the snapshot."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import Client, Refused, Unsure, path
from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import full
from ansible_collections.holdfast.platform.plugins.module_utils._consul.state import granted
from ansible_collections.holdfast.platform.plugins.module_utils._host import durable

#: By kind, in the order in which they depend on each other: each object's `id` and `body`, by its name or secret.
Acls = dict[str, dict[str, dict[str, Any]]]
#: The prefix of the IDs of Consul's own policies and of the anonymous token.
BUILT_IN = "00000000-0000-0000-0000-"
#: Seconds for which the objects that an interrupted restore saved still count as today's.
VALID = 86400


def read(client: Client) -> Acls:
    """Return all but the built-in objects, the client's own token, and the tokens of logins to an auth method."""
    found: Acls = {"policy": {}, "role": {}, "token": {}}
    for one in client.get(path("acl/policies")) or ():
        if not one["ID"].startswith(BUILT_IN):
            policy = client.get(path("acl/policy", one["ID"]), absent={})
            body = full({field: policy.get(field) for field in ("Name", "Description", "Rules", "Datacenters")})
            found["policy"][one["Name"]] = {"id": one["ID"], "body": body}
    for one in client.get(path("acl/roles")) or ():
        found["role"][one["Name"]] = {"id": one["ID"], "body": {"Name": one["Name"], **_grants(one)}}
    for one in client.get(path("acl/tokens")) or ():
        if not (one["AccessorID"].startswith(BUILT_IN) or one["SecretID"] == client.token or one.get("AuthMethod")):
            fixed = full({field: one.get(field) for field in ("SecretID", "Local", "ExpirationTime")})
            found["token"][one["SecretID"]] = {"id": one["AccessorID"], "body": {**fixed, **_grants(one)}}
    return found


def _grants(one: Mapping[str, Any]) -> dict[str, Any]:
    return {**granted(one), **full({"TemplatedPolicies": one.get("TemplatedPolicies")})}


def save(client: Client, file: Path) -> Acls:
    """Return today's objects, and keep them in a file.

    What an interrupted restore left in that file takes precedence: the cluster may hold the snapshot's by now.
    """
    today = read(client)
    if file.exists() and time.time() - file.stat().st_mtime < VALID:
        earlier = json.loads(file.read_text(encoding="utf-8"))
        today = {kind: {**objects, **earlier[kind]} for kind, objects in today.items()}
    durable.write(file, json.dumps(today), 0o600)
    return today


def reapply(client: Client, today: Acls) -> tuple[list[str], list[str]]:
    """Write today's objects where the restored cluster lacks them or differs.

    Returns the objects that Consul did not accept, and the tokens that only the snapshot had, except those that the
    site declares or prunes. Neither list names a secret.
    """
    restored = read(client)
    for kind, objects in today.items():
        for name, one in objects.items():
            old = restored[kind].get(name)
            with contextlib.suppress(Refused, Unsure):  # the result is read back below
                if old is None:
                    accessor = {"AccessorID": one["id"]} if kind == "token" else {}
                    client.write("PUT", path("acl", kind), {**one["body"], **accessor})
                elif old["body"] != one["body"]:
                    client.write("PUT", path("acl", kind, old["id"]), one["body"])
    now = read(client)
    lost = [
        _label(kind, one)
        for kind, objects in today.items()
        for name, one in objects.items()
        if now[kind].get(name, {}).get("body") != one["body"]
    ]
    returned = [_label("token", one) for name, one in now["token"].items() if name not in today["token"]]
    return lost, [label for label in returned if "[holdfast " not in label]


def _label(kind: str, one: Mapping[str, Any]) -> str:
    body = one["body"]
    return f"token {one['id']} ({body.get('Description', '')})" if kind == "token" else f"{kind} {body['Name']}"
