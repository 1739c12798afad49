#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_backup
short_description: Take a full backup of a PostgreSQL cluster in every backup store
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Starts the backup unit installed by the postgresql role and waits for it to finish. Does nothing on a member that
    is not the leader.
  - Fails if the backup fails in every store. If it fails in only some stores, each of them is named in a warning.
attributes:
  check_mode:
    support: full
    description: Reports a change without checking which member is the leader.
  diff_mode:
    support: none
    description: A backup has no diff.
options:
  due:
    description: Back up only to stores whose latest backup is too old or that have none.
    type: bool
    default: false
  confirm_data_loss:
    description:
      - Names for which permanent data loss is confirmed. This module uses C(postgresql/) followed by the identifier of
        another cluster that has backups in a store. Those backups are kept, and this cluster's are stored next to them.
    type: list
    elements: str
    default: []
  timeout:
    description: Timeout in seconds for the backups.
    type: int
    default: 86400
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Take a full backup
  holdfast.platform.postgresql_backup:
"""

RETURN = r"""
leader:
  description: Whether this member is the leader.
  type: bool
  returned: not in check mode
statistics:
  description: Latest label, duration in seconds, database and backup size in bytes, and successful and failed stores.
  type: dict
  returned: on the leader, when a backup was taken
  sample:
    label: 20261121-120000F
    seconds: 12.5
    bytes: 31000000
    stored_bytes: 4100000
    repositories: backup-a1, backup-b1
    failed: ''
"""

import json
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.journal import last_log_lines
from ..module_utils._host.run import Failed, run
from ..module_utils._postgresql import backup as rules

UNIT = "holdfast-postgresql-backup@{}.service"
RUN = Path("/var/lib/holdfast/postgresql-backup/run.json")


def back_up(timeout: int, *, due: bool) -> dict[str, Any]:
    """Run the backup unit to completion and return its run record; empty if no backup was due.

    Raises ValueError, or Failed with the unit's last log lines.
    """
    RUN.unlink(missing_ok=True)
    unit = UNIT.format("due" if due else "now")
    started = run(["systemctl", "start", unit], timeout=timeout, check=False)
    if due and not started.status and not RUN.exists():
        return {}
    if not RUN.exists():
        raise Failed(f"{unit} did not complete: {started.err.strip()}\n{last_log_lines(unit)}")
    record: dict[str, Any] = json.loads(RUN.read_text(encoding="utf-8"))
    return record


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "due": {"type": "bool", "default": False},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 86400},
        },
        supports_check_mode=True,
    )
    if module.check_mode:
        module.exit_json(changed=True)
    try:
        for name in module.params["confirm_data_loss"]:
            kind, _, system = name.partition("/")
            if kind == "postgresql":
                run(["runuser", "-u", "postgres", "--", rules.SCRIPT, "give-up", system])
        record = back_up(module.params["timeout"], due=module.params["due"])
    except (Failed, OSError, ValueError) as error:
        module.fail_json(msg=f"postgresql backup: {error}")
    if not record or not record["leader"]:
        module.exit_json(changed=False, leader=not record)
    errors = [f"{name}: {entry['error']}" for name, entry in record["stores"].items() if "error" in entry]
    metrics = rules.summarize_run(record)
    succeeded = len(errors) < len(record["stores"])
    if not succeeded and not record.get("not_due"):
        module.fail_json(msg="postgresql backup: the backup failed in every store: " + "; ".join(errors), leader=True)
    for reason in errors:
        module.warn(f"postgresql backup: this store has no new backup: {reason}")
    module.exit_json(changed=succeeded, leader=True, statistics=metrics)


if __name__ == "__main__":
    main()
