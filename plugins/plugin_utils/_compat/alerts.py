# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make matchers that select a deprecated alert name select its successor too.

Matchers are extended, not replaced, because a site may have its own alert with one of the deprecated names.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .deprecated_names import ALERTS

#: An Alertmanager or PromQL matcher, but no URL parameter. In YAML or JSON text, quotes may be escaped or doubled.
_MATCHER = re.compile(
    r"""(?P<label>(?<![?&])\balertname"?\s*)(?P<operator>=~|!~|!=|=)(?P<space>\s*)"""
    r"""(?:(?P<quote>\\?"|''?|`)(?P<quoted>[^\n]*?)(?P=quote)|(?P<bare>[^\s,}"']+))"""
)
#: A comparison in a Go template. `eq` accepts any number of alternatives.
_COMPARISON = re.compile(r'(\beq\s+[\w.$]*\.alertname\s+)"(\w+)"')
#: Alertmanager's older form of matchers: mappings of labels to values, or to regular expressions with `_re`.
_MATCH_KEYS = ("match", "source_match", "target_match")


def successors(value: str, *, regex: bool = False) -> list[str]:
    """Return the current names of the deprecated alerts that a value selects, unless it selects them already."""
    try:
        pattern = re.compile(value if regex else re.escape(value))
    except re.error:  # RE2 syntax that Python lacks
        return []
    return [new for old, new in ALERTS.items() if pattern.fullmatch(old) and not pattern.fullmatch(new)]


def extend(data: Any) -> Any:
    """Return a string, or nested lists and mappings, with every `alertname` matcher extended."""
    if isinstance(data, str):
        return _COMPARISON.sub(_extend_comparison, _MATCHER.sub(_extend_matcher, data))
    if isinstance(data, list):
        return [extend(item) for item in data]
    if isinstance(data, Mapping):
        return _extend_match_keys({key: extend(value) for key, value in data.items()})
    return data


def _extend_matcher(match: re.Match[str]) -> str:
    quote, value = match["quote"] or "", match["quoted"] or match["bare"] or ""
    names = successors(value, regex="~" in match["operator"])
    if not names:
        return match[0]
    return f"{match['label']}{match['operator'][0]}~{match['space']}{quote}{'|'.join([value, *names])}{quote}"


def _extend_comparison(match: re.Match[str]) -> str:
    return match[1] + " ".join(f'"{name}"' for name in [match[2], *successors(match[2])])


def _extend_match_keys(rule: dict[str, Any]) -> dict[str, Any]:
    for exact in _MATCH_KEYS:
        regex = f"{exact}_re"
        for key in (regex, exact):
            labels = rule.get(key)
            value = labels.get("alertname") if isinstance(labels, dict) else None
            if isinstance(value, str) and (names := successors(value, regex=key == regex)):
                del rule[key]["alertname"]
                rule[regex] = {**(rule.get(regex) or {}), "alertname": "|".join([value, *names])}
    return rule
