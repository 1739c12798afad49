# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which replicas move when a broker joins or leaves. No I/O."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from .._host.run import Failed
from .cluster import Partition

#: The new replicas of each partition that moves. A new replica takes the old one's position, and so its leadership.
Moves = dict[Partition, list[int]]


def _load(partitions: Sequence[Partition]) -> Counter[int]:
    return Counter(node for partition in partitions for node in partition.replicas)


def evacuate(partitions: Sequence[Partition], zones: Mapping[int, str], leaving: int) -> Moves:
    """Move all replicas off a broker, and keep each partition in as many zones as possible. Raises Failed.

    zones: those of the running brokers, by node ID.
    """
    load, moves = _load(partitions), {}
    for partition in (partition for partition in partitions if leaving in partition.replicas):
        used = [zones.get(node) for node in partition.replicas if node != leaving]
        free = [node for node in zones if node not in partition.replicas]
        if not free:
            raise Failed(f"no other broker can take the replica of {partition}; add a broker and deploy it first")
        chosen = min((used.count(zones[node]), load[node], node) for node in free)[2]
        load[chosen] += 1
        moves[partition] = [chosen if node == leaving else node for node in partition.replicas]
    return moves


def fill(partitions: Sequence[Partition], zones: Mapping[int, str]) -> Moves:
    """Give each broker without replicas its share of those in its zone."""
    load = _load(partitions)
    moves: Moves = {}
    for new in sorted(node for node in zones if not load[node]):
        peers = [node for node in zones if zones[node] == zones[new]]
        share = sum(load[node] for node in peers) // len(peers)
        # Every other partition first, so that the new broker gets a part of each topic.
        for partition in sorted(partitions, key=lambda one: (one.index % len(peers), one.topic, one.index)):
            replicas = moves.get(partition, list(partition.replicas))
            source = next((node for node in replicas if node in peers and load[node] > share), None)
            if load[new] < share and source is not None:
                moves[partition] = [new if node == source else node for node in replicas]
                load.update({new: 1, source: -1})
    return moves
