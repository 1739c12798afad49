# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile Consul with a site's declared state: read it in a few requests, plan, apply, and read it again.

Keys are written in check-and-set transactions. After a conflicting write or a lost response, the state is read and
planned again. Each transaction also records its author in the change history.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timezone
from functools import partial
from typing import Any

from .._host.run import Failed
from .._reconcile import run
from .._reconcile.plan import Change, Plan
from . import entries, model
from .client import Client, Refused, UnknownOutcome, path
from .model import DesiredState, Key, Spec
from .plan import LiveObject, plan

#: Transaction limits: operations (agent/txn_endpoint.go), leaving one for the history entry, and bytes.
MAX_TXN_OPERATIONS, MAX_TXN_BYTES = 127, 400 * 1024
#: The number of history entries to keep, and the number of characters of each value to record.
HISTORY_ENTRIES, HISTORY_VALUE_LENGTH = 1000, 100
#: The maximum number of read-and-plan rounds after concurrent writes or lost responses.
MAX_ROUNDS = 8
#: Consul's errors for a configuration entry that conflicts with another one.
_CONFLICT = re.compile(r"uses a protocol|inconsistent protocols|has protocol|does not have a subset")
_LINKS = {"Policies": "Name", "Roles": "Name", "ServiceIdentities": "ServiceName", "NodeIdentities": "NodeName"}


def prefix_list_key(owner: str) -> Key:
    """Return the key that lists the top-level prefixes under which the site has declared keys."""
    return Key("kv", f"holdfast/{owner}/directories")


def query_markers_key(owner: str) -> Key:
    """Return the key that stores the markers of the site's prepared queries, by name."""
    return Key("kv", f"holdfast/{owner}/queries")


def history_prefix(owner: str) -> str:
    """Return the prefix of the KV change history."""
    return f"holdfast/{owner}/changes/"


def _prefixes(desired: DesiredState) -> set[str]:
    return {key.name.partition("/")[0] for key in desired.forms if key.kind == "kv"}


def with_bookkeeping(desired: DesiredState) -> DesiredState:
    """Return the desired state with the bookkeeping keys for its prefixes and queries added."""
    markers = {key.name: spec["Mark"] for key, spec in desired.forms.items() if key.kind == "query"}
    records = {prefix_list_key(desired.owner): sorted(_prefixes(desired)), query_markers_key(desired.owner): markers}
    specs = {
        key: model.add_marker(key, {"Value": json.dumps(value)}, desired.owner)
        for key, value in records.items()
        if value
    }
    return replace(desired, forms={**desired.forms, **specs})


# Reading


def policy_hash(name: str, spec: Spec) -> str:
    """Return the hash that Consul computes for a policy with this spec (agent/structs/acl.go, SetHash)."""
    text = "".join([name, spec.get("Description", ""), spec.get("Rules", ""), *spec.get("Datacenters", ())])
    return base64.b64encode(hashlib.blake2b(text.encode(), digest_size=32).digest()).decode()


def _policies(client: Client, desired: DesiredState) -> Iterator[tuple[Key, LiveObject]]:
    """Yield the policies that are declared or marked. Consul's listing has only a hash, not the rules."""
    for item in client.get(path("acl/policies")) or ():
        key = Key("policy", item["Name"])
        spec = desired.forms.get(key)
        if spec is None and model.split_marker(key, {"Description": item["Description"]})[1] != desired.owner:
            continue
        if spec is None or item.get("Hash") != policy_hash(key.name, spec):
            policy = client.get(path("acl/policy", item["ID"]))
            spec = model.drop_empty({name: policy.get(name) for name in ("Description", "Rules", "Datacenters")})
        yield key, LiveObject(spec, item["ID"])


def normalize_grants(acl: Mapping[str, Any]) -> Spec:
    """Normalize a role or token for comparison, with links identified by name instead of ID."""
    links = {
        kind: sorted(
            ({name: value for name, value in item.items() if name != "ID"} for item in acl.get(kind) or ()),
            key=lambda item, label=label: str(item.get(label)),  # type: ignore[misc]
        )
        for kind, label in _LINKS.items()
    }
    return dict(model.drop_empty({"Description": acl.get("Description"), **links}))


