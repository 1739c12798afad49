# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The environment variables of an application. No I/O."""

from __future__ import annotations

from collections.abc import Mapping
from string import Template
from typing import Any

from .._site.problems import InvalidError, Problem, nearest

#: Set for each slot by its unit.
RESERVED = ("APP_VERSION", "HOST", "PATH", "PORT")


def complete(application: Mapping[str, Any], provided: Mapping[str, str]) -> dict[str, str]:
    """Add the declared variables to those that the site provides. Raises InvalidError."""
    file, environment = application["file"], dict(provided)
    for section in ("env", "env_templates"):
        for name, value in application[section].items():
            key = f"{section}.{name}"
            if name in RESERVED:
                raise InvalidError([Problem(file, key, None, "Holdfast sets this variable", "remove it")])
            try:
                environment[name] = str(value) if section == "env" else Template(str(value)).substitute(environment)
            except (KeyError, ValueError) as error:
                fix = f"write $$ for a dollar sign; {nearest(error.args[0], environment)}"
                raise InvalidError([Problem(file, key, None, "has an unknown placeholder", fix)]) from None
    return environment
