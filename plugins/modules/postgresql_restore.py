#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_restore."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_restore
short_description: Perform one step of a point-in-time recovery (PITR) of a Patroni cluster
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Each call performs one step of a restore. The role's C(restore) entry point runs the steps in order.
  - One member is restored from the pgBackRest repositories and recovers to the target while the others keep their
    data. Then the others are stopped, the cluster's keys are removed from etcd, the restored member is promoted and
    started under Patroni, and the others rejoin as replicas.
  - A record on the restored member tracks progress, so every step can be rerun after an interruption. During the
    restore, C(patroni.service) is masked on the members that must not run.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
  - holdfast.platform.postgresql_recovery
options:
  step:
    description:
      - V(inspect) reports a member's state. V(plan) runs all checks and plans the restore. Neither changes anything,
        except that V(plan) makes the leader archive its WAL.
      - V(recover) restores a member and pauses at the target. V(stop) stops another member.
      - V(promote) ends recovery and starts Patroni on the member. V(rejoin) rejoins another member as a replica.
      - V(finish) removes the record. V(abandon) rolls back a restore that has not been promoted.
      - Each step acquires the cluster lock, or reuses it if an earlier step of this run acquired it. V(release)
        releases the lock.
    type: str
    choices: [inspect, plan, recover, stop, promote, rejoin, finish, abandon, release]
    required: true
  port:
    description: Port of the server.
    type: int
    default: 5432
  target:
    description: The recovery target. Defaults to the latest state.
    type: dict
    default: {}
    suboptions:
      time:
        description: A timestamp with a time zone, such as V(2026-11-21 14:03:00+00:00).
        type: str
      xid:
        description: A transaction ID, as returned by C(pg_current_xact_id()).
        type: str
      name:
        description: A restore point created with C(pg_create_restore_point()).
        type: str
      exclusive:
        description: Stop before the transaction, or before commits at exactly the target time.
        type: bool
        default: false
      timeline:
        description: The timeline to follow; 0 for the latest.
        type: int
        default: 0
  set:
    description: Label of the backup to restore. Defaults to the latest backup before the target.
    type: str
  inspections:
    description: The results of V(inspect) from all members, for V(plan) and V(abandon).
    type: list
    elements: dict
    default: []
  operation:
    description: The operation returned by V(plan), for the later steps.
    type: dict
  system:
    description: The restored cluster's system identifier as returned by V(promote), for V(rejoin).
    type: str
  passwords:
    description: The roles that Patroni needs, with their current passwords, for V(promote).
    type: dict
    default: {}
  replication_user:
    description: The role in O(passwords) used for streaming replication. It is created if the backup lacks it.
    type: str
    default: replicator
  superuser_password:
    description: Password of C(postgres), which V(plan) uses to make the leader archive its WAL.
    type: str
  prefix:
    description: Prefix of the cluster's Patroni keys in etcd, with a trailing slash.
    type: str
    required: true
attributes:
  check_mode:
    support: full
    description: Inspects the members, plans the restore and reports what would be done.
  diff_mode:
    support: none
    description: A restore has no diff.
"""

EXAMPLES = r"""
- name: Inspect this member's data
  holdfast.platform.postgresql_restore:
    step: inspect
    stanza: lab
    bin_dir: /usr/lib/postgresql/17/bin
    data_dir: /var/lib/postgresql/17/holdfast
    prefix: /holdfast/postgresql/lab/
    guard: "{{ __postgresql_guard }}"
  register: __postgresql_look
"""

RETURN = r"""
look:
  description: The member's local state.
  type: dict
  returned: for V(inspect)
operation:
  description: The operation record, with the phase, the backup, the durations and the recovery point reached.
  type: dict
  returned: for V(plan), V(recover) and V(promote)
leader:
  description: Name of the leader before the restore; null if there is none.
  type: str
  returned: for V(plan)
system:
  description: The cluster's system identifier.
  type: str
  returned: for V(promote)
