# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a Kong with a database has to create, change and delete to serve what a file declares.

An entity that was declared bears a tag, the sum of what was declared and of what Kong made of it, defaults included. So
a change of either is found, whoever made it, and what people made beside it is told apart. Nothing here talks.

Kong serves each write by itself, and rebuilds its router and its plugins on separate timers. So the order of the steps
keeps a route from being served without its plugins, also when a run is interrupted after any of them.
"""

from __future__ import annotations

import hashlib
import json
import uuid
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

#: What the tag begins with, and what it is until the sum is known.
MARK = "holdfast-"
UNFINISHED = f"{MARK}unfinished"
#: The upstream whose target is written or deleted after all else.
LAST = f"upstream {MARK}declared"
#: What Kong changes by itself.
_VOLATILE = ("created_at", "updated_at", "tags")

Entity = Mapping[str, Any]


@dataclass(frozen=True)
class Kind:
    """One of Kong's kinds of entities.

    path: where the Admin API has them; title: what people call one; key: what only one of them can have, in which an
    entity that it belongs to is named by its kind in the singular.
    """

    path: str
    title: str
    key: tuple[str, ...] = ("name",)


#: In the order in which they need each other.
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
    "basicauth_credentials": Kind("basic-auths", "basic-auth login", ("username",)),
    "hmacauth_credentials": Kind("hmac-auths", "hmac-auth login", ("username",)),
    "jwt_secrets": Kind("jwts", "jwt login", ("key",)),
    "oauth2_credentials": Kind("oauth2", "oauth2 client", ("client_id",)),
    "plugins": Kind("plugins", "plugin", ("name", "service", "route", "consumer")),
}
#: Entities that others can belong to, by what these call them.
PARENTS = {"service": "services", "route": "routes", "consumer": "consumers", "upstream": "upstreams"}
_OF = {kind: field for field, kind in PARENTS.items()}


@dataclass(frozen=True)
class Step:
    """A request to the Admin API: PUT, POST or DELETE. name: for people, without credentials.

    wait: whether all members must have the earlier steps in effect before this one is sent.
    disables: whether it writes a route that serves nothing.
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
    """What to do, in its order, and what people made by hand, which stays.

    wanted: what is declared, by kind and identity.
    kept: what is no longer declared, but stays for the sake of `others`.
    """

    steps: Sequence[Step]
    others: Sequence[str]
    wanted: Mapping[tuple[str, str], Entity]
    kept: Sequence[str] = ()


