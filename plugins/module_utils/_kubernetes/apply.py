# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a set of objects with server-side apply, prune undeclared ones, and wait for readiness."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus

from .._cluster.data_loss import unconfirmed
from .._host.run import Failed
from .._host.wait import until
from . import applyset, dependents
from . import client as kube
from .applyset import MANAGER, Key, Scope
from .client import ApiError, Client, Object, Resource


@dataclass
class Outcome:
    """Objects that were (or would be) created, configured or pruned, and the diff of each change.

    pruned: includes unmanaged objects in a deleted namespace; kept: why undeclared objects were not pruned.
    """

    created: list[str] = field(default_factory=list)
    configured: list[str] = field(default_factory=list)
    pruned: list[str] = field(default_factory=list)
    kept: list[str] = field(default_factory=list)
    diff: list[tuple[str, Object, Object]] = field(default_factory=list)

    @property
    def changed(self) -> bool:
        """Whether the cluster changed."""
        return bool(self.created or self.configured or self.pruned)


@dataclass(frozen=True)
class Change:
    """An object to apply. resource is None if its kind is not served yet because its CRD is part of the set."""

    manifest: Object
    resource: Resource | None
    before: Object | None
    after: Object | None

    @property
    def needed(self) -> bool:
        """Whether the object is missing or differs."""
        if self.before is None or self.after is None:
            return True
        return applyset.without_server_fields(self.before) != applyset.without_server_fields(self.after)


