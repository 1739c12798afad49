# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a shared module's operation in the module that brings a service's hooks.

That module also includes the built-in services: see `module_utils/service.py`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar

from ansible.plugins.action import ActionBase

from .._compat.keys import current_guard

Item = TypeVar("Item")


def named_by(item: object, option: str) -> str:
    """Return the module that the `guard` or `login` of unvalidated arguments names; empty for a built-in service."""
    value = item.get(option) if isinstance(item, Mapping) else None
    return str(value.get("hooks") or "") if isinstance(value, Mapping) else ""


def group(items: Iterable[Item], module_of: Callable[[Item], str]) -> dict[str, list[Item]]:
    """Divide items among the fewest modules, at least one, and keep their order."""
    modules = [(module_of(item), item) for item in items]
    first = next((module for module, _ in modules if module), "")
    groups: dict[str, list[Item]] = {first: []}
    for module, item in modules:
        groups.setdefault(module or first, []).append(item)
    return groups


def invocation(operation: str, arguments: Mapping[str, Any], module: str) -> tuple[str, dict[str, Any]]:
    """Return the module to execute and its arguments. module: the one with the hooks, or empty for the shared one."""
    return (module, {operation: dict(arguments)}) if module else (f"holdfast.platform.{operation}", dict(arguments))


class HookedAction(ActionBase):  # type: ignore[misc]
    """Ansible's default action, except that the task's `guard` chooses the module."""

    _supports_async = True
    OPERATION: str

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Call `perform`, and remove the temporary files unless an asynchronous job needs them."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        self.variables = task_vars
        try:
            return result | self.perform(dict(self._task.args))
        finally:
            if not self._task.async_val:
                self._remove_tmp_path(self._connection._shell.tmpdir)

    def perform(self, arguments: dict[str, Any]) -> dict[str, Any]:
        """Run the operation and return its result."""
        if "guard" in arguments:
            arguments["guard"] = current_guard(arguments["guard"])
        return self.execute(arguments, named_by(arguments, "guard"))

    def execute(self, arguments: Mapping[str, Any], module: str) -> dict[str, Any]:
        """Run the operation in one module."""
        name, options = invocation(self.OPERATION, arguments, module)
        return dict(self._execute_module(name, options, task_vars=self.variables, wrap_async=self._task.async_val))
