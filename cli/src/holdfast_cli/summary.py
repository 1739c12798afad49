# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of a run: what changed, what failed, and what to do next."""

from __future__ import annotations

import time

import click

from holdfast_cli import failures
from holdfast_cli.record import Record
from holdfast_cli.text import clock, count, names

MOST_TASKS = 8


def changes(record: Record, *, check: bool) -> list[str]:
    """List the tasks that changed something, by service."""
    stages: dict[str, list[str]] = {}
    for (stage, task), hosts in record.changes.items():
        stages.setdefault(stage, []).append(f"    {task} ({names(list(set(hosts)))})")
    lines = ["", click.style("Would change:" if check else "Changed:", bold=True)] if stages else []
    for stage, tasks in stages.items():
        lines += [f"  {stage}", *tasks[:MOST_TASKS]]
        if len(tasks) > MOST_TASKS:
            lines.append(f"    and {count(len(tasks) - MOST_TASKS, 'more task')}")
    return lines


def totals(record: Record, *, check: bool, failed: bool) -> str:
    """Return the closing line."""
    changed = f"{sum(map(len, record.changes.values()))} {'would change' if check else 'changed'}"
    took = clock(time.monotonic() - record.started)
    return f"{'Failed after' if failed else 'Done in'} {took}: {count(len(record.hosts), 'host')}, {changed}"


def failure(record: Record) -> list[str]:
    """Report each cause of a failed run once, with its hosts, and the next step."""
    label = click.style("error:", fg="red", bold=True)
    if usage := record.usage_error():
        return [f"{label} {usage}"]
    lines = []
    for one, hosts in failures.grouped(record.failures()):
        word = "unreachable" if one.unreachable else "failed earlier" if one.earlier else "failed"
        lines.append(f"{click.style(f'{word}:', fg='red', bold=True)} {names(hosts)}")
        lines += [] if one.unreachable else [f"  {one.play}: {one.task}"]
        lines += [f"    {line}" for line in one.lines]
    if record.errors:
        lines += [f"{label} {record.errors[0]}", *record.errors[1:]]
    lines = lines or [f"{label} ansible-playbook ended without a message"]
    step = failures.advice("\n".join(lines)) or "fix the cause and run the same command again; -v shows every task"
    return [*lines, f"{click.style('next:', bold=True)} {step}"]
