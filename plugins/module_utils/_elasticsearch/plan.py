# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an Elasticsearch cluster keeps about itself, as data: kinds of objects, each with a name and a body.

Elasticsearch gives back what it got in a form of its own, with defaults and texts for numbers. So nothing compares the
two: a ledger in the cluster has two fingerprints of each declared object, that of the declaration and that of what
Elasticsearch made of it. Where both are as they were, nobody has changed anything.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import path
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

Key = tuple[str, str]
Objects = dict[Key, Any]
#: The component template that holds the ledger, in its `_meta`. No index uses it.
LEDGER = "holdfast-declared"
#: What Elasticsearch itself counts and dates in objects.
OWN = {"created_date", "created_date_millis", "modified_date", "modified_date_millis"}


def _listed(section: str, body: str) -> Callable[[Any], dict[str, Any]]:
    """Read answers of the form {section: [{name, body}]}."""
    return lambda said: {entry["name"]: entry[body] for entry in said[section]}


def _named(said: Any) -> dict[str, Any]:
    """Read answers of the form {name: body}, without what belongs to Elasticsearch itself."""
    return {name: body for name, body in said.items() if not (body.get("metadata") or {}).get("_reserved")}


def _policies(said: Any) -> dict[str, Any]:
    """Read lifecycles; each has a version and a list of users besides the policy."""
    return {name: {"policy": entry["policy"]} for name, entry in said.items()}


def _repositories(said: Any) -> dict[str, Any]:
    """Read repositories; each has an identity of its own from its first snapshot on."""
    return {name: {key: entry[key] for key in ("type", "settings")} for name, entry in said.items()}


@dataclass(frozen=True)
class Kind:
    """A kind of objects: what one is called, where one is written, where all are read, and how the answer is."""

    words: str
    place: str
    read: Callable[[Any], dict[str, Any]]
    listing: str = ""

    @property
    def all(self) -> str:
        """Where all of them are read."""
        return self.listing or self.place


#: By the option that declares them, in the order in which they are written: a template names a lifecycle, say.
KINDS: Mapping[str, Kind] = {
    "settings": Kind(
        "cluster setting",
        "/_cluster/settings",
        lambda said: dict(said["persistent"]),
        "/_cluster/settings?flat_settings=true",
    ),
    "repositories": Kind("snapshot repository", "/_snapshot", _repositories),
    "snapshot_lifecycles": Kind(
        "snapshot lifecycle", "/_slm/policy", lambda said: {name: entry["policy"] for name, entry in said.items()}
    ),
    "lifecycles": Kind("lifecycle", "/_ilm/policy", _policies),
    "pipelines": Kind("ingest pipeline", "/_ingest/pipeline", _named),
    "component_templates": Kind(
        "component template", "/_component_template", _listed("component_templates", "component_template")
    ),
    "index_templates": Kind("index template", "/_index_template", _listed("index_templates", "index_template")),
    "roles": Kind("role", "/_security/role", _named),
    "role_mappings": Kind("role mapping", "/_security/role_mapping", _named),
    "users": Kind("user", "/_security/user", _named),
}
#: The setting that says which copies may be made. A restart narrows it to NARROW, and widens it again.
ALLOCATION, NARROW = "cluster.routing.allocation.enable", "primaries"
#: The setting that names members which get no copies. A removal adds one, behind a mark: a name that no host has.
EXCLUDED, LEAVES = "cluster.routing.allocation.exclude._name", "holdfast_leaves"
LEDGER_KEY = ("component_templates", LEDGER)
#: The section of live objects that holds transient cluster settings. They override persistent ones.
TRANSIENT = "transient"


def ledger_of(owner: str) -> Key:
    """Return where the ledger of another service lies that declares things of its own; that of the site without one."""
    return (LEDGER_KEY[0], f"{LEDGER}-{owner}") if owner else LEDGER_KEY


