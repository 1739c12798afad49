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
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._consul import entries, keyring
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import Client, Refused, Unsure, path
from ansible_collections.holdfast.platform.plugins.module_utils._consul.model import (
    ENTRIES,
    Form,
    Key,
    Wishes,
    encoded,
    entry_key,
    full,
    intact,
    marked,
    plain,
    printable,
)
from ansible_collections.holdfast.platform.plugins.module_utils._consul.plan import Held, Plan, Step, plan
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: Transaction limits: operations (agent/txn_endpoint.go), leaving one for the history entry, and bytes.
OPERATIONS, BYTES = 127, 400 * 1024
#: The number of history entries to keep, and the number of characters of each value to record.
CHANGES, SHOWN = 1000, 100
#: The maximum number of read-and-plan rounds after concurrent writes or lost responses.
ROUNDS = 8
#: Consul's errors for a configuration entry that conflicts with another one.
_CONFLICT = re.compile(r"uses a protocol|inconsistent protocols|has protocol|does not have a subset")
_LINKS = {"Policies": "Name", "Roles": "Name", "ServiceIdentities": "ServiceName", "NodeIdentities": "NodeName"}


def record(owner: str) -> Key:
    """Return the key that lists the top-level prefixes under which the site has declared keys."""
    return Key("kv", f"holdfast/{owner}/directories")


def marks(owner: str) -> Key:
    """Return the key that stores the markers of the site's prepared queries, by name."""
    return Key("kv", f"holdfast/{owner}/queries")


def past(owner: str) -> str:
    """Return the prefix of the KV change history."""
    return f"holdfast/{owner}/changes/"


def remembering(desired: Wishes) -> Wishes:
    """Return the desired state with the bookkeeping keys for its prefixes and queries added."""
    records = {
        record(desired.owner): sorted({key.name.partition("/")[0] for key in desired.forms if key.kind == "kv"}),
        marks(desired.owner): {key.name: spec["Mark"] for key, spec in desired.forms.items() if key.kind == "query"},
    }
    specs = {key: marked(key, {"Value": json.dumps(value)}, desired.owner) for key, value in records.items() if value}
    return replace(desired, forms={**desired.forms, **specs})


# Reading


def read(client: Client, desired: Wishes) -> dict[Key, Held]:
    """Read the live objects that the site declares or may have declared earlier. Raises Failed."""
    live = dict(_policies(client, desired))
    for role in client.get(path("acl/roles")) or ():
        live[Key("role", role["Name"])] = Held(granted(role), role["ID"])
    live.update(_tokens(client, desired))
    for kind in dict.fromkeys((*ENTRIES, *(key.kind for key in desired.forms if "-" in key.kind))):
        for item in client.get(path("config", kind), absent=()) or ():
            live[entry_key(item)] = Held(entries.normalized(item), str(item["ModifyIndex"]))
    live.update(_keys(client, desired))
    markers = marked_queries(live, desired.owner)
    if markers or any(key.kind == "query" for key in desired.forms):
        live.update(_queries(client, markers))
    return live


def hashed(name: str, spec: Form) -> str:
    """Return the hash that Consul computes for a policy with this spec (agent/structs/acl.go, SetHash)."""
    text = "".join([name, spec.get("Description", ""), spec.get("Rules", ""), *spec.get("Datacenters", ())])
    return base64.b64encode(hashlib.blake2b(text.encode(), digest_size=32).digest()).decode()


def _policies(client: Client, desired: Wishes) -> Iterator[tuple[Key, Held]]:
    """Yield the policies that are declared or marked. Consul's listing has only a hash, not the rules."""
    for item in client.get(path("acl/policies")) or ():
        key = Key("policy", item["Name"])
        spec = desired.forms.get(key)
        if spec is None and plain(key, {"Description": item["Description"]})[1] != desired.owner:
            continue
        if spec is None or item.get("Hash") != hashed(key.name, spec):
            policy = client.get(path("acl/policy", item["ID"]))
            spec = full({name: policy.get(name) for name in ("Description", "Rules", "Datacenters")})
        yield key, Held(spec, item["ID"])


def granted(acl: Mapping[str, Any]) -> Form:
    """Normalize a role or token for comparison, with links identified by name instead of ID."""
    links = {
        kind: sorted(
            ({name: value for name, value in item.items() if name != "ID"} for item in acl.get(kind) or ()),
            key=lambda item, label=label: str(item.get(label)),  # type: ignore[misc]
        )
        for kind, label in _LINKS.items()
    }
    return dict(full({"Description": acl.get("Description"), **links}))


