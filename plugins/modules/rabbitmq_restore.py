#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_restore
short_description: Restore RabbitMQ definitions from a backup
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Creates the backed-up virtual hosts, users, permissions, queues, exchanges, bindings, policies and parameters that
    are missing from the cluster, and fails if any is still missing afterward.
  - Never changes an existing object, so current passwords, policies and messages are kept.
  - Run M(holdfast.platform.rabbitmq_state) first. An object that was declared at the time of the backup and is missing
    after that was removed from the inventory, and is not restored.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Downloads and verifies the backup, and reports the missing objects.
  diff_mode:
    support: none
    description: RV(steps) lists the restored objects.
options:
  name:
    description: The member that imports the definitions.
    type: str
    required: true
  settings:
    description: File with the backup settings of the service.
    type: path
    required: true
  backup:
    description: The selected backup, as returned by M(holdfast.platform.restic).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Restore the definitions from the backup
  holdfast.platform.rabbitmq_restore:
    name: "{{ inventory_hostname }}"
    settings: /etc/holdfast/backup/rabbitmq/settings.json
    backup: "{{ __rabbitmq_selected.chosen }}"
"""

RETURN = r"""
steps:
  description: The missing objects that were restored.
  type: list
  elements: str
  returned: always
differs:
  description: Existing objects that differ from the backup and were left unchanged.
  type: list
  elements: str
  returned: always
omitted:
  description: Objects that were not restored, because they or their dependencies were removed from the inventory.
  type: list
  elements: str
  returned: always
statistics:
  description: Statistics from the backup manifest, such as C(vhosts), C(users) and C(queues).
  type: dict
  returned: always
"""

import contextlib
import json
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._cluster.members import OutcomeUnknown, Unreachable
from ..module_utils._host.run import Failed
from ..module_utils._rabbitmq import client as rabbitmq
from ..module_utils._rabbitmq import plan as rules
from ..module_utils._rabbitmq.model import describe, parse_definitions
from ..module_utils._rabbitmq.restore import select
from ..module_utils._rabbitmq.snapshot import DEFINITIONS


def recreate(client: rabbitmq.Client, member: str, backup: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Import the objects of a backup that are missing, and count them. Raises Failed."""
    try:
        current = rules.get_definitions(client, member)
    except Unreachable:
        if not check:
            raise
        current = {}  # a real run bootstraps the cluster first
    selection = select(backup, current)
    if selection.entries and not check:
        with contextlib.suppress(OutcomeUnknown):  # the check below shows what was imported
            rules.write(client, member, selection.entries)
        existing = parse_definitions(rules.get_definitions(client, member))
        if missing := [describe(key) for key in selection.entries if key not in existing]:
            raise Failed(
                f"{len(missing)} of {len(selection.entries)} objects were not restored: {', '.join(missing[:10])}"
            )
    lists = {"steps": selection.entries, "differs": selection.differs, "omitted": selection.skipped}
    return {"changed": bool(selection.entries), **{name: list(map(describe, keys)) for name, keys in lists.items()}}


def restore(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Download the backup and import the missing objects. Raises Failed."""
    settings, backup = restic.load(given["settings"]), restic.StoredBackup.of(given["backup"])
    directory = settings.home / "restore" / backup.id
    manifest = restic.fetch(settings, backup, directory)
    definitions = json.loads((directory / DEFINITIONS).read_text(encoding="utf-8"))
    return recreate(rabbitmq.client(given), given["name"], definitions, check=check) | {
        "statistics": manifest["figures"]
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "settings": {"type": "path", "required": True},
            "backup": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    try:
        with restore_lock("rabbitmq"):
            module.exit_json(**restore(module.params, check=module.check_mode))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
