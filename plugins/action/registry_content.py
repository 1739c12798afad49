# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Controller side of `registry_content`: read the declarations, and upload the files that the registry lacks."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..modules.registry_content import ARGUMENTS
from ..plugin_utils._registry import declarations
from ..plugin_utils._site.problems import InvalidError, plain


class ActionModule(ActionBase):
    """Action `holdfast.platform.registry_content`."""

    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module. If it asks for files, upload them and run it again."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        params, variables = plain(self.validate_argument_spec(ARGUMENTS)[1]), task_vars or {}
        directory = Path(variables.get("site_directory") or variables.get("inventory_dir") or ".")
        try:
            items = declarations.items(params.pop("images"), params.pop("charts"), directory, params["name"])
        except InvalidError as error:
            raise AnsibleActionFail(str(error)) from None
        if params["state"] == "validated" or (params["state"] == "present" and not items):
            return result | {"changed": False, "missing": [], "round_trips": 0}

        def run_module(files: dict[str, str]) -> dict[str, Any]:
            payload = {"items": [asdict(item) for item in items], "files": files}
            return dict(self._execute_module(module_args=params | {"payload": payload}, task_vars=task_vars))

        try:
            outcome = run_module({})
            if ask := outcome.get("ask"):
                sources = dict.fromkeys(items[number].source for number in ask)
                outcome = run_module({source: self._upload(source, number) for number, source in enumerate(sources)})
                result["round_trips"] = 2 + len(sources)
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return result | outcome

    def _upload(self, source: str, number: int) -> str:
        """Upload a file to the task's temporary directory, and return its path there."""
        if not self._connection._shell.tmpdir:
            self._make_tmp_path()
        remote = str(self._connection._shell.join_path(self._connection._shell.tmpdir, f"{number}.tar"))
        self._transfer_file(source, remote)
        return remote
