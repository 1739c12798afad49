# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a site may take over, and when a planned failover has all WAL."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import failover_plan, fence
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.site_pair import pending
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.sites import (
    Claim,
    Cluster,
    Member,
    Settings,
)

NORTH = Claim(1, "north", paired=True, lease=30)
SETTINGS = Settings("south", "north", "s1", {}, {}, {}, {}, "", "", "", 30, standby=True, witness={"bucket": "b"})
GONE = Cluster(errors=["n1: timed out"])
FOREVER = float("inf")


def member(name, role, position=100, claim=NORTH, *, standby=None, streaming=True, system="7", **config) -> Member:
    status = {
        "state": "running",
        "role": role,
        "xlog": {"location" if role == "primary" else "replayed_location": position},
        "database_system_identifier": system,
        "replication_state": "streaming" if streaming and role != "primary" else "",
    }
    is_standby = role == "standby_leader" if standby is None else standby
    return Member(
        name, status, {**claim.config(), **({"standby_cluster": {"host": "x"}} if is_standby else {}), **config}
    )


def site(*members: Member) -> Cluster:
    return Cluster(members)


ACTIVE, STANDBY = site(member("n1", "primary")), site(member("s1", "standby_leader"))


def plan(own=STANDBY, peer=GONE, witness=Claim(), settings=SETTINGS, **options):  # noqa: B008
    found = failover_plan.Situation(own, peer, witness, synced=1000, now=1012)
    return failover_plan.plan(settings, found, **{"planned": False, "fenced": False, **options})


def test_unplanned_failover_outwaits_the_lease_and_names_the_possible_loss() -> None:
    result = plan()
    assert (result.mode, result.wait) == ("unplanned", 40)
    assert "writes to north since 1970-01-01T00:16:40Z (12 s ago) may be lost" in result.lines[0]


def test_interrupted_unplanned_failover_waits_again() -> None:
    claim = replace(NORTH, generation=2, active="south")
    assert plan(site(member("s1", "standby_leader", claim=claim)), witness=Claim(2, "south")).wait == 40


@pytest.mark.parametrize(
    ("situation", "cause"),
    [
        ({"settings": replace(SETTINGS, witness={}), "witness": None}, "the sites have no witness"),
        ({"witness": None}, "the witness bucket is unreachable"),
        ({"witness": Claim(2, "north")}, "north does not depend on a lease"),
        ({"own": site(member("s1", "standby_leader", claim=replace(NORTH, lease=0)))}, "does not depend on a lease"),
        ({"own": site(member("s1", "replica", claim=Claim(1, "south", paired=True, lease=30)))}, "does not depend on"),
    ],
)
def test_without_proof_of_fencing_the_operator_must_confirm_it(situation, cause) -> None:
    with pytest.raises(Failed, match=f"both sites could take writes, because .*{cause}.*--fenced"):
        plan(**situation)
    assert plan(**situation, fenced=True).wait == 0


@pytest.mark.parametrize(
    ("situation", "cause"),
    [
        ({"peer": ACTIVE, "fenced": True}, "north is still taking writes on n1"),
        ({"own": GONE}, "south has no running member"),
        ({"own": site(member("s1", "replica", standby=True))}, "south has no standby leader"),
        ({"own": site(member("s1", "standby_leader", pause=True))}, "paused in south"),
        ({"planned": True}, "a planned failover needs north: n1: timed out"),
        ({"planned": True, "peer": site(member("n1", "primary", pause=True))}, "paused in north"),
        ({"planned": True, "peer": site(member("n1", "primary", system="8"))}, "south is not a standby of north"),
        ({"planned": True, "peer": ACTIVE, "own": site(member("s1", "replica"))}, "south is not a standby of north"),
        (
            {"planned": True, "peer": ACTIVE, "own": site(member("s1", "standby_leader", streaming=False))},
            "not streaming",
        ),
    ],
)
def test_refusals(situation, cause) -> None:
    with pytest.raises(Failed, match=cause):
        plan(**situation)


def test_reruns_continue() -> None:
    assert plan(peer=site(member("n1", "standby_leader")), planned=True).mode == "planned"
    assert plan(site(member("s1", "primary", claim=Claim(2, "south"))), planned=True).mode == "finish"


@pytest.mark.parametrize(
    ("peer", "problem"),
    [
        (ACTIVE, "n1 is still the primary"),
        (site(member("n2", "replica", standby=True)), "n1 has not restarted as a standby"),
        (site(member("n1", "replica", 101)), "s1 has not replayed the last 1 bytes"),
        (site(member("n1", "replica"), member("n2", "replica", 108)), "s1 has not replayed the last 8 bytes"),
        (site(member("n1", "standby_leader"), member("n2", "replica", 90)), ""),
    ],
)
def test_promotion_waits_for_all_wal_of_the_demoted_site(peer, problem) -> None:
    assert failover_plan.catch_up_problem(STANDBY, peer, "n1") == problem


@pytest.mark.parametrize(
    ("own", "other", "found", "before", "after"),
    [
        pytest.param(Claim(), Claim(), {}, 0, FOREVER, id="no standby was ever attached"),
        pytest.param(Claim(), NORTH, {}, 0, FOREVER, id="a restore has reset the configuration"),
        pytest.param(NORTH, NORTH, {"confirmed": True}, 0, 130, id="renewed"),
        pytest.param(NORTH, Claim(), {}, 110, 110, id="isolated"),
        pytest.param(NORTH, Claim(), {}, FOREVER, 130, id="isolated since the standby was attached"),
        pytest.param(NORTH, Claim(), {"serving": True}, 0, 0, id="isolated after a reboot"),
        pytest.param(NORTH, Claim(2, "south"), {"confirmed": True}, 130, 0, id="replaced"),
        pytest.param(Claim(2, "north"), Claim(2, "south"), {}, FOREVER, 0, id="concurrent failovers"),
        pytest.param(replace(NORTH, lease=0), Claim(), {}, FOREVER, FOREVER, id="no lease: isolated"),
        pytest.param(replace(NORTH, lease=0), Claim(), {}, 0, 0, id="no lease: the whole site has rebooted"),
        pytest.param(replace(NORTH, lease=0), Claim(), {"serving": True}, 0, FOREVER, id="no lease: one has rebooted"),
    ],
)
def test_lease_of_north(own, other, found, before, after) -> None:
    assert fence.decide("north", fence.Evidence(own, other, **{"confirmed": False, **found}), before, 100)[0] == after


def test_lag_counts_from_the_last_position_that_the_standby_has() -> None:
    lag = fence.Lag(0)
    observed = []
    for when, written, replayed in ((10, 100, 100), (20, 200, 150), (30, 300, 250), (40, 300, 250), (50, 300, 300)):
        lag.update(when, site(member("n1", "primary", written)), site(member("s1", "standby_leader", replayed)))
        observed.append(lag.synced)
    assert observed == [10, 10, 20, 20, 50]


def test_former_primary_that_is_ahead_has_not_caught_up() -> None:
    lag = fence.Lag(5)
    lag.update(10, ACTIVE, site(member("s1", "replica", 900, standby=False)))
    assert lag.synced == 5


def test_change_of_the_pair_leaves_other_settings_and_slots() -> None:
    config = {"ttl": 20, "slots": {"cdc": {"type": "logical"}, "standby_site": {}}, "standby_cluster": {"a": 1, "b": 2}}
    change = {"standby_cluster": {"a": 1}, "slots": {"standby_site": None}}
    assert pending(config, change) == {"standby_cluster": {"b": None}, "slots": {"standby_site": None}}
