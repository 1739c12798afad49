# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ACL users of Redis and Sentinel: their permissions, the ACL file, and the changes that a running server needs.

The server stores passwords as SHA-256 hashes. Its notation for permissions differs between versions, so the declared
permissions are applied to a disabled scratch user without a password, which is then compared with the real user.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._host.run import Failed
from .client import Argument, Client, Error, parse_pairs

SCRATCH = "holdfast-scratch"
#: Always disabled, so every client must send a user name.
DEFAULT = "default"


@dataclass(frozen=True)
class User:
    """An ACL user: its accepted passwords, command rules (`+@read`, `-keys`), key patterns and channel patterns."""

    name: str
    passwords: Sequence[str] = field(default=(), repr=False)
    commands: Sequence[str] = ()
    keys: Sequence[str] = ()
    channels: Sequence[str] = ()

    @property
    def permissions(self) -> list[str]:
        """The ACL SETUSER rules, without passwords."""
        patterns = [_pattern(key) for key in self.keys]
        return [*patterns, *(f"&{channel}" for channel in self.channels), *self.commands]

    @property
    def digests(self) -> list[str]:
        """The password hashes, as the server stores them."""
        return sorted({hashlib.sha256(password.encode()).hexdigest() for password in self.passwords})

    @property
    def rules(self) -> list[str]:
        """The complete rule list, starting with a reset."""
        return [
            "reset",
            "on" if self.passwords else "off",
            *(f"#{digest}" for digest in self.digests),
            *self.permissions,
        ]


def _pattern(key: str) -> str:
    """Return the ACL rule for a key pattern. `%R~x` and `%W~x` are valid rules and stay unchanged."""
    return key if key.startswith(("~", "%")) else f"~{key}"


def from_params(declared: Sequence[Mapping[str, Any]], *, sentinel: bool = False) -> list[User]:
    """Build the users for the servers or the Sentinels from module parameters, plus the default user.

    A user without Sentinel permissions is not created on the Sentinels.
    """
    if sentinel:
        users = [
            User(user["name"], tuple(user["passwords"]), tuple(user["discovery"]), (), ("*",))
            for user in declared
            if user["discovery"]
        ]
    else:
        parts = ("passwords", "commands", "keys", "channels")
        users = [User(user["name"], *(tuple(user[part]) for part in parts)) for user in declared if user["commands"]]
    return [User(DEFAULT), *users]


def render_acl_file(users: Sequence[User]) -> str:
    """Render an ACL file."""
    return "".join(f"user {user.name} {' '.join(user.rules)}\n" for user in users)


@dataclass(frozen=True)
class Plan:
    """The commands to run, and descriptions of them that contain no secrets. acl: whether they change users."""

    commands: Sequence[Sequence[Argument]] = field(default=(), repr=False)
    descriptions: Sequence[str] = ()
    acl: bool = False

    def apply(self, client: Client) -> None:
        """Send the commands, and save the ACL file if users change. Raises Failed with the errors of rejected ones."""
        if not self.commands:
            return
        replies = client.pipeline([*self.commands, ("ACL", "SAVE")] if self.acl else self.commands)
        if errors := [reply.text for reply in replies if isinstance(reply, Error)]:
            problem = "could not update its users" if self.acl else "rejected the configuration"
            raise Failed(f"redis {client.server} {problem}: {'; '.join(errors)}")


def plan(users: Sequence[User], live: Mapping[str, tuple[Any, Any]], names: Sequence[str]) -> Plan:
    """Plan the ACL changes for a running server.

    live: for each user, the ACL GETUSER replies for that user (None if it does not exist) and for the scratch user with
    the declared permissions. names: all users on the server.
    """
    commands: list[Sequence[Argument]] = []
    descriptions: list[str] = []
    for user in users:
        reason = _difference(user, *live[user.name])
        if reason:
            commands.append(("ACL", "SETUSER", user.name, *user.rules))
            descriptions.append(f"user {user.name}: {reason}")
    declared = {user.name for user in users}
    undeclared = sorted(set(names) - declared - {SCRATCH})
    if undeclared:
        commands.append(("ACL", "DELUSER", *undeclared))
        descriptions.extend(f"user {name}: not declared" for name in undeclared)
    return Plan(commands, descriptions, acl=True)


def _difference(user: User, live: Any, scratch: Any) -> str:
    if live is None:
        return "is new"
    actual, desired = parse_pairs(live), parse_pairs(scratch)
    if sorted(actual["passwords"]) != user.digests:
        return f"{len(user.digests)} passwords replace the current {len(actual['passwords'])}"
    if ("on" in actual["flags"]) != bool(user.passwords) or "nopass" in actual["flags"]:
        return "has the wrong on, off or nopass flag"
    permissions = ("commands", "keys", "channels", "selectors")
    return "permissions differ" if any(actual.get(part) != desired.get(part) for part in permissions) else ""


def diff_users(client: Client, users: Sequence[User]) -> Plan:
    """Query a running server and plan its ACL changes. Raises Failed, including when it rejects a rule."""
    commands: list[Sequence[Argument]] = []
    for user in users:
        commands += [
            ("ACL", "SETUSER", SCRATCH, "reset", *user.permissions),
            ("ACL", "GETUSER", SCRATCH),
            ("ACL", "GETUSER", user.name),
        ]
    commands += [("ACL", "DELUSER", SCRATCH), ("ACL", "USERS")]
    replies = client.pipeline(commands)
    for index, user in enumerate(users):
        if isinstance(replies[3 * index], Error):
            raise Failed(f"user {user.name}: {client.server} rejected its permissions: {replies[3 * index].text}")
    client.checked(commands, replies)
    live = {user.name: (replies[3 * i + 2], replies[3 * i + 1]) for i, user in enumerate(users)}
    return plan(users, live, replies[-1])
