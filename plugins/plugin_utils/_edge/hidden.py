# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Marks the credentials in Kong's entities, so that diffs and error messages leave them out."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

#: The secret fields of each kind of entity.
SECRETS = {
    "keyauth_credentials": ("key",),
    "basicauth_credentials": ("password",),
    "hmacauth_credentials": ("secret",),
    "jwt_secrets": ("secret",),
    "oauth2_credentials": ("client_secret",),
    "certificates": ("key", "key_alt"),
}
#: What a plugin's setting may be called that holds a credential, and what none looks like elsewhere.
_SECRETIVE, _WORD = re.compile("auth|cred|key|pass|secret|token"), re.compile("[a-z_-]+")


class Hidden(str):
    """A text that nobody is shown."""

    __slots__ = ()


def settings(value: Any, key: str = "") -> Any:
    """Return a plugin's settings with all strings hidden, except for words such as `local`."""
    if isinstance(value, Mapping):
        return {name: settings(one, str(name)) for name, one in value.items()}
    if isinstance(value, (list, tuple)):
        return [settings(one, key) for one in value]
    if not isinstance(value, str) or (_WORD.fullmatch(value) and not _SECRETIVE.search(key)):
        return value
    return Hidden(value)


def fields(kind: str, entity: Mapping[str, Any]) -> dict[str, Any]:
    """Return an entity with its secret fields hidden."""
    secret = SECRETS.get(kind, ())
    return {key: Hidden(value) if key in secret and value is not None else value for key, value in entity.items()}
