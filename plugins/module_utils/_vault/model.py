# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects behind Vault's API, including those that Holdfast itself needs. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .client import ADMIN, OWN_AUTH, RECOVERY, SNAPSHOT

#: Dependencies first.
KINDS = ("audit device", "mount", "policy", "config", "connection", "key", "role", "role ID", "secret ID")
#: Kinds that are deleted when they are no longer declared. Deleting a mount or a key would destroy data.
PRUNED = frozenset({"policy", "connection", "role", "secret ID"})
#: Holdfast's own KV version 1 mount.
OWN_MOUNT = "holdfast"
AUDIT_FILES = {"primary": "/var/log/vault/audit.log", "secondary": "/var/log/vault/secondary/audit.log"}
#: The module option for one Object.
OBJECT: dict[str, Any] = {
    "kind": {"type": "str", "choices": list(KINDS), "required": True},
    "path": {"type": "str", "required": True},
    "variable": {"type": "str", "default": ""},
    "body": {"type": "dict", "default": {}},
    "secrets": {"type": "dict", "default": {}, "no_log": True},
    "merges": {"type": "bool", "default": False},
}
_ADMIN_RULES = 'path "*" { capabilities = ["create", "read", "update", "patch", "delete", "list", "sudo"] }\n'
_SNAPSHOT_RULES = """\
path "sys/storage/raft/snapshot" { capabilities = ["read"] }
path "holdfast/key_shares" { capabilities = ["read"] }
path "sys/mounts" { capabilities = ["read"] }
path "sys/policies/acl/*" { capabilities = ["list"] }
path "sys/policies/acl" { capabilities = ["list"] }
"""
Key = tuple[str, str]


@dataclass(frozen=True)
class Object:
    """One declared object.

    path: in the API. variable: its declaration, for messages. secrets: more fields of the body, which are never shown.
    merges: whether a write keeps the fields that it omits.
    """

    kind: str
    path: str
    variable: str = ""
    body: Mapping[str, Any] = field(default_factory=dict)
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)
    merges: bool = False

    @property
    def key(self) -> Key:
        """The object's key in a plan."""
        return self.kind, self.path

    @property
    def fields(self) -> dict[str, Any]:
        """The whole request body."""
        return {**self.body, **self.secrets}


def policy(name: str, rules: str, variable: str = "") -> Object:
    """Return an ACL policy."""
    return Object("policy", f"sys/policies/acl/{name}", variable, {"policy": rules})


def approle(
    mount: str, name: str, body: Mapping[str, Any], secret_ids: Sequence[str], variable: str = ""
) -> Iterator[Object]:
    """Yield an AppRole whose role ID is its name, and its secret IDs."""
    path = f"auth/{mount}/role/{name}"
    yield Object("role", path, variable, body, merges=True)
    yield Object("role ID", f"{path}/role-id", variable, {"role_id": name})
    for number, secret in enumerate(secret_ids, 1):
        yield Object("secret ID", f"{path} #{number}", variable, secrets={"secret_id": secret})


def own_objects(params: Mapping[str, Any]) -> Iterator[Object]:
    """Yield what Holdfast needs, given the options in ACCESS, and `snapshot_secrets` if there are backups."""
    if params["product"] == "vault":  # OpenBao takes audit devices only from its configuration file
        for name, file in AUDIT_FILES.items():
            yield Object("audit device", f"sys/audit/{name}", body={"type": "file", "options": {"file_path": file}})
    yield Object("mount", f"sys/mounts/{OWN_MOUNT}", body={"type": "kv", "description": "Holdfast's records"})
    yield Object("mount", f"sys/auth/{OWN_AUTH}", body={"type": "approle", "description": "Holdfast's logins"})
    yield policy(ADMIN, _ADMIN_RULES)
    yield policy(SNAPSHOT, _SNAPSHOT_RULES)
    for role, rules, secrets in (
        (ADMIN, ADMIN, params["admin_secrets"]),
        (RECOVERY, ADMIN, params["recovery_secrets"][:1]),
        (SNAPSHOT, SNAPSHOT, params.get("snapshot_secrets", ())),
    ):
        # Batch tokens are not stored, so a login writes nothing.
        body = {"token_policies": [rules], "token_type": "batch", "token_ttl": "1h"}
        yield from approle(OWN_AUTH, role, body, secrets)


def resets(previous: Sequence[str], declared: Object, live: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Return empty values for the fields that are no longer declared, and the fields whose default is unknown."""
    dropped = [name for name in previous if declared.merges and name not in declared.fields and name in live]
    empty = {name: type(live[name])() for name in dropped if type(live[name]) in (list, dict, int)}
    return empty, [name for name in dropped if name not in empty]
