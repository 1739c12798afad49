# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A common representation for declared and live Consul objects, and the marker that identifies a site's objects.

A spec is an object in Consul's API format, without empty and computed fields. The ownership marker is part of the spec
and consists of the owner and a digest of all other fields. If the marker matches, this site declared the object and it
has not been modified since. The marker is stored in the description, in `Meta` for a configuration entry, or in the
flags for a KV key, which a write by anyone else resets to 0. A prepared query has no field for it, so one KV key per
site stores the markers of all its queries.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from .._host.run import Failed
from .._reconcile.ledger import fingerprint
from . import entries, kv_export

Spec = Mapping[str, Any]

#: Configuration entry kinds, in dependency order.
ENTRY_KINDS = (
    "proxy-defaults",
    "mesh",
    "service-defaults",
    "service-resolver",
    "service-splitter",
    "service-router",
    "service-intentions",
    "ingress-gateway",
    "terminating-gateway",
    "exported-services",
)
#: The KV prefix that is reserved for Holdfast.
RESERVED = "holdfast/"
#: Maximum value size in bytes. A transaction is limited to 512 KiB, and base64 turns three bytes into four.
MAX_VALUE_BYTES = 380 * 1024
_MARK = re.compile(r" ?\[holdfast (\S+) ([0-9a-f]{12})\]$")
_NAME = re.compile(r"[A-Za-z0-9_-]{1,128}")


class Key(NamedTuple):
    """An object's kind (policy, role, token, kv, or a configuration entry kind) and name."""

    kind: str
    name: str

    def __str__(self) -> str:
        """Return the kind and name, for messages."""
        return f"{self.kind} {self.name}"


@dataclass(frozen=True)
class DesiredState:
    """The desired state: the specs of all declared objects, with their markers.

    secrets: token secrets by key name. former: retired secrets, whose tokens are always deleted. author: the name to
    record in the change history. bodies: configuration entries as declared, which is how they are sent.
    """

    owner: str
    forms: Mapping[Key, Spec]
    secrets: Mapping[str, str] = field(default_factory=dict, repr=False)
    former: frozenset[str] = field(default=frozenset(), repr=False)
    author: str = ""
    bodies: Mapping[Key, Spec] = field(default_factory=dict)


def flags(owner: str, name: str, value: str) -> int:
    """Return the flags that mark a key as declared by the site. They use 48 bits, which any JSON parser preserves."""
    return int(fingerprint({"owner": owner, "key": name, "value": value}), 16) or 1


def add_marker(key: Key, spec: Spec, owner: str) -> Spec:
    """Return the spec with the site's marker added."""
    if key.kind == "kv":
        return {**spec, "Flags": flags(owner, key.name, spec["Value"])}
    if key.kind in ("policy", "role", "token"):
        text = f"{spec.get('Description', '')} [holdfast {owner} {fingerprint(spec)}]".lstrip()
        return {**spec, "Description": text}
    if key.kind == "query":
        return {**spec, "Mark": f"{owner} {fingerprint(spec)}"}
    return {**spec, "Meta": {**spec.get("Meta", {}), "holdfast": f"{owner} {fingerprint(spec)}"}}


def split_marker(key: Key, spec: Spec) -> tuple[Spec, str]:
    """Return the spec without its marker, and the marker's owner (empty if there is no marker)."""
    unmarked = dict(spec)
    if key.kind in ("policy", "role", "token"):
        match = _MARK.search(unmarked.get("Description", ""))
        if match:
            unmarked["Description"] = unmarked["Description"][: match.start()]
        return drop_empty(unmarked), match[1] if match else ""
    if key.kind == "query":
        marker_owner = str(unmarked.pop("Mark", "")).partition(" ")[0]
        return drop_empty(unmarked), marker_owner
    unmarked["Meta"] = dict(unmarked.get("Meta", {}))
    mark = str(unmarked["Meta"].pop("holdfast", ""))
    return entries.normalized(unmarked), mark.partition(" ")[0]


def is_unmodified(key: Key, spec: Spec, owner: str) -> bool:
    """Return whether the site declared the object and it has not been modified since."""
    if key.kind == "kv":
        return bool(spec.get("Flags") == flags(owner, key.name, spec["Value"]))
    unmarked, marker_owner = split_marker(key, spec)
    return marker_owner == owner and add_marker(key, unmarked, owner) == spec


