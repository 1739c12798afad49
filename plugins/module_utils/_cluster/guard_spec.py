# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The argument spec of the `guard` option. It has no imports, because a host compiles every imported module."""

from __future__ import annotations

from typing import Any

_ACCESS: dict[str, Any] = {
    "ca": {"type": "path", "required": True},
    "certificate": {"type": "path", "required": True},
    "key": {"type": "path", "required": True, "no_log": False},
    "user": {"type": "str", "default": ""},
    "password": {"type": "str", "default": "", "no_log": True},
}
OPTION: dict[str, Any] = {
    "type": "dict",
    "options": {
        "kind": {"type": "str", "required": True},
        "hooks": {"type": "str", "default": ""},
        "name": {"type": "str", "required": True},
        "members": {"type": "dict", "required": True},
        "access": {"type": "dict", "required": True, "options": _ACCESS},
        "lock": {
            "type": "dict",
            "options": {
                **_ACCESS,
                "endpoints": {"type": "list", "elements": "str", "required": True},
                "prefix": {"type": "str", "required": True},
            },
        },
        "controller": {"type": "str", "default": ""},
        "lag": {"type": "int", "default": 16 * 1024 * 1024},
        "sentinels": {"type": "dict", "default": {}},
        "cluster": {"type": "str", "default": ""},
        "zones": {"type": "dict", "default": {}},
        "servers": {"type": "dict", "default": {}},
        "unseal_keys": {"type": "list", "elements": "str", "default": [], "no_log": True},
        "program": {"type": "list", "elements": "str", "default": []},
    },
}
