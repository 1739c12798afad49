# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operate a lab with the `holdfast` command while writing to its services."""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import Any

from tests.chaos import services
from tests.chaos.faults import await_sync
from tests.chaos.ledger import Ledger, writing
from tests.lab.running import BIN_DIRECTORY, RunningLab


def manual_commands(manual: Path, heading: str) -> list[list[str]]:
    """Return the arguments of the `holdfast` commands in the console blocks of a section of a manual."""
    section = manual.read_text(encoding="utf-8").split(f"# {heading}\n")[1].split("\n## ")[0]
    commands = [shlex.split(line, comments=True) for line in re.findall(r"^\$ holdfast (.+)", section, re.MULTILINE)]
    assert commands, heading
    return commands


@dataclass(frozen=True)
class Holdfast:
    lab: RunningLab

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return self.lab.command(BIN_DIRECTORY / "holdfast", "--site", self.lab.site, *arguments, COLUMNS="80")

    def __call__(self, *arguments: str, code: int = 0) -> str:
        """Run a command, assert that it exits with `code`, and return its output."""
        result = self.run(*arguments)
        assert result.returncode == code, f"{result.stdout}\n{result.stderr}"
        return result.stdout + result.stderr

    def json(self, *arguments: str) -> Any:
        result = self.run(*arguments, "--json")
        assert result.stdout, result.stderr
        return json.loads(result.stdout)

    def services(self) -> dict[str, Any]:
        return {service["name"]: service for service in self.json("status")["services"]}

    def await_healthy(self, seconds: float = 420) -> None:
        """Wait until all services are healthy. Alerts may keep firing: the lab has no pager to deliver them to."""
        deadline = time.monotonic() + seconds
        while unhealthy := [service for service in self.services().values() if service["state"] != "healthy"]:
            assert time.monotonic() < deadline, unhealthy
            time.sleep(10)  # a status costs the lab several seconds of CPU

    def boots(self) -> dict[str, int]:
        """Return how often each host has rebooted."""
        for container in self.lab.containers.values():
            container.reload()
        return {host: container.attrs["RestartCount"] for host, container in self.lab.containers.items()}


@contextmanager
def assert_no_lost_writes(lab: RunningLab, names: list[str], host: str = "app-c1") -> Iterator[list[str]]:
    """Write to each service continuously, then assert that each member has every acknowledged write.

    On exit, the yielded list has a line for each service with the number of writes and the longest pause between two.
    """
    run, lines, journals = f"{time.time_ns():x}", [], []
    with ExitStack() as stack:
        for name in names:
            service = services.load(name, lab)
            ledger = type("OwnLedger", (Ledger,), {"place": f"{Ledger.place}-{name}"})(lab, host, min(service.rate, 10))
            settings = service.prepare(host, run)
            journals.append((service, stack.enter_context(writing(ledger, service.client, settings, name))))
        time.sleep(3)
        started = time.monotonic()
        yield lines
        ended = time.monotonic()
        time.sleep(5)
    for service, entries in journals:
        assert await_sync(service, 240) == ""
        acknowledged = [entry for entry in entries if entry.outcome == "acknowledged"]
        times = sorted(entry.ended for entry in acknowledged)
        assert times[0] < started < ended < times[-1], f"{service.name} was not written to throughout"
        present = service.present(run)
        lost = {member: {entry.number for entry in acknowledged} - set(stored) for member, stored in present.items()}
        assert present
        assert not any(lost.values()), f"{service.name} lost {lost}"
        pause = max(later - earlier for earlier, later in pairwise(times))
        lines.append(
            f"{service.name}: {len(times)} of {len(entries)} acknowledged, 0 lost, longest pause {pause:.1f} s"
        )
