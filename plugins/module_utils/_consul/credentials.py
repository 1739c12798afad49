# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preserve the current ACL policies, roles and tokens across a restore, which replaces them with the snapshot's."""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._host import durable
from .client import Client, Refused, UnknownOutcome, path
from .model import drop_empty
from .state import normalize_grants

#: ACL objects by kind, in dependency order. Each object has `id` and `body`, and is keyed by its name or secret.
Acls = dict[str, dict[str, dict[str, Any]]]
#: The ID prefix of Consul's built-in policies and of the anonymous token.
BUILT_IN = "00000000-0000-0000-0000-"
#: Seconds for which the objects saved by an interrupted restore still count as current.
SAVED_ACLS_MAX_AGE = 86400


def read(client: Client) -> Acls:
    """Return all ACL objects except the built-in ones, the client's own token, and tokens from auth method logins."""
    acls: Acls = {"policy": {}, "role": {}, "token": {}}
    for item in client.get(path("acl/policies")) or ():
        if not item["ID"].startswith(BUILT_IN):
            policy = client.get(path("acl/policy", item["ID"]), absent={})
            body = drop_empty({field: policy.get(field) for field in ("Name", "Description", "Rules", "Datacenters")})
            acls["policy"][item["Name"]] = {"id": item["ID"], "body": body}
    for item in client.get(path("acl/roles")) or ():
        acls["role"][item["Name"]] = {"id": item["ID"], "body": {"Name": item["Name"], **_grants(item)}}
    for item in client.get(path("acl/tokens")) or ():
        if not (item["AccessorID"].startswith(BUILT_IN) or item["SecretID"] == client.token or item.get("AuthMethod")):
            fixed = drop_empty({field: item.get(field) for field in ("SecretID", "Local", "ExpirationTime")})
            acls["token"][item["SecretID"]] = {"id": item["AccessorID"], "body": {**fixed, **_grants(item)}}
    return acls


def _grants(item: Mapping[str, Any]) -> dict[str, Any]:
    return {**normalize_grants(item), **drop_empty({"TemplatedPolicies": item.get("TemplatedPolicies")})}


def save(client: Client, file: Path) -> Acls:
    """Return the current ACL objects, and save them to a file.

    Objects that an interrupted restore saved there take precedence, because the snapshot may already be restored.
    """
    current = read(client)
    if file.exists() and time.time() - file.stat().st_mtime < SAVED_ACLS_MAX_AGE:
        saved = json.loads(file.read_text(encoding="utf-8"))
        current = {kind: {**objects, **saved[kind]} for kind, objects in current.items()}
    durable.write(file, json.dumps(current), 0o600)
    return current


def reapply(client: Client, current_acls: Acls) -> tuple[list[str], list[str]]:
    """Write the current ACL objects that are missing or different in the restored cluster.

    Returns the objects that Consul rejected, and the tokens that exist only in the snapshot, except those that the
    site declares or prunes. Neither list contains a secret.
    """
    restored = read(client)
    for kind, objects in current_acls.items():
        for name, item in objects.items():
            old = restored[kind].get(name)
            with contextlib.suppress(Refused, UnknownOutcome):  # the result is read back below
                if old is None:
                    accessor = {"AccessorID": item["id"]} if kind == "token" else {}
                    client.write("PUT", path("acl", kind), {**item["body"], **accessor})
                elif old["body"] != item["body"]:
                    client.write("PUT", path("acl", kind, old["id"]), item["body"])
    actual = read(client)
    rejected = [
        _label(kind, item)
        for kind, objects in current_acls.items()
        for name, item in objects.items()
        if actual[kind].get(name, {}).get("body") != item["body"]
    ]
    revived = [_label("token", item) for name, item in actual["token"].items() if name not in current_acls["token"]]
    return rejected, [label for label in revived if "[holdfast " not in label]


def _label(kind: str, item: Mapping[str, Any]) -> str:
    body = item["body"]
    return f"token {item['id']} ({body.get('Description', '')})" if kind == "token" else f"{kind} {body['Name']}"
