# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PostgreSQL roles with the passwords from their secrets, in the format of the `postgresql_state` module.

The two users of an alternating secret act as the declared role, so that neither owns the objects that it creates.
"""

from __future__ import annotations

from typing import Any

from .._secrets import rotation
from .._secrets.model import SecretsError
from .._secrets.users import Users
from .._site.inputs import to_bool

#: Keys that apply to the login users. All other keys apply to the role that they act as.
USER_KEYS = ("connection_limit", "settings", "valid_until")


def accounts(users: Users) -> dict[str, dict[str, Any]]:
    """Return the roles by name. A role without `secret` is returned unchanged. Raises SecretsError."""
    roles: dict[str, dict[str, Any]] = {}
    for name, definition in users.declared.items():
        entry = dict(definition or {})
        path, own = entry.pop("secret", None), to_bool(entry.pop("own", False))
        if path is None:
            roles[str(name)] = entry
            continue
        if "password" in entry:
            raise SecretsError(f"{name}: has both a password and the secret {path}; specify only one of them")
        secret = users.read(str(path))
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
