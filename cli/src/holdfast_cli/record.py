# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run has done so far, built from ansible-runner's events. Nothing here prints."""

from __future__ import annotations

import re
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from holdfast_cli import errors, failures
from holdfast_cli.failures import Failure
from holdfast_cli.text import as_lines, plain

RESULTS = ("runner_on_ok", "runner_on_failed", "runner_on_unreachable")
#: A warning of Ansible, up to the next one or the next line of the progress callback.
WARNING = re.compile(r"^\[(?:DEPRECATION )?WARNING\]: (.*?)(?=^\[|^  (?:changed|message|ok) |\Z)", re.M | re.S)
USAGE_ERROR = re.compile(r"(?:^ansible.playbook: error|(?:^|: )the command line): (.*)")


@dataclass
class Stage:
    """Consecutive plays with one name, usually a service."""

    name: str
    started: float = field(default_factory=time.monotonic)
    task: str = ""
    hosts: set[str] = field(default_factory=set)
    changed: int = 0
    caught: int = 0
    #: Hosts whose latest result is a failure, or that could not be reached.
    failing: set[str] = field(default_factory=set)
    unreachable: set[str] = field(default_factory=set)


@dataclass
class Output:
    """What one event has for the user."""

    messages: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    finished: Stage | None = None


class Record:
    """The state of a run."""

    def __init__(self) -> None:
        self.started = time.monotonic()
        self.stage = Stage("Starting")
        self.hosts: set[str] = set()
        #: Hosts by stage and task.
        self.changes: dict[tuple[str, str], list[str]] = {}
        #: What Ansible reported outside of any task.
        self.errors: list[str] = []
        self._failures: list[Failure] = []
        #: The failed items of each host's current loop. In ansible-core 2.22, the task's result does not mark them.
        self._failed_items: dict[str, list[Mapping[str, Any]]] = {}
        self._stats: Mapping[str, Any] | None = None
        self._warned: set[str] = set()

    def add(self, event: Mapping[str, Any]) -> Output:
        """Take in an event."""
        kind, data = event.get("event"), event.get("event_data") or {}
        text = plain(event.get("stdout", ""))
        result = data.get("res") or {}
        output = Output(messages=_debug_lines(result) if kind in ("runner_on_ok", "runner_item_on_ok") else [])
        if kind == "playbook_on_stats" or (kind == "playbook_on_play_start" and data["name"] != self.stage.name):
            output.finished = self.stage if self.stage.hosts else None
            self.stage = Stage(data.get("name", "Finishing"))
            self._stats = data if kind == "playbook_on_stats" else None
        elif kind == "playbook_on_task_start":
            self.stage.task = data.get("task", "")
        elif kind == "runner_item_on_failed":
            self._failed_items.setdefault(data["host"], []).append(result)
        elif kind in RESULTS:
            self._add_result(kind, data, result)
        if warnings := [found.strip() for found in WARNING.findall(text)]:
            output.warnings = [warning for warning in dict.fromkeys(warnings) if warning not in self._warned]
            self._warned.update(warnings)
        elif kind == "error" or (kind == "verbose" and (text.startswith("[ERROR]") or "pid" not in event)):
            self.errors += as_lines(text.removeprefix("[ERROR]: "))
        elif kind == "verbose" and "verbosity" not in event:
            output.messages = as_lines(text) or [""]  # action plugins print reports this way
        return output

    def _add_result(self, kind: str, data: Mapping[str, Any], result: Mapping[str, Any]) -> None:
        stage, host, task = self.stage, data["host"], data.get("task", "")
        items = self._failed_items.pop(host, [])
        stage.hosts.add(host)
        self.hosts.add(host)
        if host in stage.failing and kind == "runner_on_ok":
            stage.failing.remove(host)
            stage.caught += 1
        if kind == "runner_on_ok":
            stage.unreachable.discard(host)
            if result.get("changed"):
                stage.changed += 1
                self.changes.setdefault((stage.name, task), []).append(host)
        elif not data.get("ignore_errors"):
            unreachable = kind == "runner_on_unreachable"
            (stage.unreachable if unreachable else stage.failing).add(host)
            self._failures.append(Failure(host, stage.name, task, failures.cause(result, items), unreachable))

    def failures(self) -> list[Failure]:
        """Return the failures of a run that failed."""
        lost = {*self._stats["failures"], *self._stats["dark"]} if self._stats else set()
        return failures.decisive(self._failures, lost or self.hosts)

    def usage_error(self) -> str | None:
        """Return the complaint about the command line: an unknown option of Ansible, or an unknown service."""
        found = (match[1] for line in self.errors if (match := USAGE_ERROR.search(line)))
        return "\n".join(found) or None

    def exit_code(self, code: int) -> int:
        """Translate Ansible's exit code, whose 2 and 4 also stand for usage and syntax errors."""
        if code == 0:
            return 0
        if self.usage_error():
            return errors.USAGE
        if self._stats is None:
            return errors.ERROR
        return errors.UNREACHABLE if self._stats["dark"] else errors.TASK_FAILED


def _debug_lines(result: Mapping[str, Any]) -> list[str]:
    if not result.get("_ansible_verbose_always") or "results" in result:
        return []
    if "msg" in result:
        return as_lines(result["msg"])
    return as_lines({key: value for key, value in result.items() if key[0] != "_" and key not in ("changed", "failed")})
