# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the health of a RabbitMQ cluster, and test message delivery through a member."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .._cluster.members import path
from .._host.run import Failed
from . import replicas
from .client import Client, View, reachable_members
from .model import OWN_VHOST as VHOST

#: The feature flag that migrates the metadata store from Mnesia to Khepri. It is "stable" from 4.2 on.
KHEPRI = "khepri_db"
#: Milliseconds after which the probe queue expires.
PROBE_QUEUE_TTL = 600000


def check_membership(nodes: Mapping[str, str], views: Mapping[str, View | str]) -> list[str]:
    """Return the membership problems. nodes: the RabbitMQ node name of each declared member."""
    issues = [f"{member} does not respond: {view}" for member, view in views.items() if not isinstance(view, View)]
    reachable = reachable_members(views)
    for member, view in reachable.items():
        issues += [f"{member} is partitioned from {', '.join(view.partitions)}"] if view.partitions else []
        missing = sorted(name for name, node in nodes.items() if node not in view.nodes)
        issues += [f"{member} is not clustered with {', '.join(missing)}"] if missing else []
    cluster_nodes = {node: runs for view in reachable.values() for node, runs in view.nodes.items()}
    issues += [
        f"{node} is a cluster member but is not declared; if it is permanently gone, remove it with `holdfast remove`"
        for node in sorted(set(cluster_nodes) - set(nodes.values()))
    ]
    return issues


def running_versions(client: Client, members: Iterable[str]) -> list[str]:
    """Return the distinct versions that the members run. Raises Failed."""
    return sorted(
        {client.request_member(member, "/overview?columns=rabbitmq_version")["rabbitmq_version"] for member in members}
    )


def check_versions(client: Client, members: Iterable[str]) -> list[str]:
    """Return a problem if the members run different versions. Raises Failed."""
    running = running_versions(client, members)
    return [f"the members run different versions: {', '.join(running)}"] if len(running) > 1 else []


def check_replication(queues: Iterable[Mapping[str, Any]], members: int) -> list[str]:
    """Report the quorum queues and streams that have missing or offline replicas."""
    degraded = [(queue, reason) for queue in queues if (reason := replicas.degraded(queue, members))]
    issues = [f"{queue['type']} queue {queue['vhost']}/{queue['name']} {reason}" for queue, reason in degraded[:5]]
    if len(degraded) > len(issues):
        issues.append(f"{len(degraded) - len(issues)} more queues are degraded")
    if any(queue["type"] == "stream" for queue, _ in degraded):
        issues.append("deploy base and rabbitmq to open the stream replication ports and add the missing replicas")
    return issues


def disabled_flags(flags: Iterable[Mapping[str, Any]], *, khepri: bool = False) -> list[str]:
    """List the disabled stable feature flags, which the next version may require. Include Khepri only on request."""
    return sorted(
        flag["name"]
        for flag in flags
        if flag["state"] != "enabled" and flag["stability"] == "stable" and (khepri or flag["name"] != KHEPRI)
    )


def probe(client: Client, member: str) -> list[str]:
    """Publish and consume a message on a three-replica queue through this member, and return the problems."""
    name, payload = f"verify.{member}", f"{time.time():.6f}"
    queue = f"/queues{path(VHOST, name)}"
    message = {
        "properties": {"delivery_mode": 2},
        "routing_key": name,
        "payload": payload,
        "payload_encoding": "string",
    }
    try:
        arguments = {"x-queue-type": "quorum", "x-expires": PROBE_QUEUE_TTL}
        client.request_member(member, queue, method="PUT", body={"durable": True, "arguments": arguments})
        sent = client.request_member(
            member, f"/exchanges{path(VHOST, 'amq.default')}/publish", method="POST", body=message
        )
        if not sent.get("routed"):
            return [f"{member}: the test message was not routed to its queue"]
        request = {"count": 1000, "ackmode": "ack_requeue_false", "encoding": "auto"}
        received = client.request_member(member, f"{queue}/get", method="POST", body=request)
    except Failed as error:
        return [f"cannot send a test message through {member}: {error}"]
    delivered = payload in (item["payload"] for item in received)
    return [] if delivered else [f"{member}: the test message was accepted but is lost"]


def check_cluster(client: Client, living: Sequence[str], nodes: Mapping[str, str]) -> list[str]:
    """Return cluster-wide problems: mixed versions, and the first reachable member's alarms, replicas and flags."""
    member = living[0]
    issues: list[str] = []
    try:
        issues += check_versions(client, living)
        issues += filter(None, [client.health_check(member, "alarms")])
        issues += check_replication(replicas.list_replicas(nodes[member]), len(nodes))
        if flags := disabled_flags(client.request_member(member, "/feature-flags")):
            issues.append(f"feature flags are disabled: {', '.join(flags)}; `holdfast upgrade rabbitmq` enables them")
    except Failed as error:
        issues.append(str(error))
    return issues
