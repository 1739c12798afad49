# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A silent callback that invalidates cached results when any task changes a host, whatever prints the run's output."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase

# Not relative: Ansible loads a copy of this file from outside the collection.
from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import result_cache


def install(playbook_directory: Path) -> None:
    """Put this callback next to a playbook, from where Ansible loads it without any setting."""
    file = playbook_directory / "callback_plugins/holdfast_change_watcher.py"
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(Path(__file__).read_bytes())


class CallbackModule(CallbackBase):  # type: ignore[misc]
    """Enable the result cache, and invalidate it after each change or failure."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "holdfast_change_watcher"

    def v2_playbook_on_start(self, playbook: Any) -> None:  # noqa: ARG002
        result_cache.enable()

    def v2_runner_on_ok(self, result: Any) -> None:
        if result.is_changed():
            _invalidate(result)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:  # noqa: ARG002
        _invalidate(result)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        _invalidate(result)


def _invalidate(result: Any) -> None:
    result_cache.invalidate(None if result.task.delegate_to else result.host.get_name())