def _roles(client: Client) -> Iterator[tuple[Key, LiveObject]]:
    for role in client.get(path("acl/roles")) or ():
        yield Key("role", role["Name"]), LiveObject(normalize_grants(role), role["ID"])


def _entries(client: Client, kind: str, _live: object) -> Iterator[tuple[Key, LiveObject]]:
    for item in client.get(path("config", kind), absent=()) or ():
        yield model.entry_key(item), LiveObject(entries.normalized(item), str(item["ModifyIndex"]))


def _tokens(client: Client, desired: DesiredState) -> Iterator[tuple[Key, LiveObject]]:
    names = {secret: name for name, secret in desired.secrets.items()}
    for item in client.get(path("acl/tokens")) or ():
        secret = str(item.get("SecretID", "")).lower()
        existing = LiveObject(normalize_grants(item), item["AccessorID"], former=secret in desired.former)
        yield Key("token", names.get(secret, item["AccessorID"])), existing


def _keys(client: Client, desired: DesiredState) -> Iterator[tuple[Key, LiveObject]]:
    """Yield the keys under the prefixes that the site uses or used earlier. No other keys are read."""
    prefix_list = prefix_list_key(desired.owner)
    records = (prefix_list, query_markers_key(desired.owner))
    stored = [_key(item) for key in records for item in client.get(path("kv", key.name), absent=())]
    yield from stored
    for prefix in sorted(_prefixes(desired).union(read_record(dict(stored), prefix_list, desired.owner))):
        yield from map(_key, client.get(path("kv", prefix), absent=()))  # a top-level key
        if prefix != prefix_list.name.partition("/")[0]:
            yield from map(_key, client.get(path("kv", f"{prefix}/"), absent=(), recurse=""))


def read_record(live: Mapping[Key, LiveObject], key: Key, owner: str) -> Any:
    """Return the content of a bookkeeping key: the prefixes, or the query markers by name; empty if it was modified."""
    existing = live.get(key)
    return json.loads(existing.form["Value"]) if existing and model.is_unmodified(key, existing.form, owner) else {}


def _queries(client: Client, desired: DesiredState, live: Mapping[Key, LiveObject]) -> Iterator[tuple[Key, LiveObject]]:
    """Yield the prepared queries with their markers, if the site has or had any."""
    markers = read_record(live, query_markers_key(desired.owner), desired.owner)
    if not markers and not any(key.kind == "query" for key in desired.forms):
        return
    for item in client.get(path("query")) or ():
        spec = {name: item.get(name) for name in ("Name", "Service", "DNS", "Template")}
        marked = model.drop_empty({**spec, "Mark": markers.get(item["Name"])})
        yield Key("query", item["Name"]), LiveObject(marked, item["ID"])


def _key(item: Mapping[str, Any]) -> tuple[Key, LiveObject]:
    value = base64.b64decode(item["Value"] or "").decode(errors="surrogateescape")
    return Key("kv", item["Key"]), LiveObject({"Value": value, "Flags": item["Flags"]}, str(item["ModifyIndex"]))


# Writing


def operation(step: Change[Key]) -> dict[str, Any]:
    """Return the transaction operation for a key change."""
    kv_operation: dict[str, Any] = {
        "Verb": "delete-cas" if step.desired is None else "cas",
        "Key": step.key.name,
        "Index": int(step.current.handle) if step.current else 0,
    }
    if step.desired is not None:
        kv_operation["Value"] = base64.b64encode(model.encoded(step.desired["Value"])).decode()
        kv_operation["Flags"] = step.desired["Flags"]
    return {"KV": kv_operation}


