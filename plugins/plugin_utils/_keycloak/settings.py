# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""keycloak.conf, which is a Java properties file in which `$` starts an expression."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any


def text(value: Any) -> str:
    """Return a value as Keycloak spells it."""
    if isinstance(value, list):
        return ",".join(map(text, value))
    return str(value).lower() if isinstance(value, bool) else str(value)


def _escape(match: re.Match[str]) -> str:
    if match[0] == "$":
        return r"\\$"
    units = match[0].encode("utf-16-be").hex()
    return "".join(rf"\u{units[start : start + 4]}" for start in range(0, len(units), 4))


_SPECIAL = re.compile(r"[^!-~]|[$\\]")


def render(options: Mapping[str, Any]) -> str:
    """Return the file. Empty values are left out."""
    values = {name: text(value) for name, value in sorted(options.items())}
    return "".join(f"{name}={_SPECIAL.sub(_escape, value)}\n" for name, value in values.items() if value)
