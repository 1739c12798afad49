# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The replicas and leaders of quorum queues and streams."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from . import erlang
from .client import BULK_TIMEOUT, Client

#: Number of replicas that a queue needs to survive the loss of one.
TARGET_REPLICAS = 3

#: In the management API, `online` lists the members whose node is running, even if their replica is not.
LIST_REPLICAS = """
    [begin
        {resource, VHost, queue, Name} = amqqueue:get_name(Queue),
        maps:from_list([{vhost, VHost}, {name, Name} | rabbit_amqqueue:info(Queue, [type, members, online])])
     end || Queue <- rabbit_amqqueue:list(),
            lists:member(amqqueue:get_type(Queue), [rabbit_quorum_queue, rabbit_stream_queue])]
"""
ADD = """
    [iolist_to_binary(io_lib:format("~0p", [catch rabbit_stream_queue:add_replica(VHost, Name, node())]))
     || [VHost, Name] <- Input]
"""
REBALANCE = """
    case rabbit_amqqueue:rebalance(all, <<".*">>, <<".*">>) of
        {ok, _} -> true; {error, rebalance_in_progress} -> true
    end
"""


def list_replicas(node: str) -> list[dict[str, Any]]:
    """Return `vhost`, `name`, `members` and `online` of each quorum queue and stream. Raises Failed."""
    return list(erlang.evaluate(node, LIST_REPLICAS))


def degraded(queue: Mapping[str, Any], size: int) -> str:
    """Return what is wrong with a queue's replicas in a cluster of `size` members; empty if nothing is."""
    if offline := sorted(set(queue["members"]) - set(queue.get("online") or ())):
        return f"is not replicated to {', '.join(offline)}"
    target = min(TARGET_REPLICAS, size)
    return f"has {len(queue['members'])} of {target} replicas" if len(queue["members"]) < target else ""


def under_replicated_streams(queues: Iterable[Mapping[str, Any]], node: str, size: int) -> list[tuple[str, str]]:
    """Select the streams that have too few replicas, and none on this node."""
    return [
        (queue["vhost"], queue["name"])
        for queue in queues
        if queue.get("type") == "stream" and "members" in queue
        if node not in queue["members"] and len(queue["members"]) < min(TARGET_REPLICAS, size)
    ]


def streams_needing_replica(client: Client, member: str, node: str, size: int) -> list[tuple[str, str]]:
    """List the streams that need a replica on this member. Raises Failed."""
    queues = client.request_member(
        member, "/queues?disable_stats=true&columns=name,vhost,type,members", seconds=BULK_TIMEOUT
    )
    return under_replicated_streams(queues, node, size)


def add(node: str, streams: Sequence[tuple[str, str]]) -> list[str]:
    """Add a replica of each stream on the node, and return a warning for each failure. Raises Failed.

    RabbitMQ replaces lost replicas of quorum queues itself, but not those of streams.
    """
    results = erlang.evaluate(node, ADD, streams, seconds=600) if streams else []
    return [
        f"cannot add a replica of stream {vhost}/{name} on {node}: {result}; the next run retries"
        for (vhost, name), result in zip(streams, results)
        if result != "ok"
    ]


def rebalance(node: str) -> None:
    """Distribute the queue leaders evenly across the running members. Raises Failed."""
    erlang.evaluate(node, REBALANCE, seconds=600)
