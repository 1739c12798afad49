# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a worker may take over the Node of an earlier host."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import member


def cluster(*states):
    """A client that reports these states of the Node in turn. None: it does not exist."""
    nodes = [state and {"status": {"conditions": [{"type": "Ready", "status": state}]}} for state in states]
    return SimpleNamespace(get=lambda _path: nodes.pop(0), unread=nodes)


@pytest.mark.parametrize("states", [[None], ["False"], ["True", "Unknown"]])
def test_the_join_waits_until_no_ready_node_has_the_name(states):
    client = cluster(*states)
    member.wait_until_name_is_free(client, "worker-a1", 60)
    assert client.unread == []


@pytest.mark.parametrize(("node", "patched"), [(None, []), ({"status": {}}, ["/api/v1/nodes/worker-a1/status"])])
def test_an_existing_node_gets_the_new_address(node, patched):
    sent = {}
    client = SimpleNamespace(
        get=lambda _path: node, request=lambda _method, path, body, _type: sent.update({path: body})
    )
    member.replace_addresses(client, member.NodeSpec("worker-a1", "10.0.2.21", 60))
    assert list(sent) == patched
    for body in sent.values():
        assert [one["address"] for one in body["status"]["addresses"]] == ["10.0.2.21", "worker-a1"]


def test_a_node_that_stays_ready_is_not_taken_over():
    with pytest.raises(Failed, match="worker-a1 is still Ready after 0 s, so another host may be running"):
        member.wait_until_name_is_free(cluster("True"), "worker-a1", 0)
