# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Record failed tasks for the summary of `make test`, because Molecule's output ends with the destroy step."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: failures
type: aggregate
short_description: Record failed tasks for the test summary
description: Appends each failed task to failed.txt in the directory HOLDFAST_REPORTS, if that variable is set.
"""


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "failures"

    def _keep(self, result: Any, ignore_errors: bool = False) -> None:
        reports = os.environ.get("HOLDFAST_REPORTS")
        if ignore_errors or not reports:
            return
        task_result = result._result
        lines = [
            str(task_result.get("msg", "")),
            *task_result.get("stdout_lines", [])[-4:],
            *task_result.get("stderr_lines", [])[-3:],
        ]
        scenario = os.environ.get("MOLECULE_SCENARIO_NAME", "")
        text = "\n  ".join([f"{scenario}: {result._task.get_name()} on {result._host.get_name()}", *lines])
        with Path(reports, "failed.txt").open("a", encoding="utf-8") as file:
            file.write(re.sub(r"\n\s*\n", "\n  ", text) + "\n\n")  # one paragraph for each failure

    v2_runner_on_failed = v2_runner_on_unreachable = _keep
