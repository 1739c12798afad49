# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Elasticsearch drill's disk check."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import drill


@pytest.mark.parametrize(
    ("shards", "headroom", "fits"),
    [(1, [90, 90, 90], True), (1, [89, 500, 500], False), (3, [30, 30, 30], True), (3, [59, 59], False)],
)
def test_each_node_must_hold_its_share_of_an_index(shards: int, headroom: list[int], fits: bool) -> None:
    details = {"orders": {"shard_count": shards, "size_in_bytes": 90 * 2**20}}
    problem = drill.disk_problem(details, [size * 2**20 for size in headroom])
    assert problem == "" if fits else problem.startswith("index orders needs")
