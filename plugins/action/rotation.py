# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintain the rotation journal: start rotations, enter and finish phases, abort and close."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Iterable, Mapping, MutableMapping, Sequence
from datetime import UTC, datetime
from functools import partial
from typing import Any

from ansible.errors import AnsibleActionFail

from ..modules.rotation import ARGUMENTS
from ..plugin_utils._pki import site_ca
from ..plugin_utils._runs import controller
from ..plugin_utils._runs.columns import aligned
from ..plugin_utils._secrets import rotation as secrets_rotation
from ..plugin_utils._secrets.action import SecretsAction
from ..plugin_utils._secrets.affected import affected_services, excluded_clusters
from ..plugin_utils._secrets.exposed_secrets import all_paths, exposed_paths
from ..plugin_utils._secrets.model import Policy, Secret, SecretsError, generate, split_path, stamp, update
from ..plugin_utils._services import catalogue, provided
from ..plugin_utils._site.inventory import Inventory
from ..plugin_utils._site.problems import plain

Change = Callable[[str, Secret], Secret]


class ActionModule(SecretsAction):
    """Action `holdfast.platform.rotation`."""

    _requires_connection = False  # fencing opens its own connection
    argument_spec = ARGUMENTS
    required_if = (("state", "entered", ("phase",)), ("state", "finished", ("phase",)), ("state", "fenced", ("owner",)))

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the operation selected by `state`."""
        arguments = plain(arguments)
        if arguments["state"] in ("started", "aborted") and (
            absent := Inventory(self.variables, self._templar).omitted_hosts()
        ):
            raise AnsibleActionFail(
                f"nothing was changed: this job's inventory lacks {', '.join(absent)}, which would be locked out; "
                "run it without job slicing and with all hosts enabled, and use a limit to exclude hosts that are down"
            )
        if arguments["state"] == "finished":
            self._require_all_hosts(arguments["phase"])
        stored = self.all_secrets()
        if arguments["state"] == "fenced":
            return self._fence(arguments["owner"], stored, arguments["take_over"])
        if host := arguments["lost"]:
            arguments["secrets"] += self._rotatable(
                self._exposed_to(host, stored), stored, f"{host} also had access to"
            )
        if arguments["all"] and arguments["state"] == "aborted":
            arguments["secrets"] += [path for path, secret in stored.items() if secret.journal]
        elif arguments["all"]:
            arguments["secrets"] += self._rotatable(all_paths(stored), stored, "the site also has")
        return self._apply_state(stored, arguments)

    def _require_all_hosts(self, phase: str) -> None:
        """Refuse to finish a phase that failed on any host.

        If a host is unreachable, `any_errors_fatal` ends only its play: later plays still run on the other hosts.
        """
        failed = sorted(set(self.variables["ansible_play_hosts_all"]) - set(self.variables["ansible_play_hosts"]))
        if failed:
            raise AnsibleActionFail(
                f"the phase '{phase}' did not complete on {', '.join(failed)}; fix the error above and rerun to resume"
            )

    def _require_clusters(self, secrets: Iterable[str]) -> None:
        """Refuse a limit that excludes every member of an affected cluster."""
        services, hosts = catalogue.load(check=False).services, self.variables["ansible_play_hosts_all"]
        if excluded := excluded_clusters(secrets, services, self.variables["groups"], hosts):
            raise AnsibleActionFail(
                f"nothing was changed: the limit excludes every member of {', '.join(excluded)}, which would never "
                "get the new values; rerun without --limit, or exclude only hosts that are down"
            )

    def _exposed_to(self, host: str, held: Mapping[str, Secret]) -> list[str]:
        """Return the secrets exposed to a host. Raises SecretsError."""
        if host not in self.variables["hostvars"]:
            raise SecretsError(f"{host}: is not in this inventory, which is needed to determine the secrets it had")
        lost = self.variables["hostvars"][host]
        inventory, known = Inventory(self.variables, self._templar), catalogue.load(check=False)
        services = known.host_services(lost["group_names"], inventory.groups_with_hosts())
        used: list[Mapping[str, Any]] = []
        for delivery in (one.delivers for one in known.services.values() if one.delivers and not one.delivers.to):
            used += lost.get(delivery.variable) or []
        for readers, entries in provided.deliveries(known, inventory):
            used += entries if readers in lost["group_names"] else []
        return exposed_paths(services, [str(entry["secret"]) for entry in used if entry.get("secret")], held)

    def _rotatable(self, paths: Iterable[str], held: Mapping[str, Secret], warning: str) -> list[str]:
        """Return the paths that a rotation can replace. warning: introduces the list of the others."""
        # A service replaces the keys that it issued when its other secrets are rotated.
        issued = {path for path, secret in held.items() if secret.policy and secret.policy.kind == "issued"}
        own = [path for path in paths if path not in issued]
        served = _managed_secrets()
        manual = [
            path
            for path in own
            if path in held and secrets_rotation.why_not_rotatable(held[path], served=path in served)
        ]
        if manual:
            self._display.warning(f"{warning} {', '.join(manual)}, which you must change manually")
        return [path for path in own if path not in manual]

    def _apply_state(self, held: Mapping[str, Secret], arguments: Mapping[str, Any]) -> dict[str, Any]:
        holders = {secret.journal.controller for secret in held.values() if secret.journal}
        dead = frozenset(filter(controller.has_exited, holders))
        run = secrets_rotation.Run(controller.name(), datetime.now(UTC), dead, arguments["take_over"])
        state, phase = arguments["state"], arguments["phase"]
        if state == "listed":
            report = _report(held)
            return {"changed": False, "rotations": report, "table": _table(report, run.now)}
        named = [part for path in arguments["secrets"] for part in site_ca.expand_path(held, path)]
        if state in ("started", "aborted"):
            selected = secrets_rotation.select_secrets(held, named, run.now, _managed_secrets(), due=arguments["due"])
            if self.variables.get("ansible_limit"):
                self._require_clusters(selected)
        else:
            owned = {path: s for path, s in held.items() if s.journal and s.journal.controller == run.controller}
            upcoming = (phase,) if phase else ()
            selected = {path: s for path, s in owned.items() if secrets_rotation.remaining(s)[:1] == upcoming}
        rotation = uuid.uuid4().hex[:12]
        authority = self._new_ca_values(selected, held, arguments["secrets"], run.now) if state == "started" else {}

        def change(path: str, secret: Secret) -> Secret:
            if state == "started":
                value = "" if secret.journal else authority.get(path) or generate(secret.policy or Policy())
                return secrets_rotation.begin(path, secret, value, rotation, run)
            if state == "aborted":
                return secrets_rotation.abort(path, secret, run)
            if state == "closed":
                return secrets_rotation.close(path, secret, run)
            return (secrets_rotation.enter if state == "entered" else secrets_rotation.finish)(path, secret, phase, run)

        after = self._apply_change(selected, change)
        # A closed rotation has no journal left to report.
        outcome = {"changed": after != dict(selected), "rotations": _report(selected if state == "closed" else after)}
        if state == "entered":
            renew_certificates = arguments["due"] and phase == "added"
            outcome["services"] = affected_services(
                after, catalogue.load(check=False).services, certificates=renew_certificates
            )
        return outcome

    def _apply_change(self, chosen: Mapping[str, Secret], change: Change) -> dict[str, Secret]:
        """Change the secrets, in one transaction per owner. In check mode, only validate the changes."""
        # Validate every change before writing any.
        after = {path: change(path, secret) for path, secret in chosen.items()}

        def apply_changes(owner: str, held: MutableMapping[str, Secret]) -> None:
            for path in chosen:
                path_owner, name = split_path(path)
                if path_owner == owner:
                    held[name] = after[path] = change(path, held[name])

        if not self._task.check_mode:
            for owner in dict.fromkeys(split_path(path)[0] for path in chosen):
                update(self.store, owner, partial(apply_changes, owner))
        return after

    def _new_ca_values(
        self, chosen: Mapping[str, Secret], held: Mapping[str, Secret], names: Sequence[str], now: datetime
    ) -> dict[str, str]:
        """Return new values for the CA's parts at a rotation's start. They must match, so all are generated here."""
        ca = [path for path, secret in chosen.items() if split_path(path)[0] == site_ca.OWNER and not secret.journal]
        if not ca:
            return {}
        if not any(ca == site_ca.expand_path(held, name) for name in names if name in site_ca.ROTATIONS):
            raise SecretsError(f"{ca[0]}: is part of the CA; specify {' or '.join(site_ca.ROTATIONS)} to rotate it")
        return site_ca.new_values(held, ca, self.site_name, now)

    def _fence(self, owner: str, held: Mapping[str, Secret], take_over: bool) -> dict[str, Any]:
        """Take the rotation lease on the host, which then refuses other runs."""
        controller_name = controller.name()
        token, lease = secrets_rotation.host_lease(held.values(), controller_name)
        module = {"state": "fenced", "owner": owner, "controller": controller_name, "token": token}
        module |= {"lease": int(lease.total_seconds()), "take_over": take_over}
        acquire = partial(self._execute_module, "holdfast.platform.rotation", task_vars=self.variables)
        outcome: dict[str, Any] = acquire(module_args=module)
        # Only the controller can detect that the lease holder was a local run that has died.
        if "holder" in outcome and controller.has_exited(outcome["holder"]):
            outcome = acquire(module_args=module | {"gone": [outcome["holder"]]})
        return outcome


def _managed_secrets() -> frozenset[str]:
    """Return the secrets that one of the collection's services applies in its `rotate` entry point."""
    services = catalogue.load(check=False).services.values()
    return frozenset(f"{s.name}/{secret.name}" for s in services if "rotate" in s.operations for secret in s.secrets)


