# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster's role in a pair of sites. It is stored as ACLs, so the brokers enforce it and the other site can read it.

Each promotion starts a generation. All functions may raise Failed.
"""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from .._host.run import Failed
from .._host.wait import until
from . import acls
from .client import Client
from .users import to_acl

#: No client can write a record or join a group. Superusers, such as MirrorMaker, are exempt.
FENCE = frozenset(
    {to_acl("*", "deny", "write", "topic", "literal", "*"), to_acl("*", "deny", "read", "group", "literal", "*")}
)
#: Has ACLs on groups such as `3-standby`. No user can have this name.
MARKER = "holdfast:role"
ACTIVE, STANDBY, FENCED, UNSET = "active", "standby", "fenced", "unset"


@dataclass(frozen=True)
class Role:
    """A cluster is fenced if it was the active one and no longer takes writes."""

    name: str = UNSET
    generation: int = 0


def is_own(acl: acls.Acl) -> bool:
    """Return whether an ACL is part of the role."""
    return acl in FENCE or acl.principal == f"User:{MARKER}"


def read(client: Client, member: str = "") -> Role:
    """Return the role, as one broker sees it."""
    markers = (acl.resource.split("-") for acl in acls.read(client, f"User:{MARKER}", member))
    generation, name = max(((int(number), name) for number, name in markers), default=(0, UNSET))
    return Role(FENCED if name != STANDBY and acls.read(client, "User:*", member) >= FENCE else name, generation)


def _read_all(client: Client) -> dict[str, Role]:
    def attempt(member: str) -> Role | None:
        try:
            return read(client, member)
        except Failed:
            return None

    brokers = [name for name, server in client.servers.items() if server.broker]
    with ThreadPoolExecutor() as pool:
        return {name: role for name, role in zip(brokers, pool.map(attempt, brokers)) if role}


def find(client: Client) -> Role | None:
    """Return the role, and point the client at a broker that has it. None if no broker responds."""
    roles = _read_all(client)
    client.broker = max(roles, key=lambda name: roles[name].generation, default="")
    return roles.get(client.broker)


def write(client: Client, role: Role) -> None:
    """Change the role, and wait until all brokers that respond enforce it."""
    stored = ACTIVE if role.name == FENCED else role.name
    marker = to_acl(MARKER, "allow", "describe", "group", "literal", f"{role.generation}-{stored}")
    acls.create(client, [marker] if role.name == ACTIVE else [*FENCE, marker])
    if role.name == ACTIVE:
        acls.delete(client, FENCE)

    def behind() -> list[str]:
        roles = _read_all(client)
        return [name for name, one in roles.items() if one != role] if roles else ["any broker"]

    if late := until(behind, 30, 0.5):
        raise Failed(f"the role {role.name} has not reached {', '.join(late)}")


def yield_to(client: Client, own: Role, peer: Role | None) -> Role:
    """Fence an active cluster if the other one was promoted after it, and return its role."""
    if own.name == ACTIVE and peer and peer.generation > own.generation:
        write(client, own := Role(FENCED, own.generation))
    return own
