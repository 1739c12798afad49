# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ApplySets: parsing manifests, membership, diffs, pruning and readiness."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import applyset
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.applyset import Key, Scope

Object = dict[str, Any]


def manifest(kind: str = "ConfigMap", name: str = "a", version: str = "v1", **more: Any) -> Object:
    metadata = {"name": name, **more.pop("metadata", {})}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **more}


def test_parse_flattens_lists_and_skips_empty_documents() -> None:
    declared = [None, {"apiVersion": "v1", "kind": "List", "items": [manifest(name="a"), manifest(name="b")]}]
    assert [item["metadata"]["name"] for item in applyset.parse(declared)] == ["a", "b"]


@pytest.mark.parametrize(
    ("declared", "reason"),
    [
        pytest.param("text", r"objects\[0\]: is str", id="not a mapping"),
        pytest.param({"kind": "ConfigMap"}, r"objects\[0\]\.apiVersion: is missing", id="no apiVersion"),
        pytest.param({"apiVersion": "v1"}, r"objects\[0\]\.kind: is missing", id="no kind"),
        pytest.param(
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "x-"}},
            r"objects\[0\]\.metadata\.name: is missing.*generateName",
            id="generateName instead of a name",
        ),
        pytest.param(
            manifest(metadata={"labels": {"ready": True}}),
            r"objects\[0\]\.metadata\.labels\.ready: is True, but must be a string",
            id="label that YAML parsed as a boolean",
        ),
        pytest.param(
            manifest(metadata={"annotations": {"port": 80}}),
            r"metadata\.annotations\.port: is 80",
            id="annotation that YAML parsed as a number",
        ),
    ],
)
def test_invalid_manifest_error_names_the_field(declared: Any, reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        applyset.parse([declared])


def test_all_manifest_errors_are_reported_together() -> None:
    duplicate = manifest(metadata={"namespace": "n"})
    with pytest.raises(Failed, match=r"objects\[1\]: ConfigMap n/a is declared twice.*objects\[2\]\.kind"):
        applyset.parse([duplicate, duplicate, {"apiVersion": "v1"}])


def test_same_object_in_two_api_versions_is_a_duplicate() -> None:
    with pytest.raises(Failed, match=r"Ingress\.networking\.k8s\.io a is declared twice"):
        applyset.parse(
            [
                manifest("Ingress", version="networking.k8s.io/v1"),
                manifest("Ingress", version="networking.k8s.io/v1beta1"),
            ]
        )


def test_namespaces_and_crds_are_applied_first_and_webhooks_last() -> None:
    declared = [
        manifest("ValidatingWebhookConfiguration", version="admissionregistration.k8s.io/v1"),
        manifest("Deployment", version="apps/v1"),
        manifest("DaemonSet", version="apps/v1"),
        manifest("Namespace"),
        manifest("CustomResourceDefinition", version="apiextensions.k8s.io/v1"),
    ]
    kinds = [[item["kind"] for item in wave] for wave in applyset.waves(declared)]
    assert kinds == [
        ["Namespace", "CustomResourceDefinition"],
        ["DaemonSet"],
        ["Deployment"],
        ["ValidatingWebhookConfiguration"],
    ]


def test_applyset_id_matches_the_specification() -> None:
    """The example of kubernetes.io, Well-Known Labels, "applyset.kubernetes.io/id"."""
    known = "applyset-0eFHV8ySqp7XoShsGvyWFQD3s96yqwHmzc4e0HR1dsY-v1"
    assert applyset.applyset_id("my-set", "test", "Secret") == known
    assert applyset.applyset_id("my-set", "test") != known


def test_parent_records_member_kinds_namespaces_and_keys() -> None:
    keys = [Key("apps", "Deployment", "n", "a"), Key("", "Namespace", "", "n"), Key("", "ConfigMap", "home", "b")]
    parent = applyset.parent("set", "home", applyset.scope_of(keys))
    assert parent["metadata"]["annotations"] == {
        "applyset.kubernetes.io/tooling": "holdfast/v1",
        "applyset.kubernetes.io/contains-group-kinds": "ConfigMap,Deployment.apps,Namespace",
        "applyset.kubernetes.io/additional-namespaces": "n",
    }
    known = applyset.parse_parent(parent)
    assert known == Scope(
        frozenset({"ConfigMap", "Deployment.apps", "Namespace"}), frozenset({"home", "n"}), frozenset(keys)
    )
    del parent["data"]  # as Holdfast 0.1 wrote it
    assert applyset.parse_parent(parent).members is None


@pytest.mark.parametrize(
    "item",
    [
        Key("", "Namespace", "", "shop"),
        Key("apps", "Deployment", "kube-system", "coredns"),
        Key("rbac.authorization.k8s.io", "ClusterRole", "", "system:coredns"),
    ],
)
def test_object_key_round_trips_through_its_string_form(item: Key) -> None:
    assert Key.parse(str(item)) == item


@pytest.mark.parametrize(
    ("metadata", "reason"),
    [
        ({}, "is not an ApplySet parent"),
        (
            {
                "labels": {"applyset.kubernetes.io/id": "x"},
                "annotations": {"applyset.kubernetes.io/tooling": "kubectl/v1.36"},
            },
            "is an ApplySet parent of kubectl/v1.36",
        ),
    ],
)
def test_parent_not_managed_by_holdfast_is_refused(metadata: Object, reason: str) -> None:
    with pytest.raises(Failed, match=reason):
        applyset.parse_parent(manifest(metadata={"namespace": "n", **metadata}))


def test_part_of_label_is_added_to_existing_labels() -> None:
    labelled = applyset.with_member_label(manifest(metadata={"labels": {"app": "web"}}), "me")
    assert labelled["metadata"]["labels"] == {"app": "web", applyset.PART_OF: "me"}
    assert applyset.with_member_label(manifest(metadata={"labels": None}), "me")["metadata"]["labels"] == {
        applyset.PART_OF: "me"
    }


@pytest.mark.parametrize(
    ("labels", "another"), [(None, False), ({applyset.PART_OF: "me"}, False), ({applyset.PART_OF: "you"}, True)]
)
def test_part_of_label_identifies_members_of_another_set(labels: Object | None, another: bool) -> None:
    assert applyset.is_in_another_set(manifest(metadata={"labels": labels}), "me") is another


def test_comparison_ignores_server_managed_fields() -> None:
    before = manifest(
        metadata={"resourceVersion": "1", "managedFields": [1], "uid": "x"}, data={"a": "1"}, status={"x": 1}
    )
    after = manifest(metadata={"resourceVersion": "2", "generation": 3}, data={"a": "1"})
    assert applyset.without_server_fields(before) == applyset.without_server_fields(after)
    assert applyset.without_server_fields(before) != applyset.without_server_fields({**after, "data": {"a": "2"}})


def test_diff_hides_secret_values() -> None:
    before = manifest("Secret", data={"same": "c2FtZQ==", "other": "b2xk", "gone": "eA=="})
    after = manifest("Secret", data={"same": "c2FtZQ==", "other": "bmV3"}, stringData={"plain": "text"})
    sides = applyset.diff_sides(before, after)
    assert sides[0]["data"] == {"same": "(hidden)", "other": "(hidden), old", "gone": "(hidden), old"}
    assert sides[1]["data"] == {"same": "(hidden)", "other": "(hidden), new"}
    assert sides[1]["stringData"] == {"plain": "(hidden), new"}
    annotated = manifest("Secret", metadata={"annotations": {applyset._LAST_APPLIED: "full manifest"}})
    assert "full manifest" not in str(applyset.diff_sides(annotated, None))


OWNER = {"ownerReferences": [{"kind": "Service", "name": "web", "uid": "1"}]}
APPLIED = {"managedFields": [{"manager": "holdfast", "operation": "Apply"}]}
COPIED = {"managedFields": [{"manager": "kubectl-client-side-apply", "operation": "Update"}]}
LISTED = Scope(members=frozenset({Key("", "ConfigMap", "n", "a"), Key("", "Namespace", "", "a")}))
LEGACY = Scope(frozenset({"ConfigMap", "Namespace"}), frozenset({"n"}), None)


@pytest.mark.parametrize(
    ("live", "known", "prunable"),
    [
        pytest.param(manifest(metadata={"namespace": "n"}), LISTED, True, id="listed in the parent"),
        pytest.param(manifest(metadata={"namespace": "n", **OWNER}), LISTED, False, id="owned by a controller"),
        pytest.param(manifest(metadata={"namespace": "team-b"}), LISTED, False, id="copied to another namespace"),
        pytest.param(manifest("Secret", metadata={"namespace": "n"}), LISTED, False, id="another kind"),
        pytest.param(manifest(name="b", metadata={"namespace": "n"}), LISTED, False, id="copied under another name"),
        pytest.param(manifest(metadata={"namespace": "n", **APPLIED}), Scope(), False, id="nothing was declared"),
        pytest.param(
            manifest(metadata={"namespace": "n", **APPLIED}), LEGACY, True, id="legacy parent, applied by Holdfast"
        ),
        pytest.param(manifest("Namespace", metadata=APPLIED), LEGACY, True, id="legacy parent, cluster-scoped object"),
        pytest.param(
            manifest(metadata={"namespace": "n", **APPLIED, **OWNER}),
            LEGACY,
            False,
            id="legacy parent, owned by a controller",
        ),
        pytest.param(
            manifest(metadata={"namespace": "n", **COPIED}),
            LEGACY,
            False,
            id="legacy parent, copied within the namespace",
        ),
        pytest.param(
            manifest(metadata={"namespace": "team-b", **APPLIED}),
            LEGACY,
            False,
            id="legacy parent, copied to another namespace",
        ),
        pytest.param(manifest(metadata={"namespace": "n"}), LEGACY, False, id="legacy parent, no field manager"),
    ],
)
def test_part_of_label_alone_does_not_make_an_object_prunable(live: Object, known: Scope, prunable: bool) -> None:
    assert applyset.was_declared(live, known) is prunable
    assert applyset.find_prunable({applyset.key(live): live}, [], known) == ([live] if prunable else [])


def test_pruning_skips_declared_terminating_and_protected_objects() -> None:
    members = {
        applyset.key(item): item
        for item in (
            manifest("Namespace", "old"),
            manifest("Namespace", "default"),
            manifest(name="kept"),
            manifest(name="gone"),
            manifest(name="going", metadata={"deletionTimestamp": "2026-01-01T00:00:00Z"}),
        )
    }
    left = applyset.find_prunable(members, [Key("", "ConfigMap", "", "kept")], Scope(members=frozenset(members)))
    assert [item["metadata"]["name"] for item in left] == ["gone", "old"]


GROUPS = {
    "ConfigMap": "v1",
    "Job": "batch/v1",
    "APIService": "apiregistration.k8s.io/v1",
    "CustomResourceDefinition": "apiextensions.k8s.io/v1",
}
OBSERVED = {"observedGeneration": 2}
ROLLED_OUT = {**OBSERVED, "updatedReplicas": 2, "replicas": 2, "availableReplicas": 2}
SCHEDULED = {**OBSERVED, "desiredNumberScheduled": 3, "updatedNumberScheduled": 3, "numberAvailable": 3}
CANARY = {"replicas": 3, "updateStrategy": {"rollingUpdate": {"partition": 1}}}


def condition(kind: str, status: str = "True", message: str = "") -> Object:
    return {"conditions": [{"type": kind, "status": status, "message": message}]}


@pytest.mark.parametrize(
    ("kind", "spec", "status", "reason"),
    [
        ("ConfigMap", {}, {}, ""),
        ("Deployment", {"replicas": 2}, {}, "its controller has not observed"),
        ("Deployment", {"replicas": 2}, {**ROLLED_OUT, "updatedReplicas": 1}, "1 of 2 replicas are updated"),
        ("Deployment", {"replicas": 2}, {**ROLLED_OUT, "replicas": 3}, "1 old replicas"),
        ("Deployment", {"replicas": 2}, {**ROLLED_OUT, "availableReplicas": 1}, "1 of 2 replicas are available"),
        ("Deployment", {"replicas": 2}, ROLLED_OUT, ""),
        ("Deployment", {"replicas": 0}, OBSERVED, ""),
        ("DaemonSet", {}, {**SCHEDULED, "updatedNumberScheduled": 1}, "1 of 3 nodes have the updated pod"),
        ("DaemonSet", {}, {**SCHEDULED, "numberAvailable": 2}, "2 of 3 pods are available"),
        ("DaemonSet", {}, SCHEDULED, ""),
        ("DaemonSet", {}, OBSERVED, ""),
        ("StatefulSet", {"replicas": 3}, {**OBSERVED, "readyReplicas": 2}, "2 of 3 pods are ready"),
        (
            "StatefulSet",
            {"replicas": 3},
            {**OBSERVED, "readyReplicas": 3, "updatedReplicas": 2},
            "2 of 3 pods are updated",
        ),
        ("StatefulSet", CANARY, {**OBSERVED, "readyReplicas": 3, "updatedReplicas": 2}, ""),
        ("Job", {}, {}, "still running"),
        ("Job", {}, condition("Complete"), ""),
        ("Job", {}, condition("Failed", message="too often"), "Failed: too often"),
        ("APIService", {}, condition("Available", "False", "no endpoints"), "not Available: no endpoints"),
        ("CustomResourceDefinition", {}, condition("Established"), ""),
    ],
)
def test_readiness_reason_for_each_kind(kind: str, spec: Object, status: Object, reason: str) -> None:
    live = manifest(kind, version=GROUPS.get(kind, "apps/v1"), metadata={"generation": 2}, spec=spec, status=status)
    found = applyset.unready_reason(live)
    assert found.startswith(reason) if reason else not found


@pytest.mark.parametrize(
    ("kind", "version"),
    [
        ("StatefulSet", "apps.kruise.io/v1beta1"),
        ("Job", "batch.volcano.sh/v1alpha1"),
    ],
)
def test_same_kind_in_another_api_group_is_not_waited_for(kind: str, version: str) -> None:
    live = manifest(kind, version=version, spec={"replicas": 3}, status={})
    assert not applyset.has_readiness_check(live)
    assert not applyset.unready_reason(live)


@pytest.mark.parametrize(
    ("available", "nodes_down", "reason"),
    [(2, 1, ""), (1, 1, "1 of 2 pods are available"), (3, 1, ""), (0, 3, "")],
)
def test_daemonset_readiness_ignores_nodes_that_are_down(available: int, nodes_down: int, reason: str) -> None:
    live = manifest("DaemonSet", version="apps/v1", status={**SCHEDULED, "numberAvailable": available})
    assert applyset.unready_reason(live, nodes_down) == reason


def test_nodes_without_ready_true_count_as_down() -> None:
    conditions = [{"type": "Ready", "status": status} for status in ("True", "False", "Unknown")]
    assert applyset.count_unready_nodes([{"status": {"conditions": [item]}} for item in conditions] + [{}]) == 3


def test_only_nodes_reporting_ready_false_count_as_not_yet_ready() -> None:
    conditions = {"n1": [], "n2": [("Ready", "True")], "n3": [("DiskPressure", "False"), ("Ready", "False")]}
    conditions["n4"] = [("Ready", "Unknown")]
    nodes = [
        {"metadata": {"name": name}, "status": {"conditions": [{"type": item[0], "status": item[1]} for item in found]}}
        for name, found in conditions.items()
    ]
    assert applyset.nodes_reporting_not_ready(nodes) == ["n3"]


def test_pod_summary_reports_scheduling_and_image_errors() -> None:
    unscheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "0/3 nodes"}
    pulling = {"name": "web", "state": {"waiting": {"reason": "ErrImageNeverPull", "message": "no image"}}}
    creating = {"name": "web", "state": {"waiting": {"reason": "ContainerCreating"}}}
    pods = [
        {"metadata": {"name": "a"}, "status": {"conditions": [unscheduled]}},
        {"metadata": {"name": "b"}, "status": {"containerStatuses": [pulling]}},
        {"metadata": {"name": "c"}, "status": {"containerStatuses": [creating]}},
    ]
    assert applyset.pod_problems(pods) == "pod a: Unschedulable: 0/3 nodes; pod b: web ErrImageNeverPull: no image"
