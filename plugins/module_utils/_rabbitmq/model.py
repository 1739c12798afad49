# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A common model of RabbitMQ definitions, built from the inventory or from a live cluster.

Both sources yield objects by key. A key is a definitions section plus the fields that identify an object in it. The
object holds the remaining attributes, with defaults filled in, so that it can be compared and imported.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple, Union

from ansible.module_utils.parsing.convert_bool import boolean

from .._host.run import Failed

Key = tuple[str, ...]
Objects = dict[Key, dict[str, Any]]


class Hash(NamedTuple):
    """A password of which only the hash is known."""

    value: str
    algorithm: str


#: None is a user who cannot log in with a password.
Password = Union[str, Hash, None]
SHA256 = "rabbit_password_hashing_sha256"
#: The role's own virtual host and administrators.
OWN_VHOST, OWN_USERS = "holdfast", ("holdfast", "holdfast_b")
QUEUE_TYPES = ("quorum", "stream", "classic")
#: RabbitMQ reserves names with this prefix, and an import skips them silently.
BUILT_IN = "amq."

#: For each definitions section: the fields that identify an object, and the other fields with their defaults.
SECTIONS: Mapping[str, tuple[tuple[str, ...], Mapping[str, Any]]] = {
    "vhosts": (("name",), {"description": "", "tags": [], "default_queue_type": "classic"}),
    "users": (("name",), {"tags": [], "limits": {}}),
    "permissions": (("vhost", "user"), {"configure": "", "write": "", "read": ""}),
    "topic_permissions": (("vhost", "user", "exchange"), {"write": "", "read": ""}),
    "parameters": (("vhost", "component", "name"), {"value": {}}),
    "policies": (("vhost", "name"), {"pattern": "", "apply-to": "all", "definition": {}, "priority": 0}),
    "exchanges": (
        ("vhost", "name"),
        {"type": "direct", "durable": True, "auto_delete": False, "internal": False, "arguments": {}},
    ),
    "queues": (("vhost", "name"), {"durable": True, "auto_delete": False, "arguments": {}}),
    "bindings": (("vhost", "source", "destination_type", "destination", "routing_key", "arguments"), {}),
}
#: Sections whose objects cannot be changed after they are created.
IMMUTABLE = ("exchanges", "queues")
LIMITS, OPERATOR = "vhost-limits", "operator_policy"


def identity(section: str, entry: Mapping[str, Any]) -> Key:
    """Return the key of an entry in a section."""
    values = (entry.get(name) or ({} if name == "arguments" else "") for name in SECTIONS[section][0])
    return (section, *(value if isinstance(value, str) else json.dumps(value, sort_keys=True) for value in values))