class Apply:
    """One ApplySet, identified by the name and namespace of its parent."""

    def __init__(self, client: Client, name: str, namespace: str) -> None:
        """Store the client and the set's name without making a request."""
        self.client, self.name, self.namespace = client, name, namespace
        self.part_of = applyset.applyset_id(name, namespace)
        self._parent_path = f"/api/v1/namespaces/{namespace}/configmaps/{name}"

    def run(self, given: Sequence[object], *, check: bool, confirm_data_loss: Collection[str] = ()) -> Outcome:
        """Apply the set after validating it with a server-side dry run. Raises Failed.

        confirm_data_loss: namespaces and CRDs to delete even with unmanaged objects, see `confirmation_name`.
        """
        manifests = [applyset.with_member_label(obj, self.part_of) for obj in applyset.parse(given)]
        declared = [applyset.key(obj) for obj in manifests]
        self._validate_kinds(manifests)
        parent = self.client.get(self._parent_path)
        recorded = applyset.parse_parent(parent) if parent else Scope()
        members = self._list_members(applyset.scope_of(declared).kinds | recorded.kinds)
        changes = self._dry_run(manifests, members)
        undeclared = applyset.find_prunable(members, declared, recorded)
        lost, kept = self._assess_data_loss(undeclared, confirm_data_loss)
        to_prune = [obj for obj in undeclared if not dependents.is_kept(applyset.key(obj), kept)]
        outcome = _build_outcome(changes, to_prune, lost, kept.values())
        retained = [applyset.key(obj) for obj in undeclared if obj not in to_prune]
        extent = applyset.scope_of([*declared, *retained])
        if not check and (outcome.changed or recorded.members != extent.members):
            self._write_parent(applyset.scope_of([*declared, *map(applyset.key, undeclared)]))
            self._apply_changes(changes)
            self._prune(to_prune)
            self._write_parent(extent)
        return outcome

    def _assess_data_loss(
        self, left_over: Sequence[Object], confirm_data_loss: Collection[str]
    ) -> tuple[list[Key], dict[Key, str]]:
        """Return the unmanaged objects that pruning deletes, and the objects kept until that loss is confirmed."""
        containers = [obj for obj in left_over if dependents.confirmation_name(obj)]
        served, unavailable = kube.discover_kinds(self.client) if containers else ([], [])
        managed, lost, kept = set(map(applyset.key, left_over)), [], {}
        for live in containers:
            unmanaged = dependents.unmanaged_objects(dependents.contents(self.client, live, served), managed)
            loss = dependents.describe_loss(live, unmanaged, unavailable)
            if reasons := unconfirmed([loss] if loss else [], confirm_data_loss):
                kept[applyset.key(live)] = reasons[0]
            else:
                lost += unmanaged
        return lost, kept

    def _write_parent(self, scope: Scope) -> None:
        manifest = applyset.parent(self.name, self.namespace, scope)
        self.client.request("PATCH", self._parent_path, manifest, kube.APPLY, fieldManager=MANAGER, force="true")

    def _validate_kinds(self, manifests: Sequence[Object]) -> None:
        """Check that each kind is served or defined by the set, and that `metadata.namespace` matches its scope."""
        defined = {
            (manifest["spec"]["group"], manifest["spec"]["names"]["kind"])
            for manifest in manifests
            if manifest["kind"] == "CustomResourceDefinition"
        }
        problems = []
        for manifest in manifests:
            key, resource = applyset.key(manifest), self.client.resource(manifest["apiVersion"], manifest["kind"])
            if resource is None:
                if (key.group, key.kind) not in defined:
                    problems.append(
                        f"{key}: the cluster does not serve {manifest['kind']} in {manifest['apiVersion']}; add its "
                        "CustomResourceDefinition to this set, or install it first"
                    )
            elif resource.namespaced and not key.namespace:
                problems.append(f"{key}: metadata.namespace is missing; {key.kind} is a namespaced kind")
            elif not resource.namespaced and key.namespace:
                problems.append(f"{key}: metadata.namespace must not be set; {key.kind} is a cluster-scoped kind")
        if problems:
            raise Failed("; ".join(problems))

    def _list_members(self, kinds: Iterable[str]) -> dict[Key, Object]:
        """Return the live objects that have the set's label, using one list request per kind."""
        members = {}
        for group_kind in sorted(kinds):
            resource = self._preferred_resource(group_kind)
            if resource is None:  # its CRD was deleted, and its objects with it
                continue
            selector = f"{applyset.PART_OF}={self.part_of}"
            for item in self.client.items(resource.path(), labelSelector=selector):
                live = {"apiVersion": resource.api_version, "kind": resource.kind, **item}
                members[applyset.key(live)] = live
        return members

    def _preferred_resource(self, group_kind: str) -> Resource | None:
        """Return the API resource for a kind, in the cluster's preferred version."""
        kind, _, group = group_kind.partition(".")
        if not group:
            return self.client.resource("v1", kind)
        served = self.client.get(f"/apis/{group}")
        versions = [entry["groupVersion"] for entry in served["versions"]] if served else []
        preferred = [served["preferredVersion"]["groupVersion"]] if served else []
        for version in [*preferred, *versions]:
            resource = self.client.resource(version, kind)
            if resource:
                return resource
        return None

    def _dry_run(self, manifests: Sequence[Object], members: Mapping[Key, Object]) -> list[Change]:
        """Dry-run each manifest. Raises Failed listing every object that the API rejects or another set owns."""
        namespaces = {applyset.key(obj) for obj in manifests if obj["kind"] == "Namespace"}
        problems: list[str] = []

        def attempt(manifest: Object) -> Change | None:
            key, resource = applyset.key(manifest), self.client.resource(manifest["apiVersion"], manifest["kind"])
            if resource is None:
                return Change(manifest, None, None, None)
            path = resource.path(key.namespace, key.name)
            # Compare in the declared API version: other versions may represent the same object differently.
            live = members.get(key)
            if live is None or live["apiVersion"] != manifest["apiVersion"]:
                live = self.client.get(path)
            if live and applyset.is_in_another_set(live, self.part_of):
                problems.append(f"{key}: belongs to another ApplySet, {live['metadata']['labels'][applyset.PART_OF]}")
                return None
            try:
                after = self._apply(path, manifest, dry_run=True)
            except ApiError as error:
                namespace_key = Key("", "Namespace", "", key.namespace)
                if error.status == HTTPStatus.NOT_FOUND and key.namespace and namespace_key in namespaces:
                    return Change(manifest, resource, None, None)
                problems.append(f"{key}: {error}")
                return None
            return Change(manifest, resource, live, after)

        changes = kube.map_concurrently(attempt, manifests)
        if problems:
            raise Failed("nothing was changed: " + "; ".join(sorted(problems)))
        return [change for change in changes if change]

    def _apply(self, path: str, manifest: Object, *, dry_run: bool = False) -> Object:
        query = {"fieldManager": MANAGER, "force": "true", "fieldValidation": "Strict"}
        if dry_run:
            query["dryRun"] = "All"
        return self.client.request("PATCH", path, manifest, kube.APPLY, **query)

    def _apply_changes(self, changes: Sequence[Change]) -> None:
        needed = {applyset.key(change.manifest): change for change in changes if change.needed}

        def apply_one(manifest: Object) -> str:
            key = applyset.key(manifest)
            resource = needed[key].resource or self.client.resource(manifest["apiVersion"], key.kind, fresh=True)
            if resource is None:
                return f"{key}: the cluster does not serve {manifest['apiVersion']} yet; rerun"
            try:
                self._apply(resource.path(key.namespace, key.name), manifest)
            except Failed as failure:
                return f"{key}: {failure}"
            return ""

        for wave in applyset.waves([change.manifest for change in needed.values()]):
            if wave[0]["kind"] in applyset.SPREAD:
                # Pods are scheduled on ready nodes and never rebalanced, so applying too early puts them on one node.
                until(lambda: applyset.nodes_reporting_not_ready(self.client.items("/api/v1/nodes")), 60, pause=1)
            if problems := sorted(filter(None, kube.map_concurrently(apply_one, wave))):
                raise Failed("; ".join(problems))
            definitions = [obj for obj in wave if obj["kind"] == "CustomResourceDefinition"]
            if reasons := wait_until_ready(self.client, definitions, 60):
                raise Failed("; ".join(reasons))

    def _prune(self, left_over: Iterable[Object]) -> None:
        for live in left_over:
            key, resource = applyset.key(live), self.client.resource(live["apiVersion"], live["kind"])
            if resource is None:
                continue
            options: Object = {"apiVersion": "v1", "kind": "DeleteOptions", "propagationPolicy": "Background"}
            options["preconditions"] = {"uid": live["metadata"]["uid"]}
            try:
                self.client.request_unless_stale("DELETE", resource.path(key.namespace, key.name), options)
            except ApiError as error:
                raise Failed(f"{key}: cannot be deleted: {error}") from error


