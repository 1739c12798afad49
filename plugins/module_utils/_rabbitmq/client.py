# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client for the RabbitMQ management API (rabbitmq.com/docs/management).

One request replaces a dozen rabbitmqctl invocations, and passwords never appear on a command line.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._cluster import members
from .._cluster.members import Refused, Unreachable

#: Connection options shared by the modules; documented in the doc fragment `rabbitmq`.
ACCESS: dict[str, dict[str, Any]] = {**members.ACCESS, "nodes": {"type": "dict", "required": True}}
#: Timeout in seconds for a request that covers the whole cluster.
BULK_TIMEOUT = 120
#: Timeout in seconds for deleting a vhost. Its queues are deleted at about 20 per second, only while the client waits.
VHOST_DELETE_TIMEOUT = 3600
QUORUM_CRITICAL = "queues would lose quorum"


class Client(members.Client):
    """A client for the management API of each member."""

    root = "/api"

    def __init__(self, members: Mapping[str, str], ca: str, user: str, password: str) -> None:
        """Store the connection settings without connecting."""
        super().__init__(members, ca, user, password)
        self._headers["Accept"] = "*/*"  # some responses have no content type, so requesting one fails

    def explain(self, status: int, text: str, method: str) -> str:
        """Convert a JSON error response to a message with the reason and the affected objects."""
        if status == HTTPStatus.UNAUTHORIZED:
            # RabbitMQ has this status for a missing permission too.
            denied = re.search(r"(?i)access[^\"]* refused|not authorised to access[^\"]*", text)
            return f"{method} was denied: {denied[0]}" if denied else "wrong user name or password"
        try:
            body = json.loads(text)
            queues = [str(item["readable_name"]) for item in body.get("queues", ())]
            alarms = [f"{item['resource']} of {item['node']}" for item in body.get("alarms", ())]
        except (ValueError, LookupError, AttributeError, TypeError):
            return f"HTTP {status}: {text[:500] or 'no reason given'}"
        if queues:
            return f"{QUORUM_CRITICAL}: {', '.join(queues[:10])}"
        return f"active alarms: {', '.join(alarms)}" if alarms else str(body.get("reason") or text[:500])

    def health_check(self, member: str, check: str) -> str:
        """Run a health check on a member and return the reason for its failure, or an empty string if it passes."""
        try:
            self.request_member(member, f"/health/checks/{check}")
        except Refused as refusal:
            if refusal.status != HTTPStatus.SERVICE_UNAVAILABLE:
                raise
            # The result applies to the cluster, so the address of the responding member would be misleading.
            return str(refusal).removeprefix(f"{self.members[member]}: ")
        return ""


def client(given: Mapping[str, Any]) -> Client:
    """Create a client from the ACCESS options."""
    return Client(given["members"], given["ca"], given["user"], given["password"])


@dataclass(frozen=True)
class View:
    """One member's view of the cluster: whether each node is running, and which nodes are partitioned."""

    nodes: Mapping[str, bool] = field(default_factory=dict)
    partitions: Sequence[str] = ()


def get_view(api: Client, member: str) -> View:
    """Query one member for its view of the cluster. Raises Failed."""
    nodes = api.request_member(member, "/nodes?columns=name,running,partitions")
    partitioned = sorted({other for node in nodes for other in node.get("partitions") or ()})
    return View({node["name"]: bool(node.get("running")) for node in nodes}, partitioned)


def get_views(api: Client) -> dict[str, View | str]:
    """Return each member's view, or the error from querying it. Raises Refused if authentication fails."""
    results: dict[str, View | str] = {}
    for member in api.members:
        try:
            results[member] = get_view(api, member)
        except (Refused, Unreachable) as error:
            if isinstance(error, Refused) and error.status == HTTPStatus.UNAUTHORIZED:
                raise
            results[member] = str(error)
    return results


def reachable_members(results: Mapping[str, View | str], excluded: str = "") -> dict[str, View]:
    """Return the views of the members that responded, without the member `excluded`."""
    return {member: view for member, view in results.items() if isinstance(view, View) and member != excluded}
