# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain a node before maintenance and uncordon it afterward.

`kubectl drain` evicts pods, so it respects PodDisruptionBudgets. This module also records that Holdfast cordoned the
node, so that a manually cordoned node stays cordoned, and explains why pods cannot be evicted.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .._host.run import Failed, run
from .._host.wait import until
from .client import MERGE, Client, Object, not_ready_reason

#: Annotation that marks a node as cordoned by Holdfast; its value is the reason.
DRAINED_ANNOTATION = "platform.holdfast/drained"
_MIRROR = "kubernetes.io/config.mirror"


def is_drained_by_holdfast(node: Mapping[str, Any]) -> bool:
    """Return whether Holdfast drained a node and has not uncordoned it since."""
    return DRAINED_ANNOTATION in (node["metadata"].get("annotations") or {})


def must_evict(pod: Mapping[str, Any]) -> bool:
    """Return whether a drain must evict a pod. DaemonSet pods, static pods and finished pods stay.

    This covers DaemonSets of any API group, whose pods would be recreated immediately.
    """
    metadata = pod["metadata"]
    owners = {owner["kind"] for owner in metadata.get("ownerReferences") or ()}
    return (
        "DaemonSet" not in owners
        and _MIRROR not in (metadata.get("annotations") or {})
        and (pod.get("status") or {}).get("phase") not in ("Succeeded", "Failed")
    )


def _selects(selector: Mapping[str, Any], labels: Mapping[str, str]) -> bool:
    """Return whether a selector matches (kubernetes.io, Labels and Selectors). A budget's empty one matches all."""
    for key, value in (selector.get("matchLabels") or {}).items():
        if labels.get(key) != value:
            return False
    for expression in selector.get("matchExpressions") or ():
        key, values = expression["key"], expression.get("values") or ()
        results = {
            "In": labels.get(key) in values,
            "NotIn": labels.get(key) not in values,
            "Exists": key in labels,
            "DoesNotExist": key not in labels,
        }
        if not results.get(expression["operator"], False):
            return False
    return True


def eviction_blockers(pods: Iterable[Mapping[str, Any]], budgets: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return one reason for each pod that remains on the node."""
    all_budgets, reasons = list(budgets), []
    for pod in pods:
        metadata = pod["metadata"]
        name, labels = f"{metadata['namespace']}/{metadata['name']}", metadata.get("labels") or {}
        matching = [
            budget
            for budget in all_budgets
            if budget["metadata"]["namespace"] == metadata["namespace"]
            and _selects(budget["spec"].get("selector") or {}, labels)
        ]
        if len(matching) > 1:
            names = ", ".join(budget["metadata"]["name"] for budget in matching)
            reasons.append(
                f"{name} cannot be evicted: {len(matching)} PodDisruptionBudgets select it ({names}), but only one may"
            )
        elif metadata.get("deletionTimestamp"):
            finalizers = ", ".join(metadata.get("finalizers") or ())
            reasons.append(f"{name} is still terminating{f'; finalizers: {finalizers}' if finalizers else ''}")
        elif matching and not matching[0]["status"].get("disruptionsAllowed"):
            state = matching[0]["status"]
            reasons.append(
                f"{name} is blocked by PodDisruptionBudget {matching[0]['metadata']['name']}: "
                f"{state.get('currentHealthy', 0)} pods are healthy, {state.get('desiredHealthy', 0)} are required"
            )
        elif not metadata.get("ownerReferences"):
            reasons.append(f"{name} has no controller, so it would not be recreated elsewhere; delete it manually")
        else:
            reasons.append(f"{name} is still on the node")
    return reasons


class Node:
    """Maintenance operations on one node, through the API."""

    def __init__(self, client: Client, name: str, kubeconfig: str) -> None:
        """Store the client, node name and kubeconfig path."""
        self.client, self.name, self.kubeconfig = client, name, kubeconfig
        self.path = f"/api/v1/nodes/{name}"

    def read(self) -> Object:
        """Return the Node object. Raises Failed if it does not exist."""
        node = self.client.get(self.path)
        if node is None:
            raise Failed(f"{self.name} is not a node of this cluster")
        return node

    def exists(self) -> bool:
        """Return whether the node is in the cluster."""
        return self.client.get(self.path) is not None

    def pods(self) -> list[Object]:
        """Return the pods that a drain must evict."""
        listed = self.client.items("/api/v1/pods", fieldSelector=f"spec.nodeName={self.name}")
        return [pod for pod in listed if must_evict(pod)]

    def cordon(self, why: str, *, check: bool) -> bool:
        """Cordon the node and return whether it was schedulable. A manually cordoned node is left unmarked."""
        node = self.read()
        if node["spec"].get("unschedulable"):
            return False
        if not check:
            self._patch({"metadata": {"annotations": {DRAINED_ANNOTATION: why}}, "spec": {"unschedulable": True}})
        return True

    def drain(self, seconds: float, *, check: bool) -> list[str]:
        """Evict the pods that can run elsewhere and return them. Raises Failed with what blocks the eviction."""
        to_evict = [f"{pod['metadata']['namespace']}/{pod['metadata']['name']}" for pod in self.pods()]
        if to_evict and not check:
            argv = ["kubectl", "--kubeconfig", self.kubeconfig, "drain", self.name, "--ignore-daemonsets"]
            argv += ["--delete-emptydir-data", f"--timeout={int(seconds)}s"]
            result = run(argv, timeout=seconds + 60, check=False)
            if result.status:
                budgets = self.client.items("/apis/policy/v1/poddisruptionbudgets")
                reasons = eviction_blockers(self.pods(), budgets) or [result.err.strip()[-500:]]
                raise Failed(f"{self.name} is not drained after {seconds:g} s and stays cordoned: {'; '.join(reasons)}")
        return to_evict

    def uncordon(self, seconds: float, *, check: bool, why: str = "") -> bool:
        """Uncordon the node once it is ready, if Holdfast drained it, and return whether it did. Raises Failed.

        why: if set, uncordon the node only if it was drained for this reason.
        """
        node = self.read()
        if not is_drained_by_holdfast(node) or why not in ("", node["metadata"]["annotations"][DRAINED_ANNOTATION]):
            return False
        if not check:
            reason = until(lambda: not_ready_reason(self.read()), seconds, 1)
            if reason:
                raise Failed(f"{self.name} is not ready after {seconds:g} s and stays cordoned: {reason}")
            self._patch({"metadata": {"annotations": {DRAINED_ANNOTATION: None}}, "spec": {"unschedulable": None}})
        return True

    def delete(self, *, check: bool) -> bool:
        """Delete the Node and return whether it existed. The cluster drops its pods, even if they still run."""
        existed = self.exists()
        if existed and not check:
            self.client.request("DELETE", self.path)
        return existed

    def _patch(self, change: Mapping[str, Any]) -> None:
        self.client.request("PATCH", self.path, change, MERGE)
