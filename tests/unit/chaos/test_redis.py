# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check that a Redis cluster is in sync."""

from __future__ import annotations

import pytest

from tests.chaos.services.redis import find_sync_problem

ADDRESSES = {"a": "10.0.0.1", "b": "10.0.0.2"}
SENTINEL_MASTERS = {"a": "a", "b": "a"}
FACTS = {"a": {"role": "master"}, "b": {"role": "slave", "master_host": "10.0.0.1", "master_link_status": "up"}}


@pytest.mark.parametrize(
    ("sentinel_masters", "facts", "problem"),
    [
        (SENTINEL_MASTERS, FACTS, ""),
        (SENTINEL_MASTERS | {"b": ""}, FACTS, "the Sentinels of b are not responding"),
        (SENTINEL_MASTERS | {"b": "b"}, FACTS, "the Sentinels disagree: {'a': 'a', 'b': 'b'}"),
        (SENTINEL_MASTERS, FACTS | {"a": {}}, "a should be the primary but is not"),
        (SENTINEL_MASTERS, FACTS | {"b": FACTS["b"] | {"master_link_status": "down"}}, "b is not replicating from a"),
    ],
)
def test_sync_check_reports_sentinel_and_replication_problems(
    sentinel_masters: dict[str, str], facts: dict[str, dict[str, str]], problem: str
) -> None:
    assert find_sync_problem(sentinel_masters, facts, ADDRESSES) == problem