def flat(document: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Take a declarative configuration apart: entities by kind, each with the names of those that it belongs to."""
    found: dict[str, list[dict[str, Any]]] = {kind: [] for kind in KINDS}

    def take(kind: str, entity: Entity, owner: Mapping[str, str]) -> None:
        own = {key: value for key, value in entity.items() if key not in KINDS}
        found[kind].append({**own, **owner})
        name = str(entity.get(KINDS[kind].key[0]))
        for below in (other for other in KINDS if other in entity):
            if kind in _OF and isinstance(entity[below], list) and all(isinstance(one, dict) for one in entity[below]):
                for one in entity[below]:
                    take(below, one, {_OF[kind]: name})
            else:
                found[kind][-1][below] = entity[below]  # a service's ca_certificates, which are identities

    for kind in (one for one in KINDS if one in document):
        for one in document[kind]:
            take(kind, one, {})
    return found


def plan(document: Mapping[str, Any], held: Mapping[str, Sequence[Entity]]) -> Plan:
    """Compare a declarative configuration with the entities that Kong has, by kind as the Admin API gives them."""
    steps, wanted, taken = list[Step](), dict[tuple[str, str], Entity](), dict[str, str]()
    identities: dict[tuple[str, str], str] = {}
    names = {one["id"]: _name(kind, one, {}) for kind in _OF for one in held.get(kind, ())}
    declared = flat(document)
    for kind, about in KINDS.items():
        known = {_key(about, one): one for one in held.get(kind, ())}
        for given in declared[kind]:
            body = _resolved(given, identities, taken)
            there = known.get(_key(about, body))
            identity = there["id"] if there else body.get("id") or _identity(kind, _key(about, body))
            if "id" in body:
                taken[body["id"]] = identity
            body["id"] = identity
            if kind in _OF:
                identities[kind, str(body[about.key[0]])] = identity
                names[identity] = _name(kind, body, {})
            wanted[kind, identity] = body
            if there is None or mark(body, there) not in (there.get("tags") or ()):
                method = "PUT" if there or kind != "targets" else "POST"
                steps.append(_step(method, kind, body, names, {**body, "tags": [*_own(body), UNFINISHED]}))
    undeclared = [(kind, one) for kind in KINDS for one in held.get(kind, ()) if (kind, one["id"]) not in wanted]
    obsolete = [(kind, one) for kind, one in undeclared if _is_ours(one)]
    others = [(kind, one) for kind, one in undeclared if not _is_ours(one)]
    needed = _needed(obsolete, others)
    gone = [_step("DELETE", kind, one, names) for kind, one in reversed(obsolete) if one["id"] not in needed]
    # A plugin needs its route to exist, and a deleted route takes its plugins along.
    existing = {one["id"] for one in held.get("routes", ())}
    with_plugins = {_parent(one, "route") for (kind, _), one in wanted.items() if kind == "plugins"}
    new = [one for (kind, key), one in wanted.items() if kind == "routes" and key in with_plugins - existing]
    old = [one for kind, one in obsolete if kind == "routes" and one.get("service")]
    return Plan(
        _ordered(steps, [_disable(one, names) for one in new], [_disable(one, names) for one in old], gone),
        [_name(kind, one, names) for kind, one in others],
        wanted,
        [_name(kind, one, names) for kind, one in obsolete if one["id"] in needed],
    )


def _ordered(writes: Sequence[Step], new: Sequence[Step], old: Sequence[Step], gone: Sequence[Step]) -> list[Step]:
    """Put the steps into three phases: all but routes, then routes, then deletions.

    new, old: the steps that create routes disabled, and that disable those which are removed.
    """
    first = [step for step in writes if step.kind not in ("routes", "plugins")]
    first += [*new, *(step for step in writes if step.kind == "plugins")]
    routes = [*(step for step in writes if step.kind == "routes"), *old]
    deletions = list(gone)
    if routes and any(step.kind == "plugins" for step in first):
        routes[0] = replace(routes[0], wait=True)
    if any(step.kind in ("plugins", "routes") for step in deletions):
        deletions[0] = replace(deletions[0], wait=True)
    # Stable: all else keeps its order.
    last = [step for step in first if step.name.endswith(f" of {LAST}")]
    last += [step for step in deletions if step.name.endswith(LAST)]
    return [step for step in (*first, *routes, *deletions) if step not in last] + last


def _disable(route: Entity, names: Mapping[str, str]) -> Step:
    """Return the step that leaves a route without a service, and with a match that no real request has.

    Routes have no `enabled`. The protocols stay, because Kong compares them with those of the route's plugins.
    """
    protocols, nowhere = route.get("protocols") or ["http", "https"], [f"{route['id']}.invalid"]
    if protocols[0] in ("tcp", "tls", "udp"):
        match: dict[str, Any] = {"destinations": [{"ip": "192.0.2.0", "port": 1}]}
    else:
        match = {"snis" if protocols[0] == "tls_passthrough" else "hosts": nowhere}
    body = {"id": route["id"], "name": route.get("name"), "service": None, "protocols": protocols, **match}
    step = _step("PUT", "routes", route, names, {**body, "strip_path": False, "tags": [*_own(route), UNFINISHED]})
    return replace(step, disables=True)


def _needed(obsolete: Sequence[tuple[str, Entity]], others: Sequence[tuple[str, Entity]]) -> set[str]:
    """Return the identities of the obsolete entities that stay because entities of others depend on them.

    Kong deletes a consumer's credentials and an entity's plugins with it. A service or consumer that stays keeps
    its plugins and groups, or it would be unprotected. A route that stays is disabled, and needs nothing.
    """
    needed = set[str]()
    staying = [one for _, one in others]
    while staying:
        ids, hosts = {one["id"] for one in staying}, {one.get("host") for one in staying}
        used = {_parent(one, field) for one in staying for field in (*PARENTS, "certificate", "client_certificate")}
        used |= {identity for one in staying for identity in one.get("ca_certificates") or ()}
        found = [
            (kind, one)
            for kind, one in obsolete
            if one["id"] not in needed
            and (
                one["id"] in used
                or (kind == "upstreams" and one["name"] in hosts)
                or (kind in ("plugins", "acls", "targets") and any(_parent(one, field) in ids for field in PARENTS))
            )
        ]
        needed |= {one["id"] for _, one in found}
        staying = [one for kind, one in found if kind != "routes"]
    return needed


def _parent(entity: Entity, field: str) -> str:
    """Return the identity of the entity that a field refers to; empty if it refers to none."""
    return str(entity[field]["id"]) if isinstance(entity.get(field), Mapping) else ""


def _is_ours(entity: Entity) -> bool:
    return any(tag.startswith(MARK) for tag in entity.get("tags") or ())


def _resolved(given: Entity, identities: Mapping[tuple[str, str], str], taken: Mapping[str, str]) -> dict[str, Any]:
    """Return an entity with the identities of those that it belongs to, and of the authorities that it trusts."""
    body = dict(given)
    for field, parent in PARENTS.items():
        if isinstance(body.get(field), str):
            body[field] = {"id": identities[parent, body[field]]}
    if "ca_certificates" in body:
        body["ca_certificates"] = [taken.get(one, one) for one in body["ca_certificates"]]
    return body


def marks(made: Plan, held: Mapping[str, Sequence[Entity]]) -> Iterator[Step]:
    """Return what marks the entities that a plan wrote, once Kong has them."""
    written = {(step.kind, step.identity) for step in made.steps if step.body is not None and not step.disables}
    for kind in KINDS:
        for one in held.get(kind, ()):
            if (kind, one["id"]) in written:
                body = made.wanted[kind, one["id"]]
                yield _step("PATCH", kind, one, {}, {"tags": [*_own(body), mark(body, one)]})


def mark(declared: Entity, stored: Entity) -> str:
    """Return the tag of an entity that is as it was declared."""
    kept = {key: value for key, value in stored.items() if key not in _VOLATILE}
    text = json.dumps([declared, kept, _own(stored)], sort_keys=True, separators=(",", ":"))
    return MARK + hashlib.sha256(text.encode()).hexdigest()[:40]


def _own(entity: Entity) -> list[str]:
    """Return the tags that are the site's."""
    return sorted(tag for tag in entity.get("tags") or () if not tag.startswith(MARK))


def _key(about: Kind, entity: Entity) -> str:
    """Return what tells an entity from the others of its kind."""
    values = [entity.get(field) for field in about.key]
    return json.dumps([one["id"] if isinstance(one, Mapping) else str(one or "").strip() for one in values])


def _identity(kind: str, key: str) -> str:
    """Return the same identity in each run, which tells nothing of the key."""
    return str(uuid.UUID(bytes=hashlib.sha256(f"{kind} {key}".encode()).digest()[:16], version=4))


def _step(method: str, kind: str, entity: Entity, names: Mapping[str, str], body: Entity | None = None) -> Step:
    path = "/" + KINDS[kind].path.format(upstream=(entity.get("upstream") or {}).get("id"))
    path += "" if method == "POST" else f"/{entity['id']}"
    return Step(method, kind, entity["id"], _name(kind, entity, names), path, body)


def _name(kind: str, entity: Entity, names: Mapping[str, str]) -> str:
    """Return what people call an entity. What could be a credential is left out."""
    about = KINDS[kind]
    shown = "" if kind in ("ca_certificates", "certificates", "keyauth_credentials") else entity.get(about.key[-1])
    if kind == "plugins":
        shown = entity.get("name")
    owners = [names.get(entity[field]["id"], "") for field in PARENTS if isinstance(entity.get(field), Mapping)]
    whole = f"{about.title} {shown or entity['id']}" if kind != "keyauth_credentials" else about.title
    return " of ".join([whole, *filter(None, owners)])


def told(steps: Iterable[Step]) -> list[str]:
    """Return what a run says of its steps."""
    verbs = {"PUT": "write", "POST": "write", "DELETE": "delete"}
    return [f"{'disable' if step.disables else verbs[step.method]} {step.name}" for step in steps]
