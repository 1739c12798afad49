# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan changes to the settings and objects of an Elasticsearch cluster. Each object has a kind, a name and a body.

Elasticsearch normalizes objects: it adds defaults and returns numbers as strings. Declared and live objects are
therefore never compared directly. Instead, a ledger in the cluster holds two fingerprints per declared object: one of
the declaration and one of the stored result. If both still match, the object is unchanged.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from .._cluster.members import path
from .._host.run import Failed
from .._reconcile import ledger
from .._reconcile import plan as core

Key = tuple[str, str]
Objects = dict[Key, Any]
#: The component template that holds the ledger, in its `_meta`. No index uses it.
LEDGER = "holdfast-declared"
#: Timestamp fields that Elasticsearch adds to objects.
GENERATED_FIELDS = {"created_date", "created_date_millis", "modified_date", "modified_date_millis"}


def _list_parser(section: str, body: str) -> Callable[[Any], dict[str, Any]]:
    """Return a parser for responses of the form {section: [{name, body}]}."""
    return lambda response: {entry["name"]: entry[body] for entry in response[section]}


def _parse_named(response: Any) -> dict[str, Any]:
    """Parse a response of the form {name: body}, skipping reserved objects."""
    return {name: body for name, body in response.items() if not (body.get("metadata") or {}).get("_reserved")}


def _parse_policies(response: Any) -> dict[str, Any]:
    """Parse lifecycle policies, dropping their version and usage information."""
    return {name: {"policy": entry["policy"]} for name, entry in response.items()}


def _parse_repositories(response: Any) -> dict[str, Any]:
    """Parse repositories, dropping the UUID that each gets with its first snapshot."""
    return {name: {key: entry[key] for key in ("type", "settings")} for name, entry in response.items()}


@dataclass(frozen=True)
class Kind:
    """An object type: its display name, API path, response parser and optional listing path."""

    words: str
    place: str
    read: Callable[[Any], dict[str, Any]]
    listing: str = ""


#: Keyed by module option, in dependency order: for example, a template refers to a lifecycle policy.
KINDS: Mapping[str, Kind] = {
    "settings": Kind(
        "cluster setting",
        "/_cluster/settings",
        lambda response: dict(response["persistent"]),
        "/_cluster/settings?flat_settings=true",
    ),
    "repositories": Kind("snapshot repository", "/_snapshot", _parse_repositories),
    "snapshot_lifecycles": Kind(
        "snapshot lifecycle",
        "/_slm/policy",
        lambda response: {name: entry["policy"] for name, entry in response.items()},
    ),
    "lifecycles": Kind("lifecycle", "/_ilm/policy", _parse_policies),
    "pipelines": Kind("ingest pipeline", "/_ingest/pipeline", _parse_named),
    "component_templates": Kind(
        "component template", "/_component_template", _list_parser("component_templates", "component_template")
    ),
    "index_templates": Kind("index template", "/_index_template", _list_parser("index_templates", "index_template")),
    "roles": Kind("role", "/_security/role", _parse_named),
    "role_mappings": Kind("role mapping", "/_security/role_mapping", _parse_named),
    "users": Kind("user", "/_security/user", _parse_named),
}
#: The setting that enables shard allocation, and its temporary value during a restart.
ALLOCATION, PRIMARIES_ONLY = "cluster.routing.allocation.enable", "primaries"
#: The allocation exclusion setting, and the marker (never a host name) that precedes a member under removal.
EXCLUDED, REMOVAL_MARKER = "cluster.routing.allocation.exclude._name", "holdfast_leaves"
LEDGER_KEY = ("component_templates", LEDGER)
#: The section of live objects that holds transient cluster settings. They override persistent ones.
TRANSIENT = "transient"


def ledger_of(owner: str) -> Key:
    """Return the key of another service's ledger, or of the main ledger if there is no owner."""
    return (LEDGER_KEY[0], f"{LEDGER}-{owner}") if owner else LEDGER_KEY