def _tokens(client: Client, desired: Wishes) -> Iterator[tuple[Key, Held]]:
    names = {secret: name for name, secret in desired.secrets.items()}
    for item in client.get(path("acl/tokens")) or ():
        secret = str(item.get("SecretID", "")).lower()
        existing = Held(granted(item), item["AccessorID"], former=secret in desired.former)
        yield Key("token", names.get(secret, item["AccessorID"])), existing


def _keys(client: Client, desired: Wishes) -> Iterator[tuple[Key, Held]]:
    """Yield the keys under the prefixes that the site uses or used earlier. No other keys are read."""
    prefix_list = record(desired.owner)
    records = (prefix_list, marks(desired.owner))
    stored = [_key(item) for key in records for item in client.get(path("kv", key.name), absent=())]
    yield from stored
    prefixes = {key.name.partition("/")[0] for key in desired.forms if key.kind == "kv"}
    for key, existing in stored:
        if key == prefix_list and intact(prefix_list, existing.form, desired.owner):
            prefixes.update(json.loads(existing.form["Value"]))
    for prefix in sorted(prefixes):
        yield from map(_key, client.get(path("kv", prefix), absent=()))  # a top-level key
        if prefix != prefix_list.name.partition("/")[0]:
            yield from map(_key, client.get(path("kv", f"{prefix}/"), absent=(), recurse=""))


def marked_queries(live: Mapping[Key, Held], owner: str) -> dict[str, str]:
    """Return the markers of the site's prepared queries, by name; empty if the key that stores them was modified."""
    existing = live.get(marks(owner))
    return dict(json.loads(existing.form["Value"])) if existing and intact(marks(owner), existing.form, owner) else {}


def _queries(client: Client, markers: Mapping[str, str]) -> Iterator[tuple[Key, Held]]:
    """Yield the prepared queries with their markers."""
    for item in client.get(path("query")) or ():
        spec = {name: item.get(name) for name in ("Name", "Service", "DNS", "Template")}
        yield Key("query", item["Name"]), Held(full({**spec, "Mark": markers.get(item["Name"])}), item["ID"])


def _key(item: Mapping[str, Any]) -> tuple[Key, Held]:
    value = base64.b64decode(item["Value"] or "").decode(errors="surrogateescape")
    return Key("kv", item["Key"]), Held({"Value": value, "Flags": item["Flags"]}, str(item["ModifyIndex"]))


# Writing


def operation(step: Step) -> dict[str, Any]:
    """Return the transaction operation for a key change."""
    kv_operation: dict[str, Any] = {
        "Verb": "delete-cas" if step.form is None else "cas",
        "Key": step.key.name,
        "Index": int(step.held.handle) if step.held else 0,
    }
    if step.form is not None:
        kv_operation["Value"] = base64.b64encode(encoded(step.form["Value"])).decode()
        kv_operation["Flags"] = step.form["Flags"]
    return {"KV": kv_operation}


def batches(steps: Iterable[Step]) -> Iterator[list[Step]]:
    """Split key changes into batches. Each batch is one atomic transaction."""
    batch: list[Step] = []
    size = 0
    for step in steps:
        weight = len(json.dumps(operation(step)))
        if batch and (len(batch) == OPERATIONS or size + weight > BYTES):
            yield batch
            batch, size = [], 0
        batch.append(step)
        size += weight
    if batch:
        yield batch


def remembered(steps: Iterable[Step], desired: Wishes) -> list[dict[str, Any]]:
    """Return the operation that writes a transaction's history entry; empty if only bookkeeping keys change."""

    def value(item: Form | None) -> str | None:
        return None if item is None else printable(item["Value"][:SHOWN])

    bookkeeping = (record(desired.owner), marks(desired.owner))
    changes = {
        step.key.name: {"before": value(step.held.form if step.held else None), "after": value(step.form)}
        for step in steps
        if step.key not in bookkeeping
    }
    if not changes:
        return []
    now = datetime.now(timezone.utc).isoformat(timespec="microseconds")
    text = json.dumps({"time": now, "who": desired.author, "changes": changes}, ensure_ascii=False)
    written = base64.b64encode(text.encode(errors="replace")).decode()
    return [{"KV": {"Verb": "set", "Key": f"{past(desired.owner)}{now}", "Value": written}}]


