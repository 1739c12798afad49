# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find Go and Mustache templates in variables. Ansible would evaluate them as Jinja."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from ansible.template import is_trusted_as_template
from jinja2 import Environment, TemplateSyntaxError

UNSAFE_HINT = "if it is a template for another application, put !unsafe before the value"

_JINJA = Environment(extensions=[f"jinja2.ext.{name}" for name in ("debug", "do", "i18n", "loopcontrols")])  # noqa: S701


def invalid_templates(value: Any, key: str) -> Iterator[str]:
    """Yield the keys of all strings in a value that Ansible would evaluate, and that are not valid Jinja."""
    if isinstance(value, dict):
        for name, one in value.items():
            yield from invalid_templates(one, f"{key}.{name}")
    elif isinstance(value, list):
        for number, one in enumerate(value):
            yield from invalid_templates(one, f"{key}[{number}]")
    elif isinstance(value, str) and re.search("{[{%#]", value) and is_trusted_as_template(value) and not _valid(value):
        yield key


@lru_cache(maxsize=4096)
def _valid(text: str) -> bool:
    if text.startswith("#jinja2:"):  # it has its own delimiters
        return True
    try:
        # Ansible leaves backslashes in string literals unchanged; Jinja would decode them.
        _JINJA.parse(re.sub(r"\\.", "__", text))
    except TemplateSyntaxError:
        return False
    return True
