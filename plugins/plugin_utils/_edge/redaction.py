# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mark the credentials in Kong's entities, so that they are redacted in diffs and error messages."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

#: The secret fields of each kind of entity.
SECRET_FIELDS = {
    "keyauth_credentials": ("key",),
    "basicauth_credentials": ("password",),
    "hmacauth_credentials": ("secret",),
    "jwt_secrets": ("secret",),
    "oauth2_credentials": ("client_secret",),
    "certificates": ("key", "key_alt"),
}
#: Names of plugin settings that may hold a credential, and plain words, which are safe to show in other settings.
_SENSITIVE_KEY, _PLAIN_WORD = re.compile("auth|cred|key|pass|secret|token"), re.compile("[a-z_-]+")


class Hidden(str):
    """A string that is redacted in all output."""

    __slots__ = ()


def mark_settings(value: Any, key: str = "") -> Any:
    """Return a plugin's settings with all strings marked as secret, except plain words such as `local`."""
    if isinstance(value, Mapping):
        return {name: mark_settings(item, str(name)) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [mark_settings(item, key) for item in value]
    if not isinstance(value, str) or (_PLAIN_WORD.fullmatch(value) and not _SENSITIVE_KEY.search(key)):
        return value
    return Hidden(value)


def mark_fields(kind: str, entity: Mapping[str, Any]) -> dict[str, Any]:
    """Return an entity with its secret fields marked."""
    secret = SECRET_FIELDS.get(kind, ())
    return {key: Hidden(value) if key in secret and value is not None else value for key, value in entity.items()}
