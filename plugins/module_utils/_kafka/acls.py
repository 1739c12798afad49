# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ACLs in the protocol's own form, which also covers those that an inventory cannot declare."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from .client import Client, require

_ANY = 1


class Acl(NamedTuple):
    """The numbers are those of the protocol."""

    principal: str
    permission: int
    operation: int
    resource_type: int
    pattern_type: int
    resource: str
    host: str = "*"

    def fields(self) -> dict[str, Any]:
        """Return the ACL both as an item of `Creations` and of `Filters`."""
        values = {
            "ResourceType": self.resource_type,
            "ResourceName": self.resource,
            "Principal": self.principal,
            "Host": self.host,
        }
        return {
            **values,
            **{f"{name}Filter": value for name, value in values.items()},
            **dict.fromkeys(("ResourcePatternType", "PatternTypeFilter"), self.pattern_type),
            "Operation": self.operation,
            "PermissionType": self.permission,
        }


def read(client: Client, principal: str | None = None, member: str = "") -> set[Acl]:
    """Return the ACLs of all principals or of one, as a broker has them. Raises Failed."""
    everything = dict.fromkeys(("ResourceTypeFilter", "PatternTypeFilter", "Operation", "PermissionType"), _ANY)
    return {
        Acl(acl["Principal"], acl["PermissionType"], acl["Operation"], *resource, acl["Host"])
        for one in client.call("DescribeAcls", member, "broker", PrincipalFilter=principal, **everything)["Resources"]
        for resource in [(one["ResourceType"], one["PatternType"], one["ResourceName"])]
        for acl in one["Acls"]
    }


def create(client: Client, acls: Iterable[Acl]) -> None:
    """Add ACLs. Raises Failed."""
    wanted = list(acls)
    for batch in (wanted[start : start + 1000] for start in range(0, len(wanted), 1000)):
        results = client.call("CreateAcls", Creations=[acl.fields() for acl in batch])["Results"]
        require(results, (f"ACL of {acl.principal} on {acl.resource}" for acl in batch))


def delete(client: Client, acls: Iterable[Acl]) -> None:
    """Remove ACLs. Raises Failed."""
    unwanted = list(acls)
    results = client.call("DeleteAcls", Filters=[acl.fields() for acl in unwanted])["FilterResults"]
    require(results, (f"ACL of {acl.principal} on {acl.resource}" for acl in unwanted))
