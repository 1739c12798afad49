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
from . import acls, scram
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
_TABLES, _FIRST = (_PERMISSIONS, _OPERATIONS, _RESOURCES, _PATTERNS), 2
Objects = Iterator[tuple[tuple[str, ...], Mapping[str, Any]]]


def to_acl(user: str, *names: str) -> acls.Acl:
    """Return the ACL of a key without its kind."""
    permission, operation, resource, pattern = (table.index(one) + _FIRST for table, one in zip(_TABLES, names))
    return acls.Acl(f"User:{user}", permission, operation, resource, pattern, names[4])


class Users:
    """The kinds `user`, `acl` and `quota`. passwords: by user. All methods may raise Failed."""

    def __init__(self, client: Client, passwords: Mapping[str, str]) -> None:
        self.client, self.passwords = client, passwords
        self.kinds = {
            "acl": Kind(self._read_acls, delete=self._delete_acl, bulk=self._create_acls),
            "quota": Kind(self.read_quotas, self.write_quota),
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
        for acl in sorted(acl for acl in acls.read(self.client) if acl.host == "*"):
            names = [dict(enumerate(table, _FIRST)).get(one, str(one)) for table, one in zip(_TABLES, acl[1:5])]
            yield ("acl", acl.principal.removeprefix("User:"), *names, acl.resource), {"host": "*"}

    def _create_acls(self, changes: Sequence[Change[Any]]) -> None:
        acls.create(self.client, (to_acl(*change.key[1:]) for change in changes))

    def _delete_acl(self, change: Change[Any]) -> None:
        acls.delete(self.client, [to_acl(*change.key[1:])])

    def read_quotas(self, _live: object = None) -> Objects:
        """Yield the quotas of single users."""
        named_users = [{"EntityType": "user", "MatchType": 2}]
        for entry in self.client.call("DescribeClientQuotas", Components=named_users, Strict=True)["Entries"]:
            if user := entry["Entity"][0]["EntityName"]:
                yield ("quota", user), {one["Key"]: one["Value"] for one in entry["Values"]}

    def write_quota(self, change: Change[Any]) -> None:
        """Set or remove the quota of a user."""
        values = dict.fromkeys(change.current or {}) | (change.desired or {})
        operations = [{"Key": key, "Value": value, "Remove": value is None} for key, value in values.items()]
        entry = {"Entity": [{"EntityType": "user", "EntityName": change.key[1]}], "Ops": operations}
        require(self.client.call("AlterClientQuotas", Entries=[entry])["Entries"], [change.key[1]])
