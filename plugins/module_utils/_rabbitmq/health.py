# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Is a RabbitMQ cluster whole, and does a message come through at this member?"""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import path
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import replicas
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import Client, View
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.model import OWN_VHOST as VHOST

#: The feature flag that migrates the metadata store from Mnesia to Khepri. It is "stable" from 4.2 on.
KHEPRI = "khepri_db"
#: Milliseconds after which the queue of a trial is gone.
LIFE = 600000


def judge(nodes: Mapping[str, str], views: Mapping[str, View | str]) -> list[str]:
    """Say what is wrong with the members. nodes: what RabbitMQ calls those that are declared."""
    found = [f"{member} gives no answer: {view}" for member, view in views.items() if not isinstance(view, View)]
    seen = {member: view for member, view in views.items() if isinstance(view, View)}
    for member, view in seen.items():
        found += [f"{member} has lost touch with {', '.join(view.parted)}"] if view.parted else []
        missing = sorted(name for name, node in nodes.items() if node not in view.nodes)
        found += [f"{member} knows nothing of {', '.join(missing)}"] if missing else []
    known = {node: runs for view in seen.values() for node, runs in view.nodes.items()}
    found += [
        f"{node} is a member, and nobody declared it; one that is gone for good is taken out by `holdfast remove`"
        for node in sorted(set(known) - set(nodes.values()))
    ]
    return found


def running_versions(client: Client, members: Iterable[str]) -> list[str]:
    """Return the distinct versions that the members run. Raises Failed."""
    return sorted({client.ask(member, "/overview?columns=rabbitmq_version")["rabbitmq_version"] for member in members})


def versions(client: Client, members: Iterable[str]) -> list[str]:
    """Say which versions the members have when there are several. Raises Failed."""
    found = running_versions(client, members)
    return [f"the members have different versions: {', '.join(found)}"] if len(found) > 1 else []


def replication(queues: Iterable[Mapping[str, Any]], members: int) -> list[str]:
    """Name the quorum queues and streams that have too few replicas, or offline ones."""
    wrong = [(queue, reason) for queue in queues if (reason := replicas.degraded(queue, members))]
    found = [f"{queue['type']} queue {queue['vhost']}/{queue['name']} {reason}" for queue, reason in wrong[:5]]
    if len(wrong) > len(found):
        found.append(f"{len(wrong) - len(found)} more queues are degraded")
    if any(queue["type"] == "stream" for queue, _ in wrong):
        found.append("a run of base and rabbitmq opens the stream replication ports and adds missing replicas")
    return found


def off(found: Iterable[Mapping[str, Any]], *, khepri: bool = False) -> list[str]:
    """Name the stable feature flags that are off, which the next version may require. Khepri only on request."""
    return sorted(
        flag["name"]
        for flag in found
        if flag["state"] != "enabled" and flag["stability"] == "stable" and (khepri or flag["name"] != KHEPRI)
    )


def probe(client: Client, member: str) -> list[str]:
    """Send a message to a queue of three replicas at this member, and take it out again; what went wrong."""
    name, text = f"verify.{member}", f"{time.time():.6f}"
    queue = f"/queues{path(VHOST, name)}"
    message = {"properties": {"delivery_mode": 2}, "routing_key": name, "payload": text, "payload_encoding": "string"}
    try:
        arguments = {"x-queue-type": "quorum", "x-expires": LIFE}
        client.ask(member, queue, method="PUT", body={"durable": True, "arguments": arguments})
        sent = client.ask(member, f"/exchanges{path(VHOST, 'amq.default')}/publish", method="POST", body=message)
        if not sent.get("routed"):
            return [f"{member}: a message found no way to its queue"]
        wish = {"count": 1000, "ackmode": "ack_requeue_false", "encoding": "auto"}
        got = client.ask(member, f"{queue}/get", method="POST", body=wish)
    except Failed as error:
        return [f"a message does not get through at {member}: {error}"]
    return [] if text in (one["payload"] for one in got) else [f"{member}: a message was taken, and is not there"]


def problems(client: Client, living: Sequence[str], nodes: Mapping[str, str]) -> list[str]:
    """Say what is the same for all: versions, and what the first of the living knows of alarms, replicas and flags."""
    member = living[0]
    found: list[str] = []
    try:
        found += versions(client, living)
        found += filter(None, [client.objection(member, "alarms")])
        found += replication(replicas.survey(nodes[member]), len(nodes))
        if flags := off(client.ask(member, "/feature-flags")):
            found.append(f"feature flags are off: {', '.join(flags)}; `holdfast upgrade rabbitmq` turns them on")
    except Failed as error:
        found.append(str(error))
    return found
