#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_upgrade."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_upgrade
short_description: Perform one step of a major upgrade of a Patroni cluster, or of its rollback
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Each call performs one step. The role's C(upgrade) entry point runs the steps in order.
  - All members stop, C(pg_upgrade) copies the leader's data, and Patroni clones the replicas from the new leader.
    Every member keeps its old data directory for a rollback.
  - A record on each member tracks progress, so every step can be rerun after an interruption.
requirements:
  - psycopg2 on the host
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
options:
  step:
    description:
      - V(inspect) reports a member's state, V(plan) selects the remaining steps, and V(check) runs a member's
        preflight checks.
      - V(begin) makes other operations refuse, until V(finish). V(stop) stops a member. V(convert) runs
        C(pg_upgrade). V(switch) swaps the data directories. V(start) starts the leader, and V(join) the replicas.
      - These steps hold the cluster lock, until V(release).
      - V(assert_finished) is for other operations. It fails during an upgrade or a rollback.
    type: str
    choices: [inspect, plan, check, begin, stop, convert, switch, start, join, finish, release, assert_finished]
    required: true
  version:
    description: The major version in the inventory.
    type: int
  to:
    description: The major version to upgrade to, for V(plan); 0 for a rollback.
    type: int
    default: 0
  rollback:
    description: Whether V(plan) plans the rollback of the latest upgrade.
    type: bool
    default: false
  confirm_data_loss:
    description: Names for which permanent data loss is confirmed, for V(plan).
    type: list
    elements: str
    default: []
  inspections:
    description: The latest RV(member) of all members, for V(plan), V(convert) and V(start).
    type: list
    elements: dict
    default: []
  operation:
    description: The latest RV(operation), for the steps after V(plan).
    type: dict
  packages:
    description: The packages that the new version needs, for V(check).
    type: list
    elements: str
    default: []
  parameters:
    description: The declared server parameters.
    type: dict
    default: {}
  passwords:
    description: The roles that Patroni needs, with their current passwords, for V(start).
    type: dict
    default: {}
  replication_user:
    description: The role in O(passwords) used for streaming replication.
    type: str
    default: replicator
  port:
    description: Port of the server.
    type: int
    default: 5432
  prefix:
    description: Prefix of the cluster's Patroni keys in etcd, with a trailing slash.
    type: str
  stanza:
    description: The pgBackRest stanza.
    type: str
  stores:
    description: The names of the backup stores.
    type: list
    elements: str
    default: []
  timeout:
    description: Timeout in seconds for each long-running step.
    type: int
    default: 86400
attributes:
  check_mode:
    support: full
    description: Plans the operation, and runs the preflight checks that write nothing.
  diff_mode:
    support: none
    description: An upgrade has no diff.
"""

EXAMPLES = r"""
- name: Refuse to continue during a major upgrade
  holdfast.platform.postgresql_upgrade:
    step: assert_finished
"""

RETURN = r"""
member:
  description: The member's local state.
  type: dict
  returned: for V(inspect) and the steps that make changes
operation:
  description: The operation record, with both versions and the phase; null if there is nothing to do.
  type: dict
  returned: for V(plan) and the steps that make changes
steps:
  description: The remaining steps. The role performs V(converge) with other modules.
  type: list
  elements: str
  returned: for V(plan)
leader:
  description: Name of the running leader; empty if there is none.
  type: str
  returned: for V(plan)
notes:
  description: What is left for the operator to do.
  type: list
  elements: str
  returned: for V(finish)
"""

import time
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard_spec, host_lock, unfinished
from ..module_utils._etcd.lock import create_lock
from ..module_utils._host.run import Failed
from ..module_utils._postgresql import driver, restore_steps, upgrade_preflight
from ..module_utils._postgresql import upgrade as rules
from ..module_utils._postgresql import upgrade_steps as steps


def plan(params: Mapping[str, Any]) -> dict[str, Any]:
    """Plan the upgrade or the rollback."""
    request = rules.Request(params["version"], params["to"], params["rollback"], params["confirm_data_loss"])
    members = [rules.load_member(one) for one in params["inspections"]]
    leader, now = steps.leader(params), time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    return {**asdict(rules.plan(request, members, params["guard"]["members"], leader, now)), "leader": leader}


def apply_step(params: Mapping[str, Any]) -> dict[str, Any]:
    """Run a step that makes changes."""
    operation = steps.save(rules.current(rules.Operation(**params["operation"]), steps.read_record()))
    try:
        notes = {"notes": steps.follow_up(params, operation)} if params["step"] == "finish" else {}
        steps.STEPS[params["step"]](params, operation)
    except (Failed, OSError, driver.Error) as error:
        raise Failed(f"{error}\n{operation.advice}") from error
    state = asdict(steps.inspect(params))
    return {"changed": True, "member": state, "operation": state["operation"], **notes}


def run_locked_step(params: Mapping[str, Any], *, check_mode: bool) -> dict[str, Any]:
    """Run a step that needs the cluster lock, except in check mode."""
    if params["step"] == "inspect":
        return {"member": asdict(steps.inspect(params))}
    if params["step"] == "plan":
        return plan(params)
    if params["step"] == "check":
        unfinished.refuse(steps.SERVICE)
        upgrade_preflight.check(params, rules.Operation(**params["operation"]), check_mode=check_mode)
        return {}
    return {"changed": True} if check_mode else apply_step(params)


def run_step(params: Mapping[str, Any], *, check_mode: bool) -> dict[str, Any]:
    """Run one step and return the module result."""
    if params["step"] == "assert_finished":
        unfinished.refuse(steps.SERVICE)
        return {}
    if check_mode:
        return {} if params["step"] == "release" else run_locked_step(params, check_mode=True)
    if params["step"] == "release":
        create_lock(params["guard"]).release()
        return {}
    # A killed run's step can outlive its lease, if etcd is unavailable.
    with restore_steps.cluster_lock(params), host_lock.restore_lock(steps.SERVICE):
        return run_locked_step(params, check_mode=False)


def main() -> None:
    """Run the module."""
    strings = {"type": "list", "elements": "str", "default": []}
    choices = ["inspect", "plan", "check", *steps.STEPS, "release", "assert_finished"]
    module = AnsibleModule(
        argument_spec={
            "step": {"type": "str", "choices": choices, "required": True},
            "guard": guard_spec.OPTION,
            "version": {"type": "int"},
            "to": {"type": "int", "default": 0},
            "rollback": {"type": "bool", "default": False},
            "confirm_data_loss": strings,
            "inspections": {"type": "list", "elements": "dict", "default": []},
            "operation": {"type": "dict"},
            "packages": strings,
            "parameters": {"type": "dict", "default": {}},
            "passwords": {"type": "dict", "default": {}, "no_log": True},
            "replication_user": {"type": "str", "default": "replicator"},
            "port": {"type": "int", "default": 5432},
            "prefix": {"type": "str"},
            "stanza": {"type": "str"},
            "stores": strings,
            "timeout": {"type": "int", "default": 86400},
        },
        required_if=[
            *(("step", step, ("guard", "version")) for step in ("inspect", "plan", "release")),
            *(("step", step, ("guard", "operation", "prefix", "stanza")) for step in ("check", *steps.STEPS)),
        ],
        supports_check_mode=True,
    )
    if module.params["step"] not in ("release", "assert_finished"):
        driver.require(module)
    with driver.report_errors(module):
        try:
            module.exit_json(**{"changed": False, **run_step(module.params, check_mode=module.check_mode)})
        except OSError as error:
            raise Failed(str(error)) from error


if __name__ == "__main__":
    main()
