#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_drill."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_drill
short_description: Restore the latest PostgreSQL backup on an empty host and verify it
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - With O(state=restored), restores the latest backup into a separate directory, recovers to the end of the archived
    WAL and promotes the server. It listens on a socket that only root and postgres can access. It never archives or
    replicates, and is independent of Patroni and etcd.
  - With O(state=verified), verifies the restored server. This checks every index and table with C(pg_amcheck), runs
    the queries, tests the logins and performs a write.
  - With O(state=absent) the server and its data are removed.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.postgresql_recovery
options:
  state:
    description: The drill step to perform.
    type: str
    choices: [restored, verified, absent]
    required: true
  queries:
    description: Queries to run, each with its expected first value.
    type: list
    elements: dict
    default: []
    suboptions:
      database:
        description: Database to query.
        type: str
        required: true
      query:
        description: A single read-only statement.
        type: str
        required: true
      expect:
        description: Expected first value of the first row, as a string.
        type: str
        required: true
  logins:
    description: Roles that must be able to log in, with their passwords.
    type: dict
    default: {}
attributes:
  check_mode:
    support: full
    description: Reports what would be done without doing it.
  diff_mode:
    support: none
    description: A drill has no diff.
"""

EXAMPLES = r"""
- name: Restore the latest backup on this host
  holdfast.platform.postgresql_drill:
    state: restored
    stanza: lab
    bin_dir: /usr/lib/postgresql/17/bin
    data_dir: /var/lib/postgresql/17/drill
"""

RETURN = r"""
begin:
  description: Start time as a Unix timestamp.
  type: float
  returned: success
statistics:
  description:
    - For V(restored), the backup with its repository and size, the recovery point, the age in seconds of the latest
      recovered commit (C(rpo)), and the restore and recovery durations in seconds.
    - For V(verified), the number of databases, tables, indexes and rows checked, and the duration in seconds.
  type: dict
  returned: success
"""

import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._postgresql import drill, driver
from ..module_utils._postgresql import recovery as server


def main() -> None:
    """Run the module."""
    required_string: dict[str, Any] = {"type": "str", "required": True}
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["restored", "verified", "absent"], "required": True},
            **server.OPTIONS,
            "queries": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {"database": required_string, "query": required_string, "expect": required_string},
            },
            "logins": {"type": "dict", "default": {}, "no_log": True},
        },
        supports_check_mode=True,
    )
    params, start = module.params, time.time()
    if module.check_mode:
        module.exit_json(changed=params["state"] != "verified", statistics={}, begin=start)
    driver.require(module)
    with driver.report_errors(module), restore_lock("postgresql"):
        drill.refuse_member(params)
        if params["state"] == "absent":
            module.exit_json(changed=drill.remove(params), statistics={}, begin=start)
        if params["state"] == "restored":
            module.exit_json(changed=True, statistics=drill.restore(params), begin=start)
        metrics, problems = drill.verify(params)
    if problems:
        module.fail_json(
            msg="postgresql: the restored backup failed verification: " + "; ".join(problems), statistics=metrics
        )
    module.exit_json(changed=False, statistics=metrics, begin=start)


if __name__ == "__main__":
    main()
