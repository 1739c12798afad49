# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Translate a task's deprecated options and values, then run its module. `meta/runtime.yml` routes modules here."""

from __future__ import annotations

from typing import Any

from ansible.module_utils.common.validation import check_type_list
from ansible.plugins.action import ActionBase

from ..module_utils._cluster import data_loss
from ..plugin_utils._compat.deprecated_names import DATA_LOSS_VARIABLE, DRAIN_MODULES, RESULTS
from ..plugin_utils._compat.keys import module_arguments


class ActionModule(ActionBase):
    """Wraps the module's own action, or Ansible's default one."""

    _supports_async = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the wrapped action with the translated arguments, and add the deprecated return values."""
        name = self._task.resolved_action
        module = name.rpartition(".")[2]
        task = self._task.copy()
        called = self._task.action.rpartition(".")[2]
        task.args = module_arguments(called if called in DRAIN_MODULES else module, self._task.args)
        # A task passes the variable of its own release, and the operator may have set the other one.
        other = data_loss.VARIABLE if "give_up" in self._task.args else DATA_LOSS_VARIABLE
        if "confirm_data_loss" in task.args and task_vars and other in task_vars:
            confirmed = (task.args["confirm_data_loss"], self._templar.template(task_vars[other]))
            task.args["confirm_data_loss"] = [loss for value in confirmed for loss in check_type_list(value or [])]
        loader = self._shared_loader_obj.action_loader
        action = loader.get(
            name if loader.has_plugin(name) else "ansible.legacy.normal",
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
            shared_loader_obj=self._shared_loader_obj,
        )
        result: dict[str, Any] = action.run(tmp, task_vars)
        return result | {old: result[new] for old, new in RESULTS.get(module, {}).items() if new in result}