def normalize(section: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return an entry's attributes, with defaults filled in."""
    if section == "vhosts":
        # Up to 4.1.0 these fields are also at the top level; later versions move them to `metadata` one by one.
        layers = (entry, entry.get("metadata") or {})
        entry = {name: value for layer in layers for name, value in layer.items() if value not in (None, "undefined")}
    attributes = {}
    for name, default in SECTIONS[section][1].items():
        value = entry.get(name)
        # Erlang exports an empty map as an empty list.
        attributes[name] = default if value is None or (value == [] and name != "value") else value
    if "tags" in attributes:
        attributes["tags"] = _string_list(attributes["tags"])
    if section == "queues":
        attributes["arguments"] = {"x-queue-type": entry.get("type") or "classic", **attributes["arguments"]}
    return attributes


def parse_definitions(definitions: Mapping[str, Any]) -> Objects:
    """Return the objects in a cluster's definitions."""
    return {
        identity(section, entry): normalize(section, entry)
        for section in SECTIONS
        for entry in definitions.get(section, [])
    }


def entry_of(key: Key, made: Mapping[str, Any]) -> dict[str, Any]:
    """Convert an object to a definitions entry."""
    section, *names = key
    fields: dict[str, Any] = dict(zip(SECTIONS[section][0], names))
    if section == "bindings":
        fields["arguments"] = json.loads(fields["arguments"])
    if section == "vhosts":
        fields["metadata"] = dict(made)  # an import reads default_queue_type only from here
    return {**fields, **made}


def vhost_of(key: Key) -> str | None:
    """Return the virtual host that the key names or belongs to."""
    return None if key[0] == "users" else key[1]


def user_of(key: Key) -> str | None:
    """Return the user that the key names or belongs to."""
    return key[1] if key[0] == "users" else key[2] if key[0].endswith("permissions") else None


def dependencies(key: Key) -> list[Key]:
    """List the objects that this object depends on."""
    section, *names = key
    if section in ("users", "vhosts"):
        return []
    keys: list[Key] = [("vhosts", names[0])]
    if section.endswith("permissions"):
        keys.append(("users", names[1]))
    if section == "bindings":
        vhost, source, kind, destination = names[:4]
        ends = [("exchanges", vhost, source), (f"{kind}s", vhost, destination)]
        keys += [end for end in ends if end[0] == "queues" or not end[2].startswith(BUILT_IN)]
    return keys


def is_built_in(key: Key) -> bool:
    """Return whether an object is one of RabbitMQ's own exchanges, which exports list but nobody can delete."""
    return key[0] == "exchanges" and key[2].startswith(BUILT_IN)


def is_link(key: Key) -> bool:
    """Return whether an object is a parameter that may start a client, such as a shovel."""
    return key[0] == "parameters" and key[2] not in (LIMITS, OPERATOR)


def transient(objects: Objects) -> set[Key]:
    """Select the per-session queues (server-named or non-durable) and their bindings."""
    queues = {
        key
        for key, attributes in objects.items()
        if key[0] == "queues" and (key[2].startswith(BUILT_IN) or not attributes["durable"])
    }
    return queues | {key for key in objects if queues.intersection(dependencies(key))}


def describe(key: Key) -> str:
    """Return a human-readable name for an object."""
    section, *names = key
    if section == "bindings":
        vhost, source, _, destination, routing, _ = names
        return f"binding {vhost}: {source} -> {destination} ({routing})"
    if section == "parameters" and names[1] in (LIMITS, OPERATOR):
        return f"limits of {names[0]}" if names[1] == LIMITS else f"operator policy {names[0]}/{names[2]}"
    singular = {"policies": "policy"}.get(section, section[:-1]).replace("_", " ")
    return f"{singular} {'/'.join(names)}"


class _Reader:
    """A reader for inventory mappings whose errors include the path of the invalid key."""

    def __init__(self, where: str, given: Any, known: Iterable[str]) -> None:
        self.where, self.given = where, given if given is not None else {}
        if not isinstance(self.given, Mapping):
            raise Failed(f"{where}: must be a mapping, not {given!r}")
        names = sorted(known)
        if unknown := sorted(set(map(str, self.given)) - set(names)):
            raise Failed(f"{where}.{unknown[0]}: unknown key; valid keys are {', '.join(names)}")

    def _convert(self, name: str, default: Any, convert: Callable[[Any], Any], what: str) -> Any:
        value = self.given.get(name)
        if value is None:
            return default
        try:
            return convert(value)
        except (TypeError, ValueError):
            raise Failed(f"{self.where}.{name}: {value!r} is not a valid {what}") from None

    def string(self, name: str, default: str = "") -> str:
        if isinstance(self.given.get(name), (list, Mapping)):
            raise Failed(f"{self.where}.{name}: must be a single string; to match several names, use '^(one|two)$'")
        return str(self._convert(name, default, _string, "string; put the value in quotes"))

    def choice(self, name: str, default: str, choices: Iterable[str]) -> str:
        if (value := self.string(name, default)) not in choices:
            raise Failed(f"{self.where}.{name}: {value!r} is not one of {', '.join(choices)}")
        return value

    def names(self, name: str) -> dict[str, Any]:
        """Return the queues or exchanges by name."""
        items = self.mapping(name)
        if reserved := [key for key in items if key.startswith(BUILT_IN)]:
            raise Failed(f"{self.where}.{name}.{reserved[0]}: RabbitMQ reserves names that start with {BUILT_IN}")
        return items

    def number(self, name: str) -> int:
        return int(self._convert(name, 0, lambda value: int(_string(value)), "integer"))

    def boolean(self, name: str, *, default: bool) -> bool:
        return bool(self._convert(name, default, boolean, "boolean: use true or false"))

    def string_list(self, name: str) -> list[str]:
        return list(self._convert(name, [], _string_list, "list"))

    def mapping(self, name: str) -> dict[str, Any]:
        items = self._convert(name, {}, lambda value: _require(value, Mapping), "mapping")
        return {str(key): item for key, item in items.items()}

    def entries(self, name: str) -> list[Any]:
        return list(self._convert(name, [], lambda value: _require(value, list), "list"))

    def limits(self, *known: str) -> dict[str, int]:
        limits = self.mapping("limits")
        return {name: _Reader(f"{self.where}.limits", limits, known).number(name) for name in limits}


def _string(value: Any) -> str:
    if isinstance(value, bool):
        raise TypeError
    return str(value)


def _string_list(value: Any) -> list[str]:
    return value.replace(",", " ").split() if isinstance(value, str) else list(map(str, value))


def _require(value: Any, kind: type) -> Any:
    if not isinstance(value, kind):
        raise TypeError
    return value


VHOST = (
    *("description", "tags", "default_queue_type", "limits", "exchanges", "queues", "bindings", "policies"),
    *("operator_policies", "parameters"),
)


def parse_vhosts(declared: Mapping[str, Any]) -> Objects:
    """Return the objects that rabbitmq_vhosts declares. Raises Failed with the path of the invalid key."""
    objects: Objects = {}
    for vhost, entry in declared.items():
        name = str(vhost)
        where = f"rabbitmq_vhosts.{name}"
        reader = _Reader(where, entry, VHOST)
        kind = reader.choice("default_queue_type", "quorum", QUEUE_TYPES)
        objects["vhosts", name] = {
            "description": reader.string("description"),
            "tags": reader.string_list("tags"),
            "default_queue_type": kind,
        }
        if limits := reader.limits("max-connections", "max-queues"):
            objects["parameters", name, LIMITS, "limits"] = {"value": limits}
        for exchange, spec in reader.names("exchanges").items():
            objects["exchanges", name, exchange] = _exchange(f"{where}.exchanges.{exchange}", spec)
        for queue, spec in reader.names("queues").items():
            objects["queues", name, queue] = _queue(f"{where}.queues.{queue}", spec, kind)
        for number, spec in enumerate(reader.entries("bindings")):
            objects[_binding(f"{where}.bindings[{number}]", name, spec)] = {}
        for policy, spec in reader.mapping("policies").items():
            objects["policies", name, policy] = _policy(f"{where}.policies.{policy}", spec)
        for policy, spec in reader.mapping("operator_policies").items():
            value = _policy(f"{where}.operator_policies.{policy}", spec)
            objects["parameters", name, OPERATOR, policy] = {"value": value}
        for component, values in reader.mapping("parameters").items():
            if not isinstance(values or {}, Mapping):  # without the value, which may hold a password
                raise Failed(f"{where}.parameters.{component}: must be a mapping of names to values")
            objects.update({("parameters", name, component, str(key)): {"value": values[key]} for key in values or {}})
    return objects


def _exchange(where: str, spec: Any) -> dict[str, Any]:
    reader = _Reader(where, spec, SECTIONS["exchanges"][1])
    return {
        "type": reader.string("type", "direct"),
        "durable": reader.boolean("durable", default=True),
        "auto_delete": reader.boolean("auto_delete", default=False),
        "internal": reader.boolean("internal", default=False),
        "arguments": reader.mapping("arguments"),
    }


def _queue(where: str, spec: Any, kind: str) -> dict[str, Any]:
    reader = _Reader(where, spec, ("type", *SECTIONS["queues"][1]))
    durable, auto_delete = reader.boolean("durable", default=True), reader.boolean("auto_delete", default=False)
    arguments = {"x-queue-type": reader.choice("type", kind, QUEUE_TYPES), **reader.mapping("arguments")}
    if arguments["x-queue-type"] != "classic" and (auto_delete or not durable):
        raise Failed(f"{where}: only a queue with `type: classic` can have `durable: false` or `auto_delete: true`")
    return {"durable": durable, "auto_delete": auto_delete, "arguments": arguments}


def _binding(where: str, vhost: str, spec: Any) -> Key:
    reader = _Reader(where, spec, ("source", "queue", "exchange", "routing_key", "arguments"))
    kind = "queue" if reader.string("queue") else "exchange"
    source = reader.string("source")
    if not source or not reader.string(kind) or (kind == "queue" and reader.string("exchange")):
        raise Failed(f"{where}: needs a source, and either a destination queue or a destination exchange")
    arguments = json.dumps(reader.mapping("arguments"), sort_keys=True)
    return "bindings", vhost, source, kind, reader.string(kind), reader.string("routing_key"), arguments


def _policy(where: str, spec: Any) -> dict[str, Any]:
    reader = _Reader(where, spec, ("pattern", "apply_to", "definition", "priority"))
    if not reader.string("pattern") or not reader.mapping("definition"):
        raise Failed(f"{where}: needs a pattern and a definition")
    return {
        "pattern": reader.string("pattern"),
        "apply-to": reader.string("apply_to", "queues"),
        "definition": reader.mapping("definition"),
        "priority": reader.number("priority"),
    }


def parse_users(declared: Iterable[Mapping[str, Any]]) -> Objects:
    """Return the objects for a list of users from the `rabbitmq_users` lookup, without their passwords."""
    objects: Objects = {}
    for entry in declared:
        name = str(entry["name"])
        where = f"rabbitmq_users.{name}"
        reader = _Reader(where, entry, ("name", "password", "tags", "limits", "permissions", "topic_permissions"))
        objects["users", name] = {
            "tags": reader.string_list("tags"),
            "limits": reader.limits("max-connections", "max-channels"),
        }
        for vhost, permissions in reader.mapping("permissions").items():
            objects["permissions", vhost, name] = _patterns(f"{where}.permissions.{vhost}", permissions, "permissions")
        for vhost, exchanges in reader.mapping("topic_permissions").items():
            topics = _Reader(f"{where}.topic_permissions.{vhost}", exchanges, exchanges or {})
            for exchange, permissions in topics.given.items():
                patterns = _patterns(f"{topics.where}.{exchange}", permissions, "topic_permissions")
                objects["topic_permissions", vhost, name, str(exchange)] = patterns
    return objects


def _patterns(where: str, spec: Any, section: str) -> dict[str, Any]:
    reader = _Reader(where, spec, SECTIONS[section][1])
    return {permission: reader.string(permission) for permission in SECTIONS[section][1]}
