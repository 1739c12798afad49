# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format the results of a run, and collect the statistics for its summary table.

No I/O: nothing here accesses Ansible or a terminal. The ``progress`` callback plugin provides the events.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

Outcome = Literal["ok", "failed", "unreachable"]

# The fully qualified names of actions that run only on the controller.
CONTROLLER_ACTIONS = frozenset(
    {
        "holdfast.platform.secrets",
        "ansible.builtin.add_host",
        "ansible.builtin.assert",
        "ansible.builtin.debug",
        "ansible.builtin.fail",
        "ansible.builtin.group_by",
        "ansible.builtin.import_playbook",
        "ansible.builtin.import_role",
        "ansible.builtin.import_tasks",
        "ansible.builtin.include_role",
        "ansible.builtin.include_tasks",
        "ansible.builtin.include_vars",
        "ansible.builtin.meta",
        "ansible.builtin.pause",
        "ansible.builtin.set_fact",
        "ansible.builtin.set_stats",
        "ansible.builtin.validate_argument_spec",
    }
)

# Built-in actions that run two modules on the host: stat, then copy or file (docs/decisions/0002-run-settings.md).
MODULES_PER_ACTION = {"ansible.builtin.copy": 2, "ansible.builtin.template": 2}

LOCAL_HOSTS = frozenset(("localhost", "127.0.0.1", "::1"))
MAX_PATHS = 12
MAX_OUTPUT_LINES = 12


def service_name(roles: Sequence[str], play: str) -> str:
    """Return the service that a task belongs to.

    ``roles`` are the names of the task's enclosing roles, innermost first. A shared step belongs to the role that
    called it, so the outermost role counts, without its collection or directory. A task outside any role, or in the
    shared steps around a service's operation (a role whose name starts with _), belongs to its play. So does a task
    of the role that all applications share.
    """
    names = (re.split("[./]", role)[-1] for role in roles if role != "holdfast.platform.application")
    services = [name for name in names if not name.startswith("_")]
    return services[-1] if services else play


def round_trips(action: str, result: Mapping[str, Any], *, local: bool = False, loop: bool = False) -> int:
    """Count the module executions on the host for one result.

    ``action`` is the resolved name of the action. A result may report its own count as ``round_trips``. Otherwise a
    module ran once, plus once per retry, and once per item in a loop. ``local`` means that it ran on the controller.
    """
    if local or result.get("skipped"):
        return 0
    items = result.get("results")
    if loop and isinstance(items, list):
        return sum(round_trips(action, item) for item in items if isinstance(item, Mapping))
    reported = result.get("round_trips")
    if isinstance(reported, int):
        return reported
    if action in CONTROLLER_ACTIONS:
        return 0
    attempts = result.get("attempts")
    return MODULES_PER_ACTION.get(action, 1) * (attempts if isinstance(attempts, int) else 1)


def changed_paths(result: Mapping[str, Any]) -> list[str]:
    """List the paths that a bundle changed, such as ``/etc/hosts (content)``. Paths over MAX_PATHS are only counted."""
    paths = result.get("paths")
    if not isinstance(paths, list):
        return []
    lines = [f"{entry['path']} ({entry.get('change', 'changed')})" for entry in paths if _has_path(entry)]
    if len(lines) > MAX_PATHS:
        lines[MAX_PATHS:] = [f"and {len(lines) - MAX_PATHS} more"]
    return lines


def _has_path(entry: object) -> bool:
    return isinstance(entry, Mapping) and "path" in entry


def as_lines(value: object) -> list[str]:
    """Split a message into lines. A list becomes one line per item."""
    if isinstance(value, str):
        return value.rstrip().splitlines()
    if isinstance(value, (list, tuple)):
        return [line for item in value for line in as_lines(item)]
    return [str(value)]


def failure_lines(result: Mapping[str, Any]) -> list[str]:
    """Return the cause of a failure: the message, then the last lines of the command's output."""
    lines = as_lines(result.get("msg") or result.get("censored") or "no message")
    if "rc" in result:
        lines.append(f"return code {result['rc']}")
    for key in ("stderr", "module_stderr", "stdout", "module_stdout"):
        output = as_lines(result.get(key) or "")
        if output and not set(output) <= set(lines):
            lines += [f"| {line}" for line in output[-MAX_OUTPUT_LINES:]]
            break
    return lines


def changed_items(results: object, label: Any = str) -> list[str]:
    """Return the labels of the changed items of a loop. ``label`` converts an item's result to a string."""
    if not isinstance(results, list):
        return []
    return [label(item) for item in results if isinstance(item, Mapping) and item.get("changed")]


