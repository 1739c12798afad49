# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a site command: find the site, confirm, run the playbook, report."""

from __future__ import annotations

import os
import shlex
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NoReturn

import click

from holdfast_cli import errors, installation, prompts, results, runner, sites, summary
from holdfast_cli.display import Display
from holdfast_cli.errors import CommandError
from holdfast_cli.options import Options
from holdfast_cli.playbook import Call, Value, shell_line


@dataclass(frozen=True)
class Operation:
    """What a command wants done.

    effects: what a destructive operation will do; the user has to confirm it. planned: the playbook describes that
    itself. prepares: it deploys to the hosts before it can plan. urgent: it skips a plan that was confirmed.
    read_only: stdout is kept for the answer. progress: show a line per service. result: the playbook writes a result
    file, printed in this format.
    """

    playbook: str
    variables: Mapping[str, Value] = field(default_factory=dict)
    effects: Sequence[str] = ()
    planned: bool = False
    prepares: bool = False
    urgent: bool = False
    read_only: bool = False
    progress: bool = True
    result: results.Format | None = None
    needs_site: bool = True


@dataclass(frozen=True)
class Outcome:
    """The exit code of an operation, and the playbook's result if it wrote one."""

    code: int
    result: Mapping[str, Any] | None = None


def perform(options: Options, operation: Operation) -> NoReturn:
    """Run an operation and exit with its code."""
    sys.exit(execute(options, operation).code)


def execute(options: Options, operation: Operation) -> Outcome:
    """Run an operation. Does not return with --show-command or --raw."""
    call = _call(options, operation)
    if operation.result and operation.result.structured:
        if options.raw:
            raise CommandError("--json and --query do not work with --raw", errors.USAGE)
        operation.result.validate()
    if options.show_command:
        click.echo(shell_line(call.argv(), call.site.environment()))
        sys.exit(0)
    ask = not (options.yes or options.check)
    planning = ask and operation.planned
    if planning:
        prompts.require_terminal()
    passwords = prompts.passwords(call.options, call.site.config) if planning or not options.raw else {}
    if planning and operation.prepares:
        call = call.with_variables(site_plan_started=int(time.time()))
    plan = _plan(call, options, passwords, progress=operation.prepares) if planning else []
    effects = [*plan, *operation.effects, *_overrides(options)]
    if ask and effects:
        passed = [f"Ansible options: {shlex.join(options.ansible)}"] if options.ansible else []
        prompts.confirm(call.site.label(), [*effects, *passed], prepared=operation.prepares)
    if planning and operation.urgent:
        call = call.with_variables(site_plan_confirmed=True)
    if options.raw:
        replace_process(call.argv(), call.site.environment())
    outcome = _run(call, options, operation, passwords)
    if operation.result and outcome.result:
        click.echo(operation.result.render(outcome.result))
    elif operation.result and not outcome.code and not operation.progress:
        raise CommandError("the playbook returned no result. Check that --limit and --tags match something")
    return outcome


def replace_process(argv: Sequence[str], variables: Mapping[str, str]) -> NoReturn:
    """Become another program, which keeps the terminal, the signals and the exit code."""
    sys.stdout.flush()
    os.execve(argv[0], list(argv), {**os.environ, **variables})  # noqa: S606 - no shell is intended


def _call(options: Options, operation: Operation) -> Call:
    site = sites.find(options.site, options.inventories, required=operation.needs_site)
    variables = {
        **operation.variables,
        "site_confirm_data_loss": options.confirm_data_loss,
        "site_adopt": options.adopt,
    }
    # The first -v is this command's own, unless Ansible does the printing.
    level = options.verbose if options.raw else options.verbose - 1
    verbosity = [f"-{'v' * level}"] if level > 0 else []
    # The make targets keep reporting tasks by their paths in the work tree.
    by_path = options.raw and installation.checkout() is not None
    return Call(operation.playbook, site, variables, [*verbosity, *options.ansible], by_path)


def _overrides(options: Options) -> list[str]:
    lines = (
        [f"Permanently delete: {options.confirm_data_loss}. This cannot be undone."]
        if options.confirm_data_loss
        else []
    )
    if options.adopt:
        lines.append(f"Take over the existing servers and replace their configuration: {options.adopt}.")
    return lines


def _plan(call: Call, options: Options, passwords: Mapping[str, str], *, progress: bool) -> list[str]:
    """Get the playbook's plan. Exits if the playbook refuses or has nothing to do."""
    planning = Operation(call.playbook, read_only=True, progress=progress, result=results.Format())
    outcome = _run(call.with_variables(site_plan_only=True), options, planning, passwords)
    if outcome.code:
        sys.exit(outcome.code)
    if outcome.result is None:
        raise CommandError("the playbook returned no plan. Nothing was changed")
    lines: list[str] = outcome.result["lines"]
    if not outcome.result["hosts"]:
        click.echo("\n".join(lines) or "Nothing to do.")
        sys.exit(0)
    return lines or [f"Hosts: {', '.join(outcome.result['hosts'])}"]


def _run(call: Call, options: Options, operation: Operation, passwords: Mapping[str, str]) -> Outcome:
    err = operation.read_only
    display = Display(
        stages=operation.progress,
        err=err,
        messages_err=bool(operation.result and operation.result.structured),
        verbose=options.verbose > 0,
        diff="--diff" in call.options or "-D" in call.options,
    )
    with runner.private_directory() as directory, display.live():
        file = directory / "result.json"
        call = call.with_variables(site_result_file=str(file)) if operation.result else call
        code = runner.run(call.argv(), call.site, passwords, display.on_event)
        result = results.read(file)
    record = display.record
    code = record.exit_code(code)
    if not operation.read_only and (lines := summary.changes(record, check=options.check)):
        click.echo("\n".join(lines))
    if code:
        click.echo(
            "\n".join([*([""] if operation.progress and record.hosts else []), *summary.failure(record)]), err=True
        )
    elif record.errors and not options.verbose:
        click.echo("\n".join(record.errors), err=True)
    if operation.progress and record.hosts:
        click.echo("" if result else f"\n{summary.totals(record, check=options.check, failed=bool(code))}", err=err)
    return Outcome(code, result)
