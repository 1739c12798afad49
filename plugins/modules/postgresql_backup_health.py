#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_backup_health
short_description: Check the backups of a PostgreSQL cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - On the leader, lists the backups in every backup store and checks the WAL that is waiting to be archived. Fails with
    all problems found. Does nothing on other members, and changes nothing.
  - Detects an unreachable store, a latest backup that is too old or damaged, WAL missing from a store, and WAL that is
    not archived within the RPO.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  every:
    description: Interval between full backups, in seconds.
    type: int
    required: true
  rpo:
    description: Recovery point objective (RPO), the seconds of commits that may be lost.
    type: int
    default: 300
  timeout:
    description: Seconds to wait for the initial backup of a new cluster.
    type: int
    default: 180
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Check the backups
  holdfast.platform.postgresql_backup_health:
    every: 21600
"""

RETURN = r"""
problems:
  description: The problems found.
  type: list
  elements: str
  returned: always
leader:
  description: Whether this member is the leader.
  type: bool
  returned: always
no_way_back:
  description: Why no store has a backup recent enough for a rollback. Empty if one exists, and on other members.
  type: str
  returned: always
"""

import json
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed, run
from ..module_utils._postgresql import backup as rules

REPORT = ["runuser", "-u", "postgres", "--", rules.SCRIPT, "report"]


def wait_for_report(timeout: int) -> dict[str, Any]:
    """Return the report, after waiting for a new cluster's initial backup. Raises Failed or ValueError."""
    deadline = time.monotonic() + timeout
    while True:
        report: dict[str, Any] = json.loads(run(REPORT, timeout=300).out)
        if not report["leader"] or not rules.awaits_initial_backup(report) or time.monotonic() > deadline:
            return report
        time.sleep(3)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "every": {"type": "int", "required": True},
            "rpo": {"type": "int", "default": 300},
            "timeout": {"type": "int", "default": 180},
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        report = wait_for_report(params["timeout"])
    except (Failed, ValueError) as error:
        module.fail_json(
            msg=f"postgresql backups: {error}", problems=[str(error)], leader=False, no_way_back=str(error)
        )
    policy = rules.Policy(params["every"], params["rpo"])
    problems = rules.find_problems(policy, report) if report["leader"] else []
    if report.get("gap") and rules.has_backup_after_gap(report):
        module.warn(f"postgresql backups: {rules.describe_gap(report)}; backups taken since then are not affected")
    result = {
        "problems": problems,
        "leader": report["leader"],
        "no_way_back": rules.rollback_blocker(policy, report) if report["leader"] else "",
    }
    if problems:
        module.fail_json(msg="postgresql backups: " + "; ".join(problems), **result)
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
