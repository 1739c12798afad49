# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Polling helper for tests against real hosts."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from typing import Any

from tests.lab.machine import LabError


def eventually(check: Callable[[], Any], seconds: float, what: str, pause: float = 1) -> Any:
    """Poll until `check` returns a truthy value, and return it. Errors from a host or cluster count as not ready.

    Raises AssertionError with the last error after `seconds`. pause: seconds between attempts.
    """
    deadline = time.monotonic() + seconds
    while True:
        reason: object = ""
        try:
            if result := check():
                return result
        except (LabError, LookupError, StopIteration, AssertionError, subprocess.SubprocessError) as error:
            reason = error
        assert time.monotonic() < deadline, f"timed out after {seconds} s waiting until: {what} {reason}"
        time.sleep(pause)
