# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How many shards the logs need, and how many a cluster allows."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._logs.shards import capacity, required_shards


def test_needed_shards_count_every_day_tier_and_replica():
    assert required_shards({"short": 7, "long": 30, "audit": 365, "traces": 7}, 1) == 842


@pytest.mark.parametrize(
    ("nodes", "zones", "limit"), [(1, 1, 1000), (3, 1, 3000), (3, 3, 2000), (4, 3, 2000), (1, 3, 1000)]
)
def test_shard_limit_assumes_the_loss_of_the_largest_zone(nodes, zones, limit):
    assert capacity(1000, nodes, zones) == limit
