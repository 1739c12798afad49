# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run rotations on a lab, either to completion or until they are killed."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from tests.lab.running import ROOT, RunningLab

PLAYBOOK = ROOT / "playbooks/rotate.yml"
PHASES = ("added", "verified", "switched", "drained", "retired")
#: The output that marks each write to the journal.
JOURNALED = (
    "Record the start in the audit log",
    *(f"{what} {phase}" for phase in PHASES for what in ("Enter", "Finish")),
    "Delete the old values",
)
#: Writer hosts and their connection lifetimes in seconds. Some reconnect constantly, others keep connections open.
WRITERS = {"app-c1": (0.5, 8.0), "data-b1": (5.0, 20.0)}

#: A string in a run's output, or a predicate on the output so far.
Point = str | Callable[[str], bool]


def within(phase: str, task: str) -> Point:
    """Return the point at which a run reaches a task within a phase."""
    return lambda output: task in output.partition(f"Enter {phase}")[2]


def rotation_options(secrets: str, **more: Any) -> list[str]:
    """Return the options to rotate these comma-separated secrets. more: additional variables."""
    return ["--extra-vars", json.dumps({"rotate_secret": secrets, **more})]


def rotate(lab: RunningLab, secrets: str, *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
    """Run a rotation until it completes or fails."""
    return lab.play(PLAYBOOK, *rotation_options(secrets, **more), *options)


@dataclass
class Rotations:
    """Rotations while the hosts in WRITERS use a credential. file: its entry for the credentials role."""

    lab: RunningLab
    file: Mapping[str, Any]

    def options(self, secrets: str, **more: Any) -> list[str]:
        """Return run options that update all writer hosts, including one that the site does not list as a client."""
        files = f"{{{{ {[dict(self.file)]} if inventory_hostname in {list(WRITERS)} else [] }}}}"
        return rotation_options(secrets, credentials_files=files, **more)

    def prepare(self) -> None:
        """Write the credential file on the writer hosts."""
        result = self.lab.play(ROOT / "playbooks/site.yml", "--tags", "credentials", *self.options(""))
        assert result.returncode == 0, result.stdout[-3000:]

    def rotate(self, secrets: str, *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
        """Run a rotation until it completes or fails."""
        return self.lab.play(PLAYBOOK, *self.options(secrets, **more), *options)

    def killed(self, secrets: str, when: Point, after: float = 0, **more: Any) -> None:
        """Kill a run and all of its child processes `after` seconds after a point."""
        self.lab.play_and_kill(PLAYBOOK, *self.options(secrets, **more), when=when, after=after)

    def kill_at_each(self, secrets: str, points: Iterable[tuple[Point, float]]) -> int:
        """Kill successive runs at successive points, then complete the rotation. Returns the number of kills."""
        kills = 0
        for when, after in points:
            if when == JOURNALED[-1] and not self.is_in_progress():  # the previous run finished just before the kill
                break
            self.killed(secrets, when, after)
            kills += 1
            print(f"killed {kills} times", flush=True)
        if self.is_in_progress():
            result = self.rotate(secrets)
            assert result.returncode == 0, result.stdout[-3000:]
        return kills

    def is_in_progress(self) -> bool:
        """Return whether any rotation is in progress."""
        return "' done, '" in self.lab.play(ROOT / "playbooks/secrets.yml").stdout
