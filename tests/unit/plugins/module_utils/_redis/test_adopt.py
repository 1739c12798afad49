# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reasons to refuse adopting the data of an existing Redis server."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._redis import adopt

FACTS = {"role": "master", "cluster_enabled": "0", "used_memory": str(300 * 2**20)}


@pytest.mark.parametrize(("text", "size"), [("0", 0), ("100", 100), ("512mb", 512 * 2**20), ("1G", 10**9), ("", 0)])
def test_sizes_are_read_as_redis_reads_them(text: str, size: int) -> None:
    assert adopt.parse_size(text) == size


@pytest.mark.parametrize(
    ("facts", "memory", "reason"),
    [
        ({}, 0, ""),
        ({}, 512 * 2**20, ""),
        (
            {},
            256 * 2**20,
            "300 MiB of data, and the new server would evict everything above 256 MiB: raise redis_maxmemory",
        ),
        ({"role": "slave", "master_host": "10.0.0.7"}, 0, "it is a replica of 10.0.0.7"),
        ({"cluster_enabled": "1"}, 0, "a Redis Cluster node"),
    ],
)
def test_adoption_is_refused_when_the_data_would_be_incomplete(facts: dict[str, str], memory: int, reason: str) -> None:
    reasons = adopt.adoption_problems({**FACTS, **facts}, memory)
    assert len(reasons) == bool(reason)
    assert reason in "".join(reasons)


def test_snapshot_is_stale_when_missing_or_older_than_the_aof(tmp_path: Path) -> None:
    server = adopt.Server({"dir": str(tmp_path), "requirepass": "secret"})
    assert "secret" not in repr(server)
    assert adopt.is_snapshot_stale(server)
    server.snapshot.touch()
    assert not adopt.is_snapshot_stale(server)
    (tmp_path / "appendonlydir").mkdir()
    appended = tmp_path / "appendonlydir/appendonly.aof.1.incr.aof"
    appended.touch()
    os.utime(server.snapshot, (1, 1))
    assert adopt.is_snapshot_stale(server)
