# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and build Alertmanager silences."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta, timezone
from typing import Any

_UNITS = {"m": "minutes", "h": "hours", "d": "days"}


def expiry_time(duration: str, now: datetime) -> datetime:
    """Return the expiry time for a duration such as 30m, 2h or 1d. Raises ValueError with the expected format."""
    match = re.fullmatch(r"([1-9][0-9]{0,4})([mhd])", duration)
    if match is None:
        raise ValueError(f"'{duration}' is not a valid duration; use a number followed by m, h or d, such as 2h")
    return now + timedelta(**{_UNITS[match[2]]: int(match[1])})


def matchers(labels: Mapping[str, Sequence[str]]) -> list[dict[str, Any]]:
    """Return the label matchers in API format. labels: the values of each label, any of which matches."""
    return [
        {
            "name": name,
            "value": "|".join(map(re.escape, values)) if len(values) > 1 else values[0],
            "isRegex": len(values) > 1,
            "isEqual": True,
        }
        for name, values in labels.items()
    ]


def find_matching(
    silences: Iterable[Mapping[str, Any]], labels: Mapping[str, Sequence[str]]
) -> list[Mapping[str, Any]]:
    """Return the unexpired silences with exactly these labels. silences: the result of /api/v2/silences."""
    expected = {(m["name"], m["value"], True, m["isRegex"]) for m in matchers(labels)}
    return [
        silence
        for silence in silences
        if silence["status"]["state"] != "expired"
        and {(m["name"], m["value"], m.get("isEqual", True), m["isRegex"]) for m in silence["matchers"]} == expected
    ]


def lasts_until(silence: Mapping[str, Any], until: datetime) -> bool:
    """Return whether a silence lasts until at least the specified time."""
    ends_at = re.sub(r"\.\d+", "", silence["endsAt"]).replace("Z", "+00:00")  # Python 3.9 cannot parse nanoseconds
    return datetime.fromisoformat(ends_at) >= until.replace(microsecond=0)


def build_silence(labels: Mapping[str, Sequence[str]], until: datetime, author: str, reason: str) -> dict[str, Any]:
    """Return the API request body for a silence that starts now."""
    return {
        "matchers": matchers(labels),
        "startsAt": datetime.now(timezone.utc).isoformat(),
        "endsAt": until.isoformat(),
        "createdBy": author,
        "comment": reason,
    }
