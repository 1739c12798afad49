# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdict on a new version."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._application import analysis

LIMITS = {"max_error_rate": 1, "max_latency": 500, "min_requests": 20}


@pytest.mark.parametrize(
    ("requests", "errors", "latency", "limit"),
    [
        (100, 1, 0.5, ""),
        (100, 2, 0.1, "max_error_rate"),
        (100, 0, 0.6, "max_latency"),
        (19, 0, 0.1, "min_requests"),
        (100, 0, None, "min_requests"),
    ],
)
def test_a_step_passes_only_with_data_within_the_limits(requests, errors, latency, limit) -> None:
    reason = analysis.verdict(LIMITS, requests, errors, latency)
    assert f"release.{limit}" in reason if limit else reason == ""


@pytest.mark.parametrize(
    ("requests", "errors", "fails"), [(0, 0, False), (4, 4, False), (10, 5, True), (600, 5, False)]
)
def test_a_step_ends_early_only_for_a_clear_failure(requests, errors, fails) -> None:
    assert bool(analysis.early_failure(LIMITS, requests, errors)) is fails
