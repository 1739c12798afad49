# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What has to change so that a RabbitMQ cluster has what is declared: read, plan, apply, read again.

The cluster itself keeps what this site has declared, in a global parameter. What is declared no more goes only when it
is there, and is still what was declared: nobody else has taken it.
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

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import Loss, withheld
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import SOON, Refused, path
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import held
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import ALL, EMPTIED, Client
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.model import (
    FIXED,
    LIMITS,
    OPERATOR,
    SHA256,
    Hash,
    Key,
    Objects,
    Password,
    describe,
    entry_of,
    live,
    needs,
    vhost_of,
)

#: The global parameter that says what this site has declared.
LEDGER = "holdfast-declared"
#: What a virtual host contains, beside bindings and permissions.
CONTENT = ("queues", "exchanges", "policies", "parameters")
#: In which order objects go: nothing that another one still needs. A running shovel would recreate its queues.
GOING = (
    "parameters",
    "bindings",
    "queues",
    "exchanges",
    "policies",
    "topic_permissions",
    "permissions",
    "users",
    "vhosts",
)


def hashed(password: str | None, salt: bytes) -> str:
    """Return a password as RabbitMQ keeps it (rabbitmq.com/docs/passwords); nothing lets nobody in."""
    if password is None:
        return ""
    return base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()


def kept(password: str | None, user: Mapping[str, Any] | None) -> str:
    """Return the hash that a user has already when it is the password's, else a new one."""
    now = str((user or {}).get("password_hash", ""))
    if user and user.get("hashing_algorithm") == SHA256:
        same = hashed(password, base64.b64decode(now)[:4])
        if hmac.compare_digest(same, now):
            return now
    return hashed(password, os.urandom(4))


