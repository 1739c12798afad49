# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`switchover` and `restart` lose no acknowledged write."""

from __future__ import annotations

import pytest

from tests.chaos import services
from tests.operating import Holdfast, assert_no_lost_writes

DATA = ["data-a1", "data-b1", "data-c1"]


def report(capsys: pytest.CaptureFixture[str], lines: list[str]) -> None:
    with capsys.disabled():
        print("", *lines, sep="\n")


def test_a_switchover_moves_the_leader_to_the_named_member(
    holdfast: Holdfast, capsys: pytest.CaptureFixture[str]
) -> None:
    before = holdfast.services()
    targets = {name: max(set(DATA) - {before[name]["leader"]}) for name in ("etcd", "postgresql", "redis")}
    with assert_no_lost_writes(holdfast.lab, ["postgresql", "redis"]) as lines:
        for name, target in targets.items():
            assert f"{target} is now the leader" in holdfast("switchover", name, "--to", target, "--yes")
    report(capsys, lines)
    after = holdfast.services()
    assert {name: after[name]["leader"] for name in targets} == targets
    assert services.load("redis", holdfast.lab).cli(targets["redis"], "config get replica-priority").split()[1] == "100"
    assert "already the leader" in holdfast("switchover", "redis", "--to", targets["redis"], "--yes")
    assert "rabbitmq has no leader to switch over" in holdfast("switchover", "rabbitmq", "--yes", code=2)


def test_a_rolling_restart_restarts_the_leader_last(holdfast: Holdfast, capsys: pytest.CaptureFixture[str]) -> None:
    def start_times() -> dict[str, int]:
        show = "systemctl show patroni --value -p ExecMainStartTimestampMonotonic"
        return {host: int(holdfast.lab.run(host, show)) for host in DATA}

    leader, before = holdfast.services()["postgresql"]["leader"], start_times()
    with assert_no_lost_writes(holdfast.lab, ["postgresql"]) as lines:
        holdfast("restart", "postgresql", "--yes")
    report(capsys, lines)
    after = start_times()
    assert min(after.values()) > max(before.values())
    assert max(after, key=after.__getitem__) == leader
    assert holdfast.services()["postgresql"]["leader"] != leader