def drop_empty(value: Any) -> Any:
    """Remove empty values at any depth. Go treats them the same as unset fields."""
    if isinstance(value, Mapping):
        kept = {str(key): drop_empty(item) for key, item in value.items()}
        return {key: item for key, item in kept.items() if item not in (None, "", 0, [], {})}
    return [drop_empty(item) for item in value] if isinstance(value, (list, tuple)) else value


def entry_key(spec: Spec) -> Key:
    """Return the key of a configuration entry. The `mesh` entry is a singleton without a name."""
    return Key(spec["Kind"], spec.get("Name", spec["Kind"]))


def parse_names(value: Any, where: str) -> list[str]:
    """Return a sorted list of names from a list, or from a string that separates them with commas or spaces."""
    names = value.replace(",", " ").split() if isinstance(value, str) else value or []
    if not isinstance(names, (list, tuple)) or not all(isinstance(item, str) and item for item in names):
        raise Failed(f"{where}: must be a list of names")
    return sorted(set(names))


def serialize_value(value: Any, where: str) -> str:
    """Serialize a KV value: a string stays as it is, and anything else becomes JSON."""
    if value is None:
        raise Failed(f'{where}: has no value; use "" for an empty value')
    serialized = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
    if len(encoded(serialized)) > MAX_VALUE_BYTES:
        raise Failed(f"{where}: is {len(encoded(serialized))} bytes long, and Consul accepts at most {MAX_VALUE_BYTES}")
    return serialized


def encoded(value: str) -> bytes:
    """Return the bytes of a key's value, which may be binary."""
    return value.encode(errors="surrogateescape")


def printable(value: str) -> str:
    """Return a key's value with a replacement character for each byte that is not UTF-8."""
    return encoded(value).decode(errors="replace")


def _grants(definition: Mapping[str, Any], where: str, allowed: Iterable[str]) -> dict[str, Any]:
    """Return the policies, roles and service identities of a role or token, as API links."""
    unknown = sorted(set(definition) - set(allowed))
    if unknown:
        raise Failed(f"{where}.{unknown[0]}: unknown key; valid keys are {', '.join(sorted(allowed))}")
    kinds = {
        "policies": ("Policies", "Name"),
        "roles": ("Roles", "Name"),
        "services": ("ServiceIdentities", "ServiceName"),
    }
    links = {
        name: [{label: item} for item in parse_names(definition[key], f"{where}.{key}")]
        for key, (name, label) in kinds.items()
        if definition.get(key)
    }
    return {key: value for key, value in links.items() if value}


def _mapping(value: Any, where: str) -> Mapping[str, Any]:
    if not isinstance(value, Mapping):
        raise Failed(f"{where}: must be a mapping")
    return value


def _policies(definition: Mapping[str, Any]) -> Iterator[tuple[Key, Spec]]:
    for name, item in definition.items():
        where = f"policies.{name}"
        policy = _mapping(item, where)
        unknown = sorted(set(policy) - {"rules", "description"})
        if unknown or not isinstance(policy.get("rules"), str):
            raise Failed(f"{where}.{(unknown or ['rules'])[0]}: a policy takes rules (an HCL string) and a description")
        yield Key("policy", name), {"Rules": policy["rules"], "Description": policy.get("description") or ""}


def _roles(definition: Mapping[str, Any]) -> Iterator[tuple[Key, Spec]]:
    for name, item in definition.items():
        role = dict(_mapping(item, f"roles.{name}"))
        description = role.pop("description", None) or ""
        yield (
            Key("role", name),
            {"Description": description, **_grants(role, f"roles.{name}", ("policies", "services"))},
        )


def _entries(definition: Iterable[Any], intentions: Mapping[str, Any]) -> Iterator[tuple[Key, Spec]]:
    for number, item in enumerate(definition):
        where = f"config_entries[{number}]"
        spec = entries.body(_mapping(item, where), where)
        yield entry_key(spec), spec
    for name, sources in intentions.items():
        where = f"intentions.{name}"
        invalid = {
            source: action for source, action in _mapping(sources, where).items() if action not in ("allow", "deny")
        }
        if invalid or not sources:
            raise Failed(f"{where}.{next(iter(invalid), '')}: list the source services, each with allow or deny")
        listed = [{"Name": source, "Action": action} for source, action in sources.items()]
        yield Key("service-intentions", name), {"Kind": "service-intentions", "Name": name, "Sources": listed}