def credential(password: Password, user: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the fields of a user's entry that hold the password."""
    value, algorithm = password if isinstance(password, Hash) else (kept(password, user), SHA256)
    return {"password_hash": value, "hashing_algorithm": algorithm}


def fingerprint(made: Mapping[str, Any]) -> str:
    """Return what tells an object from another one at its place."""
    return hashlib.sha256(json.dumps(made, sort_keys=True).encode()).hexdigest()[:12]


def shown(made: Any) -> str:
    """Return an object for a difference, without the logins that addresses of other brokers have in them."""
    return re.sub(r"://[^/@\s\"]+@", "://***@", json.dumps(made, sort_keys=True, indent=1, ensure_ascii=False))


@dataclass
class Plan:
    """What to write (entries by section of the definitions), what goes, in its order, what was declared until now and
    is from now on with its fingerprints, and words for people: what is done, what stands in the way, what is left."""

    writes: dict[str, list[dict[str, Any]]] = field(default_factory=dict)
    goes: list[Key] = field(default_factory=list)
    former: dict[Key, str] = field(default_factory=dict)
    ledger: dict[Key, str] = field(default_factory=dict)
    words: list[str] = field(default_factory=list)
    obstacles: list[str] = field(default_factory=list)
    left: list[str] = field(default_factory=list)
    before: list[str] = field(default_factory=list)
    after: list[str] = field(default_factory=list)
    #: The live objects.
    has: Objects = field(default_factory=dict)
    #: User and name of the limits to delete: an import only adds to the limits of a user.
    cleared: list[tuple[str, str]] = field(default_factory=list)
    #: Warnings about objects whose deletion needs confirmation.
    spared: list[str] = field(default_factory=list)

    @property
    def due(self) -> bool:
        """Whether there is anything to do."""
        return bool(self.writes or self.goes or self.ledger != self.former)


def declared(definitions: Mapping[str, Any]) -> dict[Key, str]:
    """Return what this site has declared before, each with its fingerprint. Raises Failed for a newer format."""
    entries = {entry["name"]: entry["value"] for entry in definitions.get("global_parameters", [])}
    ledger = entries.get(LEDGER, {"format": 1, "objects": []})
    if ledger["format"] != 1:
        raise Failed(f"the cluster's parameter {LEDGER} has format {ledger['format']}: a newer Holdfast wrote it")
    return {tuple(key): mark for *key, mark in ledger["objects"]}


def ledger_value(ledger: Mapping[Key, str]) -> dict[str, Any]:
    """Return the value of the global parameter."""
    return {"format": 1, "objects": sorted([*key, mark] for key, mark in ledger.items())}


def plan(wanted: Objects, passwords: Mapping[str, Password], definitions: Mapping[str, Any]) -> Plan:
    """Decide what has to change. passwords: of the wanted users; definitions: what the live cluster says."""
    has, before = live(definitions), declared(definitions)
    accounts = {entry["name"]: entry for entry in definitions.get("users", [])}
    found = Plan(has=has, former=before, ledger={key: fingerprint(made) for key, made in wanted.items()})
    for key, made in wanted.items():
        now, entry = has.get(key), entry_of(key, made)
        if key[0] == "users":
            account = accounts.get(key[1], {})
            entry |= credential(passwords[key[1]], account)
            found.cleared += [(key[1], limit) for limit in (now or made)["limits"] if limit not in made["limits"]]
            if now == made and entry["password_hash"] != account["password_hash"]:
                found.writes.setdefault(key[0], []).append(entry)
                found.words.append(f"{describe(key)}: another password")
        if now == made:
            continue
        if now is not None and key[0] in FIXED:
            found.obstacles.append(
                f"{describe(key)} is there as {shown(now)}, and can't become {shown(made)}: declare it as it is, "
                "or delete it when nobody needs what it holds"
            )
            continue
        found.writes.setdefault(key[0], []).append(entry)
        found.words.append(f"{describe(key)}: {'made' if now is None else _difference(now, made)}")
        found.before += [] if now is None else [f"{describe(key)} {shown(now)}"]
        found.after.append(f"{describe(key)} {shown(made)}")
    for key in sorted(set(before) - set(wanted), key=lambda one: (GOING.index(one[0]), one)):
        if key not in has:
            continue
        if fingerprint(has[key]) != before[key]:
            found.left.append(f"{describe(key)} is declared no more, and stays: somebody has changed it since")
        else:
            found.goes.append(key)
    going = set(found.goes)
    found.obstacles += [
        f"{describe(key)} needs {describe(needed)}, which is no longer declared: remove both or neither"
        for key in wanted
        for needed in needs(key)
        if needed in going
    ]
    vhosts = {key[1] for key in found.goes if key[0] == "vhosts"}
    found.goes = [key for key in found.goes if key[0] in ("vhosts", "users") or key[1] not in vhosts]
    return found


def _difference(now: Mapping[str, Any], made: Mapping[str, Any]) -> str:
    """Name the fields that differ, with their values where those are short and cannot hold a password."""
    return ", ".join(
        f"set {name}" if isinstance(value, (dict, list)) else f"set {name} from {shown(now[name])} to {shown(value)}"
        for name, value in made.items()
        if now[name] != value
    )


def removals_of(found: Plan, queues: Iterable[held.Queue]) -> Plan:
    """Reduce a plan to the deletions that remove these queues."""
    keys: set[Key] = {key for vhost, name in queues for key in (("queues", vhost, name), ("vhosts", vhost))}
    goes = [key for key in found.goes if key in keys]
    return Plan(goes=goes, former=found.former, ledger=dict(found.former), has=found.has)


def look(client: Client, member: str) -> dict[str, Any]:
    """Ask a member for all that the cluster has."""
    found: dict[str, Any] = client.ask(member, "/definitions", seconds=ALL)
    return found


def spare(client: Client, member: str, node: str, found: Plan, given_up: Collection[str]) -> None:
    """Leave what would take messages with it, or what others have made in it, unless it is given up by name.

    node: what RabbitMQ calls the member.
    """
    queues: dict[Key, list[held.Queue]] = {key: [(key[1], key[2])] for key in found.goes if key[0] == "queues"}
    for key in (key for key in found.goes if key[0] == "vhosts"):
        # Unlike the definitions, this list has the exclusive queues.
        listed = client.ask(member, f"/queues{path(key[1])}?disable_stats=true&columns=name", seconds=ALL)
        queues[key] = [(key[1], queue["name"]) for queue in listed]
    usage = held.usage(node, [queue for some in queues.values() for queue in some])
    for key in list(found.goes):
        inside = queues.get(key, [])
        reason = held.at_risk(usage[queue] for queue in inside) or _used_by_others(found, key, inside)
        names = [key[1], "exchange", key[2]] if key[0] == "exchanges" else key[1:]
        loss = Loss("/".join(["rabbitmq", *names]), f"{describe(key)} is declared no more, and {reason}")
        if reason and loss.name not in given_up:
            found.goes.remove(key)
            found.spared += withheld([loss], given_up)
            owned = [other for other in found.former if vhost_of(other) == key[1]] if key[0] == "vhosts" else [key]
            found.ledger |= {other: found.former[other] for other in owned}
    found.words += [f"{describe(key)}: removed" for key in found.goes]


def _used_by_others(found: Plan, key: Key, queues: Iterable[held.Queue]) -> str:
    """Name the objects that this site did not declare, and that would be deleted with an exchange or virtual host."""
    if key[0] == "exchanges":
        lost = {other for other in found.has if other[0] == "bindings" and key in needs(other)}
    elif key[0] == "vhosts":
        lost = {other for other in found.has if other[0] in CONTENT and other[1] == key[1]}
        lost |= {("queues", *queue) for queue in queues}
    else:
        return ""
    foreign = [describe(other) for other in sorted(lost - set(found.former))]
    return f"has objects that this site did not declare: {', '.join(foreign[:5])}" if foreign else ""


def write(client: Client, member: str, entries: Mapping[str, list[dict[str, Any]]]) -> None:
    """Import entries, given by section. Raises Failed.

    One import would check new queues against the old `max-queues`, and start shovels before their queues exist: a
    shovel then creates its queues itself, without their arguments.
    """
    steps: list[dict[str, list[dict[str, Any]]]] = [{}, {}, {}]
    for section, some in entries.items():
        for entry in some:
            link = section == "parameters" and entry["component"] not in (LIMITS, OPERATOR)
            step = 2 if link else 1 if section in ("queues", "bindings") else 0
            steps[step].setdefault(section, []).append(entry)
    for body in filter(None, steps):
        client.ask(member, "/definitions", method="POST", body=body, seconds=ALL)


def carry_out(client: Client, member: str, found: Plan) -> None:
    """Write what is missing, remove what goes, and write down what is declared. Raises Failed.

    All of it may be done again: an answer that was lost is looked up by who calls this.
    """
    write(client, member, found.writes)
    for user, limit in found.cleared:
        client.ask(member, f"/user-limits{path(user, limit)}", method="DELETE")
    # A shovel that runs while its virtual host is deleted leaves an orphaned queue behind.
    links = [key for key in found.has if key[0] == "parameters" and ("vhosts", key[1]) in found.goes]
    for key in [*(key for key in links if key[2] not in (LIMITS, OPERATOR)), *found.goes]:
        try:
            seconds = EMPTIED if key[0] == "vhosts" else SOON
            client.ask(member, _address(client, member, key), method="DELETE", seconds=seconds)
        except Refused as refusal:
            if refusal.status != HTTPStatus.NOT_FOUND:  # gone with what it belonged to
                raise
    if found.ledger != found.former:
        body = {"value": ledger_value(found.ledger)}
        client.ask(member, f"/global-parameters{path(LEDGER)}", method="PUT", body=body, seconds=ALL)


def _address(client: Client, member: str, key: Key) -> str:
    """Return the path at which an object is deleted."""
    section, *names = key
    if section == "parameters":
        vhost, component, name = names
        return f"/parameters{path(component, vhost, name)}"
    if section != "bindings":
        return f"/{section.replace('_', '-')}{path(*names)}"
    vhost, source, kind, destination, routing, arguments = names
    place = f"/bindings{path(vhost)}/e{path(source)}/{kind[0]}{path(destination)}"
    for binding in client.ask(member, place):
        if binding["routing_key"] == routing and binding["arguments"] == json.loads(arguments):
            return f"{place}{path(binding['properties_key'])}"
    return f"{place}/none"
