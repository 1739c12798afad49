# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find names that an Alertmanager configuration uses but does not define.

amtool accepts an undefined template, which then makes every notification fail. It does report undefined receivers and
time intervals, but its output is masked because the configuration contains secrets.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from .._site.problems import Problem, nearest

_DEFINED = re.compile(r"""{{-?\s*(?:define|block)\s+["`]([^"`]+)["`]""")
_USED = re.compile(r"""{{-?\s*template\s+["`]([^"`]+)["`]""")
#: Alertmanager's built-in templates, such as __subject and slack.default.title.
_BUILT_IN = re.compile(r"__|\w+\.default\.")


def routes(route_list: Any, key: str, receivers: Collection[str], intervals: Collection[str]) -> Iterator[Problem]:
    """Check the receivers and time intervals of routes, recursively. Malformed routes are left to amtool."""
    for number, route in enumerate(route_list if isinstance(route_list, list) else ()):
        if not isinstance(route, Mapping):
            continue
        route_key = f"{key}[{number}]"
        yield from undefined(route.get("receiver"), f"{route_key}.receiver", receivers, "alertmanager_receivers")
        for part in ("active_time_intervals", "mute_time_intervals"):
            for name in route[part] if isinstance(route.get(part), list) else ():
                yield from undefined(name, f"{route_key}.{part}", intervals, "alertmanager_time_intervals")
        yield from routes(route.get("routes"), f"{route_key}.routes", receivers, intervals)


def undefined(name: Any, key: str, known: Collection[str], variable: str) -> Iterator[Problem]:
    """Report a name that is set but not defined in `variable`."""
    if name and str(name) not in known:
        yield Problem("inventory", key, name, f"not defined in {variable}", nearest(name, known))


def templates(receivers: Any, texts: Collection[str]) -> Iterator[Problem]:
    """Check the templates that receivers call. texts: the content of all template files."""
    strings = dict(_strings(receivers, "alertmanager_receivers"))
    defined = {name for text in (*texts, *strings.values()) for name in _DEFINED.findall(text)}
    for key, text in strings.items():
        for name in _USED.findall(text):
            if not _BUILT_IN.match(name):
                yield from undefined(name, key, defined, "alertmanager_template_files")


def _strings(value: Any, key: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, str):
        yield key, value
    elif isinstance(value, Mapping):
        for name, item in value.items():
            yield from _strings(item, f"{key}.{name}")
    elif isinstance(value, list):
        for number, item in enumerate(value):
            yield from _strings(item, f"{key}[{number}]")