@dataclass
class ServiceStatistics:
    """The statistics of one service.

    Round trips by host, changed results, elapsed seconds, controller CPU seconds, and the task on which each host
    failed or became unreachable.
    """

    trips: dict[str, int] = field(default_factory=dict)
    changed: int = 0
    seconds: float = 0.0
    processor: float = 0.0
    failed: dict[str, str] = field(default_factory=dict)
    unreachable: dict[str, str] = field(default_factory=dict)

    def failure_summary(self) -> str:
        """List the unreachable and failed hosts, each with its task."""
        groups = [("UNREACHABLE", self.unreachable), ("FAILED", self.failed)]
        return "; ".join(
            f"{status} {host} ({task})" for status, hosts in groups for host, task in sorted(hosts.items())
        )


class Tally:
    """The statistics of a run by service. Times are seconds on any monotonic clock."""

    def __init__(self, now: float) -> None:
        self.lines: dict[str, ServiceStatistics] = {}
        self._service: str | None = None
        self._started = self._since = self._now = now
        self._used = 0.0

    def enter(self, service: str | None, now: float, used: float = 0.0) -> None:
        """Start a task of ``service``, and charge the time since the previous task to that task's service.

        used: the CPU seconds that this run has used on the controller.
        """
        if self._service is not None:
            line = self._line(self._service)
            line.seconds += now - self._since
            line.processor += used - self._used
        self._service, self._since, self._now, self._used = service, now, now, used

    def record(self, service: str, host: str, task: str, *, trips: int, changed: bool, outcome: Outcome) -> None:
        """Add one host's result of one task."""
        line = self._line(service)
        line.trips[host] = line.trips.get(host, 0) + trips
        line.changed += changed
        if outcome == "failed":
            line.failed[host] = task
        elif outcome == "unreachable":
            line.unreachable[host] = task

    def close(self, now: float, used: float = 0.0, *, failed: Collection[str], unreachable: Collection[str]) -> None:
        """End the run. Only the listed hosts count as failed or unreachable; rescued and ignored errors are dropped."""
        self.enter(None, now, used)
        for line in self.lines.values():
            line.failed = {host: task for host, task in line.failed.items() if host in failed}
            line.unreachable = {host: task for host, task in line.unreachable.items() if host in unreachable}

    def seconds(self) -> float:
        """Return the seconds from the start to the last event."""
        return self._now - self._started

    def table(self) -> list[str]:
        """Render the table: a heading, a line for each service, a total."""
        rows: list[tuple[str, ...]] = [("service", "hosts", "changed", "seconds", "round trips", "per host", "")]
        lines = {name: line for name, line in self.lines.items() if line.trips}
        for name, line in lines.items():
            trips = line.trips.values()
            counts = (len(trips), line.changed, f"{line.seconds:.1f}", sum(trips), max(trips))
            rows.append((name, *map(str, counts), line.failure_summary()))
        hosts = {host for line in lines.values() for host in line.trips}
        changed = sum(line.changed for line in lines.values())
        total_trips = sum(sum(line.trips.values()) for line in lines.values())
        rows.append(("total", str(len(hosts)), str(changed), f"{self.seconds():.1f}", str(total_trips), "", ""))
        widths = [max(len(row[column]) for row in rows) for column in range(6)]
        return [_aligned(row, widths) for row in rows]

    def statistics(self) -> dict[str, Any]:
        """Return elapsed and controller CPU seconds, in total and by service with changes and round trips by host."""
        services = {
            name: {
                "changed": line.changed,
                "seconds": round(line.seconds, 3),
                "processor": round(line.processor, 3),
                "round_trips": line.trips,
            }
            for name, line in self.lines.items()
            if line.trips
        }
        return {"seconds": round(self.seconds(), 3), "processor": round(self._used, 3), "services": services}

    def _line(self, service: str) -> ServiceStatistics:
        return self.lines.setdefault(service, ServiceStatistics())


def _aligned(row: Sequence[str], widths: Sequence[int]) -> str:
    name, *numbers = row[:-1]
    cells = [name.ljust(widths[0]), *(cell.rjust(width) for cell, width in zip(numbers, widths[1:], strict=True))]
    return "  ".join([*cells, row[-1]]).rstrip()


def clock(seconds: float) -> str:
    """Format a duration as minutes and seconds: ``2:05``."""
    minutes, rest = divmod(int(seconds), 60)
    return f"{minutes}:{rest:02d}"


def truncate(text: str, columns: int) -> str:
    """Truncate a string to less than one terminal line."""
    return text if len(text) < columns else text[: max(columns - 4, 0)] + "..."
