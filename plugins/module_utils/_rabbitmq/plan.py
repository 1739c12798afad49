# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile a RabbitMQ cluster with the declared objects: read, plan, apply and read again.

A global parameter in the cluster records the objects that this site has declared. An object that is no longer declared
is deleted only if it still matches that record, which shows that nobody else has taken it over.
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
import os
import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._cluster.data_loss import Loss, unconfirmed
from .._cluster.members import REQUEST_TIMEOUT, Refused, path
from .._host.run import Failed
from .._reconcile import ledger
from .._reconcile import plan as core
from . import model, queue_usage, snapshot
from .client import BULK_TIMEOUT, VHOST_DELETE_TIMEOUT, Client
from .model import Key, Objects, describe

#: The global parameter that records the objects that this site has declared.
LEDGER = "holdfast-declared"
#: The contents of a virtual host, other than bindings and permissions.
CONTENT = ("queues", "exchanges", "policies", "parameters")
#: Dependencies first. Parameters are last and so deleted first, because a running shovel would recreate its queues.
ORDER = (
    *("vhosts", "users", "permissions", "topic_permissions", "policies"),
    *("exchanges", "queues", "bindings", "parameters"),
)


def hash_password(password: str | None, salt: bytes) -> str:
    """Hash a password as RabbitMQ does (rabbitmq.com/docs/passwords). An empty hash disables password login."""
    if password is None:
        return ""
    return base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()


def reuse_or_create_hash(password: str | None, user: Mapping[str, Any] | None) -> str:
    """Return the user's existing hash if it matches the password, or else a new hash."""
    current = str((user or {}).get("password_hash", ""))
    if user and user.get("hashing_algorithm") == model.SHA256:
        candidate = hash_password(password, base64.b64decode(current)[:4])
        if hmac.compare_digest(candidate, current):
            return current
    return hash_password(password, os.urandom(4))


