# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host goes down only when all of its clusters agree, and after their leaders have moved."""

from __future__ import annotations

import itertools
from dataclasses import dataclass, field

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import Unlocked
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._rollout import host, journal, switchover


@dataclass
class Cluster:
    """An adapter and its state in one."""

    service: str
    log: list[str]
    leader: str = "db1"
    objections: list[str] = field(default_factory=list)
    stopped: tuple[str, ...] = ()
    leaders = False

    def load(self):
        return self

    def down(self, name):
        return name in self.stopped

    def is_leader(self, name):
        return name == self.leader

    def reasons(self, _name):
        return self.objections

    def successor(self, _name):
        return "db2"

    def missing(self, name, _before):
        return [f"{name} is down"] if name in self.stopped else []

    def switch_over(self, _name, successor):
        self.leader = successor
        self.log.append(self.service)


def take_down(log, *clusters):
    members = [host.Guarded(one.service, "db1", one, Unlocked()) for one in clusters]
    return host.take_down(members, lambda: log.append("reboot"), 1, Clock(itertools.count().__next__, lambda _: None))


def test_leaders_move_first_and_etcd_last():
    log = []
    moved = take_down(log, Cluster("etcd", log), Cluster("postgresql", log), Cluster("redis", log, leader="db3"))
    assert (log, moved) == (["postgresql", "etcd", "reboot"], {"etcd": "db2", "postgresql": "db2"})


def test_one_refusal_moves_no_leader():
    log = []
    with pytest.raises(Failed, match="etcd: db1 cannot be stopped now: no quorum"):
        take_down(log, Cluster("etcd", log, objections=["no quorum"]), Cluster("postgresql", log))
    assert log == []


def test_a_member_that_is_down_needs_no_permission():
    log = []
    take_down(log, Cluster("etcd", log, objections=["no quorum"], stopped=("db1",)))
    assert log == ["reboot"]


def test_a_switchover_needs_its_target_and_no_other_member():
    cluster, members = Cluster("etcd", [], stopped=("db3",)), ["db1", "db2", "db3"]
    assert switchover.choose(cluster, members, "") == ("db1", "db2")
    with pytest.raises(Failed, match="db3 cannot become the leader: db3 is down"):
        switchover.choose(cluster, members, "db3")


@pytest.mark.parametrize(
    ("entry", "done"), [({}, False), ({"boot_id": journal.boot_id()}, False), ({"boot_id": "earlier"}, True)]
)
def test_only_a_new_boot_id_proves_a_reboot(tmp_path, entry, done):
    journal.write("reboot", entry, tmp_path)
    assert journal.read(tmp_path)["reboot"]["done"] is done
