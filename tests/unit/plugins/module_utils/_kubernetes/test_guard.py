# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A control plane node may stop when etcd can spare its member and the other API servers are ready."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Member, Status
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.guard import State as Etcd
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.guard import State

MEMBERS = [Member(name, name, (f"https://{name}:2380",), (f"https://{name}:2379",)) for name in "abc"]
HEALTHY = Etcd(MEMBERS, {name: Status(name, name, "a", "3.6.8", 1, 1, 1, False) for name in "abc"})
DOWN = replace(HEALTHY, answers={**HEALTHY.answers, "c": "no response"})


def state(etcd: Etcd, unready: dict[str, str]) -> State:
    return State(**vars(etcd), unready=unready)


@pytest.mark.parametrize(
    ("etcd", "unready", "name", "reasons"),
    [
        pytest.param(HEALTHY, {}, "a", [], id="all healthy"),
        pytest.param(
            HEALTHY, {"b": "closed"}, "a", ["the API server on b is not ready: closed"],
            id="another API server is not ready",
        ),
        pytest.param(HEALTHY, {"b": "status 500"}, "b", [], id="its own API server needs the repair"),
        pytest.param(HEALTHY, {"a": "x", "b": "x", "c": "x"}, "b", [], id="no API server is ready, one goes first"),
        pytest.param(
            DOWN, {"b": "x"}, "b",
            ["c is down: no response", "1 of 3 voters would remain healthy, but the quorum is 2"],
            id="etcd would lose quorum, regardless of the API server",
        ),
        pytest.param(DOWN, {"c": "x"}, "c", [], id="its etcd member and API server are both down"),
        pytest.param(HEALTHY, {"new": "no response"}, "a", [], id="a host that has not joined yet"),
    ],
)  # fmt: skip
def test_guard_lists_reasons_not_to_stop_a_control_plane_node(
    etcd: Etcd, unready: dict[str, str], name: str, reasons: list[str]
) -> None:
    assert state(etcd, unready).reasons(name) == reasons


def test_api_server_that_was_ready_before_must_be_ready_afterwards() -> None:
    broken = state(HEALTHY, {"a": "status 500"})
    assert broken.missing("a", state(HEALTHY, {})) == ["its API server is not ready: status 500"]
    assert broken.missing("a", None) == ["its API server is not ready: status 500"]
    assert broken.missing("a", broken) == []
    assert broken.missing("b", state(HEALTHY, {})) == []
