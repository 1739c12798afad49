# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run steps. A failed step does not stop the others, so a tier runs the same tests every time."""

from __future__ import annotations

import fcntl
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import groupby
from pathlib import Path
from typing import IO

from tests.tiers import report
from tests.tiers.steps import REPORTS, ROOT, Step


def run(steps: Sequence[Step], reports: Path) -> Iterator[report.Result]:
    """Yield the result of each step, in order. Adjacent `shared` steps run in parallel, one per core."""
    for shared, group in groupby(steps, key=lambda step: step.shared):
        if shared:
            with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
                yield from pool.map(lambda step: _buffered(step, reports), group)
        else:
            for step in group:
                print(f"\n== {step.name}", flush=True)
                yield _execute(step, reports, None)


def _buffered(step: Step, reports: Path) -> report.Result:
    """Run a step and print its output in one piece."""
    with tempfile.TemporaryFile() as output:
        result = _execute(step, reports, output)
        output.seek(0)
        print(f"\n== {step.name}\n{output.read().decode(errors='replace')}", end="", flush=True)
    return result


def _execute(step: Step, reports: Path, output: IO[bytes] | None) -> report.Result:
    if step.missing:
        return report.Result(step.name, skipped=[step.missing])
    if step.lock is None:
        return _commands(step, reports, output)
    # Lock before clearing the report directory, which contains the state of the run that holds the lock.
    with step.lock.open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return report.Result(step.name, failed=[f"another run holds {step.lock.name}"])
        return _commands(step, reports, output)


def _commands(step: Step, reports: Path, output: IO[bytes] | None) -> report.Result:
    directory = reports / re.sub(r"[^\w.]+", "-", step.name)
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    step_environment = {"HOLDFAST_REPORTS": REPORTS, **step.environment}
    environment = os.environ | {
        name: value.replace(REPORTS, str(directory)) for name, value in step_environment.items()
    }

    def call(command: Sequence[str]) -> int:
        argv = [word.replace(REPORTS, str(directory)) for word in command]
        try:
            return subprocess.call(
                argv, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        except OSError as error:
            (directory / "failed.txt").write_text(f"{argv[0]}: {error.strerror}", encoding="utf-8")
            return 127

    start = time.monotonic()
    try:
        status = next(filter(None, map(call, step.commands)), 0)
    finally:
        cleaned = call(step.cleanup) if step.cleanup else 0
    return report.read(step.name, directory, status or cleaned, time.monotonic() - start)
