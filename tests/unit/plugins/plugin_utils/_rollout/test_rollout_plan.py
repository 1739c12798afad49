# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts a rolling operation takes, in which order, and when it refuses."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report, down
from ansible_collections.holdfast.platform.plugins.plugin_utils._rollout import switchover
from ansible_collections.holdfast.platform.plugins.plugin_utils._rollout.plan import (
    RESUMABLE,
    Refused,
    Request,
    Site,
    plan,
)
from tests.surveys import FOLLOWER, LEADER, NOW, SERVICES, host, hosts_by_service

ALL, UP = Request(everything=True), Report()


def site(**changes):
    survey = {
        "db1": host("a", etcd=LEADER, redis=FOLLOWER),
        "db2": host("b", etcd=FOLLOWER, redis=LEADER),
        "db3": host("c", etcd=FOLLOWER, redis=FOLLOWER),
        "web1": host("a", nginx=UP),
        "web2": host("b", nginx=UP),
        **changes,
    }
    placed = hosts_by_service(survey)
    return Site([SERVICES[name] for name in placed], placed, ["etcd", "redis"], survey, NOW)


def interrupted(request, entries, age=60):
    """A site on which request began earlier; entries: what the unfinished hosts have noted since."""
    made, entry = site(), {**plan(request, site())["entry"], "since": NOW - age}
    for name, noted in entries.items():
        made.survey[name]["journal"] = {request.name: {**entry, **noted}}
    return made


@pytest.mark.parametrize(
    ("request_", "hosts"),
    [
        (ALL, ["web1", "web2", "db3", "db1", "db2"]),
        (Request(zones=["b"]), ["web2", "db2"]),
        (Request(zones=["c"], hosts=["web1"]), ["web1", "db3"]),
        (Request("etcd"), ["db2", "db3", "db1"]),
        (Request("redis", zones=["b"]), ["db2"]),
        (Request(needed=True), []),
    ],
)
def test_leaders_go_last(request_, hosts):
    assert plan(request_, site())["hosts"] == hosts


@pytest.mark.parametrize(
    ("request_", "changes", "reason"),
    [
        (Request(), {}, "select the hosts"),
        (Request(hosts=["db4"]), {}, "no host db4"),
        (Request(zones=["d"]), {}, "no zone d"),
        (Request("etcd", hosts=["web1"]), {}, "no host web1 with etcd"),
        (ALL, {"web1": host("a", "refused", nginx=UP)}, "web1 is unreachable: refused"),
        (
            Request(hosts=["web2"]),
            {"web1": host("a", "refused", nginx=UP)},
            "web2 cannot go down: nginx is not serving",
        ),
        (Request(zones=["a"]), {"db3": host("c", etcd=FOLLOWER, redis=down("x"))}, "redis is not serving on db3"),
    ],
)
def test_refusals(request_, changes, reason):
    with pytest.raises(Refused, match=reason):
        plan(request_, site(**changes))


def test_a_host_with_a_failed_member_goes_first_and_need_not_recover_in_full():
    made = plan(ALL, site(db2=host("b", etcd=down("x"), redis=LEADER)))
    assert made["hosts"][0] == "db2"
    assert made["turns"]["db2"]["healthy"] == ["redis"]


def test_one_serving_peer_is_enough_for_a_stateless_service():
    agents = {f"app{n}": host("a", consul_agent=UP if n < 2 else down("x")) for n in range(9)}
    assert plan(Request(hosts=["app0"]), site(**agents))["turns"]["app0"]["peers"] == {
        "consul_agent": ["app1", "app2", "app3"]
    }


def test_the_plan_warns_of_downtime():
    assert (
        plan(Request(hosts=["g"]), site(g=host("a", grafana=UP)))["lines"][-1]
        == "Downtime: g is the only member of grafana."
    )


def test_a_second_run_resumes_with_the_host_that_was_interrupted():
    made = plan(ALL, interrupted(ALL, {"db1": {}, "db2": {"healthy": [], "done": True}}))
    assert (made["hosts"], made["mark"]) == (["db2", "db1"], [])
    assert [made["turns"][name]["done"] for name in made["hosts"]] == [True, False]
    assert made["lines"][0].startswith("Resuming")


@pytest.mark.parametrize(("earlier", "age"), [(Request(zones=["b"]), 60), (ALL, RESUMABLE + 1)])
def test_another_or_an_old_operation_lets_no_host_be_skipped(earlier, age):
    made = plan(ALL, interrupted(earlier, {"db2": {"healthy": [], "done": True}}, age))
    assert len(made["hosts"]) == len(made["mark"]) == 5
    assert not any(turn["done"] for turn in made["turns"].values())


def test_a_host_that_no_longer_needs_the_reboot_is_still_brought_back():
    needed = Request(needed=True)
    resumed = interrupted(needed, {"db2": {"healthy": [], "done": True}, "db3": {}})
    resumed.survey["db3"]["reboot"] = "a new kernel"
    made = plan(needed, resumed)
    assert {name: turn["done"] for name, turn in made["turns"].items()} == {"db2": True, "db3": False}


@pytest.mark.parametrize(("target", "hosts"), [("", ["db2"]), ("db3", ["db2"]), ("db2", [])])
def test_a_switchover_runs_on_the_leader(target, hosts):
    assert switchover.plan(SERVICES["redis"], target, site())["hosts"] == hosts


@pytest.mark.parametrize(
    ("service", "target", "changes", "reason"),
    [
        ("nginx", "", {}, "no leader to switch over"),
        ("redis", "web1", {}, "not a member"),
        ("redis", "db3", {"db3": host("c", redis=down("x"))}, "not serving on db3"),
        ("redis", "", {"db2": host("b", "refused", redis=LEADER)}, "no reachable member"),
    ],
)
def test_a_switchover_is_refused(service, target, changes, reason):
    with pytest.raises(Refused, match=reason):
        switchover.plan(SERVICES[service], target, site(**changes))
