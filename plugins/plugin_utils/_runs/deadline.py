# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time out a call to a host. On an open SSH connection to a dead host, a call hangs until the keepalives expire."""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

#: Seconds for a TCP connection to the SSH port: enough for one lost SYN.
PROBE = 1.5
#: Additional seconds for a host that is still reachable.
EXTRA = 30


class Expired(BaseException):
    """The host did not respond in time. Not an `Exception`, which the SSH plugin would catch and retry."""


@contextmanager
def within(seconds: float, alive: Callable[[], bool] | None = None) -> Iterator[None]:
    """Raise Expired after the timeout. If `alive` reports that the host is only slow, wait EXTRA more seconds."""
    probes = [alive] if alive else []

    def expire(*_: Any) -> None:
        if not (probes and probes.pop()()):
            raise Expired
        signal.setitimer(signal.ITIMER_REAL, EXTRA)

    previous = signal.signal(signal.SIGALRM, expire)
    signal.setitimer(signal.ITIMER_REAL, max(seconds - PROBE, 0.5) if alive else seconds)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, previous)
