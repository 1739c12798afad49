# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Assert that clients see no errors while a test operates on a service."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from typing import Any

from tests.chaos.ledger import Entry, Ledger, writing
from tests.chaos.services import Service

#: Size of each host's own range of write numbers.
_RANGE_PER_HOST = 10_000_000


@contextmanager
def assert_no_client_errors(
    service: Service, clients: Mapping[str, Mapping[str, Any]], name: str, rate: float | None = None
) -> Iterator[list[Entry]]:
    """Write `rate` times per second from each host, then assert that every write succeeded and is stored.

    clients: the writer's settings on each host, in addition to the service's. On exit, the yielded list contains the
    entries of all hosts.
    """
    run = f"{time.time_ns():x}"
    entries: list[Entry] = []
    parts = []
    with ExitStack() as stack:
        for number, (host, overrides) in enumerate(clients.items()):
            settings = {**service.prepare(host, run), **overrides}
            ledger = Ledger(service.lab, host, rate or service.rate, number * _RANGE_PER_HOST + 1)
            parts.append(stack.enter_context(writing(ledger, service.client, settings, f"{name}-{host}")))
        time.sleep(1)
        yield entries
        time.sleep(4)  # let older connections expire
    for part in parts:
        assert len(part) > 100
        entries += part
    failures = [entry for entry in entries if entry.outcome != "acknowledged"]
    assert not failures, failures[:5]
    numbers = {entry.number for entry in entries}
    assert all(numbers <= set(present) for present in service.present(run).values())
