# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Labels, annotations and taints on a real API server."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import nodes
from tests.integration.kubernetes.conftest import Cluster

pytestmark = pytest.mark.full  # an API server takes minutes to build
DATA = {"key": "dedicated", "value": "data", "effect": "NoSchedule"}


def reconcile_changes(client: kube.Client, declaration: dict[str, Any], *, check: bool = False) -> bool:
    (wanted,) = nodes.parse({"n1": declaration}).values()
    before, after = nodes.reconcile(client, "n1", wanted, check=check)
    return before != after


def test_node_is_reconciled_and_keeps_foreign_labels_and_taints(cluster: Cluster, client: kube.Client) -> None:
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1", "labels": {"kubernetes.io/os": "linux"}}}
    cluster.kubectl("create", "-f", "-", stdin=json.dumps(node))
    declared = {"labels": {"pool": "data", "disk": "ssd"}, "annotations": {"rack": "7"}, "taints": [DATA]}
    for check, changed in ((True, True), (False, True), (False, False), (True, False)):
        assert reconcile_changes(client, declared, check=check) is changed
    cluster.kubectl("label", "node", "n1", "theirs=1")
    cluster.kubectl("taint", "node", "n1", "theirs=1:NoExecute")
    cluster.kubectl("label", "node", "n1", "pool=edge", "--overwrite")
    assert reconcile_changes(client, declared)
    live: Any = cluster.get_json("node", "n1")
    assert live["metadata"]["labels"] == {"kubernetes.io/os": "linux", "pool": "data", "disk": "ssd", "theirs": "1"}
    keys = {taint["key"] for taint in live["spec"]["taints"]}
    assert {"dedicated", "theirs"} <= keys
    assert reconcile_changes(client, {"labels": {"pool": "data"}})
    live = cluster.get_json("node", "n1")
    assert live["metadata"]["labels"] == {"kubernetes.io/os": "linux", "pool": "data", "theirs": "1"}
    assert "rack" not in live["metadata"].get("annotations", {})
    assert {taint["key"] for taint in live["spec"]["taints"]} == keys - {"dedicated"}
    assert not reconcile_changes(client, {"labels": {"pool": "data"}})


def test_missing_node_is_not_created(cluster: Cluster, client: kube.Client) -> None:
    with pytest.raises(Failed, match="n0: no such node in the cluster"):
        nodes.reconcile(client, "n0", nodes.NodeSpec(), check=False)
    assert cluster.kubectl("get", "node", "n0", check=False).returncode != 0
