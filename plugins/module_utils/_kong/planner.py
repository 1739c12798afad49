# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the creates, updates and deletes that sync a database-backed Kong to a declarative configuration.

Each managed entity has a tag with a hash of both its declared and its stored form, including defaults. The tag reveals
any change to either form, and distinguishes managed entities from manually created ones. This module does no I/O.

Kong applies each write separately, and rebuilds its router and its plugins on separate timers. The steps are ordered
so that a route is never served without its plugins, even if a run is interrupted after any step.
"""

from __future__ import annotations

import hashlib
import json
import uuid
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from .._reconcile.plan import Change, Claim, compare

#: The prefix of the tag, and the placeholder tag that is used until the hash is known.
TAG_PREFIX = "holdfast-"
UNFINISHED_TAG = f"{TAG_PREFIX}unfinished"
#: The upstream whose target is written or deleted last.
LAST_UPSTREAM = f"upstream {TAG_PREFIX}declared"
#: Fields that Kong changes on its own.
_VOLATILE = ("created_at", "updated_at", "tags")

Entity = Mapping[str, Any]


@dataclass(frozen=True)
class Kind:
    """A Kong entity type.

    path: its Admin API path; title: its name in messages; key: the fields that identify an entity, where a parent is
    named by its kind in the singular.
    """

    path: str
    title: str
    key: tuple[str, ...] = ("name",)


#: In dependency order.
KINDS = {
    "ca_certificates": Kind("ca_certificates", "CA certificate", ("cert",)),
    "certificates": Kind("certificates", "certificate", ("id",)),
    "snis": Kind("snis", "certificate for"),
    "upstreams": Kind("upstreams", "upstream"),
    "targets": Kind("upstreams/{upstream}/targets", "target", ("upstream", "target")),
    "services": Kind("services", "service"),
    "routes": Kind("routes", "route"),
    "consumers": Kind("consumers", "consumer", ("username",)),
    "acls": Kind("acls", "group", ("consumer", "group")),
    "keyauth_credentials": Kind("key-auths", "key", ("key",)),
    "basicauth_credentials": Kind("basic-auths", "basic-auth credential", ("username",)),
    "hmacauth_credentials": Kind("hmac-auths", "hmac-auth credential", ("username",)),
    "jwt_secrets": Kind("jwts", "jwt credential", ("key",)),
    "oauth2_credentials": Kind("oauth2", "oauth2 client", ("client_id",)),
    "plugins": Kind("plugins", "plugin", ("name", "service", "route", "consumer")),
}
#: The kinds that can be parents, by the name of the field that references them.
PARENTS = {"service": "services", "route": "routes", "consumer": "consumers", "upstream": "upstreams"}
_PARENT_FIELDS = {kind: field for field, kind in PARENTS.items()}


@dataclass(frozen=True)
class Step:
    """An Admin API request: PUT, POST or DELETE. name: the entity's display name, without credentials.

    wait: whether all members must have the earlier steps in effect before this one is sent.
    disables: whether the step writes a disabled route.
    """

    method: str
    kind: str
    identity: str
    name: str
    path: str
    body: Entity | None = None
    wait: bool = False
    disables: bool = False


@dataclass(frozen=True)
class Plan:
    """The ordered steps, and the manually created entities (`others`), which are kept.

    wanted: the declared entities, by kind and ID.
    kept: entities that are no longer declared, but are kept because `others` depend on them.
    """

    steps: Sequence[Step]
    others: Sequence[str]
    wanted: Mapping[tuple[str, str], Entity]
    kept: Sequence[str] = ()


def flatten(document: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Flatten a declarative configuration into entities by kind, each with the names of its parents."""
    entities: dict[str, list[dict[str, Any]]] = {kind: [] for kind in KINDS}

    def collect(kind: str, entity: Entity, owner: Mapping[str, str]) -> None:
        fields = {key: value for key, value in entity.items() if key not in KINDS}
        entities[kind].append({**fields, **owner})
        name = str(entity.get(KINDS[kind].key[0]))
        for child_kind in (other for other in KINDS if other in entity):
            children = entity[child_kind]
            if kind in _PARENT_FIELDS and isinstance(children, list) and all(isinstance(one, dict) for one in children):
                for item in children:
                    collect(child_kind, item, {_PARENT_FIELDS[kind]: name})
            else:
                entities[kind][-1][child_kind] = children  # a service's ca_certificates, which are IDs

    for kind in (item for item in KINDS if item in document):
        for item in document[kind]:
            collect(kind, item, {})
    return entities


