# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Removing a Loki member, tested against fake servers that imitate the ring page of Loki 3.7."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._logs.ring import Ring

FLUSH, FORGET = "/ingester/shutdown?flush=true&terminate=false", "/ring?forget=c"


def page(**states):
    entries = [{"id": name, "state": state} for name, state in states.items() if state]
    return 200, json.dumps({"shards": entries}).encode()


@pytest.fixture
def cluster(serve, certificate):
    """Build a ring of members a and c, and a function that lists the POST requests. c leaves on request."""

    def make(state, *, running, other="ACTIVE", leaves=True, name="c"):
        staying = serve({"/ring": page(a=other, c=state)})
        leaving = serve({"/ring": page() if running else (0, b""), "/ingester/shutdown": (0, b"")})  # response is lost
        now = [0]

        def posted():
            return [path for server in (staying, leaving) for method, path, *_ in server.asked if method == "POST"]

        def sleep(_):
            now[0] += 50
            if leaves and posted():
                staying.answers["/ring"] = page(a=other)

        access = dict.fromkeys(("ca", "certificate", "key"), str(certificate))
        params = {"members": {"a": staying.url, "c": leaving.url}, "name": name, **access}
        return Ring(params, Clock(lambda: now[0], sleep)), posted

    return make


@pytest.mark.parametrize(
    ("state", "running", "requests"),
    [("ACTIVE", True, [FLUSH]), ("UNHEALTHY", False, [FORGET]), ("", False, [])],
)
def test_a_running_member_flushes_and_a_dead_one_is_forgotten(cluster, state, running, requests):
    ring, posted = cluster(state, running=running)
    assert ring.remove(100, check=True) == bool(requests)
    assert posted() == []
    assert ring.remove(100) == bool(requests)
    assert posted() == requests
    assert ring.states() == {"a": "ACTIVE"}


@pytest.mark.parametrize(
    ("situation", "message", "requests"),
    [
        ({"running": True, "other": "UNHEALTHY"}, "other members are not active: a", []),
        ({"running": False}, "still sends heartbeats", []),
        ({"running": True, "name": "x"}, "has a member x. Members: a, c", []),
        ({"running": True, "leaves": False}, "has not flushed its logs", [FLUSH]),
    ],
)
def test_an_unsafe_or_unfinished_removal_fails(cluster, situation, message, requests):
    ring, posted = cluster("ACTIVE", **situation)
    with pytest.raises(Failed, match=message):
        ring.remove(100)
    assert posted() == requests


def test_removing_the_only_member_is_refused():
    with pytest.raises(Failed, match="it is the only member"):
        Ring({"members": {"a": "https://127.0.0.1:1"}, "name": "a"})


def test_unhealthy_ring_entry_is_reported(cluster):
    ring, _ = cluster("UNHEALTHY", running=False)
    assert [problem.partition(".")[0] for problem in ring.problems()] == ["c is UNHEALTHY in the ring"]
