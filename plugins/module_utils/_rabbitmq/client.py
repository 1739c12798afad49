# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Talking to the members of a RabbitMQ cluster through their management interface (rabbitmq.com/docs/management).

One call of it carries what would take a dozen starts of rabbitmqctl, and a password never stands on a command line.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import members
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Refused, Unreachable

#: How a module is told to reach the cluster; the fragment `rabbitmq` documents it.
ACCESS: dict[str, dict[str, Any]] = {**members.ACCESS, "nodes": {"type": "dict", "required": True}}
#: Seconds for an answer about all that a cluster has.
ALL = 120
#: Seconds for a vhost to go: its queues are deleted one by one, some twenty a second, for as long as somebody waits.
EMPTIED = 3600
CRITICAL = "queues would lose their majority"


class Client(members.Client):
    """Talks to the members' management interfaces."""

    root = "/api"

    def __init__(self, members: Mapping[str, str], ca: str, user: str, password: str) -> None:
        """Keep how to connect; nothing is opened yet."""
        super().__init__(members, ca, user, password)
        self._headers["Accept"] = "*/*"  # some answers have no type, and are refused to who wants one

    def explain(self, status: int, text: str, method: str) -> str:  # noqa: ARG002 - the interface
        """Say in words what RabbitMQ says as JSON: a reason, and what it concerns."""
        if status == HTTPStatus.UNAUTHORIZED:
            return "wrong user name or password"
        try:
            said = json.loads(text)
            queues = [str(one["readable_name"]) for one in said.get("queues", ())]
            alarms = [f"{one['resource']} of {one['node']}" for one in said.get("alarms", ())]
        except (ValueError, LookupError, AttributeError, TypeError):
            return f"HTTP {status}: {text[:500] or 'no reason given'}"
        if queues:
            return f"{CRITICAL}: {', '.join(queues[:10])}"
        return f"alarms are up: {', '.join(alarms)}" if alarms else str(said.get("reason") or text[:500])

    def objection(self, member: str, check: str) -> str:
        """Return what one of a member's health checks objects to; empty when it is content."""
        try:
            self.ask(member, f"/health/checks/{check}")
        except Refused as refusal:
            if refusal.status != HTTPStatus.SERVICE_UNAVAILABLE:
                raise
            # The answer is about the cluster: the address of the member that gave it would mislead.
            return str(refusal).removeprefix(f"{self.members[member]}: ")
        return ""


def client(given: Mapping[str, Any]) -> Client:
    """Make the client that ACCESS describes."""
    return Client(given["members"], given["ca"], given["user"], given["password"])


@dataclass(frozen=True)
class View:
    """What one member says: the cluster's nodes, with whether each runs, and with whom it lost touch."""

    nodes: Mapping[str, bool] = field(default_factory=dict)
    parted: Sequence[str] = ()


def look(asked: Client, member: str) -> View:
    """Ask one member. Raises Failed."""
    nodes = asked.ask(member, "/nodes?columns=name,running,partitions")
    parted = sorted({other for node in nodes for other in node.get("partitions") or ()})
    return View({node["name"]: bool(node.get("running")) for node in nodes}, parted)


def views(asked: Client) -> dict[str, View | str]:
    """Ask all members: what each says, or why it gives no answer. Raises Refused for a wrong login."""
    found: dict[str, View | str] = {}
    for member in asked.members:
        try:
            found[member] = look(asked, member)
        except Refused as refusal:
            if refusal.status == HTTPStatus.UNAUTHORIZED:
                raise
            found[member] = str(refusal)
        except Unreachable as error:
            found[member] = str(error)
    return found


def living(found: Mapping[str, View | str]) -> list[str]:
    """Name the members that gave an answer."""
    return [member for member, view in found.items() if isinstance(view, View)]
