# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Log retention: there is one index per day and tier, and it is deleted as a whole.

Index lifecycle management would do the same, but not every Elasticsearch distribution has it.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timezone
from pathlib import Path
from typing import Any

from .._cluster.members import path
from .._elasticsearch.client import Client, read, write_with_retry
from .._host.run import Failed

PREFIX = "holdfast-logs-"
#: Prefix of the span indices and the other indices that Jaeger reads.
TRACES = "holdfast-traces-jaeger-"
#: The request for the rows that `parse` takes.
LIST = f"/_cat/indices/{PREFIX}*,{TRACES}*?format=json&bytes=b&h=index,status,pri,rep,pri.store.size"
_NAME = re.compile(rf"(?:{PREFIX}([a-z0-9_]+)|{TRACES}[a-z]+)-(\d{{4}})\.(\d\d)\.(\d\d)")


@dataclass(frozen=True)
class Index:
    """A daily index that a collector created. tier is a key of `logs_keep`; size is in bytes, with replicas."""

    name: str
    tier: str
    day: date
    is_open: bool
    shards: int
    replicas: int
    size: int


def parse(rows: Iterable[Mapping[str, Any]]) -> list[Index]:
    """Return the daily indices among the rows of `_cat/indices`, oldest first.

    An application can name any tier in an OTLP attribute. Such an index counts as `long`.
    """
    indices = []
    for row in rows:
        match = _NAME.fullmatch(row["index"])
        if not match:
            continue
        try:
            day = date(int(match[2]), int(match[3]), int(match[4]))
        except ValueError:
            continue
        tier = "traces" if match[1] is None else match[1] if match[1] in ("short", "audit") else "long"
        # Closed and unassigned indices report no size.
        primaries, replicas, size = (int(row.get(key) or 0) for key in ("pri", "rep", "pri.store.size"))
        is_open = row.get("status") == "open"
        indices.append(Index(match[0], tier, day, is_open, primaries * (1 + replicas), replicas, size * (1 + replicas)))
    return sorted(indices, key=lambda index: (index.day, index.name))


def expired(indices: Iterable[Index], keep: Mapping[str, int], today: date) -> list[Index]:
    """Return the indices whose newest record is older than the retention of their tier. keep: days by tier."""
    return [index for index in indices if (today - index.day).days > keep[index.tier]]


def over_limit(indices: Sequence[Index], max_size: int, today: date) -> list[Index]:
    """Return the oldest indices to delete so that the rest fits max_size bytes, except audit and current indices."""
    excess, selected = sum(index.size for index in indices) - max_size, []
    for index in indices:
        if excess > 0 and index.size and index.tier != "audit" and index.day < today:
            selected.append(index)
            excess -= index.size
    return selected


def enforce(client: Client, keep: Mapping[str, int], max_size: int | None, today: date) -> None:
    """Delete what has expired or exceeds the size limit. Raises Failed, also if the rest still exceeds it."""
    indices = parse(read(client, LIST))
    reasons = dict.fromkeys(expired(indices, keep, today), "older than logs_keep")
    if max_size is not None:
        rest = [index for index in indices if index not in reasons]
        reasons.update(dict.fromkeys(over_limit(rest, max_size, today), "over logs_max_size"))
    for index, reason in reasons.items():
        write_with_retry(client, f"{path(index.name)}?ignore_unavailable=true", "DELETE")
        print(f"deleted {index.name}: {reason}", flush=True)
    size = sum(index.size for index in indices if index not in reasons)
    if max_size is not None and size > max_size:
        raise Failed(
            f"audit logs and today's indices alone take {size >> 20} MiB, and logs_max_size is {max_size >> 20} MiB: "
            "raise it, or lower logs_keep.audit"
        )


def main() -> int:
    """Entry point of the timer. The argument is a JSON file: access to Elasticsearch, `keep` and `max_size`."""
    config = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    keep, max_size = config.pop("keep"), config.pop("max_size")
    try:
        enforce(
            Client(**config), keep, None if max_size == "unlimited" else max_size, datetime.now(timezone.utc).date()
        )
    except Failed as error:
        print(f"log retention failed: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