"""

from collections.abc import Mapping
from contextlib import nullcontext
from dataclasses import asdict
from datetime import datetime, timezone
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard_spec
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._etcd.lock import create_lock
from ..module_utils._postgresql import driver
from ..module_utils._postgresql import pgbackrest_choice as choice
from ..module_utils._postgresql import recovery as server
from ..module_utils._postgresql import restore as rules
from ..module_utils._postgresql import restore_steps as steps


def plan(module: AnsibleModule) -> dict[str, Any]:
    """Run all checks and plan the restore."""
    params = module.params
    target = choice.parse_target(**params["target"], now=datetime.now(timezone.utc))
    states = [rules.load_member_state(one) for one in params["inspections"]]
    leader = steps.running_leader(steps.cluster_members(params))

    def build_plan(catalog: choice.Catalog) -> rules.Operation:
        name = leader["name"] if leader else None
        return rules.plan(states, list(params["guard"]["members"]), name, target, catalog, label=params["set"])

    if rules.pending(states):
        operation = build_plan(choice.Catalog())
    else:
        catalog = server.read_catalog(steps.recovery_instance(params), target)
        for one in catalog.repositories:
            if one.problem not in ("", "missing stanza path"):  # a new repository has no data to miss
                module.warn(f"data that exists only in repository {one.key} will not be restored: {one.problem}")
        operation = build_plan(catalog)
        choice.require_version(catalog, operation.backup, server.major_version(steps.recovery_instance(params)))
        if leader and not module.check_mode:
            problem = steps.archive_now(params, leader)
            if problem:
                module.warn(f"{problem}; recovery stops at the end of the archived WAL")
            operation = build_plan(server.read_catalog(steps.recovery_instance(params), target))
    return {"changed": False, "operation": asdict(operation), "leader": leader["name"] if leader else None}


def run_step(module: AnsibleModule) -> dict[str, Any]:
    """Run one step and return the module result."""
    params = module.params
    step = params["step"]
    if step == "release":
        if not module.check_mode:
            create_lock(params["guard"]).release()
        return {"changed": False}
    with nullcontext() if module.check_mode else steps.cluster_lock(params):
        if step == "inspect":
            return {"changed": False, "look": asdict(steps.inspect_member(params))}
        if step == "plan":
            return plan(module)
        if module.check_mode:
            return {"changed": True, "operation": params["operation"]}
        with restore_lock("postgresql"):
            return apply_step(step, params)


def apply_step(step: str, params: Mapping[str, Any]) -> dict[str, Any]:
    """Run a step that makes changes and return the module result."""
    if step == "recover":
        return {"changed": True, "operation": asdict(steps.recover(params))}
    if step == "promote":
        operation, system = steps.promote(params)
        return {"changed": True, "operation": asdict(operation), "system": system}
    if step in ("finish", "abandon"):
        return {"changed": (steps.finish if step == "finish" else steps.abandon)(params)}
    (steps.stop_member if step == "stop" else steps.rejoin)(params)
    return {"changed": True}


def main() -> None:
    """Run the module."""
    string = {"type": "str"}
    choices = ["inspect", "plan", "recover", "stop", "promote", "rejoin", "finish", "abandon", "release"]
    module = AnsibleModule(
        argument_spec={
            **server.OPTIONS,
            "step": {"type": "str", "choices": choices, "required": True},
            "guard": guard_spec.OPTION,
            "prefix": {"type": "str", "required": True},
            "port": {"type": "int", "default": 5432},
            "target": {
                "type": "dict",
                "default": {},
                "options": {
                    "time": string,
                    "xid": string,
                    "name": string,
                    "exclusive": {"type": "bool", "default": False},
                    "timeline": {"type": "int", "default": 0},
                },
            },
            "set": string,
            "inspections": {"type": "list", "elements": "dict", "default": []},
            "operation": {"type": "dict"},
            "system": string,
            "passwords": {"type": "dict", "default": {}, "no_log": True},
            "replication_user": {"type": "str", "default": "replicator"},
            "superuser_password": {"type": "str", "no_log": True},
        },
        supports_check_mode=True,
    )
    if module.params["step"] not in ("inspect", "stop", "release"):
        driver.require(module)
    with driver.report_errors(module):
        module.exit_json(**run_step(module))


if __name__ == "__main__":
    main()
