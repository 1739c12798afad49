#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_restore
short_description: Restore the topics, ACLs, quotas and offsets that a Kafka cluster lacks
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
description:
  - Works on the cluster of O(guard), which is required. A backup has no records and no passwords.
  - Offsets are restored only in the topic that they were committed for, not in a new one of the same name.
attributes:
  check_mode:
    support: full
    description: Downloads the backup, and counts what is missing.
  diff_mode:
    support: none
    description: There is no diff.
options:
  settings:
    description: Path to the backup settings.
    type: path
    required: true
  backup:
    description: RV(holdfast.platform.restic#module:chosen) of the backup.
    type: dict
    required: true
  topics:
    description: The declared topics, which are left out.
    type: list
    elements: str
    default: []
  users:
    description: The declared accounts, whose ACLs and quotas are left out.
    type: list
    elements: str
    default: []
  groups:
    description: Consumer groups whose existing offsets are replaced too.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Restore what is missing
  holdfast.platform.kafka_restore:
    guard: "{{ kafka_guard }}"
    settings: /etc/holdfast/backup/kafka/settings.json
    backup: "{{ selected.chosen }}"
"""

RETURN = r"""
restored:
  description: The numbers of restored C(topics), C(acls), C(quotas) and C(groups).
  type: dict
  returned: success
"""

import tempfile
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster import guard_spec
from ..module_utils._host.run import Failed
from ..module_utils._kafka import backup, cluster, restore
from ..module_utils._kafka.client import Client


def perform(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result. Raises Failed and BackupError."""
    params, client = module.params, Client(module.params["guard"], 30)
    with tempfile.TemporaryDirectory() as work:
        restic.fetch(restic.load(params["settings"]), restic.StoredBackup.of(params["backup"]), Path(work, "backup"))
        saved = restore.load(Path(work, "backup"))
    cluster.wait(client, 60, partitions=False)
    part = restore.missing(saved, backup.export(client), params)
    for group in sorted({*params["groups"]} - part["groups"].keys()):
        raise Failed(f"kafka_restore_groups ({group}): its topics were deleted after the backup")
    for group in () if module.check_mode else restore.apply(client, part):
        if group in params["groups"]:
            raise Failed(f"kafka_restore_groups ({group}): the group has members; stop them, and rerun the restore")
        module.warn(f"the group {group} has members, so its missing offsets were not restored")
        del part["groups"][group]
    return {"changed": any(part.values()), "restored": backup.counts(part)}


def main() -> None:
    names = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={
            "guard": guard_spec.OPTION,
            "settings": {"type": "path", "required": True},
            "backup": {"type": "dict", "required": True},
            **dict.fromkeys(("topics", "users", "groups"), names),
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**perform(module))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=f"kafka: {error}")


if __name__ == "__main__":
    main()
