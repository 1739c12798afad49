# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP clients that keep sending requests to web servers while a test disrupts them."""

from __future__ import annotations

import http.client
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import partial
from threading import Event

from tests.background import background


@contextmanager
def continuous_requests(hosts: Iterable[str], request: Callable[[str], int]) -> Iterator[Counter[int | str]]:
    """Send requests to all hosts continuously, and count the outcomes: the result of `request` or the error message."""
    outcomes: Counter[int | str] = Counter()

    def client(host: str, done: Event) -> None:
        while not done.is_set():
            try:
                outcomes[request(host)] += 1
            except (OSError, http.client.HTTPException) as error:
                outcomes[str(error)] += 1
            time.sleep(0.02)

    with background(*(partial(client, host) for host in hosts)):
        yield outcomes
