# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Polling until a condition is met."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeVar

Reasons = TypeVar("Reasons", str, "list[str]")


@dataclass(frozen=True)
class Clock:
    """An injectable clock, so that tests do not have to sleep."""

    now: Callable[[], float] = time.monotonic
    sleep: Callable[[float], None] = time.sleep


REAL = Clock()


def until(probe: Callable[[], Reasons], seconds: float, pause: float = 0.3, clock: Clock = REAL) -> Reasons:
    """Poll every `pause` seconds until the callback returns no reasons to wait or `seconds` have elapsed.

    Returns the last reasons, which are empty on success.
    """
    deadline = clock.now() + seconds
    while True:
        reasons = probe()
        if not reasons or clock.now() >= deadline:
            return reasons
        clock.sleep(pause)