def batches(steps: Iterable[Change[Key]]) -> Iterator[list[Change[Key]]]:
    """Split key changes into batches. Each batch is one atomic transaction."""
    batch: list[Change[Key]] = []
    size = 0
    for step in steps:
        weight = len(json.dumps(operation(step)))
        if batch and (len(batch) == MAX_TXN_OPERATIONS or size + weight > MAX_TXN_BYTES):
            yield batch
            batch, size = [], 0
        batch.append(step)
        size += weight
    if batch:
        yield batch


def history_operations(steps: Iterable[Change[Key]], desired: DesiredState) -> list[dict[str, Any]]:
    """Return the operation that writes a transaction's history entry; empty if only bookkeeping keys change."""

    def value(item: Spec | None) -> str | None:
        return None if item is None else model.printable(item["Value"][:HISTORY_VALUE_LENGTH])

    bookkeeping = (prefix_list_key(desired.owner), query_markers_key(desired.owner))
    changes = {
        step.key.name: {"before": value(step.current.form if step.current else None), "after": value(step.desired)}
        for step in steps
        if step.key not in bookkeeping
    }
    if not changes:
        return []
    now = datetime.now(timezone.utc).isoformat(timespec="microseconds")
    text = json.dumps({"time": now, "who": desired.author, "changes": changes}, ensure_ascii=False)
    written = base64.b64encode(text.encode(errors="replace")).decode()
    return [{"KV": {"Verb": "set", "Key": f"{history_prefix(desired.owner)}{now}", "Value": written}}]


def prune_history(client: Client, owner: str) -> None:
    """Delete all but the latest history entries."""
    for name in (client.get(path("kv", history_prefix(owner)), absent=(), keys="") or ())[:-HISTORY_ENTRIES]:
        client.write("DELETE", path("kv", name))


def _write_acl(client: Client, desired: DesiredState, step: Change[Key]) -> None:
    collection = f"acl/{step.key.kind}"
    endpoint = path(collection, step.current.handle) if step.current else path(collection)
    if step.desired is None:
        client.write("DELETE", endpoint)
        return
    body = dict(step.desired)
    if step.key.kind != "token":
        body["Name"] = step.key.name
    elif not step.current:
        body["SecretID"] = desired.secrets[step.key.name]
    client.write("PUT", endpoint, body)


def _write_query(client: Client, step: Change[Key]) -> None:
    endpoint = path("query", step.current.handle) if step.current else path("query")
    body = {name: value for name, value in step.desired.items() if name != "Mark"} if step.desired else None
    client.write("DELETE" if body is None else "PUT" if step.current else "POST", endpoint, body)


def _write_entry(client: Client, desired: DesiredState, conflicts: list[str], step: Change[Key]) -> None:
    """Write or delete a configuration entry, which Consul validates against the others.

    One that conflicts is added to `conflicts` and waits for the next round, since a later step may change or remove the
    other entry.
    """
    index = step.current.handle if step.current else "0"
    try:
        if step.desired is None:
            succeeded = client.write("DELETE", path("config", *step.key), cas=index)
        else:
            succeeded = client.write("PUT", path("config"), desired.bodies[step.key], cas=index)
    except UnknownOutcome as error:
        if not _CONFLICT.search(str(error)):
            raise
        conflicts.append(f"{step}: {error.__cause__}")
        return
    if succeeded is False:
        raise UnknownOutcome("the entry was modified concurrently")


def _write_keys(client: Client, desired: DesiredState, steps: Sequence[Change[Key]]) -> None:
    # The prefix list must cover every prefix with keys of the site: add new prefixes first, and drop old ones last.
    prefix_list = prefix_list_key(desired.owner)
    for batch in batches(sorted(steps, key=lambda step: (step.desired is not None, step.key != prefix_list))):
        try:
            client.write("PUT", path("txn"), [*map(operation, batch), *history_operations(batch, desired)])
        except Refused as refusal:
            if "index is stale" in str(refusal) or "doesn't exist" in str(refusal):
                raise UnknownOutcome(str(refusal)) from refusal
            raise
    if steps:
        prune_history(client, desired.owner)


