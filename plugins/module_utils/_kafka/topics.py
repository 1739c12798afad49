# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Declared topics. One is deleted only if it is declared as absent. That and new partitions need confirmation."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from .._cluster.data_loss import Loss, unconfirmed
from .._host.run import Failed
from .._reconcile.plan import Change
from .client import TOPIC, Client, require

#: `ConfigSource` of a topic's own settings.
_OWN = 1
#: Set while partitions move.
THROTTLES = ("leader.replication.throttled.replicas", "follower.replication.throttled.replicas")


def _comparable(value: str) -> object:
    """Kafka returns values in its own spelling, such as 1.0 for 1."""
    try:
        return int(value) if value.lstrip("-").isdigit() else float(value)
    except ValueError:
        return [part.strip().lower() for part in value.split(",")]


def matches(change: Change[Any]) -> bool:
    """Return whether a topic is as declared."""
    one, other = (
        {**body, "settings": {key: _comparable(value) for key, value in body["settings"].items()}}
        for body in (change.desired, change.current)
    )
    return one == other


def refusals(changes: Sequence[Change[Any]], ids: Mapping[str, bytes], confirmed: Collection[str]) -> Iterator[str]:
    """Yield why changes of topics cannot be applied. ids: the topics' IDs, which a recreated topic does not share."""
    for change in (change for change in changes if change.current):
        name, desired, current = change.key[1], change.desired, change.current
        key, identity = f"kafka_topics.{name}", f"kafka/{name}/{ids[name].hex()[:8]}"
        if desired is None:
            yield from unconfirmed([Loss(identity, f"{key}.state: deleting the topic deletes its records")], confirmed)
        elif desired["replicas"] != current["replicas"]:
            fix = "use that, or reassign its partitions first"
            yield f"{key}.replicas ({desired['replicas']}): the topic has {current['replicas']}; {fix}"
        elif desired["partitions"] < current["partitions"]:
            reason = f"the topic has {current['partitions']}, and Kafka cannot remove any"
            yield f"{key}.partitions ({desired['partitions']}): {reason}"
        elif desired["partitions"] > current["partitions"]:
            what = f"{key}.partitions: with more partitions, keys move, and their records lose their order"
            yield from unconfirmed([Loss(f"{identity}/{desired['partitions']}", what)], confirmed)


class Topics:
    """The topics with these names. All methods may raise Failed."""

    def __init__(self, client: Client, names: Collection[str]) -> None:
        self.client, self.names = client, names
        self.ids: dict[str, bytes] = {}

    def read(self, _live: object = None) -> Iterator[tuple[tuple[str, str], dict[str, Any]]]:
        """See Kind."""
        topics = [topic for topic in self.client.call("Metadata")["Topics"] if topic["Name"] in self.names]
        self.ids = {topic["Name"]: topic["TopicId"] for topic in topics}
        settings = self.client.settings(TOPIC, self.ids)
        for topic in topics:
            own = (one for one in settings[topic["Name"]] if one["ConfigSource"] == _OWN)
            yield (
                ("topic", topic["Name"]),
                {
                    "partitions": len(topic["Partitions"]),
                    # A partition that is moving has its old and its new replicas.
                    "replicas": min(len(one["ReplicaNodes"]) for one in topic["Partitions"]),
                    "settings": {one["Name"]: one["Value"] for one in own if one["Name"] not in THROTTLES},
                },
            )

    def write(self, changes: Sequence[Change[Any]], *, validate: bool = False) -> None:
        """Create and change topics. validate: only let Kafka check the requests."""
        new = [
            {
                "Name": change.key[1],
                "NumPartitions": change.desired["partitions"],
                "ReplicationFactor": change.desired["replicas"],
                "Assignments": [],
                "Configs": [{"Name": key, "Value": value} for key, value in change.desired["settings"].items()],
            }
            for change in changes
            if not change.current
        ]
        existing = {change.key[1]: change for change in changes if change.current}
        grown = [
            {"Name": name, "Count": change.desired["partitions"]}
            for name, change in existing.items()
            if change.desired["partitions"] != change.current["partitions"]
        ]
        # The controller limits the records that one request may cause.
        for start in range(0, len(new), 100):
            self._send("CreateTopics", "Topics", Topics=new[start : start + 100], validateOnly=validate)
        if grown:
            self._send("CreatePartitions", "Results", Topics=grown, ValidateOnly=validate)
        settings = {
            name: dict.fromkeys(one.current["settings"]) | one.desired["settings"] for name, one in existing.items()
        }
        self.client.alter_settings(TOPIC, settings, "kafka_topics.{}.settings", validate=validate)

    def delete(self, change: Change[Any]) -> None:
        """Delete a topic by the ID whose loss was confirmed."""
        self._send("DeleteTopics", "Responses", Topics=[{"TopicId": self.ids[change.key[1]]}])

    def _send(self, request: str, key: str, **message: Any) -> None:
        results = self.client.call(request, **message)[key]
        require(results, (f"kafka_topics.{result['Name']}" for result in results))

    def validate(self, changes: Sequence[Change[Any]], confirmed: Collection[str]) -> None:
        """Raise Failed if one of the changes would be refused."""
        if found := list(refusals(changes, self.ids, confirmed)):
            raise Failed("\n".join(found[:10]))
        self.write([change for change in changes if change.desired], validate=True)
