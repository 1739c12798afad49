# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The course of expressions over time, small enough to be carried away."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Any

#: Seconds: the default scrape interval, and the shortest range that `since` leaves.
STEP, SHORTEST = 15, 300


def grid(now: int, seconds: float, points: int) -> tuple[int, int, int]:
    """Return start, step and count of evenly spaced times that end now."""
    step = max(STEP, math.ceil(seconds / points))
    count = int(seconds / step) + 1
    return now - (count - 1) * step, step, count


def since(matrix: Iterable[Mapping[str, Any]], now: int, seconds: float, step: int) -> float:
    """Shorten a range so that it begins just before the first sample. matrix: a query's result over the whole range."""
    first = min((float(one["values"][0][0]) for one in matrix), default=now)
    return min(seconds, max(SHORTEST, now - first + step))


def course(matrix: Iterable[Mapping[str, Any]], start: int, step: int, count: int) -> list[dict[str, Any]]:
    """Give each series a value for each of `count` times, None where it had none.

    matrix: the result of /api/v1/query_range. Values have six digits, which is more than a chart shows.
    """
    found = []
    for one in matrix:
        values: list[float | None] = [None] * count
        for time, text in one["values"]:
            value = float(text)
            if value - value == 0:  # neither infinite nor no number: JSON has no word for these
                values[round((time - start) / step)] = float(f"{value:.6g}")
        if any(value is not None for value in values):
            found.append({"labels": one["metric"], "values": values})
    return found


def highest(series: list[dict[str, Any]], limit: int) -> list[dict[str, Any]]:
    """Return the series that came highest, at most `limit` of them."""
    return sorted(series, key=lambda one: -max(value for value in one["values"] if value is not None))[:limit]
