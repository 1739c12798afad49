# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users that a site declares by name, each with a secret, for services that allow one password per user."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret, SecretsError


def validate_user(where: str, declaration: Any, keys: Collection[str]) -> Mapping[str, Any]:
    """Return a user declaration if it names a secret and has only valid keys. where: its location, for messages.

    Raises SecretsError.
    """
    if not isinstance(declaration, Mapping) or not declaration.get("secret"):
        raise SecretsError(f"{where}.secret: must name a secret as <owner>/<name>")
    if unknown := sorted(set(map(str, declaration)) - set(keys)):
        raise SecretsError(f"{where}.{unknown[0]}: is unknown; valid keys for a user are {', '.join(keys)}")
    return declaration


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
