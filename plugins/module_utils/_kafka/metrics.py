# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write one member's metrics for the node exporter. A timer runs this file, with the path of the member's settings.

Each member reports the cluster as it sees it, and the consumer groups that it coordinates. One reports the topics.
"""

from __future__ import annotations

import json
import sys
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from .._host import durable
from .._host.run import Failed
from . import cluster, offsets
from .client import Client

FILE = Path("/var/lib/holdfast/kafka/metrics/kafka.prom")


def sample(name: str, value: float, **labels: str) -> str:
    """Return a line of the text format. Clients choose the names of their groups."""
    escapes = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})
    pairs = ",".join(f'{key}="{text.translate(escapes)}"' for key, text in labels.items())
    return f"kafka_{name}{{{pairs}}} {value:.0f}\n"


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
        running = [other for other, roles in view.listening.items() if "broker" in roles]
        leaders = {(one.topic, one.index): view.name(one.leader) for one in view.partitions}
        ends = offsets.limits(client, {key: leader for key, leader in leaders.items() if leader in running})
        yield sample("partitions_led", sum(leader == name for leader in leaders.values()))
        totals: Counter[str] = Counter()
        for (topic, _), offset in ends.items():
            totals[topic] += offset
        # A sum with a missing partition would look like a counter that was reset.
        partial = {topic for topic, _ in leaders.keys() - ends.keys()}
        if name == min(running):
            yield from (sample("records_total", totals[topic], topic=topic) for topic in sorted({*totals} - partial))
        for group, committed in offsets.coordinated(client, name).items():
            lags: Counter[str] = Counter()
            for key, offset in committed.items():
                lags[key[0]] += max(ends.get(key, 0) - offset, 0)
            yield from (sample("consumer_lag_records", lag, group=group, topic=topic) for topic, lag in lags.items())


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