def _report(secrets: Mapping[str, Secret]) -> list[dict[str, Any]]:
    return [_metadata(path, secret) for path, secret in sorted(secrets.items())]


def _metadata(path: str, secret: Secret) -> dict[str, Any]:
    """Return a secret's metadata, without any value."""
    due_at = secrets_rotation.next_rotation(secret)
    line: dict[str, Any] = {
        "secret": path,
        "created": secret.created,
        "kind": secret.policy.rotation if secret.policy else "none",
        "due": stamp(due_at) if due_at else "",
    }
    if secret.journal:
        journal = secret.journal
        line |= {"id": journal.id, "phase": journal.phase, "began": journal.began, "controller": journal.controller}
        line |= {"back": journal.back, "next_phase": next(iter(secrets_rotation.remaining(secret)), "closed")}
    return line


def _table(report: list[dict[str, Any]], now: datetime) -> list[str]:
    """Format the report as a table with one row per secret."""
    rows = [("secret", "kind", "age", "next rotation", "in progress")]
    for line in report:
        age = (now - datetime.fromisoformat(line["created"])).days if line["created"] else None
        back = "rolling back, " if line.get("back") else ""
        progress = (
            f"{back}'{line['phase']}' done, '{line['next_phase']}' next ({line['controller']})"
            if "phase" in line
            else ""
        )
        due = line["due"][:10] + (" (due)" if line["due"] and line["due"] <= stamp(now) else "")
        rows.append((line["secret"], line["kind"], "?" if age is None else f"{age} d", due or "-", progress))
    return aligned(rows)
