# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate Kafka's members, topics, users and settings before any host changes, and put them in the modules' form."""

from __future__ import annotations

import zlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._site.problems import InvalidError, Problem, nearest, schema_problems

FILE = "inventory"
ZONES = 3
#: The operations that Kafka checks on each type of resource.
OPERATIONS = {
    "topic": ("read", "write", "create", "delete", "alter", "describe", "describe_configs", "alter_configs"),
    "group": ("read", "delete", "describe", "describe_configs", "alter_configs"),
    "transactional_id": ("write", "describe"),
    "cluster": (
        "create",
        "alter",
        "describe",
        "cluster_action",
        "describe_configs",
        "alter_configs",
        "idempotent_write",
    ),
}
Variables = Mapping[str, Any]


def node_id(name: str) -> int:
    """Return a member's node ID, which does not depend on the other members."""
    return zlib.crc32(name.encode()) % 1_000_000


def validate(declared: Variables, members: Sequence[Mapping[str, Any]]) -> None:
    """Raise InvalidError if the role's variables, which `declared` has by name, have an error."""
    problems = schema_problems(declared, "kafka", FILE)
    if problems := problems or [*_members(declared, members), *_topics(declared), *_users(declared)]:
        raise InvalidError(problems)


def _members(declared: Variables, members: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    zones, owners = {member["name"]: member["zone"] for member in members}, dict[int, str]()
    for key in ("kafka_brokers", "kafka_controllers"):
        for name in (name for name in declared[key] if name not in zones):
            yield Problem(FILE, key, name, "does not run the service kafka", nearest(name, zones))
        if len({zones[name] for name in declared[key] if name in zones}) < ZONES:
            yield Problem(FILE, key, declared[key], f"are not in {ZONES} zones", "give kafka hosts in all zones")
    for name in zones:
        if name not in (*declared["kafka_brokers"], *declared["kafka_controllers"]):
            yield Problem(FILE, "kafka_brokers", None, f"{name} has no role", "add it here or to kafka_controllers")
        if (other := owners.setdefault(node_id(name), name)) != name:
            yield Problem("site.yml", "pools", name, f"would get the Kafka node ID of {other}", "rename the new host")


def _topics(declared: Variables) -> Iterator[Problem]:
    for name, topic in topics(declared["kafka_topics"]).items():
        if topic and topic["replicas"] > len(declared["kafka_brokers"]):
            yield Problem(FILE, f"kafka_topics.{name}.replicas", topic["replicas"], "exceeds the brokers", "lower it")
        minimum = topic.get("settings", {}).get("min.insync.replicas", "2")
        if topic and minimum.isdigit() and topic["replicas"] <= int(minimum):
            reason = f"with min.insync.replicas {minimum}, none of its brokers could ever restart"
            yield Problem(
                FILE, f"kafka_topics.{name}.replicas", topic["replicas"], reason, "use more replicas than that"
            )


def _users(declared: Variables) -> Iterator[Problem]:
    for name, user in declared["kafka_users"].items():
        for number, acl in enumerate(user.get("acls", ())):
            key, kinds = f"kafka_users.{name}.acls[{number}]", [kind for kind in OPERATIONS if kind in acl]
            if len(kinds) != 1:
                yield Problem(FILE, key, None, "must name one resource", f"set one of {', '.join(OPERATIONS)}")
                continue
            possible = ("all", *OPERATIONS[kinds[0]])
            for operation in (operation for operation in acl["operations"] if operation not in possible):
                reason = f"is not an operation on a {kinds[0]}"
                yield Problem(FILE, f"{key}.operations", operation, reason, nearest(operation, possible, "possible"))


def text(value: Any) -> str:
    """Return a setting's value as Kafka reads it."""
    if isinstance(value, list):
        return ",".join(map(text, value))
    return str(value).lower() if isinstance(value, bool) else str(value)


def topics(declared: Variables) -> dict[str, dict[str, Any]]:
    """Return the option `topics` of the module `kafka_state`."""
    return {
        name: {}
        if topic.get("state") == "absent"
        else {
            "partitions": topic.get("partitions", 3),
            "replicas": topic.get("replicas", 3),
            "settings": {key: text(value) for key, value in topic.get("settings", {}).items()},
        }
        for name, topic in declared.items()
    }


def acls(declared: Sequence[Mapping[str, Any]]) -> list[list[str]]:
    """Return a user's ACLs, one for each operation. A name that ends with * is a prefix."""
    found = []
    for acl in declared:
        kind = next(kind for kind in OPERATIONS if kind in acl)
        name = "kafka-cluster" if kind == "cluster" else acl[kind]
        pattern = ["prefixed", name[:-1]] if name.endswith("*") and name != "*" else ["literal", name]
        found += [["deny" if acl.get("deny") else "allow", one, kind, *pattern] for one in acl["operations"]]
    return found


def properties(settings: Variables) -> str:
    """Return a Java properties file, which is ASCII."""

    # Java reads \\uXXXX as a UTF-16 code unit.
    def escaped(character: str) -> str:
        if " " <= character <= "~" and character != "\\":
            return character
        return "".join(f"\\u{unit}" for unit in character.encode("utf-16-be").hex(" ", 2).split())

    return "".join(f"{key}={''.join(map(escaped, text(value)))}\n" for key, value in sorted(settings.items()))
