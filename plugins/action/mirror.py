# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fill a directory with the artifacts that hosts install."""

from __future__ import annotations

import platform
import time
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ..module_utils._artifact import elf
from ..module_utils._host.run import Failed
from ..plugin_utils._artifacts import lock as artifact_lock
from ..plugin_utils._artifacts import mirror as artifacts_mirror
from ..plugin_utils._artifacts import site_versions
from ..plugin_utils._runs.columns import aligned
from ..plugin_utils._site.problems import InvalidError

COLUMNS = ("artifact", "version", "url", "sum")
ARGUMENTS = {
    "state": {"type": "str", "choices": ["filled", "listed"], "default": "filled"},
    "source": {"type": "str", "choices": ["release", "build"], "default": "release"},
    "names": {"type": "list", "elements": "str", "default": []},
    "architecture": {"type": "str", "choices": list(artifact_lock.ARCHITECTURES)},
    "directory": {"type": "path"},
    "lock": {"type": "path"},
}


class ActionModule(ActionBase):
    """Action `holdfast.platform.mirror`."""

    BYPASS_HOST_LOOP = True  # once per play
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Read the lock file, download or build the missing artifacts, and list their sources."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _, params = self.validate_argument_spec(ARGUMENTS)
        directory = artifacts_mirror.resolve_directory(params["directory"])
        started = time.monotonic()

        def log(text: str) -> None:
            self._display.display(f"[{time.monotonic() - started:6.1f} s] {text}")

        try:
            chosen = site_versions.chooser(task_vars, self._templar, all_hosts=True)
            lock = artifact_lock.load(params["lock"], chosen=chosen)
            names = [name for name in params["names"] if name]
            artifacts = lock.select(names)
            architecture = params["architecture"] or elf.KERNEL[platform.machine()]
            mirror = artifacts_mirror.Mirror(directory, architecture, params["source"], log)
            filling = params["state"] == "filled"
            if filling:
                artifacts = self._available(mirror, artifacts, named=bool(names))
            missing = mirror.missing(artifacts)
            if filling and not self._task.check_mode:
                mirror.fill(artifacts)
            rows = mirror.list_downloads(artifacts)
        except (InvalidError, Failed, OSError) as error:
            raise AnsibleActionFail(str(error)) from None
        result.update(
            changed=filling and bool(missing),
            directory=str(directory),
            made=missing if filling else [],
            downloads=rows,
            table=aligned([[name.upper() for name in COLUMNS], *([row[name] for name in COLUMNS] for row in rows)]),
        )
        return result

    def _available(
        self, mirror: artifacts_mirror.Mirror, artifacts: list[artifact_lock.Artifact], *, named: bool
    ) -> list[artifact_lock.Artifact]:
        """Return the artifacts that the source provides. Any other is an error if named, and otherwise a warning."""
        problems = mirror.unavailable(artifacts)
        if problems and named:
            raise InvalidError(problems.values())
        for name, problem in problems.items():
            self._display.warning(f"skipped {name}: {problem}")
        return [artifact for artifact in artifacts if artifact.name not in problems]
