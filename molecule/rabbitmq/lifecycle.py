# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every declared object type at each lifecycle stage, with the expected management API responses."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

STAGES = ("created", "changed", "attributes removed", "renamed", "deleted")
#: A declaration, and the fields that the API returns for it.
Form = tuple[Any, Mapping[str, Any]]


@dataclass(frozen=True)
class Kind:
    """An object type. place: the path of keys under which it is declared by name. url: with {} for the name.

    forms: as created, changed, and reduced to the required fields; only one form if the type is immutable.
    """

    name: str
    place: Sequence[str]
    url: str
    forms: Sequence[Form]


def same(**fields: Any) -> Form:
    return fields, fields


def queue(name: str, declared: dict[str, Any], **shown: Any) -> Kind:
    return Kind(name, (*VHOST, "queues"), "/queues/life/{}", [(declared, shown)])


def exchange(name: str, **declared: Any) -> Kind:
    return Kind(name, (*VHOST, "exchanges"), "/exchanges/life/{}", [same(**declared)])


def policy(name: str, key: str) -> Kind:
    first = {"pattern": "^a", "definition": {"max-length": 5, "message-ttl": 9000}, "priority": 2}
    second = {"pattern": "^b", "definition": {"max-length": 6, "expires": 9000}, "priority": 3}
    minimal = {"pattern": "^b", "definition": {"max-length": 6}}
    forms = [
        ({**first, "apply_to": "quorum_queues"}, {**first, "apply-to": "quorum_queues"}),
        ({**second, "apply_to": "classic_queues"}, {**second, "apply-to": "classic_queues"}),
        (minimal, {**minimal, "apply-to": "queues", "priority": 0}),
    ]
    return Kind(name, (*VHOST, key), f"/{key.replace('_', '-')}/life/{{}}", forms)


def parameter(component: str, *values: Any) -> Kind:
    forms = [(value, {"value": value}) for value in values]
    return Kind(component, (*VHOST, "parameters", component), f"/parameters/{component}/life/{{}}", forms)


def user(name: str, url: str, *forms: Form) -> Kind:
    return Kind(name, ("rabbitmq_users",), url, [({"certificate": True, **fields}, actual) for fields, actual in forms])


def limits(**fields: int) -> dict[str, int]:
    return {f"max-{name}": number for name, number in fields.items()}


VHOST = ("rabbitmq_vhosts", "life")
SHOVEL = {"src-uri": "amqp:///life", "src-queue": "from", "dest-uri": "amqp:///life", "dest-queue": "to"}
PERMISSIONS = [{"configure": "^a", "write": "^b", "read": "^c"}, {"configure": "^d", "write": "^e", "read": "^f"}]
TOPICS = [{"write": "^a", "read": "^b"}, {"write": "^c", "read": "^d"}]
KINDS = (
    Kind(
        "vhost",
        ("rabbitmq_vhosts",),
        "/vhosts/{}",
        [
            same(description="first", tags=["a", "b"], default_queue_type="classic"),
            same(description="second", tags=["c"], default_queue_type="stream"),
            ({}, {"description": "", "tags": [], "default_queue_type": "quorum"}),
        ],
    ),
    Kind(
        "limited",
        ("rabbitmq_vhosts",),
        "/vhost-limits/{}",
        [
            (
                {"limits": limits(connections=5, queues=1), "queues": {"a": {}}},
                {"value": limits(connections=5, queues=1)},
            ),
            # The second queue fits only under the new limit.
            (
                {"limits": limits(connections=6, queues=2), "queues": {"a": {}, "b": {}}},
                {"value": limits(connections=6, queues=2)},
            ),
            ({"limits": limits(queues=2)}, {"value": limits(queues=2)}),
        ],
    ),
    queue(
        "quorum", {"arguments": {"x-delivery-limit": 3}}, arguments={"x-queue-type": "quorum", "x-delivery-limit": 3}
    ),
    queue("stream", {"type": "stream"}, type="stream"),
    queue("classic", {"type": "classic", "auto_delete": True}, type="classic", auto_delete=True),
    exchange("direct", type="direct", arguments={"alternate-exchange": "amq.fanout"}),
    exchange("fanout", type="fanout", internal=True),
    exchange("topic", type="topic", durable=False),
    exchange("headers", type="headers", auto_delete=True),
    policy("policy", "policies"),
    policy("operator", "operator_policies"),
    parameter("shovel", SHOVEL | {"reconnect-delay": 3}, SHOVEL | {"reconnect-delay": 4}, SHOVEL),
    parameter(
        "federation-upstream",
        {"uri": "amqp:///life", "max-hops": 1},
        {"uri": "amqp:///life", "max-hops": 2},
        {"uri": "amqp:///life"},
    ),
    user(
        "user",
        "/users/{}",
        same(tags=["monitoring"], limits=limits(connections=5, channels=6)),
        same(tags=["policymaker", "management"], limits=limits(connections=7)),
        ({}, {"tags": [], "limits": {}}),
    ),
    user(
        "permitted",
        "/permissions/life/{}",
        *(({"permissions": {"life": rights}}, rights) for rights in PERMISSIONS),
        ({"permissions": {"life": {"read": "^f"}}}, {"configure": "", "write": "", "read": "^f"}),
    ),
    user(
        "subscriber",
        "/topic-permissions/life/{}",
        *(({"topic_permissions": {"life": {"amq.topic": rights}}}, rights) for rights in TOPICS),
        ({"topic_permissions": {"life": {"amq.topic": {"read": "^d"}}}}, {"write": "", "read": "^d"}),
    ),
)
#: Routing key and arguments of the bindings, by stage. Bindings have no name.
ROUTES = (("a.#", {"x-match": "all", "b": 1}), ("b/c ü", {"x-match": "any", "b": 2}), ("", {}), ("z", {}), None)


