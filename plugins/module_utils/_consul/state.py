# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bringing Consul to what a site declares: read in few requests, plan, carry out, and read again.

Keys are written in transactions that fail when somebody else was faster; then it is read and planned anew, as after an
answer that was lost. Each transaction also writes down who has made it.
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

#: What one transaction takes: operations (agent/txn_endpoint.go), one of them for the history, and bytes.
OPERATIONS, BYTES = 127, 400 * 1024
#: How many changes of keys are remembered, and how many characters of each value.
CHANGES, SHOWN = 1000, 100
#: How often it is read and planned, when others write at the same time or an answer was lost.
ROUNDS = 8
#: Consul's refusals of a configuration entry that conflicts with another one.
_CONFLICT = re.compile(r"uses a protocol|inconsistent protocols|has protocol|does not have a subset")
_LINKS = {"Policies": "Name", "Roles": "Name", "ServiceIdentities": "ServiceName", "NodeIdentities": "NodeName"}


def record(owner: str) -> Key:
    """The key that remembers in which directories the site has declared keys."""
    return Key("kv", f"holdfast/{owner}/directories")


def marks(owner: str) -> Key:
    """The key that holds the marks of the site's prepared queries, by name."""
    return Key("kv", f"holdfast/{owner}/queries")


def past(owner: str) -> str:
    """The directory that remembers who has changed which keys."""
    return f"holdfast/{owner}/changes/"


def remembering(wishes: Wishes) -> Wishes:
    """The wishes, with the records of their directories and of their queries."""
    records = {
        record(wishes.owner): sorted({key.name.partition("/")[0] for key in wishes.forms if key.kind == "kv"}),
        marks(wishes.owner): {key.name: form["Mark"] for key, form in wishes.forms.items() if key.kind == "query"},
    }
    forms = {key: marked(key, {"Value": json.dumps(held)}, wishes.owner) for key, held in records.items() if held}
    return replace(wishes, forms={**wishes.forms, **forms})


# Reading


def read(client: Client, wishes: Wishes) -> dict[Key, Held]:
    """What Consul holds of what the site declares, or may have declared. Raises Failed."""
    found = dict(_policies(client, wishes))
    for role in client.get(path("acl/roles")) or ():
        found[Key("role", role["Name"])] = Held(granted(role), role["ID"])
    found.update(_tokens(client, wishes))
    for kind in dict.fromkeys((*ENTRIES, *(key.kind for key in wishes.forms if "-" in key.kind))):
        for one in client.get(path("config", kind), absent=()) or ():
            found[entry_key(one)] = Held(entries.normalized(one), str(one["ModifyIndex"]))
    found.update(_keys(client, wishes))
    known = marked_queries(found, wishes.owner)
    if known or any(key.kind == "query" for key in wishes.forms):
        found.update(_queries(client, known))
    return found


def hashed(name: str, form: Form) -> str:
    """The hash that Consul has of a policy with this form (agent/structs/acl.go, SetHash)."""
    text = "".join([name, form.get("Description", ""), form.get("Rules", ""), *form.get("Datacenters", ())])
    return base64.b64encode(hashlib.blake2b(text.encode(), digest_size=32).digest()).decode()


def _policies(client: Client, wishes: Wishes) -> Iterator[tuple[Key, Held]]:
    """Policies; the list has no rules, but a hash of them. Those that are neither declared nor marked are not read."""
    for one in client.get(path("acl/policies")) or ():
        key = Key("policy", one["Name"])
        form = wishes.forms.get(key)
        if form is None and plain(key, {"Description": one["Description"]})[1] != wishes.owner:
            continue
        if form is None or one.get("Hash") != hashed(key.name, form):
            whole = client.get(path("acl/policy", one["ID"]))
            form = full({name: whole.get(name) for name in ("Description", "Rules", "Datacenters")})
        yield key, Held(form, one["ID"])


def granted(said: Mapping[str, Any]) -> Form:
    """A role or a token as it is compared: by the names of what it links to."""
    links = {
        kind: sorted(
            ({name: value for name, value in one.items() if name != "ID"} for one in said.get(kind) or ()),
            key=lambda one, label=label: str(one.get(label)),  # type: ignore[misc]
        )
        for kind, label in _LINKS.items()
    }
    return dict(full({"Description": said.get("Description"), **links}))


def _tokens(client: Client, wishes: Wishes) -> Iterator[tuple[Key, Held]]:
    names = {secret: name for name, secret in wishes.secrets.items()}
    for one in client.get(path("acl/tokens")) or ():
        secret = str(one.get("SecretID", "")).lower()
        held = Held(granted(one), one["AccessorID"], former=secret in wishes.former)
        yield Key("token", names.get(secret, one["AccessorID"])), held


