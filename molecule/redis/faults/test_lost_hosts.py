# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loss of all members: a deploy refuses to bootstrap a new cluster, and a restore recovers the previous one."""

from __future__ import annotations

from molecule.redis.conftest import MEMBERS, WIPE, Redis
from tests.runs import assert_succeeded, assert_unchanged


def test_lost_cluster_is_restored_on_empty_hosts(redis: Redis) -> None:
    leader = redis.primary()
    redis.cli("eval \"for i = 1, 1000 do redis.call('set', 'test:lost:' .. i, i) end\" 0", leader)
    redis.lab.run(leader, "systemctl start holdfast-backup-redis", timeout=300)
    for host in MEMBERS:
        redis.lab.run(host, WIPE)
    refused = redis.play("site")
    assert refused.returncode == 2
    assert "have backups of a previous redis cluster" in refused.stdout, refused.stdout[-3000:]
    assert "holdfast restore redis" in refused.stdout
    assert_succeeded(redis.play("restore"))
    # Not `dbsize`, which also counts the key that `make verify` writes with a one-minute TTL.
    assert redis.cli("eval \"return #redis.call('keys', 'test:lost:*')\" 0", redis.primary()) == "1000"
    assert_unchanged(redis.play("site"))
    assert_succeeded(redis.play("verify"))