def fingerprint(body: Any) -> str:
    """Return what tells an object from another one at its place."""

    def steady(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {name: steady(one) for name, one in value.items() if name not in OWN}
        return [steady(one) for one in value] if isinstance(value, list) else value

    return hashlib.sha256(json.dumps(steady(body), sort_keys=True).encode()).hexdigest()[:16]


def told(key: Key) -> str:
    """Name an object for people."""
    return f"{KINDS[key[0]].words} {key[1]}"


def where(key: Key) -> str:
    """Return the path of an object."""
    return KINDS[key[0]].place + path(key[1])


def flat_settings(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return cluster settings by dotted name. They may be nested, or as `GET _cluster/settings` prints them.

    Raises Failed for transient settings, a setting without a value, and one that is given twice.
    """
    found: dict[str, Any] = {}

    def add(name: str, value: Any) -> None:
        if isinstance(value, Mapping):
            for key, inner in value.items():
                add(f"{name}.{key}" if name else str(key), inner)
            return
        where = f"elasticsearch_cluster_settings.{name}"
        name = name.removeprefix("persistent.")
        if name.startswith(f"{TRANSIENT}."):
            raise Failed(f"{where}: transient settings are not supported; declare it without `transient`")
        if value is None:
            raise Failed(f"{where}: has no value; remove the key to get the default")
        if name in found:
            raise Failed(f"{where}: is set twice")
        found[name] = value

    add("", given)
    return found


def declared(given: Mapping[str, Any]) -> Objects:
    """Return the objects of the options named in KINDS, which have bodies by name.

    Raises Failed with the place of what is wrong.
    """
    found: Objects = {}
    for section in KINDS:
        bodies = given.get(section) or {}
        for name, body in (flat_settings(bodies) if section == "settings" else bodies).items():
            if section != "settings" and not isinstance(body, Mapping):
                raise Failed(f"elasticsearch_{section}.{name}: has to be a mapping, and is {body!r}")
            found[section, str(name)] = body
    for section, name in found:
        if section == LEDGER_KEY[0] and name.startswith(LEDGER):
            raise Failed(f"elasticsearch_component_templates.{name}: this name is Holdfast's own; choose another one")
    return found


def excluding(value: str | None, name: str) -> str:
    """Return EXCLUDED with a member that leaves."""
    return ",".join(filter(None, [not_excluding(value), LEAVES, name]))


def not_excluding(value: str | None) -> str | None:
    """Return EXCLUDED without the member that leaves."""
    return (value or "").partition(LEAVES)[0].rstrip(",") or None


Marks = tuple[str, str]


def _meta(live: Objects, place: Key) -> Mapping[str, Any]:
    meta: Mapping[str, Any] = live.get(place, {}).get("_meta", {"format": 1, "objects": []})
    if meta["format"] != 1:
        raise Failed(
            f"the cluster's component template {place[1]} has format {meta['format']}: a newer Holdfast wrote it"
        )
    return meta


def read_ledger(live: Objects, place: Key = LEDGER_KEY) -> dict[Key, Marks]:
    """Return what was declared last, each with its fingerprints: as declared, and as Elasticsearch has it."""
    return {(section, name): (ours, theirs) for section, name, ours, theirs in _meta(live, place)["objects"]}


def read_seals(live: Objects, place: Key = LEDGER_KEY) -> dict[str, str]:
    """Return the seals of the passwords that were tried, by user."""
    return dict(_meta(live, place).get("seals", {}))


def seal(held: str, password: str) -> str:
    """Tie a password to the hash that Elasticsearch has of it. Who can't read the hash learns nothing from the seal."""
    return hashlib.sha256(f"{held}\n{password}".encode()).hexdigest()[:32]


def ledger_body(ledger: Mapping[Key, Marks], seals: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return the component template that holds a ledger."""
    objects = sorted([*key, *marks] for key, marks in ledger.items())
    return {"template": {}, "_meta": {"format": 1, "objects": objects, "seals": dict(seals or {})}}


@dataclass
class Plan:
    """What to write, what to remove, what stays though nobody declares it any more (somebody has changed it since);
    the ledger as it was, and whether it names what is declared no more; whether a removal of a member was cut off;
    words for people, and both sides of each. `overrides` are transient settings to clear."""

    writes: Objects = field(default_factory=dict)
    removes: list[Key] = field(default_factory=list)
    overrides: list[str] = field(default_factory=list)
    left: list[Key] = field(default_factory=list)
    ledger: dict[Key, Marks] = field(default_factory=dict)
    forgets: bool = False
    rejoins: bool = False
    steps: list[str] = field(default_factory=list)
    before: dict[str, Any] = field(default_factory=dict)
    after: dict[str, Any] = field(default_factory=dict)

    @property
    def due(self) -> bool:
        """Whether there is anything to do."""
        return bool(self.writes or self.removes or self.overrides or self.forgets or self.rejoins)


def plan(wanted: Objects, live: Objects, place: Key = LEDGER_KEY) -> Plan:
    """Decide what has to change.

    live: all objects of the kinds that are wanted, or in the ledger, which lies at place.
    """
    found = Plan(ledger=read_ledger(live, place))
    for key, body in wanted.items():
        now = live.get(key)
        if now is not None and found.ledger.get(key) == (fingerprint(body), fingerprint(now)):
            continue
        found.writes[key] = body
        found.steps.append(f"{'add' if now is None else 'change'} {told(key)}")
        found.after[told(key)] = body
        if now is not None:
            found.before[told(key)] = now
    for section, name in wanted:
        if section == "settings" and (TRANSIENT, name) in live:
            found.overrides.append(name)
            found.steps.append(f"clear the transient value that overrides cluster setting {name}")
            found.before[f"transient cluster setting {name}"] = live[TRANSIENT, name]
    if live.get(("settings", ALLOCATION)) == NARROW:  # whoever narrowed it was killed
        found.writes["settings", ALLOCATION] = None
        found.steps.append("let lost copies be made anew, which a restart that was cut off had stopped")
    if LEAVES in live.get(("settings", EXCLUDED), ""):
        found.rejoins = True
        found.steps.append("let all members have copies again, which a removal that was cut off had stopped")
    order = list(KINDS)
    found.forgets = bool(set(found.ledger) - set(wanted))
    for key in sorted(set(found.ledger) - set(wanted), key=lambda one: (-order.index(one[0]), one)):
        if key not in live:
            continue
        if fingerprint(live[key]) != found.ledger[key][1]:
            found.left.append(key)
            continue
        found.removes.append(key)
        found.steps.append(f"remove {told(key)}")
        found.before[told(key)] = live[key]
    return found
