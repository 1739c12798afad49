# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pass a playbook's result to the caller, as JSON in the file that `site_result_file` specifies."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail

from ...module_utils._host import durable


def deliver(result: Mapping[str, Any], variables: Mapping[str, Any], templar: Any) -> dict[str, Any]:
    """Write the result if a file is set. Return an action result whose `lines` remain to be printed."""
    path = templar.template(variables.get("site_result_file"))
    if not path:
        return {"changed": False, "round_trips": 0, "lines": result["lines"]}
    try:
        durable.write(Path(str(path)).expanduser(), json.dumps(result, indent=2) + "\n", 0o600)
    except OSError as error:
        raise AnsibleActionFail(f"site_result_file: cannot write {path}: {error.strerror}") from error
    return {"changed": False, "round_trips": 0, "lines": []}