def wait_until_ready(client: Client, manifests: Sequence[object], seconds: float) -> list[str]:
    """Wait until objects are ready. On timeout, return one reason for each object that is not."""
    pending = [manifest for manifest in applyset.parse(manifests) if applyset.has_readiness_check(manifest)]

    def poll() -> list[str]:
        reasons = kube.map_concurrently(lambda manifest: _unready_reason(client, manifest), pending)
        return [reason for reason in reasons if reason]

    return until(poll, seconds, pause=1) if pending else []


def _unready_reason(client: Client, manifest: Object) -> str:
    key, resource = applyset.key(manifest), client.resource(manifest["apiVersion"], manifest["kind"])
    live = client.get(resource.path(key.namespace, key.name)) if resource else None
    if live is None:
        return f"{key}: not found"
    reason = applyset.unready_reason(live)
    if reason and key.kind == "DaemonSet":
        reason = applyset.unready_reason(live, applyset.count_unready_nodes(client.items("/api/v1/nodes")))
    if not reason:
        return ""
    labels = ((live.get("spec") or {}).get("selector") or {}).get("matchLabels") if key.namespace else None
    pod_details = ""
    if labels:
        selector = ",".join(f"{name}={value}" for name, value in labels.items())
        pod_details = applyset.pod_problems(
            client.items(f"/api/v1/namespaces/{key.namespace}/pods", labelSelector=selector)
        )
    return f"{key}: {reason}" + (f" ({pod_details})" if pod_details else "")


def _build_outcome(
    changes: Iterable[Change], to_prune: Iterable[Object], lost: Iterable[Key], kept: Iterable[str]
) -> Outcome:
    outcome = Outcome(kept=list(kept))
    for change in changes:
        if change.needed:
            key = str(applyset.key(change.manifest))
            (outcome.configured if change.before else outcome.created).append(key)
            outcome.diff.append((key, *applyset.diff_sides(change.before, change.after or change.manifest)))
    for live in to_prune:
        key = str(applyset.key(live))
        outcome.pruned.append(key)
        outcome.diff.append((key, *applyset.diff_sides(live, None)))
    outcome.pruned += map(str, lost)
    return outcome
