# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis drill, with intact and damaged backups."""

from __future__ import annotations

import pytest

from molecule.redis.conftest import Redis
from tests.drills import Drills


@pytest.fixture
def drills(redis: Redis) -> Drills:
    return Drills(redis.lab, "redis", "redis-server")


def test_drill_finds_the_keys_of_the_backup_and_changes_nothing(redis: Redis, drills: Drills) -> None:
    primary = redis.primary()
    redis.cli("""eval "for n = 1, 5000 do redis.call('hset', 'drilled:' .. n, 'n', n) end" 0""", primary)
    redis.cli("del drilled:after", primary)
    drills.back_up()
    redis.cli("set drilled:after 1", primary)
    assert drills.passes()["keys"] >= 5000
    assert redis.cli("exists drilled:after holdfast:drill", primary) == "1"
    assert redis.primary() == primary
    assert redis.is_converged()
    redis.cli("""eval "for n = 1, 5000 do redis.call('del', 'drilled:' .. n) end" 0""", primary)


def test_truncated_snapshot_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="truncate -s -12 dump.rdb"):
        assert "failed the drill: redis-check-rdb" in drills.fails()


def test_snapshot_that_lacks_keys_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(keys=10**7):
        assert f"keys, but the backup has {10**7}" in drills.fails()
