# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preservation of dependent grants when their grantor loses a privilege or membership.

A role with the grant or admin option can pass a privilege or membership on. PostgreSQL revokes it from that role only
together with the dependent grants, and the owner's REVOKE does not affect grants made by other roles. So before a role
loses a privilege, the owner regrants it to the roles that keep it. Their effective privileges do not change.

Sources: GRANT and REVOKE in the PostgreSQL manual. Since PostgreSQL 16, memberships track their grantor.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from .model import Desired, Server
from .sql import Statement, grantee, ident, plain

#: From this version, memberships track their grantor, and a superuser must name it to revoke another role's grant.
GRANTED_BY_SINCE = 160000


class Regranter:
    """Regrants object privileges from the owner, each at most once per plan."""

    def __init__(self, server: Server) -> None:
        """Store the current server state."""
        self.server = server
        self._done: set[tuple[str, str, str]] = set()

    def before_revoke(
        self, database: str, role: str, target: str | None = None, privileges: Collection[str] = ()
    ) -> Iterator[Statement]:
        """Yield the statements needed before `role` loses `privileges` on `target`, or all privileges if it is None."""
        contents = self.server.contents.get(database)
        for item in contents.delegated if contents else ():
            key = database, item.target, item.privilege
            affected = target is None or (item.target == target and item.privilege in privileges)
            if role not in item.holders or not affected or key in self._done:
                continue
            self._done.add(key)
            clause = f"{item.privilege} ON {item.target}"
            with_grant_option = ", ".join(grantee(name) for name, grants in sorted(item.holders.items()) if grants)
            others = ", ".join(grantee(name) for name, grants in sorted(item.holders.items()) if not grants)
            if with_grant_option:
                yield plain(f"REVOKE GRANT OPTION FOR {clause} FROM {with_grant_option} CASCADE", database)
                yield plain(f"GRANT {clause} TO {with_grant_option} WITH GRANT OPTION", database)
            if others:
                yield plain(f"GRANT {clause} TO {others}", database)


def _keeps_membership(desired: Desired, name: str, group: str) -> bool:
    """Return whether a current member of `group` keeps its membership."""
    role = desired.roles.get(name)
    return name not in desired.absent_roles and (role is None or group in role.member_of)


def _revoked_grantors(server: Server, desired: Desired, name: str, group: str) -> list[str]:
    """Return the grantors of the membership of `name` in `group` that lose their own membership."""
    return [
        grantor
        for grantor in sorted(server.roles[name].member_of[group])
        if grantor in server.roles
        and group in server.roles[grantor].member_of
        and not _keeps_membership(desired, grantor, group)
    ]


def regrant_memberships(server: Server, desired: Desired) -> Iterator[Statement]:
    """Yield regrants for memberships that must stay but would be revoked along with their grantor's."""
    for name, role in sorted(server.roles.items()) if server.version >= GRANTED_BY_SINCE else ():
        for group, grants in sorted(role.member_of.items()):
            lost = _revoked_grantors(server, desired, name, group)
            options = frozenset[str]().union(*grants.values())
            if name in desired.roles:
                options = options - {"INHERIT"} | ({"INHERIT"} if desired.roles[name].attributes.inherit else set())
            remaining = frozenset[str]().union(*(grants[grantor] for grantor in grants.keys() - lost))
            if lost and _keeps_membership(desired, name, group) and (len(lost) == len(grants) or options - remaining):
                clauses = ", ".join(f"{word} {str(word in options).upper()}" for word in ("ADMIN", "INHERIT", "SET"))
                yield plain(f"GRANT {ident(group)} TO {ident(name)} WITH {clauses}")


def revoke_granted_by(server: Server, grantor: str, group: str | None = None) -> Iterator[Statement]:
    """Yield revocations of the memberships that `grantor` granted, limited to `group` if set."""
    for name, role in sorted(server.roles.items()) if server.version >= GRANTED_BY_SINCE else ():
        for granted_group, grants in sorted(role.member_of.items()):
            if grantor in grants and group in (None, granted_group):
                yield plain(f"REVOKE {ident(granted_group)} FROM {ident(name)} GRANTED BY {ident(grantor)} CASCADE")
