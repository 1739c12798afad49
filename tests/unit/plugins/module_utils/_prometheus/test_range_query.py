# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preparing range query results for export."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import range_query


def test_samples_are_aligned_to_the_grid_with_none_for_gaps() -> None:
    matrix = [
        {"metric": {"host": "a"}, "values": [[115, "1.23456789"], [145, "NaN"], [160, "3"]]},
        {"metric": {"host": "b"}, "values": [[100, "+Inf"]]},
    ]
    aligned = range_query.align_series(matrix, 100, 15, 5)
    assert aligned == [{"labels": {"host": "a"}, "values": [None, 1.23457, None, None, 3.0]}]


def test_series_with_the_highest_peaks_are_kept() -> None:
    samples: list[list[float | None]] = [[1, 2], [None, 9], [5, 0]]
    series = [{"labels": {}, "values": values} for values in samples]
    assert [item["values"] for item in range_query.top_series(series, 2)] == [[None, 9], [5, 0]]


@pytest.mark.parametrize(("ages", "seconds"), [([1200], 1260), ([30], 300), ([], 300), ([21600], 21600)])
def test_query_range_is_shortened_to_the_available_history(ages: list[int], seconds: int) -> None:
    matrix = [{"values": [[100_000 - age, "1"]]} for age in ages]
    assert range_query.trim_range(matrix, 100_000, 21600, 60) == seconds
    start, step, count = range_query.grid(100_000, seconds, 360)
    assert (start, start + (count - 1) * step) == (100_000 - seconds, 100_000)
