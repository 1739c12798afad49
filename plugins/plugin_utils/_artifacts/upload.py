# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class for actions that upload mirror files: query the host, upload the missing files, and rerun the module."""

from __future__ import annotations

import re
from abc import abstractmethod
from collections.abc import Mapping
from pathlib import Path
from typing import Any, ClassVar

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from .._site.problems import InvalidError
from . import lock as artifact_lock
from . import mirror as artifacts_mirror
from . import site_versions

ARGUMENTS: Mapping[str, Any] = {
    "names": {"type": "list", "elements": "str", "required": True},
    "url": {"type": "str"},
    "directory": {"type": "path"},
    "lock": {"type": "path"},
}


class MirrorAction(ActionBase):  # type: ignore[misc]
    """An action whose module takes `payload: {..., files: {checksum: path}}` and lists missing checksums in `ask`."""

    _supports_check_mode = True
    _supports_diff = True
    arguments: ClassVar[Mapping[str, Any]] = ARGUMENTS

    @abstractmethod
    def build_payload(
        self, params: Mapping[str, Any], lock: artifact_lock.Lock, mirror: Path, url: str
    ) -> tuple[dict[str, Any], dict[str, Any], dict[str, Path]]:
        """Return the module's arguments, its payload without `files`, and the mirror's files by checksum.

        :raises InvalidError: an artifact or image name is unknown.
        :raises AnsibleActionFail: an argument is invalid.
        """

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module with the mirror's contents. If the host is missing files, upload them and run it again."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, params = self.validate_argument_spec(dict(self.arguments))
        url = params["url"] or ""
        if url and not re.match(r"https?://", url):
            raise AnsibleActionFail(f"url ({url}): must start with http:// or https://")
        mirror = artifacts_mirror.resolve_directory(params["directory"])
        try:
            lock = artifact_lock.load(params["lock"], chosen=site_versions.chooser(task_vars, self._templar))
            arguments, payload, files = self.build_payload(params, lock, mirror, url)
        except InvalidError as error:
            raise AnsibleActionFail(str(error)) from None

        def run_module(remote_files: dict[str, str]) -> dict[str, Any]:
            module_args = {**arguments, "payload": {**payload, "files": remote_files}}
            return dict(self._execute_module(module_args=module_args, task_vars=task_vars))

        try:
            module_result = run_module({})
            if module_result.get("ask") and not self._task.check_mode and not module_result.get("failed"):
                uploaded = {digest: self._upload(files[digest], digest) for digest in module_result["ask"]}
                module_result = run_module(uploaded)
                result["round_trips"] = 2 + len(uploaded)
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        module_result.pop("ask", None)
        return {**result, **module_result}

    def _upload(self, file: Path, digest: str) -> str:
        """Upload a file to a location that the module can read, and return its remote path."""
        if not self._connection._shell.tmpdir:
            self._make_tmp_path()
        remote = str(self._connection._shell.join_path(self._connection._shell.tmpdir, f"{digest}.tar"))
        self._transfer_file(str(file), remote)
        return remote
