#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: collector_health
short_description: Check that a host's log collector is running and can see its log files
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Fails if the collector is not running, or if its sandbox hides a declared log file or directory.
  - Warns if a declared directory does not exist.
  - Writes O(marker) to the journal, so that M(holdfast.platform.logs) can check that it is delivered.
attributes:
  check_mode:
    support: full
    description: Writes the marker in check mode too, and changes nothing else.
  diff_mode:
    support: none
    description: The module changes nothing.
options:
  unit:
    description: The collector's systemd unit.
    type: str
    required: true
  files:
    description: Patterns of the log files that the collector should read.
    type: list
    elements: str
    default: []
  marker:
    description: The line to write to the journal.
    type: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Check the collector
  holdfast.platform.collector_health:
    unit: holdfast-collector.service
    files: [/var/log/shop/*.log]
    marker: delivery check 1766712000
"""

RETURN = r"""
problems:
  description: The problems that were detected.
  type: list
  elements: str
  returned: always
"""

import syslog
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.processes import main_pid
from ..module_utils._host.run import Failed
from ..module_utils._logs import sandbox


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "unit": {"type": "str", "required": True},
            "files": {"type": "list", "elements": "str", "default": []},
            "marker": {"type": "str", "required": True},
        },
        supports_check_mode=True,
    )
    unit, patterns = module.params["unit"], module.params["files"]
    for pattern in patterns:
        if not Path(sandbox.directory(pattern)).is_dir():
            module.warn(f"{pattern}: no logs are collected yet, because {sandbox.directory(pattern)} does not exist")
    try:
        pid = main_pid(unit)
        problems = sandbox.hidden(patterns, str(pid)) if pid else [f"{unit} is not running"]
    except Failed as error:
        problems = [str(error)]
    if problems:
        module.fail_json(msg="; ".join(problems), problems=problems)
    syslog.openlog("holdfast-verify")
    syslog.syslog(syslog.LOG_INFO, module.params["marker"])
    module.exit_json(changed=False, problems=[])


if __name__ == "__main__":
    main()
