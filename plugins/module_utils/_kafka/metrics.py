# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write one member's metrics for the node exporter. A timer runs this file, with the path of a `guard` option as JSON.

Each member reports the cluster as it sees it, and the consumer groups that it coordinates. One reports the topics.
"""

from __future__ import annotations

import json
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path

from .._host import durable
from .._host.run import Failed
from . import cluster
from .client import Client

FILE = Path("/var/lib/holdfast/kafka/metrics/kafka.prom")
_LATEST, _CONSUMER = -1, -1
Offsets = dict[tuple[str, int], int]


def sample(name: str, value: float, **labels: str) -> str:
    """Return a line of the text format. Clients choose the names of their groups."""
    escapes = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})
    pairs = ",".join(f'{key}="{text.translate(escapes)}"' for key, text in labels.items())
    return f"kafka_{name}{{{pairs}}} {value:.0f}\n"


def _end_offsets(client: Client, leader: str, partitions: Sequence[cluster.Partition]) -> Offsets:
    topics: dict[str, list[dict[str, int]]] = {}
    for one in (one for one in partitions if one.leader == client.servers[leader].id):
        latest = {"PartitionIndex": one.index, "CurrentLeaderEpoch": -1, "Timestamp": _LATEST}
        topics.setdefault(one.topic, []).append(latest)
    request = [{"Name": name, "Partitions": own} for name, own in topics.items()]
    response = client.call("ListOffsets", leader, ReplicaId=_CONSUMER, Topics=request)["Topics"] if request else []
    return {
        (topic["Name"], one["PartitionIndex"]): one["Offset"]
        for topic in response
        for one in topic["Partitions"]
        if not one["ErrorCode"]
    }


def _lags(client: Client, name: str, ends: Offsets) -> Iterator[str]:
    groups = client.call("ListGroups", name, StatesFilter=[])["Groups"]
    for group in client.call("OffsetFetch", name, Groups=groups)["Groups"] if groups else ():
        for topic in group["Topics"]:
            committed = {(topic["Name"], one["PartitionIndex"]): one["CommittedOffset"] for one in topic["Partitions"]}
            lag = sum(max(ends.get(key, 0) - offset, 0) for key, offset in committed.items() if offset >= 0)
            yield sample("consumer_lag_records", lag, group=group["GroupId"], topic=topic["Name"])


def samples(client: Client, name: str) -> Iterator[str]:
    """Yield the lines, the most important first. Raises Failed."""
    view = cluster.read(client)
    yield sample("member_in_sync", not view.missing(name))
    yield sample("cluster_readable", not view.error)
    if view.error:
        return
    yield sample("active_controller", view.is_leader(name))
    yield sample("partitions_unavailable", sum(one.unavailable for one in view.partitions))
    yield sample("partitions_under_replicated", sum(len(one.in_sync) < len(one.replicas) for one in view.partitions))
    if "broker" in view.listening[name]:
        running = (other for other, roles in view.listening.items() if "broker" in roles)
        ends = {other: _end_offsets(client, other, view.partitions) for other in running}
        yield sample("partitions_led", len(ends[name]))
        totals: Counter[str] = Counter()
        everything = {key: offset for own in ends.values() for key, offset in own.items()}
        for (topic, _), offset in everything.items():
            totals[topic] += offset
        # A sum with a missing partition would look like a counter that was reset.
        partial = {one.topic for one in view.partitions if (one.topic, one.index) not in everything}
        if name == min(ends):
            yield from (sample("records_total", totals[topic], topic=topic) for topic in sorted({*totals} - partial))
        yield from _lags(client, name, everything)


def main(path: str) -> None:
    """Replace the file. Only a complete run renews its timestamp."""
    guard, lines = json.loads(Path(path).read_text(encoding="utf-8")), []
    try:
        for line in samples(Client(guard), guard["name"]):
            lines.append(line)  # keeps the lines before an error
        lines.append(sample("metrics_timestamp_seconds", time.time()))
    except Failed as error:
        sys.stderr.write(f"{error}\n")
    durable.write(FILE, "".join(lines), 0o644)


if __name__ == "__main__":
    main(sys.argv[1])
