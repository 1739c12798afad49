#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_database_restore
short_description: Restore one database to an earlier time
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
attributes:
  check_mode:
    support: partial
    description: Validates O(time).
    details: No backup is read.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Runs on a member of the site's PostgreSQL. A temporary server recovers the database from the backups, while the
    live cluster and its other databases keep running.
options:
  state:
    description:
      - V(inspected) only returns RV(leader).
      - V(archived) waits until the backups can recover the present.
      - V(verified) recovers the database, checks it, and discards it.
      - V(staged) does the same, but loads it into the live cluster as C(holdfast_staged_<database>).
      - V(swapped) disconnects the database's clients, and puts the staged database in its place. The previous one
        is kept under another name.
      - All but V(inspected) and V(verified) need the leader.
    type: str
    choices: [inspected, archived, verified, staged, swapped]
    required: true
  database:
    description: The database.
    type: str
    required: true
  port:
    description: The port of the live server.
    type: int
    required: true
  time:
    description: The time to recover, with its time zone. By default, the latest.
    type: str
    default: ""
  queries:
    description: Queries to run on the recovered database, by name.
    type: dict
    default: {}
  timeout:
    description: Seconds to wait for each step.
    type: int
    default: 14400
"""

EXAMPLES = r"""
- name: Test the backups of one database
  holdfast.platform.postgresql_database_restore:
    state: verified
    database: keycloak
    port: 5432
    queries: {realms: SELECT count(*) FROM realm}
"""

RETURN = r"""
leader:
  description: Whether this member is the leader.
  type: bool
  returned: success
time:
  description: The time that the backups can now recover.
  type: str
  returned: if O(state=archived), except in check mode
statistics:
  description: The backup, the time of the last recovered commit, the duration, and the first value of each query.
  type: dict
  returned: if O(state) is V(verified) or V(staged), except in check mode
previous:
  description: The new name of the replaced database; empty if there was none.
  type: str
  returned: if O(state=swapped), except in check mode
"""

import time
from collections.abc import Mapping
from datetime import datetime, timezone
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._host.run import Failed
from ..module_utils._postgresql import driver, one_database, pgbackrest_choice


def apply(
    database: one_database.Database, target: pgbackrest_choice.Target, params: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the results of a state. Raises Failed."""
    state, started = params["state"], time.monotonic()
    if state != "verified" and not database.leader:
        raise Failed("this member is no longer the leader; rerun the command")
    if state == "archived":
        return {"time": database.archive()}
    if state == "swapped":
        return {"previous": database.swap()}
    if database.leader:
        database.archive()
    with database.recovered(target, params["timeout"]) as (instance, recovery):
        statistics = recovery | database.inspect(instance, params["queries"], params["timeout"])
        if state == "staged":
            database.stage(instance, params["timeout"])
    return {"statistics": {**statistics, "seconds": round(time.monotonic() - started, 1)}}


def main() -> None:
    states = ["inspected", "archived", "verified", "staged", "swapped"]
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": states, "required": True},
            "database": {"type": "str", "required": True},
            "port": {"type": "int", "required": True},
            "time": {"type": "str", "default": ""},
            "queries": {"type": "dict", "default": {}},
            "timeout": {"type": "int", "default": 14400},
        },
        supports_check_mode=True,
    )
    params, result = module.params, dict[str, Any]()
    driver.require(module)
    with driver.report_errors(module):
        target = pgbackrest_choice.parse_target(time=params["time"], now=datetime.now(timezone.utc))
        database = one_database.Database(params["database"], params["port"])
        if params["state"] != "inspected" and not module.check_mode:
            with restore_lock("postgresql"):
                result = apply(database, target, params)
    module.exit_json(changed=params["state"] in ("staged", "swapped"), leader=database.leader, **result)


if __name__ == "__main__":
    main()
