# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fault tests for primary failure, configuration changes and invalid configuration."""

from __future__ import annotations

import json
import shlex

import pytest

from molecule.redis.conftest import CLI, MEMBERS, Redis
from tests.runs import ROLLED_BACK, assert_succeeded, assert_unchanged
from tests.waiting import eventually


@pytest.mark.contract
def test_killed_primary_fails_over_and_deploy_keeps_new_primary(redis: Redis) -> None:
    """Earlier writes survive. The next run changes nothing, so it does not undo the failover."""
    before = redis.primary()
    eventually(redis.is_converged, 120, "all replicas follow one primary", pause=0.5)
    redis.cli("set test:failover kept", before)
    redis.cli("wait 2 5000", before)
    redis.lab.run(before, "systemctl mask --runtime -q redis-server; systemctl kill -s KILL redis-server")
    other = next(name for name in MEMBERS if name != before)
    eventually(lambda: redis.primary(other) != before, 120, "a replica is promoted", pause=0.5)
    after = redis.primary(other)
    assert redis.cli("get test:failover", after) == "kept"
    redis.lab.run(before, "systemctl unmask --runtime -q redis-server; systemctl start redis-server")
    eventually(redis.is_converged, 120, "the old primary rejoins as a replica", pause=0.5)
    assert_unchanged(redis.play("site"))
    assert redis.primary() == after
    assert_succeeded(redis.play("verify"))


@pytest.mark.full
def test_settings_apply_at_runtime_or_by_rolling_restart(redis: Redis) -> None:
    """A write that was acknowledged before the switchover survives."""
    start_times = {host: redis.start_time(host) for host in MEMBERS}
    leader = redis.primary()
    small = {"redis_maxmemory": "128mb", "redis_down_after": 6000}
    assert_succeeded(redis.play("site", "-e", json.dumps(small)))
    assert {redis.cli("config get maxmemory", host).split()[1] for host in MEMBERS} == {str(128 << 20)}
    assert all("6000" in redis.sentinel("master lab", host).split() for host in MEMBERS)
    assert {host: redis.start_time(host) for host in MEMBERS} == start_times
    assert redis.primary() == leader

    redis.cli("set test:restart kept", leader)
    result = assert_succeeded(redis.play("site", "-e", json.dumps({"redis_settings": {"databases": 8}})))
    assert {redis.cli("config get databases", host).split()[1] for host in MEMBERS} == {"8"}, result[-3000:]
    assert {redis.cli("config get maxmemory", host).split()[1] for host in MEMBERS} == {str(512 << 20)}
    assert all(redis.start_time(host) != start_times[host] for host in MEMBERS)
    assert redis.primary() != leader
    assert redis.cli("get test:restart", redis.primary()) == "kept"
    assert_succeeded(redis.play("site"))
    assert_unchanged(redis.play("site", "--check"))


@pytest.mark.contract
@pytest.mark.long
def test_invalid_configuration_is_rejected_before_any_change(redis: Redis) -> None:
    start_times = {host: redis.start_time(host) for host in MEMBERS}
    for invalid in ({"databases": "many"}, {"maxmemori": "1gb"}):
        result = redis.play("site", "-e", json.dumps({"redis_settings": invalid}))
        assert result.returncode == 2
        assert f"{next(iter(invalid))}:" in result.stdout, result.stdout[-3000:]
    assert {host: redis.start_time(host) for host in MEMBERS} == start_times
    assert_unchanged(redis.play("site", "--check"))


def test_other_flavor_is_refused_before_any_change(redis: Redis) -> None:
    flavor = redis.lab.redis_flavor()
    result = redis.play("site", "-e", f"redis_flavor={'redis' if flavor == 'valkey' else 'valkey'}")
    assert result.returncode == 2
    assert f"nothing was changed: {flavor}-server is installed" in " ".join(result.stdout.split())
    assert_unchanged(redis.play("site", "--check"))


@pytest.mark.contract
@pytest.mark.long
def test_guard_blocks_restart_while_replica_is_down(redis: Redis) -> None:
    """A full run succeeds once the replica has recovered."""
    down, up = redis.replicas()
    redis.lab.run(down, "systemctl mask --runtime -q redis-server; systemctl kill -s KILL redis-server")
    try:
        changed = ("-e", json.dumps({"redis_settings": {"databases": 9}}), "--limit", up)
        result = redis.play("site", *changed)
        assert result.returncode == 2
        assert f"{up} cannot be stopped now: {down} is down" in result.stdout, result.stdout[-3000:]
        assert ROLLED_BACK in result.stdout
    finally:
        redis.lab.run(down, "systemctl unmask --runtime -q redis-server; systemctl start redis-server")
    eventually(redis.is_converged, 120, "all replicas follow one primary", pause=0.5)
    assert_succeeded(redis.play("site"))


#: Briefly blocks a server from reading its replication stream, but never long enough to be marked as down.
SLOW = "for _ = 1, 2e7 do end"
#: Increments a counter in a loop. The last number in its output is the last acknowledged write.
COUNTING = f"(while sleep 0.02; do echo incr test:counted; done) | timeout 300 {CLI} >/tmp/counted 2>&1"


@pytest.mark.full
def test_switchover_loses_no_writes_and_skips_priority_zero(redis: Redis) -> None:
    """The replica to be promoted lags repeatedly while applications write."""
    leader, (ineligible, slow) = redis.primary(), redis.replicas()
    redis.cli("config set replica-priority 0", ineligible)
    eventually(lambda: "slave-priority\n0" in redis.sentinel("replicas lab", slow), 30, "the Sentinels see priority 0")
    redis.cli("del test:counted", leader)
    busy = f'while sleep 0.2; do {CLI} eval "{SLOW}" 0; done'
    for host, command in ((slow, busy), (leader, COUNTING)):
        redis.lab.run(host, f"systemd-run -q --collect --unit test-load bash -c {shlex.quote(command)}")
    try:
        assert_succeeded(redis.play("site", "-e", json.dumps({"redis_settings": {"databases": 9}}), "--limit", leader))
    finally:
        for host in (slow, leader):
            redis.lab.run(host, "systemctl stop test-load")
        redis.cli("config set replica-priority 100", ineligible)
    assert redis.primary() == slow
    counted = [int(line) for line in redis.lab.run(leader, "cat /tmp/counted").split() if line.isdigit()]
    assert int(redis.cli("get test:counted", slow)) >= counted[-1] > 0
    assert_succeeded(redis.play("site"))
