# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Threads that keep clients busy while a test disrupts a service."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event


@contextmanager
def background(*loops: Callable[[Event], None]) -> Iterator[None]:
    """Run each loop in its own thread. A loop must return once its event is set, at the end of the block.

    The error of a loop is raised after the block, so that a client that died cannot pass for one without failures.
    """
    done = Event()
    with ThreadPoolExecutor(len(loops)) as pool:
        running = [pool.submit(loop, done) for loop in loops]
        try:
            yield
        finally:
            done.set()
    for loop in running:
        loop.result()