def _keys(client: Client, wishes: Wishes) -> Iterator[tuple[Key, Held]]:
    """The keys in the directories that the site declares keys in, or did before; no others are read."""
    own = record(wishes.owner)
    records = (own, marks(wishes.owner))
    remembered = [_key(one) for key in records for one in client.get(path("kv", key.name), absent=())]
    yield from remembered
    places = {key.name.partition("/")[0] for key in wishes.forms if key.kind == "kv"}
    for key, held in remembered:
        if key == own and intact(own, held.form, wishes.owner):
            places.update(json.loads(held.form["Value"]))
    for place in sorted(places):
        yield from map(_key, client.get(path("kv", place), absent=()))  # a key outside any directory
        if place != own.name.partition("/")[0]:
            yield from map(_key, client.get(path("kv", f"{place}/"), absent=(), recurse=""))


def marked_queries(found: Mapping[Key, Held], owner: str) -> dict[str, str]:
    """The marks of the site's prepared queries, by name; none when somebody has changed the key that holds them."""
    held = found.get(marks(owner))
    return dict(json.loads(held.form["Value"])) if held and intact(marks(owner), held.form, owner) else {}


def _queries(client: Client, known: Mapping[str, str]) -> Iterator[tuple[Key, Held]]:
    """Prepared queries with their marks."""
    for one in client.get(path("query")) or ():
        form = {name: one.get(name) for name in ("Name", "Service", "DNS", "Template")}
        yield Key("query", one["Name"]), Held(full({**form, "Mark": known.get(one["Name"])}), one["ID"])


def _key(one: Mapping[str, Any]) -> tuple[Key, Held]:
    value = base64.b64decode(one["Value"] or "").decode(errors="surrogateescape")
    return Key("kv", one["Key"]), Held({"Value": value, "Flags": one["Flags"]}, str(one["ModifyIndex"]))


# Writing


def operation(step: Step) -> dict[str, Any]:
    """The change of a key as a part of a transaction."""
    made: dict[str, Any] = {
        "Verb": "delete-cas" if step.form is None else "cas",
        "Key": step.key.name,
        "Index": int(step.held.handle) if step.held else 0,
    }
    if step.form is not None:
        made["Value"] = base64.b64encode(encoded(step.form["Value"])).decode()
        made["Flags"] = step.form["Flags"]
    return {"KV": made}


def batches(steps: Iterable[Step]) -> Iterator[list[Step]]:
    """The changes of keys by transaction, each of which happens as a whole or not at all."""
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


def remembered(steps: Iterable[Step], wishes: Wishes) -> list[dict[str, Any]]:
    """The entry in the history that goes with a transaction; none when it changes nothing of the site's own."""

    def value(one: Form | None) -> str | None:
        return None if one is None else printable(one["Value"][:SHOWN])

    own = (record(wishes.owner), marks(wishes.owner))
    changes = {
        step.key.name: {"before": value(step.held.form if step.held else None), "after": value(step.form)}
        for step in steps
        if step.key not in own
    }
    if not changes:
        return []
    now = datetime.now(timezone.utc).isoformat(timespec="microseconds")
    text = json.dumps({"time": now, "who": wishes.author, "changes": changes}, ensure_ascii=False)
    written = base64.b64encode(text.encode(errors="replace")).decode()
    return [{"KV": {"Verb": "set", "Key": f"{past(wishes.owner)}{now}", "Value": written}}]


def forget(client: Client, owner: str) -> None:
    """Keep the newest entries of the history."""
    for name in (client.get(path("kv", past(owner)), absent=(), keys="") or ())[:-CHANGES]:
        client.write("DELETE", path("kv", name))


def _write_acl(client: Client, step: Step, wishes: Wishes) -> None:
    place = f"acl/{step.key.kind}"
    where = path(place, step.held.handle) if step.held else path(place)
    if step.form is None:
        client.write("DELETE", where)
        return
    body = dict(step.form)
    if step.key.kind != "token":
        body["Name"] = step.key.name
    elif not step.held:
        body["SecretID"] = wishes.secrets[step.key.name]
    client.write("PUT", where, body)


def _write_query(client: Client, step: Step) -> None:
    where = path("query", step.held.handle) if step.held else path("query")
    body = {name: value for name, value in step.form.items() if name != "Mark"} if step.form else None
    client.write("DELETE" if body is None else "PUT" if step.held else "POST", where, body)


