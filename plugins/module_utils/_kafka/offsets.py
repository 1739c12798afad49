# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The offsets of partitions and of consumer groups. All functions may raise Failed."""

from __future__ import annotations

import re
from collections.abc import Mapping

from .client import Client, require

#: The topics of Kafka and MirrorMaker themselves, which are neither backed up nor mirrored.
INTERNAL = re.compile(r"(__|\.).*|mm2.*\.internal|.*\.checkpoints\.internal")
LATEST, EARLIEST, CONSUMER = -1, -2, -1
#: A topic and the index of one of its partitions.
Key = tuple[str, int]
Offsets = dict[Key, int]


def _by_topic(partitions: Mapping[Key, Mapping[str, object]]) -> list[dict[str, object]]:
    topics: dict[str, list[dict[str, object]]] = {}
    for (topic, index), fields in partitions.items():
        topics.setdefault(topic, []).append({"PartitionIndex": index, **fields})
    return [{"Name": name, "Partitions": own} for name, own in topics.items()]


def leaders(client: Client) -> dict[Key, str]:
    """Return the member that leads each of the clients' partitions, or an empty string."""
    return {
        (topic["Name"], one["PartitionIndex"]): client.member(one["LeaderId"])
        for topic in client.call("Metadata")["Topics"]
        if not INTERNAL.fullmatch(topic["Name"])
        for one in topic["Partitions"]
    }


def limits(client: Client, partitions: Mapping[Key, str], which: int = LATEST) -> Offsets:
    """Return the end or start offsets of partitions, which are given with their leaders. Omits the unavailable ones."""
    found = {}
    for leader in set(partitions.values()) - {""}:
        own = {key: {"CurrentLeaderEpoch": -1, "Timestamp": which} for key in partitions if partitions[key] == leader}
        for topic in client.call("ListOffsets", leader, ReplicaId=CONSUMER, Topics=_by_topic(own))["Topics"]:
            available = (one for one in topic["Partitions"] if not one["ErrorCode"])
            found.update({(topic["Name"], one["PartitionIndex"]): one["Offset"] for one in available})
    return found


def coordinated(client: Client, member: str) -> dict[str, Offsets]:
    """Return the committed offsets of the groups that a broker coordinates."""
    names = client.call("ListGroups", member, StatesFilter=[], TypesFilter=["classic", "consumer", "streams"])["Groups"]
    groups = client.call("OffsetFetch", member, Groups=names)["Groups"] if names else []
    require(groups, (f"group {group['GroupId']}" for group in groups))
    return {
        group["GroupId"]: {
            (topic["Name"], one["PartitionIndex"]): one["CommittedOffset"]
            for topic in group["Topics"]
            for one in topic["Partitions"]
            if one["CommittedOffset"] >= 0
        }
        for group in groups
    }


def committed(client: Client) -> dict[str, Offsets]:
    """Return the committed offsets of all groups."""
    brokers = (client.member(one["NodeId"]) for one in client.call("Metadata", Topics=[])["Brokers"])
    return {group: own for member in brokers for group, own in coordinated(client, member).items() if own}


def commit(client: Client, group: str, offsets: Offsets) -> set[int]:
    """Set offsets of a group without members, and return the error codes."""
    [coordinator] = client.call("FindCoordinator", CoordinatorKeys=[group])["Coordinators"]
    if coordinator["ErrorCode"]:
        return {coordinator["ErrorCode"]}
    topics = _by_topic({key: {"CommittedOffset": one, "CommittedLeaderEpoch": -1} for key, one in offsets.items()})
    request = {"GroupId": group, "GenerationIdOrMemberEpoch": -1, "MemberId": "", "Topics": topics}
    response = client.call("OffsetCommit", client.member(coordinator["NodeId"]), "broker", **request)
    return {one["ErrorCode"] for topic in response["Topics"] for one in topic["Partitions"]} - {0}
