#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_restore
short_description: Restore a Vault cluster from a backup
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: full
    description: Downloads and verifies the backup, but does not restore it.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Performs the steps of the C(restore) operation of the C(vault) role. Each step is safe to rerun.
options:
  state:
    description:
      - V(prepared) downloads and verifies the backup.
      - V(restored) saves the current state to a file on this host, restores the backup, and unseals the members.
    type: str
    choices: [prepared, restored]
    required: true
  settings:
    description: The service's backup settings file.
    type: path
    required: true
  backup:
    description: The backup to restore, as selected by M(holdfast.platform.restic).
    type: dict
    required: true
  named:
    description:
      - Whether the backup was selected by ID or time. If not, V(prepared) fails when the repositories contain backups
        of more than one cluster.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Download and verify the backup
  holdfast.platform.vault_restore:
    state: prepared
    settings: /etc/holdfast/backup/vault/settings.json
    backup: "{{ selected.chosen }}"
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
"""

RETURN = r"""
statistics:
  description: Statistics from the backup's manifest, such as C(index) and C(bytes).
  type: dict
  returned: with O(state=prepared)
previous:
  description: The path of the snapshot of the previous state.
  type: str
  returned: with O(state=restored)
"""

import shutil
import time
from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import lineage, restic
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._host.run import Failed
from ..module_utils._reconcile.ledger import fingerprint
from ..module_utils._vault import cluster, restore, snapshot
from ..module_utils._vault.client import ACCESS, Access


def perform(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result. Raises Failed, BackupError, OSError and ValueError."""
    params = module.params
    settings, backup = restic.load(params["settings"]), restic.StoredBackup.of(params["backup"])
    directory = settings.home / "restore" / backup.id
    if params["state"] == "prepared":
        if not params["named"]:
            lineage.refuse_ambiguity(settings, "bytes")
        statistics = restic.fetch(settings, backup, directory)["figures"]
        snapshot.inspect(directory / snapshot.SNAPSHOT)
        if statistics["key_shares"] not in map(fingerprint, params["unseal_keys"]):
            raise Failed(
                f"Nothing was restored: the secret vault/key_shares lacks the key shares of backup {backup}. "
                "Get the site's latest secrets"
            )
        return {"changed": False, "statistics": statistics}
    previous = settings.home / time.strftime("before-%Y%m%dT%H%M%S.snap", time.gmtime())
    if not module.check_mode:
        with closing(Access.of(params)) as access:
            admin = cluster.connect(access, params["timeout"])
            restore.save(admin, previous)
            restore.load(access, admin, directory / snapshot.SNAPSHOT, params["timeout"])
        shutil.rmtree(directory)
    return {"changed": True, "previous": str(previous)}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "state": {"type": "str", "choices": ["prepared", "restored"], "required": True},
            "settings": {"type": "path", "required": True},
            "backup": {"type": "dict", "required": True},
            "named": {"type": "bool", "default": True},
        },
        supports_check_mode=True,
    )
    try:
        with restore_lock("vault"):
            result = perform(module)
    except (Failed, restic.BackupError, OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(**result)


if __name__ == "__main__":
    main()
