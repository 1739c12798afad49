# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move partitions to a new broker, and take a member out of the cluster. A rerun resumes either."""

from __future__ import annotations

from .._cluster.lock import Store
from .._host.run import Failed
from .._host.wait import until
from . import cluster, placement
from .client import BROKER, TOPIC, Client, require
from .topics import THROTTLES

#: Exists in etcd while throttles are set that this module must remove.
MARKER = "/holdfast/kafka/throttled"
_RATES = ("leader.replication.throttled.rate", "follower.replication.throttled.rate")


class Membership:
    """throttle: bytes per second and broker. timeout: seconds for all moves. All methods may raise Failed."""

    def __init__(self, client: Client, store: Store, throttle: int, timeout: int) -> None:
        self.client, self.store, self.throttle, self.timeout = client, store, throttle, timeout

    def _zones(self) -> dict[int, str]:
        return {one["NodeId"]: one["Rack"] for one in self.client.call("Metadata", Topics=[])["Brokers"]}

    def _set_rates(self, rate: str | None) -> None:
        # A broker's own settings must be sent to that broker.
        running, chosen = self._zones(), self.client.broker
        for name, server in self.client.servers.items():
            if server.id in running:
                self.client.broker = name
                self.client.alter_settings(BROKER, {str(server.id): dict.fromkeys(_RATES, rate)})
        self.client.broker = chosen

    def _start(self, moves: placement.Moves) -> None:
        topics: dict[str, placement.Moves] = {}
        for partition, replicas in moves.items():
            topics.setdefault(partition.topic, {})[partition] = replicas
        self.store.put(MARKER, "true")
        self._set_rates(str(self.throttle))
        throttled = {
            topic: {
                THROTTLES[0]: ",".join(f"{one.index}:{node}" for one in own for node in one.replicas),
                THROTTLES[1]: ",".join(f"{one.index}:{node}" for one in own for node in {*own[one]} - {*one.replicas}),
            }
            for topic, own in topics.items()
        }
        self.client.alter_settings(TOPIC, throttled)
        request = [
            {"Name": topic, "Partitions": [{"PartitionIndex": one.index, "Replicas": own[one]} for one in own]}
            for topic, own in topics.items()
        ]
        for topic in self.client.call("AlterPartitionReassignments", Topics=request)["Responses"]:
            require(topic["Partitions"], (f"{topic['Name']}-{one['PartitionIndex']}" for one in topic["Partitions"]))

    def _moving(self) -> list[str]:
        return [topic["Name"] for topic in self.client.call("ListPartitionReassignments")["Topics"]]

    def _is_throttled(self) -> bool:
        return (self.store.get(MARKER) or ("",))[0] == "true"

    def _finish(self) -> None:
        """Wait for this module's moves, and remove their throttles."""
        if not self._is_throttled():
            return
        if moving := until(self._moving, self.timeout, 2):
            raise Failed(
                f"partitions of {', '.join(moving[:3])} still move after {self.timeout} s; rerun to wait for them"
            )
        names = (topic["Name"] for topic in self.client.call("Metadata")["Topics"])
        settings = self.client.settings(TOPIC, names, list(THROTTLES))
        throttled = (name for name, own in settings.items() if any(one["Value"] for one in own))
        self.client.alter_settings(TOPIC, {name: dict.fromkeys(THROTTLES) for name in throttled})
        self._set_rates(None)
        self.store.put(MARKER, "false")

    def balance(self, *, check: bool) -> bool:
        """Fill the brokers that have no replicas, and return whether there was anything to do."""
        view = cluster.wait(self.client, 60)
        moves, resumed = placement.fill(view.partitions, self._zones()), self._is_throttled()
        if not check:
            if moves and not self._moving():
                self._start(moves)
            self._finish()
        return bool(moves) or resumed

    def evacuate(self, name: str, *, check: bool) -> bool:
        """Move all replicas off a member, and return whether it had any."""
        cluster.wait(self.client, 60, partitions=False)
        if not check:
            self._finish()
        if moving := self._moving():
            raise Failed(f"partitions of {', '.join(moving[:3])} are being reassigned; wait for that")
        view, node = cluster.wait(self.client, 60), self.client.servers[name].id
        if node in view.voters and 2 * len(set(view.voters) & view.current - {node}) <= len(view.voters) - 1:
            raise Failed(f"without {name}, too few controllers have caught up for a quorum")
        moves = placement.evacuate(view.partitions, self._zones(), node)
        if moves and not check:
            self._start(moves)
            self._finish()
        return bool(moves)

    def forget(self, name: str, *, check: bool) -> bool:
        """Remove a stopped member from the quorum and the brokers, and return whether it was in either."""
        view, node = cluster.wait(self.client, 60), self.client.servers[name].id
        if left := [partition for partition in view.partitions if node in partition.replicas]:
            raise Failed(f"{name} still has replicas of {cluster.listed(left)}; rerun the removal")
        known = self.client.call("DescribeCluster", EndpointType=1, IncludeFencedBrokers=True)
        registered = any(broker["BrokerId"] == node for broker in known["Brokers"])
        if node in view.voters and not check:
            voter = {"VoterId": node, "VoterDirectoryId": view.voters[node]}
            self.client.call("RemoveRaftVoter", "", "broker", ClusterId=known["ClusterId"], **voter)
        if registered and not check:
            self.client.call("UnregisterBroker", BrokerId=node)
        return registered or node in view.voters
