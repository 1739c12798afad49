# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which pods a drain evicts, and why some remain."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import drain


def pod(name: str = "web-1", owner: str = "ReplicaSet", **metadata: Any) -> dict[str, Any]:
    pod_metadata = {"name": name, "namespace": "shop", "labels": {"app": "web", "tier": "front"}, **metadata}
    if owner:
        pod_metadata["ownerReferences"] = [{"kind": owner}]
    return {"metadata": pod_metadata, "status": {"phase": "Running"}}


def budget(name: str, selector: dict[str, Any], allowed: int = 0, namespace: str = "shop") -> dict[str, Any]:
    return {
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"selector": selector},
        "status": {"disruptionsAllowed": allowed, "currentHealthy": 2, "desiredHealthy": 2},
    }


@pytest.mark.parametrize(
    ("live_pod", "evicted"),
    [
        (pod(), True),
        (pod(owner=""), True),
        (pod(owner="DaemonSet"), False),
        (pod(annotations={"kubernetes.io/config.mirror": "x"}), False),
        ({**pod(owner="Job"), "status": {"phase": "Succeeded"}}, False),
    ],
)
def test_drain_skips_daemonset_mirror_and_completed_pods(live_pod: dict[str, Any], evicted: bool) -> None:
    assert drain.must_evict(live_pod) is evicted


@pytest.mark.parametrize(
    ("live_pod", "budgets", "reason"),
    [
        (
            pod(),
            [budget("keep", {"matchLabels": {"app": "web"}})],
            "shop/web-1 is blocked by PodDisruptionBudget keep: 2 pods are healthy, 2 are required",
        ),
        (pod(), [budget("keep", {"matchLabels": {"app": "web"}}, allowed=1)], "shop/web-1 is still on the node"),
        (pod(), [budget("keep", {"matchLabels": {"app": "web"}}, namespace="bank")], "shop/web-1 is still on the node"),
        (
            pod(),
            [budget("one", {}), budget("two", {"matchExpressions": [{"key": "app", "operator": "Exists"}]})],
            "shop/web-1 cannot be evicted: 2 PodDisruptionBudgets select it (one, two), but only one may",
        ),
        (
            pod(),
            [budget("not", {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["web"]}]})],
            "shop/web-1 is still on the node",
        ),
        (
            pod(deletionTimestamp="2026-11-22T08:00:00Z", finalizers=["example.org/wait"]),
            [],
            "shop/web-1 is still terminating; finalizers: example.org/wait",
        ),
        (
            pod(owner=""),
            [],
            "shop/web-1 has no controller, so it would not be recreated elsewhere; delete it manually",
        ),
    ],
)
def test_drain_explains_why_a_pod_remains(live_pod: dict[str, Any], budgets: list[dict[str, Any]], reason: str) -> None:
    assert drain.eviction_blockers([live_pod], budgets) == [reason]
