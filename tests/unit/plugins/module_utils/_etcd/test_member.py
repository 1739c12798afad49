# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a host becomes an etcd member: every membership state, and the configuration of its first start."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Client, Member, Status
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.member import (
    JOINABLE,
    LEARNER,
    MEMBER,
    UNFORMED,
    Identity,
    check_bootstrapped,
    check_join,
    check_leave,
    environment,
    find_member,
    find_stale_member,
    initial_cluster,
    is_already_added,
    membership_state,
    successor,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.modules.etcd_member import ensure_member


def member(name: str, host: str) -> Member:
    """Return a member on a host. A member with a name has been started."""
    return Member(f"id-{host}", name, (url(host),), ())


def url(host: str) -> str:
    """Return the peer URL of a host."""
    return f"https://{host}:2380"


def learner(name: str, host: str) -> Member:
    """Return a non-voting member."""
    return Member(f"id-{host}", name, (url(host),), (), learner=True)


def status(host: str, raft_index: int) -> Status:
    """Return the status of a member whose leader is a1."""
    return Status(url(host), f"id-{host}", "id-a1", "3.5.16", 1, raft_index, 1, False)


DESIRED = Identity("a1", url("a1"))
OTHERS = [member("b1", "b1"), member("c1", "c1")]
LIVE = [member("a1", "a1"), *OTHERS]


@pytest.mark.parametrize(
    ("has_data", "bootstrapping", "live", "expected"),
    [
        pytest.param(False, False, None, UNFORMED, id="new host, no cluster responds"),
        pytest.param(False, True, None, UNFORMED, id="killed before etcd wrote anything"),
        pytest.param(True, True, None, UNFORMED, id="bootstrap was interrupted"),
        pytest.param(True, False, None, MEMBER, id="member in a partitioned zone"),
        pytest.param(True, False, LIVE, MEMBER, id="a member"),
        pytest.param(True, False, [learner("a1", "a1"), *OTHERS], LEARNER, id="promotion was interrupted"),
        pytest.param(True, True, LIVE, MEMBER, id="bootstrapped, first-start marker not removed yet"),
        pytest.param(False, False, OTHERS, JOINABLE, id="a new host"),
        pytest.param(False, False, LIVE, JOINABLE, id="member lost its data"),
        pytest.param(False, True, [member("", "a1"), *OTHERS], JOINABLE, id="join was interrupted"),
        pytest.param(True, True, [member("", "a1"), *OTHERS], MEMBER, id="added and starting"),
        pytest.param(False, False, [], JOINABLE, id="empty member list"),
    ],
)
def test_membership_state_follows_from_data_and_member_list(
    has_data: bool, bootstrapping: bool, live: list[Member] | None, expected: str
) -> None:
    assert membership_state(DESIRED, has_data=has_data, forming=bootstrapping, live=live) == expected


@pytest.mark.parametrize(
    ("live", "names"),
    [
        (OTHERS, "b1, c1"),
        ([*OTHERS, member("", "d1")], r"b1, c1, \(not started\)"),
        pytest.param([member("a1", "elsewhere")], "a1", id="a matching name alone is not membership"),
    ],
)
@pytest.mark.parametrize("bootstrapping", [True, False])
def test_removed_member_with_old_data_is_refused(live: list[Member], names: str, bootstrapping: bool) -> None:
    with pytest.raises(Failed, match=rf"^a1 has data from .* \(members: {names}\)\. .* move its data directory aside"):
        membership_state(DESIRED, has_data=True, forming=bootstrapping, live=live)


@pytest.mark.parametrize(
    ("live", "expected"),
    [
        ([], None),
        (OTHERS, None),
        (LIVE, "id-a1"),
        pytest.param([*OTHERS, member("a1", "alive")], None, id="another host that once had this name"),
        pytest.param([member("", "a1"), *OTHERS], None, id="added but not started, so not stale"),
        pytest.param([*OTHERS, member("a1", "old")], "id-old", id="the same name at another address"),
        pytest.param([*OTHERS, member("old", "a1")], "id-a1", id="another name at the same address"),
    ],
)
def test_stale_member_entry_of_the_host_is_found(live: list[Member], expected: str | None) -> None:
    found = find_stale_member(DESIRED, live, ["id-old"])
    assert (found and found.id) == expected


@pytest.mark.parametrize(
    ("live", "expected"),
    [
        ([], False),
        (OTHERS, False),
        (LIVE, False),
        ([member("", "a1"), *OTHERS], True),
        pytest.param([member("", "d1"), *OTHERS], False, id="another host was added"),
    ],
)
def test_host_that_was_added_but_not_started_is_detected(live: list[Member], expected: bool) -> None:
    assert is_already_added(DESIRED, live) is expected


@pytest.mark.parametrize(
    ("members", "cluster"),
    [
        ([], "a1=https://a1:2380"),
        ([member("", "a1"), *OTHERS], "a1=https://a1:2380,b1=https://b1:2380,c1=https://c1:2380"),
        ([*reversed(OTHERS)], "a1=https://a1:2380,b1=https://b1:2380,c1=https://c1:2380"),
        pytest.param([member("x", "a1")], "a1=https://a1:2380", id="this host under its own name"),
        pytest.param([member("a1", "b1")], "a1=https://a1:2380,id-b1=https://b1:2380", id="same name on another host"),
        pytest.param(
            [Member("1", "b1", (url("b1"), url("b1b")), ())],
            "a1=https://a1:2380,b1=https://b1:2380,b1=https://b1b:2380",
            id="two addresses",
        ),
    ],
)
def test_initial_cluster_lists_every_peer_url_with_a_member_name(members: list[Member], cluster: str) -> None:
    assert initial_cluster(DESIRED, members) == cluster


def test_first_start_environment_sets_the_initial_cluster_variables() -> None:
    comment, *lines = environment("existing", "a1=https://a1:2380", "north").splitlines()
    assert comment.startswith("# ")
    assert lines == [
        "ETCD_INITIAL_CLUSTER_STATE=existing",
        "ETCD_INITIAL_CLUSTER=a1=https://a1:2380",
        "ETCD_INITIAL_CLUSTER_TOKEN=north",
    ]


@pytest.mark.parametrize(
    ("live", "unreachable", "refusal"),
    [
        ([], [], None),
        (OTHERS, [], None),
        pytest.param(LIVE, ["id-a1"], None, id="its own stale entry does not respond"),
        pytest.param([member("", "a1"), *OTHERS], ["id-a1"], None, id="added, not started"),
        pytest.param([learner("", "a1"), *OTHERS], ["id-a1"], None, id="added as a learner, not started"),
        pytest.param(
            [*OTHERS, member("d1", "d1")],
            ["id-d1"],
            r"^a1 cannot join: d1 is not responding, .* quorum 3 of 4 instead of 2 of 3\. .* holdfast remove d1$",
            id="it would replace a dead member that is still in the cluster",
        ),
        (
            [*OTHERS, learner("", "d1")],
            [],
            r"^a1 cannot join: https://d1:2380 is joining, and members join one at a time",
        ),
    ],
)
def test_join_is_refused_while_another_member_is_down_or_joining(
    live: list[Member], unreachable: list[str], refusal: str | None
) -> None:
    if refusal is None:
        check_join(DESIRED, live, unreachable)
    else:
        with pytest.raises(Failed, match=refusal):
            check_join(DESIRED, live, unreachable)


@pytest.mark.parametrize(
    ("members", "unreachable", "refusal"),
    [
        (LIVE, [], None),
        pytest.param(LIVE, ["id-a1"], None, id="dead member, the others keep quorum"),
        (
            LIVE,
            ["id-b1"],
            r"^a1 was not removed: of the 2 remaining members, b1 is not responding, and the quorum is 2",
        ),
        ([*LIVE, member("d1", "d1"), member("e1", "e1")], ["id-a1", "id-e1"], None),
        ([member("a1", "a1"), learner("b1", "b1")], [], "^a1 is the only voting member"),
        pytest.param([learner("a1", "a1"), *OTHERS], ["id-a1"], None, id="a learner that never started"),
    ],
)
def test_removal_is_refused_if_remaining_members_would_lack_quorum(
    members: list[Member], unreachable: list[str], refusal: str | None
) -> None:
    leaving = members[0]
    if refusal is None:
        check_leave(leaving, members, unreachable)
    else:
        with pytest.raises(Failed, match=refusal):
            check_leave(leaving, members, unreachable)


@pytest.mark.parametrize(
    ("name", "host", "found"),
    [("a1", "a1", "id-a1"), ("a1", "z9", "id-a1"), ("d1", "d1", "id-d1"), ("e1", "b1", "id-b1"), ("e1", "e1", None)],
    ids=["by name", "address changed", "added, never started", "renamed since it started", "no match"],
)
def test_member_is_looked_up_by_peer_url_then_by_name(name: str, host: str, found: str | None) -> None:
    members = [*LIVE, member("", "d1")]
    matched = find_member(name, member(name, host).peer_urls[0], members)
    assert (matched and matched.id) == found


def test_successor_is_the_voting_member_with_the_longest_log() -> None:
    members = [*LIVE, learner("d1", "d1")]
    statuses = {f"id-{host}": status(host, index) for host, index in [("a1", 9), ("b1", 7), ("c1", 8), ("d1", 9)]}
    assert successor("id-a1", members, statuses).name == "c1"
    with pytest.raises(Failed, match=r"^no other voting member"):
        successor("id-a1", members, {"id-a1": statuses["id-a1"], "id-b1": "refused", "id-d1": statuses["id-d1"]})


def test_concurrently_bootstrapped_cluster_must_include_the_host() -> None:
    check_bootstrapped(DESIRED, [*OTHERS, member("a1", "a1")])
    with pytest.raises(Failed, match=r"one now exists without it \(members: b1, c1\); rerun"):
        check_bootstrapped(DESIRED, OTHERS)


def test_check_mode_without_certificates_reports_cluster_not_queried(tmp_path: Path) -> None:
    files = {name: str(tmp_path / name) for name in ("ca", "certificate", "key")}
    params = {**files, "state": "present", "name": "c", "peer_url": "https://10.0.3.11:2380", "data_dir": str(tmp_path)}
    result = ensure_member(SimpleNamespace(params=params, check_mode=True), Client(["https://127.0.0.1:1"], **files))
    assert result == {"changed": True, "standing": "unformed", "asked": False, "members": []}
