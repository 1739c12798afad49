# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up PostgreSQL roles with the passwords from their secrets."""

from __future__ import annotations

DOCUMENTATION = r"""
name: postgresql_roles
short_description: PostgreSQL roles with their currently valid passwords
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Accepts roles in the format of M(holdfast.platform.postgresql_state). A role with the key C(secret) gets its
    password from the site's secrets backend. Other roles are returned unchanged.
  - An alternating secret expands to two users, C(<name>_a) and C(<name>_b). During a rotation both can log in,
    otherwise only the one that clients use; see P(holdfast.platform.credentials#lookup). The role itself cannot log in,
    and holds the memberships and grants. The users act as that role unless their C(role) setting names another, so
    neither user owns the objects that it creates.
  - With the key C(own), which is for internal service accounts, the users are C(<name>) and C(<name>_b), which is a
    member of C(<name>).
options:
  _terms:
    description: The mapping of roles.
    type: list
    elements: dict
    required: true
  drained:
    description:
      - Instead of the mapping, return the outgoing users of the rotations that this run owns and that are in phase
        V(drained).
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Reconcile the roles
  holdfast.platform.postgresql_state:
    roles: "{{ lookup('holdfast.platform.postgresql_roles', {'orders': {'secret': 'postgresql/orders'}}) }}"
"""

RETURN = r"""
_raw:
  description: One item, either the mapping of roles without C(secret) or the list of outgoing users.
  type: list
  elements: raw
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import to_bool

#: Keys that apply to the login users. All other keys apply to the role that they act as.
USER_KEYS = ("connection_limit", "settings", "valid_until")


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.postgresql_roles', roles)`."""

    def run(
        self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any
    ) -> list[dict[str, dict[str, Any]]] | list[list[str]]:
        """Return a list that holds the mapping, or the list of users."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 1 or not isinstance(terms[0], Mapping):
            raise AnsibleError("expected exactly one mapping of roles")
        with reader(variables or {}, self._templar, self._loader) as read:
            if self.get_option("drained"):
                return [_outgoing_users(terms[0], read)]
            return [_expand_roles(terms[0], read)]


def _outgoing_users(users: Mapping[str, Any], read: Callable[[str], Secret]) -> list[str]:
    secrets = {
        str(name): read(str(definition["secret"]))
        for name, definition in users.items()
        if (definition or {}).get("secret")
    }
    draining = {name: one for name, one in secrets.items() if rotation.is_at_phase(one, "drained", controller.name())}
    old = [
        rotation.credential(name, secret, "previous", own=_is_internal(users, name))
        for name, secret in sorted(draining.items())
        if rotation.alternates(secret)
    ]
    return [account.user for account in old if account]


def _is_internal(users: Mapping[str, Any], name: str) -> bool:
    return to_bool((users.get(name) or {}).get("own", False))


def _expand_roles(users: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, dict[str, Any]]:
    roles: dict[str, dict[str, Any]] = {}
    for name, definition in users.items():
        entry = dict(definition or {})
        path, own = entry.pop("secret", None), to_bool(entry.pop("own", False))
        if path is None:
            roles[str(name)] = entry
            continue
        if "password" in entry:
            raise SecretsError(f"{name}: has both a password and the secret {path}; specify only one of them")
        secret = read(str(path))
        if not rotation.alternates(secret):
            roles[str(name)] = entry | {"password": secret.current}
            continue
        if own:
            for account in rotation.accounts(str(name), secret, own=True):
                member = {} if account.user == str(name) else {"member_of": [str(name)]}
                roles[account.user] = entry | member | _login(account)
            continue
        user_options = {key: entry.pop(key) for key in USER_KEYS if key in entry}
        roles[str(name)] = entry | {"login": False}
        for account in rotation.accounts(str(name), secret):
            membership = {
                "member_of": [str(name)],
                "settings": {"role": str(name), **(user_options.get("settings") or {})},
            }
            roles[account.user] = user_options | membership | _login(account)
    return roles


def _login(account: rotation.Account) -> dict[str, Any]:
    return ({} if account.password is None else {"password": account.password}) | {"login": account.login}
