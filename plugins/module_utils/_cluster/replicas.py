# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard for services with identical members.

A member can be stopped while all others are ready and the service's check command reports no problems.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._host.run import Failed, run
from .hooks import Hooks
from .member import Ready, probe


@dataclass(frozen=True)
class State:
    """Each member's probe error (empty if it is ready), and the problems that the check command reports.

    serving: the members that are known to serve requests, even if they are not ready.
    """

    answers: Mapping[str, str]
    objections: Sequence[str] = ()
    serving: Collection[str] = ()

    def down(self, name: str) -> bool:
        """Return whether the member is neither ready nor serving."""
        return bool(self.answers[name]) and name not in self.serving

    def is_leader(self, name: str) -> bool:  # noqa: ARG002 - the interface
        """Return False: there is no leader."""
        return False

    def reasons(self, name: str) -> list[str]:
        """Return the other members that are not ready, and the problems from the check command."""
        not_ready = [
            f"{other} is not ready: {error}" for other, error in self.answers.items() if error and other != name
        ]
        return [*not_ready, *self.objections]

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Return an empty string: no switchover is needed."""
        return ""

    def missing(self, name: str, before: State | None) -> list[str]:  # noqa: ARG002 - the interface
        """Return why the member is not ready, or else the problems from the check command."""
        return [self.answers[name]] if self.answers[name] else list(self.objections)


class Adapter:
    """Probes every member; `members` maps their names to readiness probes.

    program: the service's check command, which prints one line per reason why this member cannot be stopped. After
    the member has started, the command is repeated until it prints nothing.
    """

    units: frozenset[str] = frozenset()
    leaders = False

    def __init__(self, members: Mapping[str, Ready], program: Sequence[str] = ()) -> None:
        """Store the probes and the check command."""
        self.members, self.program = dict(members), list(program)

    def load(self) -> State:
        """Probe each member once."""
        return State({name: probe(ready) for name, ready in self.members.items()}, self._objections())

    def _objections(self) -> list[str]:
        if not self.program:
            return []
        try:
            result = run(self.program, timeout=60, check=False)
        except Failed as error:
            return [str(error)]
        lines = [line.strip() for line in result.out.splitlines() if line.strip()]
        if result.status and not lines:
            return [f"{self.program[0]} exited with status {result.status}: {result.err.strip()[-300:]}"]
        return lines

    def switch_over(self, name: str, successor: str) -> None:
        """Do nothing: there is no leader."""


def create_adapter(options: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the `guard` option."""
    files = {name: options["access"][name] for name in ("ca", "certificate", "key")}
    return Adapter({name: Ready(url, **files) for name, url in options["members"].items()}, options["program"])


HOOKS = Hooks(guards={"replicas": create_adapter})
