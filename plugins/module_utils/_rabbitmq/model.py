# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a RabbitMQ cluster holds, as its definitions have it: from the inventory, and from a live cluster.

Both become the same: objects by key. A key is the name of a section of the definitions with what identifies an object
there; the object is what makes it what it is, all values set. So the two can be compared, and sent.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple, Union

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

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

#: By section of the definitions: the fields that identify an object, and the others with what they are by default.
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
#: What is as it was declared for ever.
FIXED = ("exchanges", "queues")
LIMITS, OPERATOR = "vhost-limits", "operator_policy"


def identity(section: str, entry: Mapping[str, Any]) -> Key:
    """Return the key of an entry of a section."""
    found = (entry.get(name) or ({} if name == "arguments" else "") for name in SECTIONS[section][0])
    return (section, *(value if isinstance(value, str) else json.dumps(value, sort_keys=True) for value in found))


def essence(section: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return what makes an entry what it is, all of it set."""
    if section == "vhosts":
        # Up to 4.1.0 these fields are also at the top level; later versions move them to `metadata` one by one.
        layers = (entry, entry.get("metadata") or {})
        entry = {name: value for layer in layers for name, value in layer.items() if value not in (None, "undefined")}
    made = {}
    for name, default in SECTIONS[section][1].items():
        value = entry.get(name)
        # Erlang exports an empty map as an empty list.
        made[name] = default if value is None or (value == [] and name != "value") else value
    if "tags" in made:
        made["tags"] = _words(made["tags"])
    if section == "queues":
        made["arguments"] = {"x-queue-type": entry.get("type") or "classic", **made["arguments"]}
    return made


def live(definitions: Mapping[str, Any]) -> Objects:
    """Return what a live cluster has."""
    return {
        identity(section, entry): essence(section, entry)
        for section in SECTIONS
        for entry in definitions.get(section, [])
    }


def entry_of(key: Key, made: Mapping[str, Any]) -> dict[str, Any]:
    """Return an object as the definitions have it."""
    section, *names = key
    fields: dict[str, Any] = dict(zip(SECTIONS[section][0], names))
    if section == "bindings":
        fields["arguments"] = json.loads(fields["arguments"])
    if section == "vhosts":
        fields["metadata"] = dict(made)  # an import reads default_queue_type only from here
    return {**fields, **made}


def vhost_of(key: Key) -> str | None:
    """Return the virtual host that an object is, or is in."""
    return None if key[0] == "users" else key[1]


def user_of(key: Key) -> str | None:
    """Return the user that an object is, or belongs to."""
    return key[1] if key[0] == "users" else key[2] if key[0].endswith("permissions") else None


def needs(key: Key) -> list[Key]:
    """List the objects without which this one cannot exist."""
    section, *names = key
    if section in ("users", "vhosts"):
        return []
    found: list[Key] = [("vhosts", names[0])]
    if section.endswith("permissions"):
        found.append(("users", names[1]))
    if section == "bindings":
        vhost, source, kind, destination = names[:4]
        ends = [("exchanges", vhost, source), (f"{kind}s", vhost, destination)]
        found += [end for end in ends if end[0] == "queues" or not end[2].startswith(BUILT_IN)]
    return found


def transient(objects: Objects) -> set[Key]:
    """Select the queues that clients create for one session, server-named or not durable, and their bindings."""
    queues = {
        key
        for key, made in objects.items()
        if key[0] == "queues" and (key[2].startswith(BUILT_IN) or not made["durable"])
    }
    return queues | {key for key in objects if queues.intersection(needs(key))}


def describe(key: Key) -> str:
    """Name an object for people."""
    section, *names = key
    if section == "bindings":
        vhost, source, _, destination, routing, _ = names
        return f"binding {vhost}: {source} -> {destination} ({routing})"
    if section == "parameters" and names[1] in (LIMITS, OPERATOR):
        return f"limits of {names[0]}" if names[1] == LIMITS else f"operator policy {names[0]}/{names[2]}"
    singular = {"policies": "policy"}.get(section, section[:-1]).replace("_", " ")
    return f"{singular} {'/'.join(names)}"


class _Reader:
    """Reads mappings as people write them, and names what is wrong with its place."""

    def __init__(self, where: str, given: Any, known: Iterable[str]) -> None:
        self.where, self.given = where, given if given is not None else {}
        if not isinstance(self.given, Mapping):
            raise Failed(f"{where}: has to be a mapping, and is {given!r}")
        names = sorted(known)
        if unknown := sorted(set(map(str, self.given)) - set(names)):
            raise Failed(f"{where}.{unknown[0]}: is not known; there are {', '.join(names)}")

    def _take(self, name: str, default: Any, make: Callable[[Any], Any], what: str) -> Any:
        value = self.given.get(name)
        if value is None:
            return default
        try:
            return make(value)
        except (TypeError, ValueError):
            raise Failed(f"{self.where}.{name}: {value!r} is no {what}") from None

    def text(self, name: str, default: str = "") -> str:
        if isinstance(self.given.get(name), (list, Mapping)):
            raise Failed(f"{self.where}.{name}: must be one string; a pattern for several names is '^(one|two)$'")
        return str(self._take(name, default, _text, "text; put the word into quotes"))

    def choice(self, name: str, default: str, choices: Iterable[str]) -> str:
        if (value := self.text(name, default)) not in choices:
            raise Failed(f"{self.where}.{name}: {value!r} is not one of {', '.join(choices)}")
        return value

    def names(self, name: str) -> dict[str, Any]:
        """Return the queues or exchanges by name."""
        found = self.mapping(name)
        if reserved := [one for one in found if one.startswith(BUILT_IN)]:
            raise Failed(f"{self.where}.{name}.{reserved[0]}: RabbitMQ reserves names that start with {BUILT_IN}")
        return found

    def number(self, name: str, default: int = 0) -> int:
        return int(self._take(name, default, lambda value: int(_text(value)), "whole number"))

    def truth(self, name: str, *, default: bool) -> bool:
        return bool(self._take(name, default, boolean, "truth: yes or no"))

    def words(self, name: str) -> list[str]:
        return list(self._take(name, [], _words, "list"))

    def mapping(self, name: str) -> dict[str, Any]:
        return dict(self._take(name, {}, _mapping, "mapping"))

    def entries(self, name: str) -> list[Any]:
        return list(self._take(name, [], _entries, "list"))

    def limits(self, *known: str) -> dict[str, int]:
        limits = self.mapping("limits")
        return {name: _Reader(f"{self.where}.limits", limits, known).number(name) for name in limits}


def _text(value: Any) -> str:
    if isinstance(value, bool):
        raise TypeError
    return str(value)


def _words(value: Any) -> list[str]:
    return value.replace(",", " ").split() if isinstance(value, str) else list(map(str, value))


def _mapping(value: Any) -> dict[str, Any]:
    if not isinstance(value, Mapping):
        raise TypeError
    return {str(name): one for name, one in value.items()}


def _entries(value: Any) -> list[Any]:
    if not isinstance(value, list):
        raise TypeError
    return value


VHOST = (
    *("description", "tags", "default_queue_type", "limits", "exchanges", "queues", "bindings", "policies"),
    *("operator_policies", "parameters"),
)


def vhosts(given: Mapping[str, Any]) -> Objects:
    """Return what the variable rabbitmq_vhosts declares. Raises Failed with the place of what is wrong."""
    found: Objects = {}
    for vhost, entry in given.items():
        name = str(vhost)
        where = f"rabbitmq_vhosts.{name}"
        read = _Reader(where, entry, VHOST)
        kind = read.choice("default_queue_type", "quorum", QUEUE_TYPES)
        found["vhosts", name] = {
            "description": read.text("description"),
            "tags": read.words("tags"),
            "default_queue_type": kind,
        }
        if limits := read.limits("max-connections", "max-queues"):
            found["parameters", name, LIMITS, "limits"] = {"value": limits}
        for exchange, one in read.names("exchanges").items():
            found["exchanges", name, exchange] = _exchange(f"{where}.exchanges.{exchange}", one)
        for queue, one in read.names("queues").items():
            found["queues", name, queue] = _queue(f"{where}.queues.{queue}", one, kind)
        for number, one in enumerate(read.entries("bindings")):
            found[_binding(f"{where}.bindings[{number}]", name, one)] = {}
        for policy, one in read.mapping("policies").items():
            found["policies", name, policy] = _policy(f"{where}.policies.{policy}", one)
        for policy, one in read.mapping("operator_policies").items():
            value = _policy(f"{where}.operator_policies.{policy}", one)
            found["parameters", name, OPERATOR, policy] = {"value": value}
        for component, values in read.mapping("parameters").items():
            if not isinstance(values or {}, Mapping):  # without the value, which may hold a password
                raise Failed(f"{where}.parameters.{component}: must be a mapping of names to values")
            found.update({("parameters", name, component, str(key)): {"value": values[key]} for key in values or {}})
    return found


def _exchange(where: str, given: Any) -> dict[str, Any]:
    read = _Reader(where, given, SECTIONS["exchanges"][1])
    return {
        "type": read.text("type", "direct"),
        "durable": read.truth("durable", default=True),
        "auto_delete": read.truth("auto_delete", default=False),
        "internal": read.truth("internal", default=False),
        "arguments": read.mapping("arguments"),
    }


def _queue(where: str, given: Any, kind: str) -> dict[str, Any]:
    read = _Reader(where, given, ("type", *SECTIONS["queues"][1]))
    durable, auto_delete = read.truth("durable", default=True), read.truth("auto_delete", default=False)
    arguments = {"x-queue-type": read.choice("type", kind, QUEUE_TYPES), **read.mapping("arguments")}
    if arguments["x-queue-type"] != "classic" and (auto_delete or not durable):
        raise Failed(f"{where}: only a queue with `type: classic` can have `durable: false` or `auto_delete: true`")
    return {"durable": durable, "auto_delete": auto_delete, "arguments": arguments}


def _binding(where: str, vhost: str, given: Any) -> Key:
    read = _Reader(where, given, ("source", "queue", "exchange", "routing_key", "arguments"))
    kind = "queue" if read.text("queue") else "exchange"
    if not read.text("source") or not read.text(kind) or (read.text("queue") and read.text("exchange")):
        raise Failed(f"{where}: needs a source, and a queue or an exchange that it leads to")
    arguments = json.dumps(read.mapping("arguments"), sort_keys=True)
    return ("bindings", vhost, read.text("source"), kind, read.text(kind), read.text("routing_key"), arguments)


def _policy(where: str, given: Any) -> dict[str, Any]:
    read = _Reader(where, given, ("pattern", "apply_to", "definition", "priority"))
    if not read.text("pattern") or not read.mapping("definition"):
        raise Failed(f"{where}: needs a pattern and a definition")
    return {
        "pattern": read.text("pattern"),
        "apply-to": read.text("apply_to", "queues"),
        "definition": read.mapping("definition"),
        "priority": read.number("priority"),
    }


def users(given: Iterable[Mapping[str, Any]]) -> Objects:
    """Return what a list of users declares, as the lookup `rabbitmq_users` makes it; passwords are not part of it."""
    found: Objects = {}
    for entry in given:
        name = str(entry["name"])
        where = f"rabbitmq_users.{name}"
        read = _Reader(where, entry, ("name", "password", "tags", "limits", "permissions", "topic_permissions"))
        found["users", name] = {"tags": read.words("tags"), "limits": read.limits("max-connections", "max-channels")}
        for vhost, rights in read.mapping("permissions").items():
            inner = _Reader(f"{where}.permissions.{vhost}", rights, SECTIONS["permissions"][1])
            found["permissions", vhost, name] = {right: inner.text(right) for right in ("configure", "write", "read")}
        for vhost, exchanges in read.mapping("topic_permissions").items():
            for exchange, rights in _Reader(
                f"{where}.topic_permissions.{vhost}", exchanges, exchanges or {}
            ).given.items():
                inner = _Reader(f"{where}.topic_permissions.{vhost}.{exchange}", rights, ("write", "read"))
                found["topic_permissions", vhost, name, str(exchange)] = {
                    right: inner.text(right) for right in ("write", "read")
                }
    return found
