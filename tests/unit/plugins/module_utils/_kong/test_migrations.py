# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong database migrations: the next step, and recovery from a killed migration."""

from __future__ import annotations

import json

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong import migrations
from ansible_collections.holdfast.platform.plugins.module_utils._kong.migrations import Schema

MIGRATIONS = [{"subsystem": "core", "namespace": "kong.db.migrations.core", "migrations": ["000_base"]}]
DONE, EMPTY = Schema(empty=False), Schema(empty=True, new=True)
NEW, PENDING, BOTH = Schema(False, new=True), Schema(False, pending=True), Schema(False, new=True, pending=True)


def status_output(schema: Schema) -> str:
    """Return the output of `kong migrations status`."""
    status = {"needs_bootstrap": schema.empty}
    status |= {"new_migrations": MIGRATIONS} if schema.new else {}
    status |= {"pending_migrations": MIGRATIONS} if schema.pending else {}
    return f"2026/12/21 21:00:00 [warn] something else\n{json.dumps(status)}\n"


@pytest.mark.parametrize("schema", [DONE, EMPTY, NEW, PENDING, BOTH])
def test_migration_status_is_parsed(schema: Schema) -> None:
    assert migrations.parse_status(status_output(schema)) == schema


def test_unparsable_status_output_is_quoted_in_the_error() -> None:
    with pytest.raises(Failed, match="no JSON object in the output 'nothing'"):
        migrations.parse_status("nothing")


@pytest.mark.parametrize(
    ("schema", "finish", "step"),
    [
        (EMPTY, False, "bootstrap"),
        (NEW, False, "up"),
        (BOTH, False, "finish"),
        (PENDING, False, ""),
        (PENDING, True, "finish"),
        (DONE, True, ""),
    ],
)
def test_next_migration_step_follows_from_the_schema_state(schema: Schema, finish: bool, step: str) -> None:
    assert migrations.next_command(schema, finish=finish) == step


class Kong:
    """Advances one state per migration step. busy: how many times it reports that another node is migrating."""

    def __init__(self, *states: Schema, busy: int = 0, error: str = "") -> None:
        self.states, self.busy, self.error, self.commands = list(states), busy, error, list[str]()

    def __call__(self, command: str) -> CommandResult:
        if command == "status":
            return CommandResult(0, status_output(self.states[0]), "")
        self.commands.append(command)
        if self.error:
            raise Failed(self.error)
        if self.busy:
            self.busy -= 1
            return CommandResult(0, "aborted: another node is performing database changes", "")
        if len(self.states) > 1:
            del self.states[0]
        return CommandResult(0, "", "")


def migrate(kong: Kong, *, finish: bool = False) -> tuple[list[str], Schema]:
    now = [0.0]
    clock = Clock(lambda: now[0], lambda seconds: now.__setitem__(0, now[0] + seconds))
    return migrations.migrate(kong, finish=finish, seconds=100, clock=clock)


@pytest.mark.parametrize(
    ("states", "finish", "steps"),
    [
        ([EMPTY, DONE], False, ["bootstrap"]),
        ([DONE], False, []),
        ([NEW, PENDING], False, ["up"]),
        ([PENDING, DONE], True, ["finish"]),
        ([BOTH, NEW, PENDING], False, ["finish", "up"]),  # killed in the middle of `bootstrap`
    ],
)
def test_all_required_migration_steps_are_run(states: list[Schema], finish: bool, steps: list[str]) -> None:
    assert migrate(Kong(*states), finish=finish) == (steps, states[-1])


def test_migration_waits_for_the_lock_of_a_killed_migration() -> None:
    kong = Kong(NEW, DONE, busy=30)
    assert migrate(kong) == (["up"], DONE)
    assert kong.commands == ["up"] * 31


def test_migration_times_out_when_the_lock_is_never_released() -> None:
    with pytest.raises(Failed, match="kong migrations up: another migration still holds the lock after 100 s"):
        migrate(Kong(NEW, busy=100))


def test_failed_migration_is_not_retried() -> None:
    kong = Kong(NEW, error="permission denied for schema public")
    with pytest.raises(Failed, match="permission denied"):
        migrate(kong)
    assert kong.commands == ["up"]


def test_migration_step_that_makes_no_progress_fails() -> None:
    with pytest.raises(Failed, match="completed, but Kong still reports it as required"):
        migrate(Kong(NEW))
