# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Migrations of Kong's database schema.

`up` runs before the first member of a new version starts. `finish` breaks older members, so it runs after the last
member is upgraded. https://developer.konghq.com/gateway/upgrade/ describes the order.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass

from .._host.run import CommandResult, Failed
from .._host.wait import REAL, Clock

#: Kong's messages while another migration holds the lock.
BUSY = ("another node is performing database changes", "timeout")

CommandRunner = Callable[[str], CommandResult]


@dataclass(frozen=True)
class Schema:
    """The result of `kong migrations status`. new: `up` has migrations to run; pending: `finish` has."""

    empty: bool
    new: bool = False
    pending: bool = False


def parse_status(text: str) -> Schema:
    """Parse the output of `kong migrations status`: a JSON object after any log lines. Raises Failed."""
    for line in reversed(text.splitlines()):
        if line.startswith("{"):
            status = json.loads(line)
            return Schema(
                empty=bool(status.get("needs_bootstrap")),
                new=bool(status.get("new_migrations")),
                pending=bool(status.get("pending_migrations")),
            )
    raise Failed(f"kong migrations status: no JSON object in the output {text[-500:]!r}")


def next_command(schema: Schema, *, finish: bool) -> str:
    """Return the next command, or an empty string if there is none. finish: all members run this version."""
    if schema.empty:
        return "bootstrap"
    if schema.new:
        return "finish" if schema.pending else "up"  # Kong refuses `up` while an earlier migration is pending
    return "finish" if schema.pending and finish else ""


def migrate(ask: CommandRunner, *, finish: bool, seconds: float, clock: Clock = REAL) -> tuple[list[str], Schema]:
    """Run the required migration commands, and return them with the resulting schema status.

    ask: runs a `kong migrations` command. A killed migration is resumed; its lock expires after a minute.
    Raises Failed.
    """
    deadline, executed = clock.now() + seconds, list[str]()
    while command := next_command(schema := parse_status(ask("status").out), finish=finish):
        try:
            output = ask(command).out
        except Failed as error:
            output = str(error)
            if not any(message in output for message in BUSY):
                raise
        if any(message in output for message in BUSY):
            if clock.now() >= deadline:
                raise Failed(f"kong migrations {command}: another migration still holds the lock after {seconds:g} s")
            clock.sleep(2)
            continue
        if executed[-2:] == [command, command]:
            raise Failed(
                f"kong migrations {command}: completed, but Kong still reports it as required: {output[-500:]}"
            )
        executed.append(command)
    return executed, schema
