# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the progress of a run, and its statistics at the end."""

from __future__ import annotations

DOCUMENTATION = r"""
name: progress
type: stdout
short_description: Compact progress output with statistics for each service
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Shows each play with its service, one line for each changed, failed or unreachable result, the paths that a bundle
    changed, and diffs with C(--diff).
  - On a terminal, the running task is shown on a status line that is overwritten. Otherwise each task prints one line.
  - A failure shows its message instead of the full result. C(-v) adds the results.
  - The run ends with a table of services with their hosts, changed results, seconds and round trips. The last column
    is the highest number of round trips of any host. The budget is six when nothing changes.
  - A round trip is one module execution on a host. A result may report its own count as C(round_trips).
  - Under C(ansible-runner), this is the base class of the runner's callback, and it does not move the cursor.
options:
  stats_file:
    version_added: 0.2.0
    description: File to which the statistics of the table are written as JSON.
    type: path
    env:
      - name: HOLDFAST_FIGURES  # deprecated
      - name: HOLDFAST_STATS_FILE
extends_documentation_fragment:
  - result_format_callback
requirements:
  - Set as the stdout callback in the configuration.
"""

EXAMPLES = """
# ansible.cfg
# [defaults]
# stdout_callback = holdfast.platform.progress
"""

import json
import os
import shutil
import sys
import time
from pathlib import Path
from typing import Any

from ansible import constants as C
from ansible.playbook.task_include import TaskInclude
from ansible.plugins.callback import CallbackBase

from ..plugin_utils._runs import ansible_internals, progress

FULL_NAME = "holdfast.platform.progress"


def _is_delegated_to_controller(result: Any) -> bool:
    name, connection = ansible_internals.delegate(result.result)
    return name in progress.LOCAL_HOSTS or connection == "local"


def _cpu_seconds() -> float:
    """Return the CPU seconds used by this process and its terminated children."""
    return sum(os.times()[:4])


