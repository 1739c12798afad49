# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what each release needs, without changing anything.

A release whose chart and values are those of its deployed revision is not rendered again, because many charts render
differently each time. Its stored manifest is compared with the live objects instead.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path

from .._cluster.data_loss import Loss, unconfirmed
from .._host.run import Failed
from .._kubernetes import applyset
from .._kubernetes import client as kube
from .._kubernetes.apply import Change
from .._kubernetes.client import ApiError, Client, Object
from . import objects
from .cli import Helm
from .model import History, Release, Revision

#: Kinds that are deleted after they have finished, and must not run again.
_FINITE = ("Job", "Pod")
_CONFLICT = "to overwrite that, set force_conflicts: true; to leave it to its owner, remove the field from the chart"


@dataclass
class Plan:
    """The work for one release.

    chart: set if Helm must make a revision. manifests: all objects. definitions: the CRDs to apply first. changes: the
    objects that differ. removed: the live objects that Helm will delete.
    """

    release: Release
    history: History | None
    chart: Path | None = None
    manifests: list[Object] = field(default_factory=list)
    definitions: list[Change] = field(default_factory=list)
    changes: list[Change] = field(default_factory=list)
    removed: list[Object] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    @property
    def deployed(self) -> Revision | None:
        """The revision to which a failure rolls back."""
        return self.history.deployed if self.history else None

    @property
    def needs_recovery(self) -> bool:
        """Whether an operation was interrupted, or failed and was not rolled back."""
        history = self.history
        return bool(history and (history.is_pending or history.deployed not in (None, history.latest)))

    @property
    def action(self) -> str:
        """What happens to the release; empty if nothing does."""
        if self.chart:
            return "upgraded" if self.deployed else "installed"
        return "rolled back" if self.needs_recovery else "repaired" if self.changes else ""