def forget(client: Client, owner: str) -> None:
    """Delete all but the latest history entries."""
    for name in (client.get(path("kv", past(owner)), absent=(), keys="") or ())[:-CHANGES]:
        client.write("DELETE", path("kv", name))


def _write_acl(client: Client, step: Step, desired: Wishes) -> None:
    collection = f"acl/{step.key.kind}"
    endpoint = path(collection, step.held.handle) if step.held else path(collection)
    if step.form is None:
        client.write("DELETE", endpoint)
        return
    body = dict(step.form)
    if step.key.kind != "token":
        body["Name"] = step.key.name
    elif not step.held:
        body["SecretID"] = desired.secrets[step.key.name]
    client.write("PUT", endpoint, body)


def _write_query(client: Client, step: Step) -> None:
    endpoint = path("query", step.held.handle) if step.held else path("query")
    body = {name: value for name, value in step.form.items() if name != "Mark"} if step.form else None
    client.write("DELETE" if body is None else "PUT" if step.held else "POST", endpoint, body)


def _write_entry(client: Client, step: Step, desired: Wishes) -> None:
    index = step.held.handle if step.held else "0"
    if step.form is None:
        succeeded = client.write("DELETE", path("config", *step.key), cas=index)
    else:
        succeeded = client.write("PUT", path("config"), desired.bodies[step.key], cas=index)
    if succeeded is False:
        raise Unsure("the entry was modified concurrently")


def carry_out(client: Client, steps: Sequence[Step], desired: Wishes) -> None:
    """Apply the steps. Raises UnknownOutcome if the state must be planned again, or Failed if Consul rejects a step.

    Consul validates each configuration entry against the others. One that conflicts waits for the next round, since a
    later step may change or remove the other entry.
    """
    conflicts = []
    for step in steps:
        try:
            if step.key.kind in ("policy", "role", "token"):
                _write_acl(client, step, desired)
            elif step.key.kind == "query":
                _write_query(client, step)
            elif step.key.kind != "kv":
                _write_entry(client, step, desired)
        except Refused as refusal:
            raise Failed(f"{step.words}: {refusal}") from refusal
        except Unsure as error:
            if not _CONFLICT.search(str(error)):
                raise Unsure(f"{step.words}: {error}") from error
            conflicts.append(f"{step.words}: {error.__cause__}")
    if conflicts:
        raise Unsure("; ".join(conflicts))
    # The prefix list must cover every prefix with keys of the site: add new prefixes first, and drop old ones last.
    prefix_list = record(desired.owner)
    keys = [step for step in steps if step.key.kind == "kv"]
    for batch in batches(sorted(keys, key=lambda step: (step.form is not None, step.key != prefix_list))):
        try:
            client.write("PUT", path("txn"), [*map(operation, batch), *remembered(batch, desired)])
        except Refused as refusal:
            if "index is stale" in str(refusal) or "doesn't exist" in str(refusal):
                raise Unsure(str(refusal)) from refusal
            raise
    if keys:
        forget(client, desired.owner)


def reconcile(client: Client, wishes: Wishes) -> Plan:
    """Apply the necessary changes and verify the result. Returns the plan that was applied."""
    wishes = remembering(wishes)
    initial = pending = plan(wishes, read(client, wishes))
    last_error = ""
    for _ in range(ROUNDS):
        if not pending.steps:
            break
        try:
            carry_out(client, pending.steps, wishes)
        except Unsure as error:
            last_error = str(error)
        else:
            last_error = ""
        pending = plan(wishes, read(client, wishes))
        if pending.steps and not last_error:
            differing = ", ".join(str(step.key) for step in pending.steps[:5])
            raise Failed(
                f"the object in Consul differs from its declaration after the write: {differing}. Declare it as Consul "
                "prints it (`consul config read`), or check for another writer"
            )
    if pending.steps:
        raise Failed(f"Consul did not accept a change in {ROUNDS} attempts: {last_error}")
    return initial


def join(client: Client, peers: Mapping[str, str], owner: str, *, check: bool) -> list[str]:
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


def keep_servers(client: Client, size: int, *, check: bool) -> list[str]:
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


def ring(client: Client, accepted: Sequence[str], former: Iterable[str]) -> list[keyring.Turn]:
    """Return the requests that bring the gossip keyring up to date."""
    return keyring.plan(client.get(path("operator/keyring")), accepted, former) if accepted else []
