#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: site_restore
short_description: Plan the restore of a whole site, and track its progress
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - The steps of the playbook C(restore_site). Every host keeps the plan and the progress in a journal, so any
    controller can resume the restore.
  - On a host, V(inspect) reports the journal and the services that have data, V(save) writes the journal, V(mark)
    records that O(service) is restored, and V(finish) removes the journal.
  - On the controller, V(check) refuses hosts with data and missing secrets, V(plan) selects the backups, and
    V(summarize) measures the RTO and the RPO.
  - Every step fails unless all hosts of the site are still part of the run.
attributes:
  check_mode:
    support: partial
    details: Check mode installs nothing, so V(plan) cannot read the backups.
    description: Writes no journal.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  operation:
    description: The step to run.
    type: str
    choices: [inspect, check, plan, save, mark, summarize, finish]
    required: true
  survey:
    description: The result of each host from the previous step, by name.
    type: dict
    default: {}
  journal:
    description: The RV(journal) of the previous step.
    type: dict
    default: {}
  service:
    description: With V(mark), the service that is restored.
    type: str
    default: ''
  backup_time:
    description: With V(mark), the Unix time of the restored backup. It counts only if the plan could not name one.
    type: float
  services:
    description: Internal. The data paths and the main unit of each service, from the action plugin.
    type: dict
    default: {}
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Record that etcd is restored
  holdfast.platform.site_restore:
    operation: mark
    service: etcd
"""

RETURN = r"""
journal:
  description: The start time, the requested time, and each service's state and selected backup.
  type: dict
  returned: with V(check), V(plan) and V(mark)
lines:
  description: The plan or the summary as text. Empty when it was written to a file.
  type: list
  elements: str
  returned: with V(plan) and V(summarize)
"""

import glob
import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host import durable
from ..module_utils._host.run import Failed, run

JOURNAL = Path("/var/lib/holdfast/site-restore.json")
ARGUMENTS: dict[str, Any] = {
    "operation": {
        "type": "str",
        "choices": ["inspect", "check", "plan", "save", "mark", "summarize", "finish"],
        "required": True,
    },
    "survey": {"type": "dict", "default": {}},
    "journal": {"type": "dict", "default": {}},
    "service": {"type": "str", "default": ""},
    "backup_time": {"type": "float"},
    "services": {"type": "dict", "default": {}},
}


def occupied(service: Mapping[str, Any]) -> str:
    """Return the sign that a service has been started on this host, or an empty string."""
    if paths := [path for pattern in service["data"] for path in glob.glob(pattern)]:  # noqa: PTH207 - absolute
        return f"{paths[0]} exists"
    active = service["unit"] and not run(["systemctl", "is-active", "--quiet", service["unit"]], check=False).status
    return f"{service['unit']} is running" if active else ""


def perform(params: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Run a step on this host. Raises Failed, OSError or ValueError."""
    before = json.loads(JOURNAL.read_text(encoding="utf-8")) if JOURNAL.exists() else {}
    if params["operation"] == "inspect":
        signs = {name: occupied(service) for name, service in params["services"].items()}
        return {"changed": False, "host": {"journal": before, "occupied": {name: s for name, s in signs.items() if s}}}
    journal = params["journal"]
    if params["operation"] == "mark":
        journal, entry = before, before["services"][params["service"]]
        if entry["state"] == "pending":
            point = entry["point"] or params["backup_time"]
            marked = {**entry, "state": "restored", "point": point, "finished": time.time()}
            journal = {**before, "services": {**before["services"], params["service"]: marked}}
    if journal != before and not check:
        if journal:
            JOURNAL.parent.mkdir(parents=True, exist_ok=True)
            durable.write(JOURNAL, json.dumps(journal, indent=1) + "\n")
        else:
            JOURNAL.unlink()
    return {"changed": journal != before, "journal": journal}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    try:
        module.exit_json(**perform(module.params, check=module.check_mode))
    except (Failed, OSError, ValueError) as error:
        module.fail_json(msg=f"{JOURNAL}: {error}")


if __name__ == "__main__":
    main()
