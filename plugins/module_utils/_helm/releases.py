# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring a cluster's releases in line with the declared ones: plan all, then apply each in order, then prune."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field

from .._host.run import Failed
from .._kubernetes import applyset, namespaces
from .._kubernetes import client as kube
from .._kubernetes.apply import wait_until_ready
from .._kubernetes.client import Client, Object
from .._kubernetes.lease import Lease
from . import objects
from .cli import Helm
from .model import History, Release, Revision, read_histories
from .plan import Plan, Planner

LOCK = "holdfast-helm"


@dataclass
class Outcome:
    """What was or would be done. actions: by release. diff: the name and both sides of each changed object."""

    actions: dict[str, str] = field(default_factory=dict)
    diff: list[tuple[str, Object, Object]] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    unready: list[str] = field(default_factory=list)
    #: The values of the deployed revisions, which may appear in the diff.
    old_values: list[Object] = field(default_factory=list)


class Releases:
    """One run. `outcome` is valid also after a failure."""

    def __init__(self, client: Client, helm: Helm, confirmed: Collection[str]) -> None:
        """Store the arguments. confirmed: the names of confirmed data losses."""
        self._client, self._helm, self._planner = client, helm, Planner(client, helm, confirmed)
        self._lease = Lease(client, LOCK)
        self.outcome = Outcome()

    def run(self, declared: Sequence[Release], *, check: bool, prune: bool) -> None:
        """Reconcile the releases. Raises Failed; a rejected release stops the run before anything changes."""
        with contextlib.nullcontext() if check else self._lease.held():
            histories = read_histories(self._client)
            plans = self._plan(declared, histories)
            undeclared = histories.keys() - {release.id for release in declared} if prune else set()
            removals = list(self._plan_removals({name: histories[name] for name in undeclared}))
            for plan in plans:
                if plan.action:
                    self._record(plan)
                    if not check:
                        with self._step(plan.release.id, plan.release.key):
                            self._apply(plan)
                elif check:
                    self.outcome.unready += [f"{plan.release.id}: {reason}" for reason in self._unready(plan)]
            for name, revision, removed in removals:
                self.outcome.actions[name] = "uninstalled"
                self.outcome.old_values.append(revision.values)
                self._record_deletions(removed)
                if not check:
                    with self._step(name, name):
                        self._helm.uninstall(revision)

    def _plan(self, declared: Sequence[Release], histories: dict[str, History]) -> list[Plan]:
        plans, problems = [], []
        for release in declared:
            history = histories.get(release.id)
            if history and history.deployed:
                self.outcome.old_values.append(history.deployed.values)
            try:
                self._refuse_foreign_operation(release.id, history)
                plans.append(self._planner.plan(release, history))
            except Failed as error:
                problems.append(f"{release.key}: {error}")
            else:
                self.outcome.warnings += [f"{release.key}: {warning}" for warning in plans[-1].warnings]
        if problems:
            raise Failed("nothing was changed: " + "\n".join(problems))
        return plans

    def _refuse_foreign_operation(self, name: str, history: History | None) -> None:
        """Only the lock's note proves that an unfinished operation is dead. Somebody's own Helm may be at work."""
        if history and history.is_pending and name not in self._lease.note.split():
            latest, deployed = history.latest, history.deployed
            command = f"rollback {latest.name} {deployed.number}" if deployed else f"uninstall {latest.name}"
            raise Failed(
                f"the release is {latest.status}, and Holdfast did not start that; wait for it, or if that Helm "
                f"process is dead, run: helm {command} -n {latest.namespace}"
            )

    def _plan_removals(self, undeclared: dict[str, History]) -> Iterator[tuple[str, Revision, list[Object]]]:
        """Yield Holdfast's own releases, the newest first: it may need an earlier one's CRDs or controller."""
        own = {name: history.latest for name, history in undeclared.items() if history.latest.identity}
        for name in sorted(own, key=lambda name: own[name].installed, reverse=True):
            removed = self._planner.deletions(self._planner.stored(own[name]))
            if reasons := self._planner.unconfirmed_losses(name, removed):
                self.outcome.warnings.append(f"The release {name} is no longer declared, but {reasons[0]}")
            else:
                yield name, own[name], removed

    def _record(self, plan: Plan) -> None:
        self.outcome.actions[plan.release.id] = plan.action
        for change in plan.definitions:
            # A schema has thousands of lines.
            key = str(applyset.key(change.manifest))
            self.outcome.diff.append((key, {"schema": "old"} if change.before else {}, {"schema": "new"}))
        for change in plan.changes:
            sides = applyset.diff_sides(change.before, change.after or change.manifest)
            self.outcome.diff.append((str(applyset.key(change.manifest)), *sides))
        self._record_deletions(plan.removed)

    def _record_deletions(self, removed: Sequence[Object]) -> None:
        self.outcome.diff += [(str(applyset.key(live)), *applyset.diff_sides(live, None)) for live in removed]

    @contextlib.contextmanager
    def _step(self, name: str, key: str) -> Iterator[None]:
        """Note in the lock that Holdfast is at work on a release. The note stays if the step does not succeed."""
        others = [one for one in self._lease.note.split() if one != name]
        self._lease.set_note(" ".join([*others, name]))
        try:
            yield
        except Failed as error:
            history = read_histories(self._client).get(name)
            if not (history and history.is_pending):
                self._lease.set_note(" ".join(others))
            raise Failed(f"{key}: {error}") from error
        self._lease.set_note(" ".join(others))

    def _apply(self, plan: Plan) -> None:
        release = plan.release
        if plan.history and plan.needs_recovery:
            self._recover(release, plan.history)
        namespaces.ensure(self._client, release.namespace, release.pod_security)
        if plan.chart:
            self._apply_definitions([change.manifest for change in plan.definitions])
            try:
                self._helm.upgrade(release, plan.chart)
            except Failed as error:
                raise Failed("; ".join([str(error), *self._unready(plan), self._roll_back(release)])) from error
            return
        # Helm would render the chart again, run its hooks and make a revision.
        for change in plan.changes:
            objects.apply(self._client, change.manifest, objects.MANAGER, force=release.force_conflicts)
        if release.wait and (reasons := wait_until_ready(self._client, _lasting(plan), release.timeout)):
            raise Failed(f"not ready after {release.timeout} s: {'; '.join(reasons)}")

    def _recover(self, release: Release, history: History) -> None:
        latest = history.latest
        if history.deployed:
            self._helm.rollback(release, history.deployed, wait=False)
        elif latest.status == "uninstalling":
            self._helm.uninstall(latest)
        else:
            # There is nothing to roll back to. Without this record, the next installation adopts the objects.
            metadata = latest.secret["metadata"]
            path = f"/api/v1/namespaces/{latest.namespace}/secrets/{metadata['name']}"
            self._client.request_unless_stale("DELETE", path, {"preconditions": {"uid": metadata["uid"]}})

    def _apply_definitions(self, definitions: list[Object]) -> None:
        kube.map_concurrently(lambda one: objects.apply(self._client, one, applyset.MANAGER, force=True), definitions)
        if reasons := wait_until_ready(self._client, definitions, 60):
            raise Failed("; ".join(reasons))

    def _roll_back(self, release: Release) -> str:
        """Undo a failed upgrade, and describe the resulting state."""
        history = read_histories(self._client).get(release.id)
        if history is None or history.deployed is history.latest:
            return "the release was not changed"
        if history.deployed is None:
            return "its objects were left in place for inspection"
        try:
            self._helm.rollback(release, history.deployed, wait=release.wait)
        except Failed as error:
            return f"THE ROLLBACK TO REVISION {history.deployed.number} FAILED TOO: {error}"
        return f"rolled back to revision {history.deployed.number}"

    def _unready(self, plan: Plan) -> list[str]:
        """Return why workloads are not ready, and which custom resources report a failure."""
        custom = [one for one in plan.manifests if "." in applyset.key(one).group]
        lives = kube.map_concurrently(lambda manifest: objects.read(self._client, manifest), custom)
        return wait_until_ready(self._client, _lasting(plan), 0) + [
            f"{applyset.key(live)}: not {name}: {condition.get('message') or condition.get('reason')}"
            for live in filter(None, lives)
            for name, condition in kube.conditions(live).items()
            if name in ("Ready", "Programmed") and condition["status"] == "False"
        ]


def _lasting(plan: Plan) -> list[Object]:
    """Return the objects with a readiness check, except Jobs, which may be deleted when they have finished."""
    return [one for one in plan.manifests if applyset.has_readiness_check(one) and one["kind"] != "Job"]