def _queries(definition: Mapping[str, Any]) -> Iterator[tuple[Key, Spec]]:
    for name, item in definition.items():
        query = _mapping(item, f"queries.{name}")
        if not isinstance(query.get("Service"), Mapping) or not query["Service"].get("Service"):
            raise Failed(f"queries.{name}: needs Service, in Consul's API format: {{Service: shop}}")
        unknown = sorted(set(drop_empty(query)) - {"Name", "Service", "DNS", "Template"})
        if unknown:
            raise Failed(f"queries.{name}.{unknown[0]}: cannot be declared; a query takes Service, DNS and Template")
        yield Key("query", name), {**query, "Name": name}


def _kv(definition: Mapping[str, Any], exports: Iterable[Mapping[str, Any]], owner: str) -> dict[Key, Spec]:
    """Return the KV specs with their markers. A key with its own flags keeps them, so it has no marker."""
    listed = [(f"kv.{name}", name, value, 0) for name, value in definition.items()]
    listed += [
        (f"{export['file']}: {pair.key}", *pair)
        for export in exports
        for pair in kv_export.pairs(export["file"], export["content"])
        if not pair.key.startswith(RESERVED)
    ]
    specs: dict[Key, Spec] = {}
    origins: dict[str, str] = {}
    for where, name, value, own_flags in listed:
        if not name or name.startswith(("/", RESERVED)):
            raise Failed(f"{where}: a key must not be empty or begin with / or {RESERVED}")
        if name in origins:
            raise Failed(f"{where}: is declared twice, also as {origins[name]}")
        key, spec = Key("kv", name), {"Value": serialize_value(value, where)}
        origins[name] = where
        specs[key] = {**spec, "Flags": own_flags} if own_flags else add_marker(key, spec, owner)
    return specs


def parse_desired_state(given: Mapping[str, Any], owner: str) -> DesiredState:
    """Parse the module options policies, roles, tokens, config_entries, intentions, queries, kv and kv_exports.

    Raises Failed with the key, the problem and the expected value. Messages never contain token secrets.
    """
    specs = _kv(given["kv"], given.get("kv_exports", ()), owner)
    bodies: dict[Key, Spec] = {}
    parts = (
        *_policies(given["policies"]),
        *_roles(given["roles"]),
        *_entries(given["config_entries"], given["intentions"]),
        *_queries(given["queries"]),
    )
    for key, spec in parts:
        if key in specs:
            raise Failed(f"{key}: is declared twice")
        if key.kind in ("policy", "role") and _NAME.fullmatch(key.name) is None:
            raise Failed(f"{key}: a name may contain only letters, digits, - and _, and at most 128 characters")
        if key.kind in ("policy", "role", "query"):
            specs[key] = add_marker(key, drop_empty(spec), owner)
        else:
            specs[key] = add_marker(key, entries.normalized(spec), owner)
            bodies[key] = {**spec, "Meta": specs[key]["Meta"]}
    secrets: dict[str, str] = {}
    former: set[str] = set()
    for token in given["acl_tokens"]:
        name = token["name"]
        grants = {key: token[key] for key in ("policies", "roles", "services")}
        spec = {"Description": name, **_grants(grants, f"tokens.{name}", grants)}
        for number, secret in enumerate(token["secrets"]):
            key = Key("token", name if not number else f"{name} ({number + 1})")
            duplicate = next((other for other, value in secrets.items() if value == secret.lower()), "")
            if duplicate:
                raise Failed(
                    f"tokens.{name}.secret: token {duplicate} has the same value; give each token its own secret"
                )
            specs[key] = add_marker(key, spec, owner)
            secrets[key.name] = secret.lower()
        former |= {secret.lower() for secret in token["former"]}
    retired = frozenset(former) - set(secrets.values())
    return DesiredState(owner, specs, secrets, retired, str(given.get("author", "")), bodies)