def plan(document: Mapping[str, Any], held: Mapping[str, Sequence[Entity]]) -> Plan:
    """Compare a declarative configuration with Kong's current entities, grouped by kind as in the Admin API."""
    desired, id_map = dict[tuple[str, str], Entity](), dict[str, str]()
    identities: dict[tuple[str, str], str] = {}
    names = {entity["id"]: _display_name(kind, entity, {}) for kind in _PARENT_FIELDS for entity in held.get(kind, ())}
    declared = flatten(document)
    for kind, kind_info in KINDS.items():
        existing_by_key = {_key(kind_info, entity): entity for entity in held.get(kind, ())}
        for declaration in declared[kind]:
            body = _resolve_references(declaration, identities, id_map)
            current = existing_by_key.get(_key(kind_info, body))
            identity = current["id"] if current else body.get("id") or _stable_id(kind, _key(kind_info, body))
            if "id" in body:
                id_map[body["id"]] = identity
            body["id"] = identity
            if kind in _PARENT_FIELDS:
                identities[kind, str(body[kind_info.key[0]])] = identity
                names[identity] = _display_name(kind, body, {})
            desired[kind, identity] = body
    live = {(kind, entity["id"]): entity for kind in KINDS for entity in held.get(kind, ())}
    found = compare(desired, live, matches=_is_current, claim=lambda _, entity: _claim(entity))
    steps = [_write(change, names) for change in found.writes]
    obsolete = [(change.key[0], change.current) for change in reversed(found.removals)]
    unmanaged = [(key[0], one) for key, one in live.items() if key not in desired and _claim(one) is Claim.NONE]
    needed = _required_ids(obsolete, unmanaged)
    delete_steps = [
        _step("DELETE", kind, entity, names) for kind, entity in reversed(obsolete) if entity["id"] not in needed
    ]
    # A plugin requires its route to exist, and deleting a route also deletes its plugins.
    existing = {entity["id"] for entity in held.get("routes", ())}
    with_plugins = {_parent(entity, "route") for (kind, _), entity in desired.items() if kind == "plugins"}
    new = [entity for (kind, key), entity in desired.items() if kind == "routes" and key in with_plugins - existing]
    old = [entity for kind, entity in obsolete if kind == "routes" and entity.get("service")]
    return Plan(
        _order_steps(
            steps,
            [_disable(entity, names) for entity in new],
            [_disable(entity, names) for entity in old],
            delete_steps,
        ),
        [_display_name(kind, entity, names) for kind, entity in unmanaged],
        desired,
        [_display_name(kind, entity, names) for kind, entity in obsolete if entity["id"] in needed],
    )


def _order_steps(writes: Sequence[Step], new: Sequence[Step], old: Sequence[Step], gone: Sequence[Step]) -> list[Step]:
    """Sort the steps into three phases: everything except routes, then routes, then deletions.

    new: steps that create routes in a disabled state. old: steps that disable removed routes.
    """
    first = [step for step in writes if step.kind not in ("routes", "plugins")]
    first += [*new, *(step for step in writes if step.kind == "plugins")]
    routes = [*(step for step in writes if step.kind == "routes"), *old]
    deletions = list(gone)
    if routes and any(step.kind == "plugins" for step in first):
        routes[0] = replace(routes[0], wait=True)
    if any(step.kind in ("plugins", "routes") for step in deletions):
        deletions[0] = replace(deletions[0], wait=True)
    # The other steps keep their order.
    last = [step for step in first if step.name.endswith(f" of {LAST_UPSTREAM}")]
    last += [step for step in deletions if step.name.endswith(LAST_UPSTREAM)]
    return [step for step in (*first, *routes, *deletions) if step not in last] + last


def _disable(route: Entity, names: Mapping[str, str]) -> Step:
    """Return a step that disables a route: it removes the service and sets a rule that no real request matches.

    Routes have no `enabled` field. The protocols are kept because Kong checks them against the route's plugins.
    """
    protocols, invalid_hosts = route.get("protocols") or ["http", "https"], [f"{route['id']}.invalid"]
    if protocols[0] in ("tcp", "tls", "udp"):
        match: dict[str, Any] = {"destinations": [{"ip": "192.0.2.0", "port": 1}]}
    else:
        match = {"snis" if protocols[0] == "tls_passthrough" else "hosts": invalid_hosts}
    body = {"id": route["id"], "name": route.get("name"), "service": None, "protocols": protocols, **match}
    step = _step(
        "PUT", "routes", route, names, {**body, "strip_path": False, "tags": [*_user_tags(route), UNFINISHED_TAG]}
    )
    return replace(step, disables=True)


def _required_ids(obsolete: Sequence[tuple[str, Entity]], others: Sequence[tuple[str, Entity]]) -> set[str]:
    """Return the IDs of the obsolete entities that must be kept because unmanaged entities depend on them.

    Kong cascades deletes to a consumer's credentials and to an entity's plugins. A retained service or consumer keeps
    its plugins and groups, or it would be unprotected. A retained route is disabled and has no dependencies.
    """
    needed = set[str]()
    retained = [entity for _, entity in others]
    while retained:
        ids, hosts = {entity["id"] for entity in retained}, {entity.get("host") for entity in retained}
        used = {
            _parent(entity, field) for entity in retained for field in (*PARENTS, "certificate", "client_certificate")
        }
        used |= {identity for entity in retained for identity in entity.get("ca_certificates") or ()}
        dependencies = [
            (kind, entity)
            for kind, entity in obsolete
            if entity["id"] not in needed
            and (
                entity["id"] in used
                or (kind == "upstreams" and entity["name"] in hosts)
                or (kind in ("plugins", "acls", "targets") and any(_parent(entity, field) in ids for field in PARENTS))
            )
        ]
        needed |= {entity["id"] for _, entity in dependencies}
        retained = [entity for kind, entity in dependencies if kind != "routes"]
    return needed


