# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Range query results, reduced to a size that is suitable for export."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from typing import Any

#: In seconds: the default scrape interval, and the shortest range that `trim_range` returns.
STEP, MIN_RANGE = 15, 300


def grid(now: int, seconds: float, points: int) -> tuple[int, int, int]:
    """Return the start, step and count of evenly spaced timestamps that end now."""
    step = max(STEP, math.ceil(seconds / points))
    count = int(seconds / step) + 1
    return now - (count - 1) * step, step, count


def trim_range(matrix: Iterable[Mapping[str, Any]], now: int, seconds: float, step: int) -> float:
    """Shorten a range to start just before the first sample. matrix: a query result for the full range."""
    first = min((float(item["values"][0][0]) for item in matrix), default=now)
    return min(seconds, max(MIN_RANGE, now - first + step))


def align_series(matrix: Iterable[Mapping[str, Any]], start: int, step: int, count: int) -> list[dict[str, Any]]:
    """Align each series to `count` timestamps, with None for missing samples.

    matrix: the result of /api/v1/query_range. Values keep six significant digits, more than a chart displays.
    """
    aligned = []
    for item in matrix:
        values: list[float | None] = [None] * count
        for time, text in item["values"]:
            value = float(text)
            if value - value == 0:  # skip infinity and NaN, which JSON cannot represent
                values[round((time - start) / step)] = float(f"{value:.6g}")
        if any(value is not None for value in values):
            aligned.append({"labels": item["metric"], "values": values})
    return aligned


def top_series(series: list[dict[str, Any]], limit: int) -> list[dict[str, Any]]:
    """Return up to `limit` series with the highest peak values."""
    return sorted(series, key=lambda item: -max(value for value in item["values"] if value is not None))[:limit]
