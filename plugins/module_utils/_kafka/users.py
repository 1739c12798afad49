# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users' passwords, ACLs and quotas.

An ACL's key is its user, permission, operation, resource type, pattern type and resource, as Kafka's tools name them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from typing import Any

from .._host.login import Refused
from .._reconcile.plan import Change
from .._reconcile.run import Kind
from . import scram
from .client import Client, require

#: The protocol's number of each is its position plus 2, because 0 is UNKNOWN and 1 is ANY.
_PERMISSIONS = ("deny", "allow")
_OPERATIONS = (
    "all",
    "read",
    "write",
    "create",
    "delete",
    "alter",
    "describe",
    "cluster_action",
    "describe_configs",
    "alter_configs",
    "idempotent_write",
)
_RESOURCES = ("topic", "group", "cluster", "transactional_id")
_PATTERNS = ("match", "literal", "prefixed")
_TABLES, _ANY, _FIRST = (_PERMISSIONS, _OPERATIONS, _RESOURCES, _PATTERNS), 1, 2
Objects = Iterator[tuple[tuple[str, ...], Mapping[str, Any]]]


def _acl(key: Sequence[str]) -> dict[str, Any]:
    """Return an ACL both as an item of `Creations` and of `Filters`."""
    permission, operation, resource, pattern = (table.index(one) + _FIRST for table, one in zip(_TABLES, key[2:]))
    values = {"ResourceType": resource, "ResourceName": key[6], "Principal": f"User:{key[1]}", "Host": "*"}
    return {
        **values,
        **{f"{name}Filter": value for name, value in values.items()},
        **dict.fromkeys(("ResourcePatternType", "PatternTypeFilter"), pattern),
        "Operation": operation,
        "PermissionType": permission,
    }


class Users:
    """The kinds `user`, `acl` and `quota`. passwords: by user. All methods may raise Failed."""

    def __init__(self, client: Client, passwords: Mapping[str, str]) -> None:
        self.client, self.passwords = client, passwords
        self.kinds = {
            "acl": Kind(self._read_acls, delete=self._delete_acl, bulk=self._create_acls),
            "quota": Kind(self._read_quotas, self._write_quota),
            "user": Kind(self._read_users, self._write_user),
        }

    def accepts(self, user: str) -> bool:
        """Return whether a user has the declared password, which only a login shows."""
        try:
            with closing(self.client.connect(self.client.broker, "client")) as connection:
                scram.log_in(connection, user, self.passwords[user])
        except Refused:
            return False
        return True

    def _read_users(self, _live: object) -> Objects:
        for result in self.client.call("DescribeUserScramCredentials")["Results"]:
            if any(one["Mechanism"] == scram.MECHANISM_ID for one in result["CredentialInfos"]):
                yield ("user", result["User"]), {"mechanism": scram.MECHANISM.decode()}

    def _write_user(self, change: Change[Any]) -> None:
        user = change.key[1]
        deletions = [] if change.desired else [{"Name": user, "Mechanism": scram.MECHANISM_ID}]
        upsertions = [scram.credential(user, self.passwords[user])] if change.desired else []
        response = self.client.call("AlterUserScramCredentials", Deletions=deletions, Upsertions=upsertions)
        require(response["Results"], [user])

    def _read_acls(self, _live: object) -> Objects:
        everything = dict.fromkeys(("ResourceTypeFilter", "PatternTypeFilter", "Operation", "PermissionType"), _ANY)
        for resource in self.client.call("DescribeAcls", "", "broker", **everything, HostFilter="*")["Resources"]:
            for acl in resource["Acls"]:
                numbers = (acl["PermissionType"], acl["Operation"], resource["ResourceType"], resource["PatternType"])
                names = [dict(enumerate(table, _FIRST)).get(one, str(one)) for table, one in zip(_TABLES, numbers)]
                yield ("acl", acl["Principal"].removeprefix("User:"), *names, resource["ResourceName"]), {"host": "*"}

    def _create_acls(self, changes: Sequence[Change[Any]]) -> None:
        response = self.client.call("CreateAcls", Creations=[_acl(change.key) for change in changes])
        require(response["Results"], map(str, changes))

    def _delete_acl(self, change: Change[Any]) -> None:
        require(self.client.call("DeleteAcls", Filters=[_acl(change.key)])["FilterResults"], [change.key[1]])

    def _read_quotas(self, _live: object) -> Objects:
        named_users = [{"EntityType": "user", "MatchType": 2}]
        for entry in self.client.call("DescribeClientQuotas", Components=named_users, Strict=True)["Entries"]:
            if user := entry["Entity"][0]["EntityName"]:
                yield ("quota", user), {one["Key"]: one["Value"] for one in entry["Values"]}

    def _write_quota(self, change: Change[Any]) -> None:
        values = dict.fromkeys(change.current or {}) | (change.desired or {})
        operations = [{"Key": key, "Value": value, "Remove": value is None} for key, value in values.items()]
        entry = {"Entity": [{"EntityType": "user", "EntityName": change.key[1]}], "Ops": operations}
        require(self.client.call("AlterClientQuotas", Entries=[entry])["Entries"], [change.key[1]])