def names(kind: Kind, stage: str) -> tuple[str | None, list[str]]:
    """Return the object's name at a stage, and the names that must no longer exist."""
    first, second = kind.name, f"{kind.name}-2"
    return {"renamed": (second, [first]), "deleted": (None, [first, second])}.get(stage, (first, []))


def form(kind: Kind, stage: str) -> Form:
    return kind.forms[min(STAGES.index(stage), len(kind.forms) - 1)]


def declared(stage: str) -> dict[str, Any]:
    """Return `rabbitmq_vhosts` and `rabbitmq_users`."""
    life: dict[str, Any] = {"queues": {"from": {"arguments": {"x-delivery-limit": 9}}, "to": {}}}
    if route := ROUTES[STAGES.index(stage)]:
        shared = {"source": "amq.headers", "routing_key": route[0], "arguments": route[1]}
        life["bindings"] = [{**shared, "queue": "to"}, {**shared, "exchange": "amq.fanout"}]
    variables: dict[str, Any] = {"rabbitmq_vhosts": {"life": life}, "rabbitmq_users": {}}
    for kind in KINDS:
        if name := names(kind, stage)[0]:
            place = variables
            for key in kind.place:
                place = place.setdefault(key, {})
            place[name] = form(kind, stage)[0]
    return variables


def mismatches(stage: str, get: Callable[[str], Any]) -> Iterator[str]:
    """Compare a server with a stage. get: returns the management API response, or None on error."""
    for kind in KINDS:
        name, deleted = names(kind, stage)
        yield from (f"{kind.url.format(old)} still exists" for old in deleted if get(kind.url.format(old)))
        if name:
            response = get(kind.url.format(name)) or {}
            entry = response[0] if isinstance(response, list) else response
            expected = form(kind, stage)[1]
            if (actual := {key: entry.get(key) for key in expected}) != expected:
                yield f"{kind.url.format(name)} is {actual}, not {expected}"
    route = ROUTES[STAGES.index(stage)]
    bindings = [
        (binding["routing_key"], binding["arguments"]) for binding in get("/exchanges/life/amq.headers/bindings/source")
    ]
    if bindings != ([route] * 2 if route else []):
        yield f"the bindings are {bindings}, not {route}"
    if get("/queues/life/from")["arguments"].get("x-delivery-limit") != 9:
        yield "the shovel created its queue itself"