def _write_entry(client: Client, step: Step, wishes: Wishes) -> None:
    index = step.held.handle if step.held else "0"
    if step.form is None:
        done = client.write("DELETE", path("config", *step.key), cas=index)
    else:
        done = client.write("PUT", path("config"), wishes.bodies[step.key], cas=index)
    if done is False:
        raise Unsure("somebody else has changed it meanwhile")


def carry_out(client: Client, steps: Sequence[Step], wishes: Wishes) -> None:
    """Make the changes. Raises Unsure when it has to be read and planned anew, Failed when Consul refuses one.

    Consul validates each configuration entry against the others. One that conflicts waits for the next round, since a
    later step may change or remove the other entry.
    """
    conflicts = []
    for step in steps:
        try:
            if step.key.kind in ("policy", "role", "token"):
                _write_acl(client, step, wishes)
            elif step.key.kind == "query":
                _write_query(client, step)
            elif step.key.kind != "kv":
                _write_entry(client, step, wishes)
        except Refused as refusal:
            raise Failed(f"{step.words}: {refusal}") from refusal
        except Unsure as error:
            if not _CONFLICT.search(str(error)):
                raise Unsure(f"{step.words}: {error}") from error
            conflicts.append(f"{step.words}: {error.__cause__}")
    if conflicts:
        raise Unsure("; ".join(conflicts))
    # The record of directories names each as long as it has keys of the site: new ones before, old ones after.
    own = record(wishes.owner)
    keys = [step for step in steps if step.key.kind == "kv"]
    for batch in batches(sorted(keys, key=lambda step: (step.form is not None, step.key != own))):
        try:
            client.write("PUT", path("txn"), [*map(operation, batch), *remembered(batch, wishes)])
        except Refused as refusal:
            if "index is stale" in str(refusal) or "doesn't exist" in str(refusal):
                raise Unsure(str(refusal)) from refusal
            raise
    if keys:
        forget(client, wishes.owner)


def reconcile(client: Client, wishes: Wishes) -> Plan:
    """Change what has to be changed, and make sure that Consul holds it so. Returns what was done."""
    wishes = remembering(wishes)
    done = now = plan(wishes, read(client, wishes))
    unsure = ""
    for _ in range(ROUNDS):
        if not now.steps:
            break
        try:
            carry_out(client, now.steps, wishes)
        except Unsure as error:
            unsure = str(error)
        else:
            unsure = ""
        now = plan(wishes, read(client, wishes))
        if now.steps and not unsure:
            wrong = ", ".join(str(step.key) for step in now.steps[:5])
            raise Failed(
                f"Consul holds it in another way than it is declared: {wrong}. Declare it as Consul prints it "
                "(`consul config read`), or look who else writes it"
            )
    if now.steps:
        raise Failed(f"Consul did not accept a change in {ROUNDS} attempts: {unsure}")
    return done


def join(client: Client, peers: Mapping[str, str], owner: str, *, check: bool) -> list[str]:
    """Establish the declared peerings, and delete the owner's others. Returns a description of each change.

    peers: the peering token of each site, by name. A token works once, so an existing peering is never changed.
    """
    try:
        found = client.get(path("peerings"), absent=()) or ()
    except Failed as error:
        if peers or "peering must be enabled" not in str(error):
            raise
        return []
    known = {one["Name"]: one.get("Meta") or {} for one in found if one.get("State") != "DELETING"}
    mark = {"holdfast-owner": owner}
    missing = [name for name in peers if name not in known]
    surplus = [name for name, meta in known.items() if name not in peers and meta == mark]
    if not check:
        for name in missing:
            body = {"PeerName": name, "PeeringToken": peers[name].strip(), "Meta": mark}
            client.write("POST", path("peering/establish"), body)
        for name in surplus:
            client.write("DELETE", path("peering", name))
    return [f"join the Consul of {name}" for name in missing] + [f"delete the peering {name}" for name in surplus]


def keep_servers(client: Client, size: int, *, check: bool) -> list[str]:
    """Let autopilot take no dead server out of a cluster of this size: one that comes back still has its vote.

    It goes on doing so when another one has come in its place. What was done, in words.
    """
    where = path("operator/autopilot/configuration")
    held = client.get(where)
    wanted = {**held, "CleanupDeadServers": True, "MinQuorum": size}
    if wanted == held:
        return []
    if not check and client.write("PUT", where, wanted, cas=str(held["ModifyIndex"])) is False:
        raise Failed("somebody else has changed the configuration of autopilot meanwhile; run it again")
    return [f"keep the votes of {size} servers, whether they run or not"]


def ring(client: Client, accepted: Sequence[str], former: Iterable[str]) -> list[keyring.Turn]:
    """What the gossip's keyring lacks."""
    return keyring.plan(client.get(path("operator/keyring")), accepted, former) if accepted else []