class CallbackModule(CallbackBase):
    """Receive Ansible's events and print them as the ``progress`` utilities format them."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = FULL_NAME

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._began = time.monotonic()
        self._tally = progress.Tally(self._began)
        self._play_service = ""
        self._hosts_done = 0
        self._status = ""
        self._diff_wanted = False
        # ansible-runner's callback derives from this class and reads a pseudo-terminal, so print plain lines there.
        self._rewrites = self.CALLBACK_NAME == FULL_NAME and sys.stdout.isatty() and os.environ.get("TERM") != "dumb"

    # Output

    def _print(self, text: str, color: str | None = None) -> None:
        self._erase()
        self._display.display(text, color=color)

    def _erase(self) -> None:
        if self._status:
            sys.stdout.write("\r\033[2K")
            self._status = ""

    def _show_status(self, text: str) -> None:
        """Show the current activity on a status line at the bottom of the terminal."""
        if self._rewrites:
            self._erase()
            columns = shutil.get_terminal_size().columns
            self._status = progress.truncate(f"  {self._elapsed()}  {text}", columns)
            sys.stdout.write(self._status)
            sys.stdout.flush()

    def _elapsed(self) -> str:
        return progress.clock(time.monotonic() - self._began)

    def _print_result(
        self, status: str, result: Any, color: str, *, note: str = "", lines: list[str] | None = None
    ) -> None:
        text = f"  {status:<11}  {self.host_label(result)}  {self._task_name(result.task)}{note}"
        self._print("\n".join([text, *(f"      {line}" for line in lines or [])]), color)

    def _print_details(self, result: Any) -> None:
        if self._run_is_verbose(result):
            self._print(self._dump_results(result.result, indent=4))

    # Names

    @staticmethod
    def _task_name(task: Any) -> str:
        return str(task.name or task.action).strip()

    def _service(self, task: Any) -> str:
        return progress.service_name(ansible_internals.role_names(task), self._play_service)

    def _label(self, item: Any) -> str:
        return str(self._get_item_label(item))

    # Plays and tasks

    def v2_playbook_on_play_start(self, play: Any) -> None:
        name = play.get_name().strip()
        self._play_service = progress.service_name([role.get_name() for role in play.get_roles()[:1]], name)
        self._tally.enter(self._play_service, time.monotonic(), _cpu_seconds())
        title = name if name == self._play_service else f"{self._play_service}: {name}"
        self._print(f"\n== {title}{' (check mode)' if play.check_mode else ''}", C.COLOR_HIGHLIGHT)

    def v2_playbook_on_no_hosts_matched(self) -> None:
        self._print("  no hosts matched", C.COLOR_SKIP)

    def v2_playbook_on_no_hosts_remaining(self) -> None:
        self._print("  no hosts left", C.COLOR_ERROR)

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:  # noqa: ARG002
        self._start(task)

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        self._start(task)

    def _start(self, task: Any) -> None:
        self._tally.enter(self._service(task), time.monotonic(), _cpu_seconds())
        self._hosts_done = 0
        if self._rewrites:
            self._show_status(self._task_name(task))
        elif not isinstance(task, TaskInclude) and task.action != "ansible.builtin.meta":  # it starts once per host
            self._print(f"  {self._elapsed():>5}  {self._task_name(task)}")

    # Results

    def _record(self, result: Any, outcome: progress.Outcome) -> None:
        task, service = result.task, self._service(result.task)
        if isinstance(task, TaskInclude):
            return
        host = result.host.get_name()
        trips = progress.round_trips(
            getattr(task, "resolved_action", None) or task.action,
            result.result,
            local=outcome == "unreachable" or host in progress.LOCAL_HOSTS or _is_delegated_to_controller(result),
            loop=task.loop is not None,
        )
        changed = bool(result.result.get("changed"))
        self._tally.record(service, host, self._task_name(task), trips=trips, changed=changed, outcome=outcome)
        self._hosts_done += 1

    def _refresh_status(self, result: Any) -> None:
        self._show_status(f"{self._task_name(result.task)} ({self._hosts_done} done)")

    def v2_on_file_diff(self, result: Any) -> None:  # noqa: ARG002
        # ansible-core sends the diff just before the result, but it reads better below the result.
        self._diff_wanted = True

    def v2_runner_on_ok(self, result: Any) -> None:
        self._record(result, "ok")
        self._warn(result)
        data = result.result
        in_loop = result.task.loop is not None
        if data.get("changed"):
            items = progress.changed_items(data.get("results"), self._label) if in_loop else []
            note = f": {', '.join(items)}" if items else ""
            self._print_result("changed", result, C.COLOR_CHANGED, note=note, lines=progress.changed_paths(data))
            self._print_diff(result)
            self._print_details(result)
        elif ansible_internals.is_message(data):
            self._print_message(result)
        elif self._run_is_verbose(result) and not isinstance(result.task, TaskInclude):
            self._print_result("ok", result, C.COLOR_OK)
            self._print_details(result)
        self._diff_wanted = False
        self._refresh_status(result)

    def _print_message(self, result: Any) -> None:
        """Print the message of a debug task without the rest of the result."""
        data = result.result
        self._clean_results(data, "debug")
        visible = {key: value for key, value in data.items() if not key.startswith("_ansible_")}
        text = visible["msg"] if "msg" in visible else self._dump_results(visible, indent=4)
        self._print_result("message", result, C.COLOR_OK, lines=progress.as_lines(text))

    def _print_diff(self, result: Any) -> None:
        if not self._diff_wanted:
            return
        loop = result.task.loop is not None
        for part in result.result.get("results", []) if loop else [result.result]:
            if part.get("diff") and part.get("changed"):
                self._print(self._get_diff(part["diff"]).rstrip())

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        self._record(result, "failed")
        status = "ignored" if ignore_errors else "failed"
        lines = progress.failure_lines(result.result)
        if not ignore_errors and (path := result.task.get_path()):
            lines.append(f"at {path}")
        self._print_result(status, result, C.COLOR_WARN if ignore_errors else C.COLOR_ERROR, lines=lines)
        self._diff_wanted = False
        if self._run_is_verbose(result):
            self._handle_warnings_and_exception(result)
            self._print_details(result)
        else:
            self._warn(result)
        self._refresh_status(result)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._record(result, "unreachable")
        self._print_result(
            "unreachable", result, C.COLOR_UNREACHABLE, lines=progress.as_lines(result.result.get("msg", ""))
        )
        self._print_details(result)
        self._refresh_status(result)

    def v2_runner_on_skipped(self, result: Any) -> None:
        self._hosts_done += 1
        self._warn(result)
        self._refresh_status(result)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self._warn(result)
        if ansible_internals.is_message(result.result):
            self._print_message(result)

    def v2_runner_item_on_failed(self, result: Any) -> None:
        self._warn(result)
        lines = progress.failure_lines(result.result)
        self._print_result("failed", result, C.COLOR_ERROR, note=f": {self._label(result.result)}", lines=lines)
        self._print_details(result)

    def v2_runner_item_on_skipped(self, result: Any) -> None:
        self._warn(result)

    def v2_runner_retry(self, result: Any) -> None:
        attempts, retries = result.result.get("attempts", 0), result.result.get("retries", 0)
        text = f"{self._task_name(result.task)}: {result.host.get_name()}, attempt {attempts} of {retries}"
        self._show_status(text)
        if not self._rewrites and attempts % 10 == 1:
            self._print(f"  waiting      {text}")

    def _warn(self, result: Any) -> None:
        if result.result.get("warnings") or result.result.get("deprecations"):
            self._erase()
            self._handle_warnings(result.result)

    # Summary

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._tally.close(time.monotonic(), _cpu_seconds(), failed=set(stats.failures), unreachable=set(stats.dark))
        self._print("")
        for number, line in enumerate(self._tally.table()):
            has_failures = "FAILED" in line or "UNREACHABLE" in line
            self._print(line, C.COLOR_ERROR if has_failures else C.COLOR_HIGHLIGHT if number == 0 else None)
        if statistics_file := self.get_option("stats_file"):
            text = json.dumps(self._tally.statistics(), indent=2, sort_keys=True)
            Path(statistics_file).write_text(f"{text}\n", encoding="utf-8")