def fingerprint(body: Any) -> str:
    """Return a hash of an object's body, ignoring generated fields."""

    def normalize(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {name: normalize(item) for name, item in value.items() if name not in GENERATED_FIELDS}
        return [normalize(item) for item in value] if isinstance(value, list) else value

    return ledger.fingerprint(normalize(body), 16)


def display_name(key: Key) -> str:
    """Return the display name of an object."""
    return f"{KINDS[key[0]].words} {key[1]}"


def object_path(key: Key) -> str:
    """Return the path of an object."""
    return KINDS[key[0]].place + path(key[1])


def flat_settings(settings: Mapping[str, Any]) -> dict[str, Any]:
    """Flatten cluster settings, nested or in the format of `GET _cluster/settings`, to dotted names.

    Raises Failed for transient, null and duplicate settings.
    """
    flat: dict[str, Any] = {}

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
        if name in flat:
            raise Failed(f"{where}: is set twice")
        flat[name] = value

    add("", settings)
    return flat


def declared(given: Mapping[str, Any]) -> Objects:
    """Collect the declared objects from the options in KINDS, each of which maps names to bodies.

    Raises Failed with the location of an invalid value.
    """
    objects: Objects = {}
    for section in KINDS:
        bodies = given.get(section) or {}
        for name, body in (flat_settings(bodies) if section == "settings" else bodies).items():
            if section != "settings" and not isinstance(body, Mapping):
                raise Failed(f"elasticsearch_{section}.{name}: must be a mapping, but is {body!r}")
            objects[section, str(name)] = body
    for section, name in objects:
        if section == LEDGER_KEY[0] and name.startswith(LEDGER):
            raise Failed(f"elasticsearch_component_templates.{name}: this name is reserved by Holdfast; choose another")
    return objects


def add_exclusion(value: str | None, name: str) -> str:
    """Return the allocation exclusion with the member under removal added."""
    return ",".join(filter(None, [remove_exclusion(value), REMOVAL_MARKER, name]))


def remove_exclusion(value: str | None) -> str | None:
    """Return the allocation exclusion without the member under removal."""
    return (value or "").partition(REMOVAL_MARKER)[0].rstrip(",") or None


def read_ledger(live: Objects, place: Key = LEDGER_KEY) -> ledger.Ledger:
    """Return the previously declared objects with their declared and stored fingerprints."""
    return ledger.load(live.get(place, {}).get("_meta"), f"the cluster's component template {place[1]}", width=2)


def read_password_digests(live: Objects, place: Key = LEDGER_KEY) -> dict[str, str]:
    """Return the digests of the verified passwords, by user."""
    return dict(live.get(place, {}).get("_meta", {}).get("seals", {}))


def password_digest(held: str, password: str) -> str:
    """Bind a password to its stored hash. The digest reveals nothing to anyone who cannot read that hash."""
    return hashlib.sha256(f"{held}\n{password}".encode()).hexdigest()[:32]


def ledger_body(fingerprints: ledger.Ledger, digests: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Return the component template that holds a ledger."""
    return {"template": {}, "_meta": {**ledger.dump(fingerprints), "seals": dict(digests or {})}}


@dataclass
class Plan(core.Plan[Key]):
    """The changes to apply.

    `overrides`: transient settings to clear, with their values. `forgets`: the ledger lists objects that are no longer
    declared. `reallocates`: a restart was interrupted. `rejoins`: a member removal was interrupted.
    """

    overrides: dict[str, Any] = field(default_factory=dict)
    forgets: bool = False
    reallocates: bool = False
    rejoins: bool = False

    @property
    def due(self) -> bool:
        """Whether there is anything to do."""
        return self.forgets or bool(self.steps)

    @property
    def steps(self) -> list[str]:
        """A description of each change."""
        repairs = [f"clear the transient value that overrides cluster setting {name}" for name in self.overrides]
        if self.reallocates:
            repairs.append("re-enable replica allocation after an interrupted restart")
        if self.rejoins:
            repairs.append("clear the allocation exclusion of an interrupted member removal")
        return [*map(str, self.writes), *repairs, *map(str, self.removals)]

    @property
    def diff(self) -> dict[str, str]:
        """The live and the declared bodies."""
        before = {change.name: change.current for change in self.changes if change.current is not None}
        before |= {f"transient cluster setting {name}": value for name, value in self.overrides.items()}
        sides = {"before": before, "after": {change.name: change.desired for change in self.writes}}
        return {side: json.dumps(bodies, indent=1, sort_keys=True) + "\n" for side, bodies in sides.items()}


def plan(wanted: Objects, live: Objects, place: Key = LEDGER_KEY) -> Plan:
    """Compute the required changes. live: all objects of the kinds that are declared or in the ledger."""
    former = read_ledger(live, place)
    found = core.compare(
        wanted,
        live,
        name=display_name,
        matches=lambda change: former.get(change.key) == (fingerprint(change.desired), fingerprint(change.current)),
        claim=lambda key, body: ledger.claim(former, key, body, fingerprint),
        order=KINDS,
    )
    return Plan(
        **vars(found),
        overrides={
            name: live[TRANSIENT, name] for kind, name in wanted if kind == "settings" and (TRANSIENT, name) in live
        },
        forgets=bool(set(former) - set(wanted)),
        reallocates=live.get(("settings", ALLOCATION)) == PRIMARIES_ONLY,
        rejoins=REMOVAL_MARKER in live.get(("settings", EXCLUDED), ""),
    )