class Planner:
    """Plans releases in order, and remembers the kinds that earlier ones will define."""

    def __init__(self, client: Client, helm: Helm, confirmed: Collection[str]) -> None:
        """Store the arguments. confirmed: the names of confirmed data losses."""
        self._client, self._helm, self._confirmed = client, helm, confirmed
        self._pending: set[tuple[str, str]] = set()

    def plan(self, release: Release, history: History | None) -> Plan:
        """Return the plan for a release. Raises Failed if its chart, values or objects are rejected."""
        plan = Plan(release, history)
        deployed = plan.deployed
        stored = self.stored(deployed) if deployed else []
        if deployed and deployed.was_made_from(release):
            plan.manifests = stored
            plan.warnings += self._compare(plan, [one for one in stored if one["kind"] not in _FINITE])
            return plan
        plan.chart = self._helm.fetch(release)
        if deployed and not deployed.identity and deployed.chart != self._helm.chart_name(plan.chart):
            raise Failed(f"{release.id} is someone else's release of the chart {deployed.chart}; choose another name")
        self._render(plan, plan.chart)
        problems = self._compare(plan, plan.manifests) + _foreign(plan, stored)
        keys = set(map(applyset.key, plan.manifests))
        plan.removed = self.deletions(one for one in stored if applyset.key(one) not in keys)
        problems += self.unconfirmed_losses(release.id, plan.removed)
        if problems:
            raise Failed("; ".join(problems))
        return plan

    def stored(self, revision: Revision) -> list[Object]:
        """Return the objects of a revision."""
        return objects.of_release(self._client, objects.parse(revision.manifest), revision.namespace, revision.name)

    def deletions(self, manifests: Iterable[Object]) -> list[Object]:
        """Return the live objects that Helm deletes when their release no longer has these manifests."""
        found = kube.map_concurrently(lambda manifest: objects.read(self._client, manifest), manifests)
        return [live for live in found if live and not objects.is_kept(live)]

    def unconfirmed_losses(self, release: str, removed: Iterable[Object]) -> list[str]:
        """Return why the deletion of a release's objects needs a confirmation; empty if it does not."""
        data = ", ".join(str(applyset.key(live)) for live in removed if objects.holds_data(live))
        loss = Loss(f"release/{release}", f"Helm would delete {data} with all data in it")
        return unconfirmed([loss] if data else [], self._confirmed)

    def _render(self, plan: Plan, chart: Path) -> None:
        """Set the plan's manifests, and the CRDs from crds/, which Helm itself never upgrades."""
        release = plan.release
        options = ["--dry-run=server", *(["--is-upgrade"] if plan.deployed else [])]
        try:
            complete = self._helm.template(release, chart, [*options, "--include-crds"])
        except Failed as error:
            # With a server, Helm rejects kinds that do not exist yet. `_compare` does if nothing will define them.
            if not self._pending and "ensure CRDs are installed first" not in str(error):
                raise
            options = self._capabilities()
            complete = self._helm.template(release, chart, [*options, "--include-crds"])
        everything = objects.parse(complete)
        all_definitions = [one for one in everything if one["kind"] == objects.DEFINITION]
        templated = objects.parse(self._helm.template(release, chart, options)) if all_definitions else everything
        plan.manifests = objects.of_release(self._client, templated, release.namespace, release.name)
        keys = set(map(applyset.key, templated))
        separate = [one for one in all_definitions if applyset.key(one) not in keys]
        changes = kube.map_concurrently(self._compare_definition, separate)
        plan.definitions = [change for change in changes if change.needed]
        changing = [one for one in all_definitions if applyset.key(one) in keys]
        for definition in [*changing, *(change.manifest for change in plan.definitions)]:
            self._pending |= objects.kinds_of(definition)

    def _compare_definition(self, manifest: Object) -> Change:
        try:
            return objects.compare(self._client, manifest, applyset.MANAGER, force=True)
        except ApiError as error:
            raise Failed(f"{applyset.key(manifest)}: {error}") from error

    def _capabilities(self) -> list[str]:
        """Return the options that describe the cluster, as it will be, to a Helm that does not connect."""
        served = {(kind.api_version, kind.kind) for kind in kube.discover_kinds(self._client)[0]} | self._pending
        versions = sorted({name for version, kind in served for name in (version, f"{version}/{kind}")})
        version = self._client.request("GET", "/version")["gitVersion"]
        return [f"--kube-version={version}", f"--api-versions={','.join(versions)}"]

    def _compare(self, plan: Plan, manifests: list[Object]) -> list[str]:
        """Add the objects that differ to the plan, and return the reasons why the API rejects others."""
        problems = []

        def attempt(manifest: Object) -> Change | None:
            key = applyset.key(manifest)
            try:
                return objects.compare(self._client, manifest, objects.MANAGER, force=plan.release.force_conflicts)
            except ApiError as error:
                if error.status == HTTPStatus.CONFLICT:
                    problems.append(f"{key}: {' '.join(str(error).split())}; {_CONFLICT}")
                elif (manifest["apiVersion"], manifest["kind"]) in self._pending and plan.chart:
                    pass  # the new CRD may accept it
                elif error.status >= HTTPStatus.INTERNAL_SERVER_ERROR and "failed calling webhook" in str(error):
                    plan.warnings.append(f"{key} cannot be checked: {error}")  # this run may be the webhook's repair
                else:
                    problems.append(f"{key}: {error}")
            return Change(manifest, None, objects.read(self._client, manifest), None) if plan.chart else None

        plan.changes = [change for change in kube.map_concurrently(attempt, manifests) if change and change.needed]
        return sorted(problems)


def _foreign(plan: Plan, stored: Iterable[Object]) -> list[str]:
    """Describe the objects that are new to the release, but already exist and are not its own."""
    own = objects.owner_annotations(plan.release.namespace, plan.release.name).items()
    known = set(map(applyset.key, stored))
    return [
        f"{applyset.key(live)}: already exists, and does not belong to this release; rename or delete it"
        for live in (change.before for change in plan.changes)
        if live and applyset.key(live) not in known and not own <= (live["metadata"].get("annotations") or {}).items()
    ]
