# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which workloads must be restarted when the cluster's CAs change."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.ca_rotation import (
    ROOT_CA_CONFIGMAP,
    ca_consumers,
)

PROJECTED = {
    "name": "token",
    "projected": {"sources": [{"serviceAccountToken": {}}, {"configMap": {"name": ROOT_CA_CONFIGMAP}}]},
}


def owner(kind: str, version: str = "apps/v1", **more: str) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "name": "web", "uid": "1", "controller": True, **more}


REPLICA_SETS = {
    "7": {"metadata": {"ownerReferences": [owner("Deployment")]}},
    "8": {"metadata": {"ownerReferences": [owner("Rollout", "argoproj.io/v1alpha1")]}},
}


def pod(
    controller: dict[str, Any] | None, volume: dict[str, Any] = PROJECTED, phase: str = "Running"
) -> dict[str, Any]:
    metadata = {"namespace": "shop", "name": "one", "ownerReferences": [controller] if controller else []}
    return {"metadata": metadata, "spec": {"volumes": [volume]}, "status": {"phase": phase}}


@pytest.mark.parametrize(
    ("live_pod", "workloads", "unmanaged"),
    [
        pytest.param(pod(owner("ReplicaSet", uid="7")), [("Deployment", "shop", "web")], [], id="Deployment"),
        pytest.param(pod(owner("DaemonSet")), [("DaemonSet", "shop", "web")], [], id="DaemonSet"),
        pytest.param(pod(owner("ReplicaSet", uid="9")), [], ["shop/one"], id="standalone ReplicaSet"),
        pytest.param(
            pod(owner("ReplicaSet", uid="8")), [], ["shop/one"], id="ReplicaSet of a workload in another API group"
        ),
        pytest.param(
            pod(owner("StatefulSet", "apps.kruise.io/v1beta1")), [], ["shop/one"], id="StatefulSet of another API group"
        ),
        pytest.param(pod(owner("Job", "batch.volcano.sh/v1alpha1")), [], ["shop/one"], id="Job of another API group"),
        pytest.param(pod(None), [], ["shop/one"], id="standalone pod"),
        pytest.param(pod(owner("Job", "batch/v1")), [], [], id="Job pod terminates by itself"),
        pytest.param(pod(None, phase="Succeeded"), [], [], id="completed pod"),
        pytest.param(pod(None, {"name": "data", "emptyDir": {}}), [], [], id="does not mount the CA bundle"),
        pytest.param(
            pod(None, {"name": "ca", "configMap": {"name": ROOT_CA_CONFIGMAP}}),
            [],
            ["shop/one"],
            id="mounts the CA ConfigMap directly",
        ),
    ],
)
def test_pods_with_ca_bundle_are_split_into_workloads_and_unmanaged(
    live_pod: dict[str, Any], workloads: list[Any], unmanaged: list[str]
) -> None:
    assert ca_consumers([live_pod, live_pod], REPLICA_SETS) == (workloads, unmanaged * 2)
