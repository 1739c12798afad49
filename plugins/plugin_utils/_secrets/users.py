# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The accounts of the users that a site declares by name, each with a secret, in every phase of a rotation."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from .._services.catalogue import Service
from .._site.inputs import to_bool, words
from . import rotation
from .model import Secret, SecretsError

#: The keys that select a user's credentials. All other keys are attributes of its accounts.
LOGIN_KEYS = ("secret", "certificate", "own")


@dataclass(frozen=True)
class Users:
    """The users of a service. declared: their declarations by name. read: returns a secret by path."""

    service: Service
    declared: Mapping[str, Any]
    read: Callable[[str], Secret]

    def accounts(self) -> list[dict[str, Any]]:
        """Return the accounts that the service must have now. Raises SecretsError or InvalidValueError."""
        return [account for name, user in self.declared.items() for account in self._accounts(str(name), user)]

    def drained(self, controller: str, holders: Callable[[Collection[str]], list[str]]) -> Any:
        """Describe the connections that must close before this controller retires the old passwords.

        The descriptor's `accounts.drain` selects the form. holders: returns the addresses of the secrets' clients.
        """
        paths = {name: str(user["secret"]) for name, user in self.declared.items() if (user or {}).get("secret")}
        secrets = {name: self.read(paths[name]) for name in sorted(paths, key=str)}
        switched = {
            name: secret.journal.switched
            for name, secret in secrets.items()
            if secret.journal and rotation.is_at_phase(secret, "drained", controller)
        }
        if self.service.accounts.drain == "age":
            return {str(name): time for name, time in switched.items()}
        if self.service.accounts.drain == "host":
            since = min((datetime.fromisoformat(time).timestamp() for time in switched.values()), default=0.0)
            return {"hosts": holders({paths[name] for name in switched}), "since": since}
        old = [
            rotation.credential(str(name), secrets[name], "previous", own=is_own(self.declared[name]))
            for name in switched
            if rotation.alternates(secrets[name])
        ]
        return [account.user for account in old if account]

    def _accounts(self, name: str, user: Any) -> list[dict[str, Any]]:
        form = self.service.accounts
        where = f"{form.variable}.{name}"
        validate_user(where, user, self.service.inputs.get(form.variable))
        attributes = {key: value for key, value in user.items() if key not in LOGIN_KEYS}
        attributes |= {key: _value(f"{where}.{key}", user.get(key), default) for key, default in form.defaults.items()}
        if not user.get("secret"):
            return [{**attributes, "name": name}]
        path = str(user["secret"])
        secret = self.read(path)
        if form.alphabet and secret.policy is not None and secret.policy.alphabet != form.alphabet:
            raise SecretsError(f"{where}.secret: declare {path} with `alphabet: {form.alphabet}`")
        if form.rotation == "alternate":
            return accounts(where, self.service.title, attributes, path, secret, own=is_own(user))
        if rotation.alternates(secret):
            raise SecretsError(
                f"{where}.secret: {path} is 'alternate', but {self.service.title} supports two passwords: use 'dual'"
            )
        former = [] if secret.retired is None else [secret.retired]
        return [{**attributes, "name": name, form.passwords_key: secret.accepted(), "former": former}]


def is_own(user: Mapping[str, Any]) -> bool:
    """Return whether a declaration is that of a service's internal user; see `rotation.accounts`."""
    return to_bool(user.get("own", False))


def validate_user(where: str, user: Any, keys: Collection[str] | None) -> None:
    """Raise SecretsError if a declaration has no credentials or an unknown key. keys: None allows any key."""
    if not isinstance(user, Mapping) or not (user.get("secret") or to_bool(user.get("certificate", False))):
        raise SecretsError(f"{where}.secret: must name a secret as <owner>/<name>")
    if keys and (unknown := sorted(set(map(str, user)) - set(keys))):
        raise SecretsError(f"{where}.{unknown[0]}: is unknown; valid keys for a user are {', '.join(keys)}")


def _value(where: str, value: Any, default: Any) -> Any:
    value = default if value is None else value
    if isinstance(default, list):
        return words(value or [], where)
    return str(value or "") if isinstance(default, str) else value


def accounts(
    where: str, service: str, permissions: Mapping[str, Any], path: str, secret: Secret, *, own: bool = False
) -> list[dict[str, Any]]:
    """Return the user with its password, or both users of an alternating secret. Disabled users have no password.

    where: the user's variable and name. service: the display name. path: the secret's path. own: see
    `rotation.accounts`. Raises SecretsError for a secret that requires the service to accept two values at once.
    """
    if secret.policy is not None and secret.policy.rotation == "dual":
        raise SecretsError(
            f"{where}.secret: {path} is 'dual', but {service} allows only one password per user: use 'alternate'"
        )
    return [
        {**permissions, "name": account.user} | ({"password": account.password} if account.login else {})
        for account in rotation.accounts(where.partition(".")[2], secret, own=own)
    ]