def reconcile(client: Client, desired: DesiredState, *, check: bool) -> Plan[Key]:
    """Apply the necessary changes and verify the result. Returns the first plan. Raises Failed."""
    desired, conflicts = with_bookkeeping(desired), list[str]()
    write_acl, write_entry = partial(_write_acl, client, desired), partial(_write_entry, client, desired, conflicts)
    entry_kinds = (*model.ENTRY_KINDS, *(key.kind for key in desired.forms if "-" in key.kind))
    kinds = {
        "policy": run.Kind(lambda _: _policies(client, desired), write_acl),
        "role": run.Kind(lambda _: _roles(client), write_acl),
        "token": run.Kind(lambda _: _tokens(client, desired), write_acl),
        **{kind: run.Kind(partial(_entries, client, kind), write_entry) for kind in entry_kinds},
        "kv": run.Kind(lambda _: _keys(client, desired)),
        "query": run.Kind(partial(_queries, client, desired), partial(_write_query, client)),
    }
    for key in desired.bodies:  # a misspelled kind, which Consul rejects
        kinds.setdefault(key.kind, run.Kind(write=write_entry))

    def send(pending: Plan[Key]) -> None:
        conflicts.clear()
        run.apply(kinds, [step for step in pending.changes if step.key.kind != "kv"], (Refused, UnknownOutcome))
        if conflicts:
            raise UnknownOutcome("; ".join(conflicts))
        _write_keys(client, desired, [step for step in pending.changes if step.key.kind == "kv"])

    def read() -> Plan[Key]:
        return plan(desired, run.read(kinds))

    return run.converge(read, send, check=check, lost=UnknownOutcome, attempts=MAX_ROUNDS, explain=_explain)[0]


def _explain(pending: Plan[Key], error: str) -> str:
    if error:
        return f"Consul did not accept a change in {MAX_ROUNDS} attempts: {error}"
    differing = ", ".join(step.name for step in pending.changes[:5])
    return (
        f"the object in Consul differs from its declaration after the write: {differing}. Declare it as Consul "
        "prints it (`consul config read`), or check for another writer"
    )


def reconcile_peerings(client: Client, peers: Mapping[str, str], owner: str, *, check: bool) -> list[str]:
    """Establish the declared peerings, and delete the owner's others. Returns a description of each change.

    peers: the peering token of each site, by name. A token works once, so an existing peering is never changed.
    """
    try:
        peerings = client.get(path("peerings"), absent=()) or ()
    except Failed as error:
        if peers or "peering must be enabled" not in str(error):
            raise
        return []
    existing = {item["Name"]: item.get("Meta") or {} for item in peerings if item.get("State") != "DELETING"}
    marker = {"holdfast-owner": owner}
    missing = [name for name in peers if name not in existing]
    surplus = [name for name, meta in existing.items() if name not in peers and meta == marker]
    if not check:
        for name in missing:
            body = {"PeerName": name, "PeeringToken": peers[name].strip(), "Meta": marker}
            client.write("POST", path("peering/establish"), body)
        for name in surplus:
            client.write("DELETE", path("peering", name))
    return [f"establish the peering {name}" for name in missing] + [f"delete the peering {name}" for name in surplus]


def configure_autopilot(client: Client, size: int, *, check: bool) -> list[str]:
    """Set autopilot's MinQuorum to the cluster size, so that a dead server is still a voter when it returns.

    Autopilot still removes a dead server once a replacement has joined. Returns a description of each change.
    """
    endpoint = path("operator/autopilot/configuration")
    current = client.get(endpoint)
    desired = {**current, "CleanupDeadServers": True, "MinQuorum": size}
    if desired == current:
        return []
    if not check and client.write("PUT", endpoint, desired, cas=str(current["ModifyIndex"])) is False:
        raise Failed("the autopilot configuration was modified concurrently; rerun the deploy")
    return [f"set the autopilot minimum quorum to {size} servers"]