def _parent(entity: Entity, field: str) -> str:
    """Return the ID of the entity that a field references, or an empty string."""
    return str(entity[field]["id"]) if isinstance(entity.get(field), Mapping) else ""


def _claim(entity: Entity) -> Claim:
    return Claim.INTACT if any(tag.startswith(TAG_PREFIX) for tag in entity.get("tags") or ()) else Claim.NONE


def _is_current(change: Change[tuple[str, str]]) -> bool:
    return checksum_tag(change.desired, change.current) in (change.current.get("tags") or ())


def _write(change: Change[tuple[str, str]], names: Mapping[str, str]) -> Step:
    kind, body = change.key[0], change.desired
    method = "PUT" if change.current or kind != "targets" else "POST"
    return _step(method, kind, body, names, {**body, "tags": [*_user_tags(body), UNFINISHED_TAG]})


def _resolve_references(
    entity: Entity, identities: Mapping[tuple[str, str], str], taken: Mapping[str, str]
) -> dict[str, Any]:
    """Return an entity with the references to its parents and trusted CAs resolved to IDs."""
    body = dict(entity)
    for field, parent in PARENTS.items():
        if isinstance(body.get(field), str):
            body[field] = {"id": identities[parent, body[field]]}
    if "ca_certificates" in body:
        body["ca_certificates"] = [taken.get(ca_id, ca_id) for ca_id in body["ca_certificates"]]
    return body


def tag_steps(made: Plan, held: Mapping[str, Sequence[Entity]]) -> Iterator[Step]:
    """Yield the steps that tag the entities written by a plan, after Kong has stored them."""
    written = {(step.kind, step.identity) for step in made.steps if step.body is not None and not step.disables}
    for kind in KINDS:
        for entity in held.get(kind, ()):
            if (kind, entity["id"]) in written:
                body = made.wanted[kind, entity["id"]]
                yield _step("PATCH", kind, entity, {}, {"tags": [*_user_tags(body), checksum_tag(body, entity)]})


def checksum_tag(declared: Entity, stored: Entity) -> str:
    """Return the tag of an entity that matches its declaration."""
    stable_fields = {key: value for key, value in stored.items() if key not in _VOLATILE}
    text = json.dumps([declared, stable_fields, _user_tags(stored)], sort_keys=True, separators=(",", ":"))
    return TAG_PREFIX + hashlib.sha256(text.encode()).hexdigest()[:40]


def _user_tags(entity: Entity) -> list[str]:
    """Return the user-defined tags."""
    return sorted(tag for tag in entity.get("tags") or () if not tag.startswith(TAG_PREFIX))


def _key(kind_info: Kind, entity: Entity) -> str:
    """Return the key that identifies an entity within its kind."""
    values = [entity.get(field) for field in kind_info.key]
    return json.dumps([value["id"] if isinstance(value, Mapping) else str(value or "").strip() for value in values])


def _stable_id(kind: str, key: str) -> str:
    """Return a deterministic ID that does not reveal the key."""
    return str(uuid.UUID(bytes=hashlib.sha256(f"{kind} {key}".encode()).digest()[:16], version=4))


def _step(method: str, kind: str, entity: Entity, names: Mapping[str, str], body: Entity | None = None) -> Step:
    path = "/" + KINDS[kind].path.format(upstream=(entity.get("upstream") or {}).get("id"))
    path += "" if method == "POST" else f"/{entity['id']}"
    return Step(method, kind, entity["id"], _display_name(kind, entity, names), path, body)


def _display_name(kind: str, entity: Entity, names: Mapping[str, str]) -> str:
    """Return the display name of an entity, omitting anything that could be a credential."""
    kind_info = KINDS[kind]
    label = "" if kind in ("ca_certificates", "certificates", "keyauth_credentials") else entity.get(kind_info.key[-1])
    if kind == "plugins":
        label = entity.get("name")
    owners = [names.get(entity[field]["id"], "") for field in PARENTS if isinstance(entity.get(field), Mapping)]
    full_name = f"{kind_info.title} {label or entity['id']}" if kind != "keyauth_credentials" else kind_info.title
    return " of ".join([full_name, *filter(None, owners)])


def describe_steps(steps: Iterable[Step]) -> list[str]:
    """Describe the steps for the module's result."""
    verbs = {"PUT": "write", "POST": "write", "DELETE": "delete"}
    return [f"{'disable' if step.disables else verbs[step.method]} {step.name}" for step in steps]