def credential(password: model.Password, user: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the fields of a user's entry that hold the password."""
    if not isinstance(password, model.Hash):
        password = model.Hash(reuse_or_create_hash(password, user), model.SHA256)
    return {"password_hash": password.value, "hashing_algorithm": password.algorithm}


def format_masked(made: Any) -> str:
    """Format an object for a diff, masking the credentials in broker URIs."""
    return re.sub(r"://[^/@\s\"]+@", "://***@", json.dumps(made, sort_keys=True, indent=1, ensure_ascii=False))


@dataclass
class Plan(core.Plan[Key]):
    """The changes that reconcile a cluster.

    existing: the live objects. former and declared: the ledger before and after the changes. credentials: the password
    fields of each declared user. spared: warnings about objects whose deletion needs confirmation.
    """

    existing: Objects = field(default_factory=dict)
    former: ledger.Ledger = field(default_factory=dict)
    declared: ledger.Ledger = field(default_factory=dict)
    credentials: Objects = field(default_factory=dict, repr=False)
    spared: list[str] = field(default_factory=list)

    @property
    def due(self) -> bool:
        """Whether an object or the ledger changes."""
        return super().due or self.declared != self.former

    @property
    def deletions(self) -> list[Key]:
        """The objects to delete, in order."""
        return [change.key for change in self.removals]

    @property
    def entries(self) -> Objects:
        """The definitions entries to import."""
        return {
            change.key: model.entry_of(change.key, change.desired) | self.credentials.get(change.key, {})
            for change in self.writes
        }

    @property
    def steps(self) -> list[str]:
        """A description of each change."""
        return [f"{change.name}: {_describe_change(change)}" for change in self.changes]


def read_ledger(definitions: Mapping[str, Any]) -> ledger.Ledger:
    """Return the fingerprints of the objects that this site declared before. Raises Failed for a newer format."""
    entries = {entry["name"]: entry["value"] for entry in definitions.get("global_parameters", [])}
    return ledger.load(entries.get(LEDGER), f"global parameter {LEDGER}")


def plan(wanted: Objects, passwords: Mapping[str, model.Password], definitions: Mapping[str, Any]) -> Plan:
    """Compute the required changes. Raises Failed if they conflict with the live objects or with each other.

    passwords: of the declared users. definitions: of the live cluster.
    """
    existing, former = model.parse_definitions(definitions), read_ledger(definitions)
    accounts: Objects = {("users", entry["name"]): entry for entry in definitions.get("users", [])}
    credentials = {key: credential(passwords[key[1]], accounts.get(key)) for key in wanted if key[0] == "users"}

    def matches(change: core.Change[Key]) -> bool:
        key = change.key
        same_password = key not in credentials or credentials[key]["password_hash"] == accounts[key]["password_hash"]
        return change.desired == change.current and same_password

    def claim(key: Key, attributes: Any) -> core.Claim:
        return core.Claim.NONE if model.is_built_in(key) else ledger.claim(former, key, attributes)

    found = core.compare(wanted, existing, name=describe, matches=matches, claim=claim, order=ORDER)
    deleted = {change.key for change in found.removals}
    conflicts = [
        f"{change.name} exists as {format_masked(change.current)} and cannot be changed to "
        f"{format_masked(change.desired)}: declare it as it is, or delete it once its contents are no longer needed"
        for change in found.writes
        if change.current is not None and change.key[0] in model.IMMUTABLE
    ]
    conflicts += [
        f"{describe(key)} needs {describe(dependency)}, which is no longer declared: remove both or neither"
        for key in wanted
        for dependency in model.dependencies(key)
        if dependency in deleted
    ]
    if conflicts:
        raise Failed("; ".join(conflicts))
    # A virtual host is deleted with its contents.
    removals = [
        one for one in found.removals if one.key[0] in ("vhosts", "users") or ("vhosts", one.key[1]) not in deleted
    ]
    declared: ledger.Ledger = {key: (ledger.fingerprint(attributes),) for key, attributes in wanted.items()}
    return Plan(found.writes, removals, found.kept, existing, former, declared, credentials)


def _describe_change(change: core.Change[Key]) -> str:
    """Describe the fields that differ. Include values only if they are short and cannot contain a password."""
    if change.desired is None or change.current is None:
        return "removed" if change.desired is None else "created"
    fields = [
        f"set {name}"
        if isinstance(value, (dict, list))
        else f"set {name} from {format_masked(change.current[name])} to {format_masked(value)}"
        for name, value in change.desired.items()
        if change.current[name] != value
    ]
    return ", ".join(fields) or "set password"


def render_diff(changes: Plan) -> dict[str, str]:
    """Return the diff of the written objects, without passwords."""
    visible = [change for change in changes.writes if change.desired != change.current]
    return core.diff(visible, lambda change, attributes: f"{change.name} {format_masked(attributes)}")


def removals_of(changes: Plan, queues: Iterable[queue_usage.Queue]) -> Plan:
    """Reduce a plan to the deletions that remove these queues."""
    keys: set[Key] = {key for vhost, name in queues for key in (("queues", vhost, name), ("vhosts", vhost))}
    removals = [change for change in changes.removals if change.key in keys]
    return Plan(removals=removals, existing=changes.existing, former=changes.former, declared=dict(changes.former))


def get_definitions(client: Client, member: str) -> dict[str, Any]:
    """Fetch the cluster's definitions from a member."""
    return snapshot.read_definitions(lambda url: client.request_member(member, url, seconds=BULK_TIMEOUT))


def keep_objects_in_use(client: Client, member: str, node: str, changes: Plan, confirmed: Collection[str]) -> None:
    """Cancel deletions that would lose messages or undeclared objects, unless the loss is confirmed by name.

    node: the member's RabbitMQ node name.
    """
    queues: dict[Key, list[queue_usage.Queue]] = {
        key: [(key[1], key[2])] for key in changes.deletions if key[0] == "queues"
    }
    for key in (key for key in changes.deletions if key[0] == "vhosts"):
        # Unlike the definitions, this list includes exclusive queues.
        listed = client.request_member(
            member, f"/queues{path(key[1])}?disable_stats=true&columns=name", seconds=BULK_TIMEOUT
        )
        queues[key] = [(key[1], queue["name"]) for queue in listed]
    usage = queue_usage.usage(node, [queue for group in queues.values() for queue in group])
    for change in list(changes.removals):
        key = change.key
        inside = queues.get(key, [])
        reason = queue_usage.at_risk(usage[queue] for queue in inside) or _used_by_others(changes, key, inside)
        names = [key[1], "exchange", key[2]] if key[0] == "exchanges" else key[1:]
        loss = Loss("/".join(["rabbitmq", *names]), f"{describe(key)} is no longer declared, but {reason}")
        if reason and loss.name not in confirmed:
            changes.removals.remove(change)
            changes.spared += unconfirmed([loss], confirmed)
            owned = [one for one in changes.former if model.vhost_of(one) == key[1]] if key[0] == "vhosts" else [key]
            changes.declared |= {other: changes.former[other] for other in owned}


def _used_by_others(changes: Plan, key: Key, queues: Iterable[queue_usage.Queue]) -> str:
    """Describe the undeclared objects that would be deleted together with an exchange or virtual host."""
    if key[0] == "exchanges":
        lost = {other for other in changes.existing if other[0] == "bindings" and key in model.dependencies(other)}
    elif key[0] == "vhosts":
        lost = {other for other in changes.existing if other[0] in CONTENT and other[1] == key[1]}
        lost |= {("queues", *queue) for queue in queues}
    else:
        return ""
    foreign = [describe(other) for other in sorted(lost - set(changes.former))]
    return f"has objects that this site did not declare: {', '.join(foreign[:5])}" if foreign else ""


def write(client: Client, member: str, entries: Mapping[Key, dict[str, Any]]) -> None:
    """Import definitions entries. Raises Failed.

    A single import would check new queues against the old `max-queues`, and start shovels before their queues exist. A
    shovel would then create its queues itself, without their arguments.
    """
    steps: list[dict[str, list[dict[str, Any]]]] = [{}, {}, {}]
    for key, entry in entries.items():
        step = 2 if model.is_link(key) else 1 if key[0] in ("queues", "bindings") else 0
        steps[step].setdefault(key[0], []).append(entry)
    for body in filter(None, steps):
        client.request_member(member, "/definitions", method="POST", body=body, seconds=BULK_TIMEOUT)


def apply_plan(client: Client, member: str, user: str, changes: Plan) -> None:
    """Import and delete the planned objects, and record the declared ones. user: the administrator. Raises Failed."""
    deletions = changes.deletions
    # Deleting these needs permissions that only the creator of the virtual host has, and a rotation replaces that user.
    for vhost in sorted({key[1] for key in deletions if key[0] in ("queues", "exchanges", "bindings")}):
        if ("permissions", vhost, user) not in changes.existing:
            everything = dict.fromkeys(("configure", "write", "read"), ".*")
            client.request_member(member, f"/permissions{path(vhost, user)}", method="PUT", body=everything)
    write(client, member, changes.entries)
    for change in changes.writes:  # an import only adds to the limits of a user
        for limit in (change.current or {}).get("limits", ()):
            if limit not in change.desired["limits"]:
                client.request_member(member, f"/user-limits{path(change.key[1], limit)}", method="DELETE")
    # A shovel that runs while its virtual host is deleted leaves an orphaned queue behind.
    links = [key for key in changes.existing if model.is_link(key) and ("vhosts", key[1]) in deletions]
    for key in [*links, *deletions]:
        try:
            seconds = VHOST_DELETE_TIMEOUT if key[0] == "vhosts" else REQUEST_TIMEOUT
            client.request_member(member, _deletion_path(client, member, key), method="DELETE", seconds=seconds)
        except Refused as refusal:
            if refusal.status != HTTPStatus.NOT_FOUND:  # already deleted with its parent
                raise
    if changes.declared != changes.former:
        body = {"value": ledger.dump(changes.declared)}
        client.request_member(
            member, f"/global-parameters{path(LEDGER)}", method="PUT", body=body, seconds=BULK_TIMEOUT
        )


def _deletion_path(client: Client, member: str, key: Key) -> str:
    """Return the API path for deleting an object."""
    section, *names = key
    if section == "parameters":
        vhost, component, name = names
        return f"/parameters{path(component, vhost, name)}"
    if section != "bindings":
        return f"/{section.replace('_', '-')}{path(*names)}"
    vhost, source, kind, destination, routing, arguments = names
    base = f"/bindings{path(vhost)}/e{path(source)}/{kind[0]}{path(destination)}"
    for binding in client.request_member(member, base):
        if binding["routing_key"] == routing and binding["arguments"] == json.loads(arguments):
            return f"{base}{path(binding['properties_key'])}"
    return f"{base}/none"
