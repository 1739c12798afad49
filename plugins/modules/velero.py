#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: velero
short_description: Back up, test and restore a cluster's volumes with Velero
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Works with the schedules that are named like their storage location, as those of the role C(velero) are.
  - A drill or a restore holds a lock in the cluster.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.kubernetes
attributes:
  check_mode:
    support: partial
    description: Changes nothing in check mode.
    details: A restore reports its backup and its claims. A drill is skipped, and the other operations report a change.
  diff_mode:
    support: none
    description: There is no diff.
options:
  operation:
    description:
      - V(verify) fails if a location is unavailable, a backup failed or is overdue, or a restore is unfinished.
      - V(backup) runs each schedule now.
      - V(drill) restores the latest backup of each location into a temporary namespace.
      - V(restore) stops the pods that use the backed-up claims, and gives each claim a new volume with its files.
      - V(relocate) lets O(location) start over below O(prefix).
    type: str
    choices: [verify, backup, drill, restore, relocate]
    required: true
  backup:
    description: The backup to restore, by name or as the latest before a time. The default is the latest.
    type: str
    default: ""
  location:
    description: The storage location to relocate, or the only one to restore from.
    type: str
    default: ""
  prefix:
    description: The location's new prefix in its bucket.
    type: str
  namespaces:
    description: Restore only the claims of these namespaces.
    type: list
    elements: str
    default: []
  timeout:
    description: Seconds for one backup, or for the download of one volume.
    type: int
    default: 14400
"""

EXAMPLES = r"""
- name: Restore the shop's volumes
  holdfast.platform.velero:
    operation: restore
    namespaces: [shop]
  run_once: true
"""

RETURN = r"""
statistics:
  description: The metrics for the audit log.
  type: dict
  returned: after a backup, a drill or a restore
summary:
  description: The result as text.
  type: str
  returned: after a backup, a drill or a restore
"""

import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup.restic import BackupError
from ..module_utils._host.run import Failed
from ..module_utils._kubernetes import client as kube
from ..module_utils._kubernetes.client import Client
from ..module_utils._kubernetes.lease import Lease
from ..module_utils._velero import backups, barrier, drill, restore

LOCK = "holdfast-velero"
#: Velero checks a location once a minute.
RECOVERY_TIMEOUT = 90


def _verify(client: Client, _module: AnsibleModule) -> dict[str, Any]:
    problems = backups.problems(client, RECOVERY_TIMEOUT)
    backup, claims = barrier.unfinished(client)
    if backup:
        problems.append(f"the restore of {', '.join(claims)} is unfinished; rerun `holdfast restore velero`")
    if problems:
        raise Failed("; ".join(problems))
    return {"changed": False}


def _backup(client: Client, module: AnsibleModule) -> dict[str, Any]:
    if module.check_mode:
        return {"changed": True}
    started, taken = time.monotonic(), backups.take(client, module.params["timeout"])
    for warning in backups.uncovered(client, taken[0]):
        module.warn(warning)
    statistics = {
        "repositories": ", ".join(one.repository for one in taken),
        "copies": ", ".join(one.id for one in taken),
        "seconds": round(time.monotonic() - started, 1),
    }
    return {"changed": True, "statistics": statistics, "summary": statistics["copies"]}


def _drill(client: Client, module: AnsibleModule) -> dict[str, Any]:
    if module.check_mode:
        return {"changed": False}
    with Lease(client, LOCK).held():
        result, warnings = drill.drill(client, module.params["timeout"])
    for warning in warnings:
        module.warn(warning)
    return {"changed": False, **result}


def _restore(client: Client, module: AnsibleModule) -> dict[str, Any]:
    params, started = module.params, time.time()

    def plan() -> restore.Plan:
        planned = restore.plan(client, params["backup"], params["location"], params["namespaces"])
        for warning in planned.warnings:
            module.warn(warning)
        return planned

    if module.check_mode:
        planned, size = plan(), 0
    else:
        with Lease(client, LOCK).held():
            planned = plan()
            size = restore.run(client, planned, params["timeout"])
        for reason in restore.unready(client, planned):
            module.warn(f"not ready after the restore: {reason}")
    backup, kept = planned.backup, sorted(filter(None, planned.replaced.values()))
    statistics = {"copy": backup.id, "repository": backup.repository, "volumes": len(planned.volumes), "bytes": size}
    statistics |= {"backup_time": backup.time, "rpo_seconds": round(started - backup.time, 1)}
    statistics["seconds"] = round(time.time() - started, 1)
    summary = f"backup {backup.id}, claims: {', '.join(map(str, planned.volumes)) or 'none'}"
    summary += f". The previous data stays in the volumes {', '.join(kept)}" if kept else ""
    return {"changed": bool(planned.volumes), "statistics": statistics, "summary": summary}


def _relocate(client: Client, module: AnsibleModule) -> dict[str, Any]:
    return {
        "changed": module.check_mode or backups.relocate(client, module.params["location"], module.params["prefix"])
    }


def main() -> None:
    operations = {"verify": _verify, "backup": _backup, "drill": _drill, "restore": _restore, "relocate": _relocate}
    module = AnsibleModule(
        argument_spec={
            **kube.ARGUMENTS,
            "operation": {"type": "str", "choices": list(operations), "required": True},
            "backup": {"type": "str", "default": ""},
            "location": {"type": "str", "default": ""},
            "prefix": {"type": "str"},
            "namespaces": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 14400},
        },
        required_if=[("operation", "relocate", ["prefix"])],
        supports_check_mode=True,
    )
    try:
        result = operations[module.params["operation"]](kube.connect(module.params["kubeconfig"]), module)
    except (Failed, BackupError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
