# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""AOF and RDB persistence: backups during a save, restores, and switching between the formats."""

from __future__ import annotations

import json

import pytest

from molecule.redis.conftest import MEMBERS, Redis
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

BACKUP_COMMAND = (
    "place=$(mktemp -d) && /usr/local/lib/holdfast/redis/snapshot $place; status=$?; rm -r $place; exit $status"
)
RDB_ONLY = ("-e", json.dumps({"redis_settings": {"appendonly": "no"}}))


def start_slow_save(redis: Redis, host: str) -> None:
    """Start a background save that takes several seconds."""
    delay = 5_000_000 // int(redis.cli("dbsize", host))
    redis.cli(f"config set rdb-key-save-delay {delay}", host)
    redis.cli("bgsave", host)
    redis.cli("config set rdb-key-save-delay 0", host)


@pytest.mark.parametrize("killed", [False, True])
def test_backup_waits_for_running_save_and_tolerates_killed_save(redis: Redis, *, killed: bool) -> None:
    leader = redis.primary()
    redis.cli("set test:copied 1", leader)
    start_slow_save(redis, leader)
    if killed:
        redis.lab.run(leader, "kill -KILL $(ps -o pid= --ppid $(systemctl show -P MainPID redis-server))")
        eventually(lambda: redis.info(leader, "persistence")["rdb_last_bgsave_status"] == "err", 20, "the save fails")
    summary = json.loads(redis.lab.run(leader, BACKUP_COMMAND))
    assert summary["keys"] >= 1
    assert redis.info(leader, "persistence")["rdb_last_bgsave_status"] == "ok"


def test_failed_restore_preflight_stops_no_member(redis: Redis) -> None:
    assert_succeeded(redis.play("backup"))
    start_times = {host: redis.start_time(host) for host in MEMBERS}
    data_dir, mounted = "/var/lib/redis/holdfast", redis.replicas()
    for host in mounted:
        redis.lab.run(host, f"mount -t tmpfs none {data_dir}")
    try:
        result = redis.play("restore")
    finally:
        for host in mounted:
            redis.lab.run(host, f"umount {data_dir}")
    assert result.returncode == 2
    assert result.stdout.count(f"nothing was changed, because {data_dir} is a mount point") >= 2
    assert {host: redis.start_time(host) for host in MEMBERS} == start_times


@pytest.mark.full
def test_data_survives_persistence_format_changes(redis: Redis) -> None:
    assert_succeeded(redis.play("site", *RDB_ONLY))
    redis.cli("set test:form before", redis.primary())
    assert_succeeded(redis.play("backup", *RDB_ONLY))
    redis.cli("set test:form after", redis.primary())
    assert_succeeded(redis.play("restore", *RDB_ONLY))
    eventually(redis.is_converged, 120, "all replicas follow one primary", pause=0.5)
    assert redis.cli("get test:form", redis.primary()) == "before"
    assert_unchanged(redis.play("site", *RDB_ONLY))

    # All servers crash after the new setting is written, but before they apply it.
    for host in MEMBERS:
        redis.cli("save", host)
        redis.lab.run(host, "sed -i 's/^appendonly no/appendonly yes/' /etc/redis/holdfast-running.conf")
    for host in MEMBERS:
        redis.lab.run(host, "systemctl kill -s KILL redis-server")
    eventually(redis.is_converged, 120, "all replicas follow one primary", pause=0.5)
    assert redis.cli("get test:form", redis.primary()) == "before"
    assert_succeeded(redis.play("site"))
    assert_unchanged(redis.play("site"))
    assert_succeeded(redis.play("verify"))
