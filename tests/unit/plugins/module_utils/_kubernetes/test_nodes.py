# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconciling node labels, annotations and taints."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import nodes
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.nodes import NodeSpec

OWNED_TAINTS = "platform.holdfast/taints"
DATA = {"key": "dedicated", "value": "data", "effect": "NoSchedule"}
EDGE = {"key": "dedicated", "value": "edge", "effect": "NoSchedule"}
DOWN = {"key": "node.kubernetes.io/unreachable", "effect": "NoExecute", "timeAdded": "2026-01-01T00:00:00Z"}


def node(*taints: dict[str, str], ours: list[list[str]] | None = None) -> dict[str, Any]:
    annotations = {OWNED_TAINTS: json.dumps(ours)} if ours is not None else {}
    metadata = {"name": "n", "uid": "u", "resourceVersion": "7", "annotations": annotations}
    return {"metadata": metadata, "spec": {"taints": list(taints)} if taints else {}}


@pytest.mark.parametrize(
    ("declaration", "reason"),
    [
        ({"label": {}}, r"nodes\.n\.label: is unknown; valid keys: labels, annotations, taints"),
        ({"labels": {"ssd": True}}, r"nodes\.n\.labels\.ssd: is True, but must be a string"),
        ({"annotations": {"a": 1}}, r"nodes\.n\.annotations\.a: is 1"),
        ({"taints": [{"effect": "NoSchedule"}]}, r"nodes\.n\.taints\[0\]\.key: is missing"),
        (
            {"taints": [{"key": "a", "effect": "Never"}]},
            r"nodes\.n\.taints\[0\]\.effect: is 'Never'; use one of NoSchedule",
        ),
        ({"taints": [{"key": "a", "value": 1, "effect": "NoExecute"}]}, r"nodes\.n\.taints\[0\]\.value: is 1"),
        ({"taints": [DATA, EDGE]}, r"nodes\.n\.taints\[1\]: dedicated with NoSchedule is declared twice"),
    ],
)
def test_invalid_node_declaration_error_names_the_field(declaration: dict[str, Any], reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        nodes.parse({"n": declaration})


def test_empty_taint_value_and_null_labels_are_treated_as_unset() -> None:
    wanted = nodes.parse({"n": {"taints": [{"key": "a", "value": "", "effect": "NoExecute"}], "labels": None}})
    assert wanted["n"] == NodeSpec(taints=[{"key": "a", "effect": "NoExecute"}])


@pytest.mark.parametrize(
    ("live", "declared", "taints"),
    [
        pytest.param(node(), [], [], id="no taints"),
        pytest.param(node(), [DATA], [DATA], id="new taint"),
        pytest.param(node(DOWN), [DATA], [DOWN, DATA], id="next to a controller's taint"),
        pytest.param(node(DOWN, DATA, ours=[["dedicated", "NoSchedule"]]), [], [DOWN], id="no longer declared"),
        pytest.param(node(DATA), [], [DATA], id="never declared, set by someone else"),
        pytest.param(node(DATA, ours=[["dedicated", "NoSchedule"]]), [EDGE], [EDGE], id="changed value"),
        pytest.param(
            node({**DATA, "timeAdded": "t"}), [DATA], [{**DATA, "timeAdded": "t"}], id="already present with timeAdded"
        ),
    ],
)
def test_declared_taints_are_merged_with_foreign_taints(
    live: dict[str, Any], declared: list[dict[str, str]], taints: list[dict[str, str]]
) -> None:
    assert nodes.desired_taints(live, NodeSpec(taints=declared)) == taints


def test_taints_and_ownership_annotation_are_patched_together() -> None:
    patch = nodes.taints_patch(node(DOWN), NodeSpec(taints=[DATA]))
    assert patch
    assert patch["metadata"]["resourceVersion"] == "7"
    assert patch["spec"]["taints"] == [DOWN, DATA]
    after = node(DOWN, DATA, ours=json.loads(patch["metadata"]["annotations"][OWNED_TAINTS]))
    assert nodes.taints_patch(after, NodeSpec(taints=[DATA])) is None
    removal = nodes.taints_patch(after, NodeSpec())
    assert removal
    assert removal["metadata"]["annotations"] == {OWNED_TAINTS: None}
    assert removal["spec"]["taints"] == [DOWN]


def test_manifest_has_the_uid_so_a_deleted_node_is_not_recreated() -> None:
    applied = nodes.manifest(node(), NodeSpec(labels={"a": "b"}))
    assert applied["metadata"] == {"name": "n", "uid": "u", "labels": {"a": "b"}, "annotations": {}}


def test_node_diff_omits_fields_of_other_managers() -> None:
    live = node(DATA, ours=[])
    live["metadata"]["labels"] = {"pool": "data", "disk": "ssd", "kubernetes.io/hostname": "n"}
    fields: dict[str, Any] = {"f:metadata": {"f:labels": {"f:pool": {}, "f:disk": {}, ".": {}}}}
    live["metadata"]["managedFields"] = [
        {"manager": "holdfast-nodes", "operation": "Apply", "fieldsV1": fields},
        {"manager": "kubelet", "operation": "Update", "fieldsV1": {"f:metadata": {"f:labels": {"f:os": {}}}}},
    ]
    seen = nodes.managed_view(live, live, NodeSpec(labels={"pool": "data"}))
    # `disk` was declared earlier, so the diff must show its removal. The taint ownership annotation is not the site's.
    assert seen == {"labels": {"pool": "data", "disk": "ssd"}, "annotations": {}, "taints": [DATA]}
