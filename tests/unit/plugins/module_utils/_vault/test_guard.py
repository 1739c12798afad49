# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a Vault member may stop, and when it is back."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._vault import cluster
from ansible_collections.holdfast.platform.plugins.module_utils._vault.cluster import Member, Peer, View
from ansible_collections.holdfast.platform.plugins.module_utils._vault.guard import State

UP = Member(initialized=True, sealed=False, seal="shamir", version="2.6.2", follows=True, applied=10)
SEALED, EMPTY, DEAD = Member(initialized=True, seal="shamir"), Member(), Member(error="refused")
VOTER = Peer(voter=True, healthy=True)


def view(c: Member = UP, peer: Peer | None = VOTER, **more: Peer) -> View:
    peers = {"a": VOTER, "b": VOTER, **({"c": peer} if peer else {}), **more}
    return View({"a": replace(UP, active=True), "b": UP, "c": c}, peers)


@pytest.mark.parametrize(
    ("seen", "reasons"),
    [
        (view(), []),
        # Autopilot still reports these three as healthy.
        (view(SEALED), ["c is sealed"]),
        (view(EMPTY), ["c has no data"]),
        (view(DEAD), ["c is unreachable: refused"]),
        (view(replace(UP, follows=False)), ["c knows no active member"]),
        (view(peer=None), ["c is not a Raft peer"]),
        (view(peer=Peer(voter=False, healthy=True)), ["c is not a voter yet"]),
        (view(old=Peer(voter=True, healthy=False)), ["old is unhealthy according to autopilot"]),
        (replace(view(), peers={}, error="no login"), ["no login"]),
        (
            View({"a": UP, "b": UP}, {"a": VOTER, "b": VOTER}),
            ["a cluster of two loses its quorum when one member stops"],
        ),
        (View({"b": UP}, {"b": VOTER}), []),
    ],
)
def test_a_member_stops_only_if_the_others_keep_the_quorum(seen, reasons):
    assert State(seen).reasons("b") == reasons


@pytest.mark.parametrize(("seal", "refused"), [("shamir", True), ("transit", False)])
def test_a_member_stops_only_if_it_can_be_unsealed_again(seal, refused):
    assert bool(State(view(replace(UP, seal=seal)), has_keys=False).reasons("c")) == refused


@pytest.mark.parametrize("member", [SEALED, EMPTY, DEAD])
def test_a_member_that_does_not_serve_is_down_and_no_successor(member):
    state = State(view(member))
    assert (state.down("c"), state.reasons("c"), state.successor("a")) == (True, [], "b")


def test_a_member_is_back_once_it_has_the_writes_from_before_its_restart():
    assert State(view(replace(UP, applied=7))).missing("c", State(view())) == ["c is 3 entries behind"]
    assert State(view()).missing("c", State(view())) == []


def test_an_unreachable_member_may_have_data():
    assert cluster.exists({"a": EMPTY, "b": SEALED, "c": DEAD})
    assert not cluster.exists({"a": EMPTY, "b": EMPTY})
    with pytest.raises(Failed, match="c is unreachable"):
        cluster.exists({"a": EMPTY, "c": DEAD})


def test_mixed_versions_are_a_problem_except_in_an_upgrade():
    mixed = view(replace(UP, version="2.7.0"))
    assert "c runs 2.7.0" in cluster.problems(mixed)[0]
    assert cluster.problems(mixed, upgrading=True) == []
