# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Determine what deleting a queue would lose, by querying the queue process directly.

The statistics of the management API are several seconds old. `rabbit_amqqueue:stat` omits unacknowledged messages, and
returns 0 for a quorum queue or a stream whose leader does not respond.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from .._host.run import Failed
from . import erlang

#: Virtual host and name.
Queue = tuple[str, str]
#: Queues per call. Linux limits one argument to 128 KiB, and each of the two names can have 255 bytes.
BATCH = 50

USAGE = """
    Ask = fun(Queue, Query) ->
        {ok, {_, Answer}, _} = ra:leader_query(amqqueue:get_pid(Queue), {rabbit_fifo, Query, []}, 10000), Answer
    end,
    Info = fun(Queue, Key) -> [{Key, Value}] = rabbit_amqqueue:info(Queue, [Key]), Value end,
    Count = fun
        (rabbit_quorum_queue, Queue) -> [Ask(Queue, query_messages_total), Ask(Queue, query_consumer_count)];
        (rabbit_stream_queue, Queue) ->
            Writer = amqqueue:get_pid(Queue),
            {Last, _} = maps:get(node(Writer), osiris_writer:query_replication_state(Writer)),
            First = maps:get(first_chunk_id, osiris:get_stats(Writer)),
            [Last + 1 - max(First, 0), Info(Queue, consumers)];
        (_, Queue) -> [Info(Queue, messages), Info(Queue, consumers)]
    end,
    [try
        {ok, Found} = rabbit_amqqueue:lookup(rabbit_misc:r(VHost, queue, Name)),
        [Messages, Consumers] = Count(amqqueue:get_type(Found), Found),
        true = is_integer(Messages) andalso is_integer(Consumers),
        [Messages, Consumers]
    catch _:_ -> [] end || [VHost, Name] <- Input]
"""
#: `rabbit_amqqueue:list` hides the classic queues of a node that is down.
ONLY_ON = """
    Nodes = fun
        (rabbit_classic_queue, Queue) -> [node(amqqueue:get_pid(Queue))];
        (_, Queue) -> case rabbit_amqqueue:info(Queue, [members]) of [{members, Members}] -> Members end
    end,
    [[element(2, amqqueue:get_name(Queue)), element(4, amqqueue:get_name(Queue))]
     || Queue <- rabbit_amqqueue:list_durable(), amqqueue:get_exclusive_owner(Queue) =:= none,
        Nodes(amqqueue:get_type(Queue), Queue) =:= [binary_to_atom(Input)]]
"""


@dataclass(frozen=True)
class Usage:
    """The number of messages (including unacknowledged ones) and consumers of a queue."""

    messages: int
    consumers: int


def usage(node: str, queues: Sequence[Queue]) -> dict[Queue, Usage | None]:
    """Query the queues through a running node. The value is None for a queue that did not respond."""
    usages: dict[Queue, Usage | None] = dict.fromkeys(queues)
    for start in range(0, len(queues), BATCH):
        batch = queues[start : start + BATCH]
        try:
            counts = erlang.evaluate(node, USAGE, batch)
        except Failed:
            break
        usages.update({queue: Usage(*count) for queue, count in zip(batch, counts) if count})
    return usages


def at_risk(usages: Iterable[Usage | None]) -> str:
    """Return why deleting these queues needs confirmation, as a verb phrase; empty if they are unused."""
    counts = list(usages)
    reported = [count for count in counts if count]
    if messages := sum(count.messages for count in reported):
        return f"holds {messages} messages"
    if consumers := sum(count.consumers for count in reported):
        return f"has {consumers} consumers"
    return "did not report its message count" if len(reported) < len(counts) else ""


def only_on(node: str, other: str) -> list[Queue]:
    """List the durable queues whose only replica is on the node `other`, running or not. Raises Failed."""
    return sorted((vhost, name) for vhost, name in erlang.evaluate(node, ONLY_ON, other))
