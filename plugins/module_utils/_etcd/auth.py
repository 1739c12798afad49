# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read, plan and apply the users and permissions of an etcd cluster.

A user has one role of the same name, with read and write permission on key prefixes. Administrators have etcd's
built-in role `root`. A user declared without a password must not log in, and is deleted. The exception is `root`,
which etcd requires: it gets a random, unknown password. Undeclared users and roles are left unchanged.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from .._host.run import Failed
from .client import INVALID_ARGUMENT, Client, OutcomeUnknown, Refused, decode_field, encode_field

#: etcd's built-in superuser and its role.
ROOT = "root"


@dataclass(frozen=True)
class User:
    """A declared user: its password (None if it must not log in) and the key prefixes that it can read and write.

    role: the user's own name, or ROOT. former: an old password that may still be set and must be replaced.
    """

    name: str
    password: str | None = field(repr=False)
    prefixes: tuple[str, ...] = ()
    role: str = ""
    former: str | None = field(default=None, repr=False)


@dataclass(frozen=True)
class Actual:
    """The current authentication state of the cluster.

    users: the roles of each user. roles: the permissions of each role as (key, range end, type), where type is
    READWRITE, READ or WRITE. matching: declared users whose declared password works. leaking: declared users whose
    former password still works.
    """

    enabled: bool = False
    users: Mapping[str, frozenset[str]] = field(default_factory=dict)
    roles: Mapping[str, frozenset[tuple[str, str, str]]] = field(default_factory=dict)
    matching: frozenset[str] = frozenset()
    leaking: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Step:
    """One request: its path, body and description. The body may contain a password; the description never does."""

    path: str
    body: Mapping[str, object] = field(repr=False)
    description: str = ""


def range_end(prefix: str) -> str:
    """Return the range end for a prefix: the prefix with its last character incremented (etcd's GetPrefixRangeEnd).

    Raises Failed for an empty prefix, which would match every key.
    """
    if not prefix:
        raise Failed("users: an empty prefix matches every key; use a prefix such as /service/")
    return prefix[:-1] + chr(ord(prefix[-1]) + 1)


def plan(
    actual: Actual, users: Sequence[User], draw: Callable[[], str] = lambda: secrets.token_urlsafe(32)
) -> list[Step]:
    """Return the requests that reconcile the cluster with the declared users.

    The order never locks anyone out: administrators come first, and authentication is enabled last, once all users can
    log in. draw: generates a random password that is never disclosed.
    """
    steps: list[Step] = []
    for user in users:
        password = user.password
        if password is None and user.name != ROOT:
            if user.name in actual.users:
                steps.append(Step("auth/user/delete", {"name": user.name}, f"delete user {user.name}"))
            continue
        secret = {"name": user.name, "password": password or draw()}
        if user.name not in actual.users:
            steps.append(Step("auth/user/add", secret, f"add user {user.name}"))
        elif user.name in actual.leaking or (password and user.name not in actual.matching):
            steps.append(Step("auth/user/changepw", secret, f"set the password of {user.name}"))
        steps.extend(_permission_steps(actual, user))
    if not actual.enabled:
        steps.append(Step("auth/enable", {}, "enable authentication"))
    return steps


def _permission_steps(actual: Actual, user: User) -> Iterator[Step]:
    """Yield the requests that grant a user its role, and the role its permissions."""
    role = user.role or user.name
    if role not in actual.roles and (role != ROOT or user.name == ROOT):
        yield Step("auth/role/add", {"name": role}, f"add role {role}")
    if role != ROOT:
        current = actual.roles.get(role, frozenset())
        desired = {(prefix, range_end(prefix), "READWRITE") for prefix in user.prefixes}
        for key, end, kind in sorted(desired - current):  # replaces a weaker permission on the same range
            permission = {"permType": kind, "key": encode_field(key), "range_end": encode_field(end)}
            yield Step("auth/role/grant", {"name": role, "perm": permission}, f"grant {role} {key}*")
        for key, end in sorted({item[:2] for item in current} - {item[:2] for item in desired}):
            body = {"role": role, "key": encode_field(key), "range_end": encode_field(end)}
            yield Step("auth/role/revoke", body, f"revoke {role} {key}*")
    granted = actual.users.get(user.name, frozenset())
    if role not in granted:
        description = "its role" if role == user.name else f"the role {role}"
        yield Step("auth/user/grant", {"user": user.name, "role": role}, f"grant {user.name} {description}")
    for other in sorted(granted - {role}):
        yield Step("auth/user/revoke", {"name": user.name, "role": other}, f"revoke the role {other} from {user.name}")


def apply_steps(client: Client, steps: Sequence[Step], replan: Callable[[], Sequence[Step]], *, more: int = 2) -> None:
    """Send the requests. If a response is lost, plan the remaining steps again and retry, up to `more` times."""
    try:
        for step in steps:
            client.post(step.path, step.body)
    except OutcomeUnknown:
        if not more:
            raise
        apply_steps(client, replan(), replan, more=more - 1)


def login_works(client: Client, name: str, password: str) -> bool:
    """Return whether a user can log in to the client's cluster with a password. Authentication must be enabled."""
    anonymous = Client(client.endpoints, **client.files, timeout=client.timeout)
    try:
        anonymous.post("auth/authenticate", {"name": name, "password": password})
    except Refused as refusal:
        if refusal.code == INVALID_ARGUMENT:  # "authentication failed, invalid user ID or password"
            return False
        raise
    return True


def read(client: Client, users: Sequence[User]) -> Actual:
    """Read the input for `plan`. While authentication is disabled, passwords cannot be tested, so all are set again."""
    enabled = bool(client.post("auth/status").get("enabled", False))
    names = client.post("auth/user/list").get("users", [])
    roles = client.post("auth/role/list").get("roles", [])
    declared = {name for user in users for name in (user.name, user.role)}
    granted = {
        name: frozenset(client.post("auth/user/get", {"name": name}).get("roles", []))
        for name in names
        if name in declared
    }
    permitted = {}
    for role in roles:
        if role in declared:
            permissions = client.post("auth/role/get", {"role": role}).get("perm", [])
            permitted[role] = frozenset(
                (
                    decode_field(entry.get("key", "")),
                    decode_field(entry.get("range_end", "")),
                    entry.get("permType", "READ"),
                )
                for entry in permissions
            )
    existing = [user for user in users if enabled and user.name in granted]

    def accepts(user: User, password: str | None) -> bool:
        return password is not None and login_works(client, user.name, password)

    return Actual(
        enabled,
        granted,
        permitted,
        matching=frozenset(user.name for user in existing if accepts(user, user.password)),
        leaking=frozenset(user.name for user in existing if user.password is None and accepts(user, user.former)),
    )
