#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rabbitmq_restore
short_description: Bring back what a RabbitMQ cluster is made of from a copy
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Creates the virtual hosts, users, permissions, queues, exchanges, bindings, policies and parameters of the backup
    that the cluster lacks, and fails if one of them is still missing afterwards.
  - Never changes an object that exists, so current passwords, policies and messages stay.
  - Run M(holdfast.platform.rabbitmq_state) first. An object that was declared at the time of the backup and is missing
    after that was removed from the inventory, and is not restored.
extends_documentation_fragment:
  - holdfast.platform.rabbitmq
attributes:
  check_mode:
    support: full
    description: Fetches and checks the copy, and says what is missing.
  diff_mode:
    support: none
    description: The steps say what comes back.
options:
  name:
    description: The member that does the work.
    type: str
    required: true
  settings:
    description: File with the backup settings of the service.
    type: path
    required: true
  copy:
    description: The chosen copy, as M(holdfast.platform.restic) returns it.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Bring back what the copy has
  holdfast.platform.rabbitmq_restore:
    name: "{{ inventory_hostname }}"
    settings: /etc/holdfast/backup/rabbitmq/settings.json
    copy: "{{ __rabbitmq_chosen.chosen }}"
"""

RETURN = r"""
steps:
  description: What was missing and came back, in words.
  type: list
  elements: str
  returned: always
differs:
  description: Objects that exist in another form than in the backup, and were left unchanged.
  type: list
  elements: str
  returned: always
skipped:
  description: Objects that were not restored, because they or something they need were removed from the inventory.
  type: list
  elements: str
  returned: always
figures:
  description: What the manifest says of the copy, such as C(vhosts), C(users) and C(queues).
  type: dict
  returned: always
"""

import contextlib
import json
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.alone import restoring
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Unreachable, Unsure
from ansible_collections.holdfast.platform.plugins.module_utils._copies import restic
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import client as rabbitmq
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import plan as rules
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.model import describe, live
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.restore import select
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.snapshot import DEFINITIONS


def recreate(client: rabbitmq.Client, member: str, backup: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Import the objects of a backup that are missing, and count them. Raises Failed."""
    try:
        current = rules.look(client, member)
    except Unreachable:
        if not check:
            raise
        current = {}  # a real run bootstraps the cluster first
    chosen = select(backup, current)
    if chosen.entries and not check:
        sections: dict[str, list[dict[str, Any]]] = {}
        for key, entry in chosen.entries.items():
            sections.setdefault(key[0], []).append(entry)
        with contextlib.suppress(Unsure):  # the count below shows what was done
            rules.write(client, member, sections)
        has = live(rules.look(client, member))
        if left := [describe(key) for key in chosen.entries if key not in has]:
            raise Failed(f"{len(left)} of {len(chosen.entries)} objects were not restored: {', '.join(left[:10])}")
    lists = {"steps": chosen.entries, "differs": chosen.differs, "skipped": chosen.skipped}
    return {"changed": bool(chosen.entries), **{name: list(map(describe, keys)) for name, keys in lists.items()}}


def restore(given: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Fetch the copy, and send what of it is missing. Raises Failed."""
    settings, copy = restic.load(given["settings"]), restic.Copy.of(given["copy"])
    place = settings.home / "restore" / copy.id
    manifest = restic.fetch(settings, copy, place)
    kept = json.loads((place / DEFINITIONS).read_text(encoding="utf-8"))
    return recreate(rabbitmq.client(given), given["name"], kept, check=check) | {"figures": manifest["figures"]}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **rabbitmq.ACCESS,
            "name": {"type": "str", "required": True},
            "settings": {"type": "path", "required": True},
            "copy": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    try:
        with restoring("rabbitmq"):
            module.exit_json(**restore(module.params, check=module.check_mode))
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
