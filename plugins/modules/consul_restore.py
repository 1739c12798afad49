#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: consul_restore
short_description: Restore a Consul cluster from a backup
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Performs the steps of the C(restore) operation of the C(consul) role. Each step is safe to rerun.
  - The cluster stays online. Its previous state is saved to a file on the host that runs the module.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.consul
attributes:
  check_mode:
    support: full
    description: Downloads and verifies the backup, but does not restore it.
  diff_mode:
    support: none
    description: A restore has no diff.
options:
  state:
    description:
      - V(prepared) downloads and verifies the backup.
      - V(restored) restores the backup and destroys all sessions. Current tokens, roles and policies are preserved.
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
      - Whether the backup was selected explicitly, by ID or time. If not, V(prepared) fails when the repositories
        contain backups of more than one cluster.
    type: bool
    default: true
  token:
    description: An identifier for this restore, used in the name of the file that holds the previous state.
    type: str
    required: true
  timeout:
    description: Seconds to wait for a leader.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Download and verify the backup
  holdfast.platform.consul_restore:
    state: prepared
    settings: /etc/holdfast/backup/consul/settings.json
    backup: "{{ chosen.chosen }}"
    token: 20261121T100000
    members: {data-a1: "https://10.77.1.11:8501"}
    ca: /etc/holdfast/ca.crt
    tokens: ["{{ lookup('holdfast.platform.secret', 'consul/management') }}"]
  run_once: true
"""

RETURN = r"""
statistics:
  description: Statistics from the backup's manifest, such as C(index) and C(keys).
  type: dict
  returned: with O(state=prepared)
aside:
  description: The path of the snapshot of the previous state.
  type: str
  returned: with O(state=restored)
counts:
  description:
    - The number of C(keys) and C(services) after the restore, of tokens preserved from before it (C(tokens_kept)), and
      of undeclared tokens that existed only in the backup (C(tokens_returned)).
  type: dict
  returned: with O(state=restored)
sessions:
  description: The number of sessions that were destroyed.
  type: int
  returned: with O(state=restored)
"""

import shutil
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import lineage, restic
from ..module_utils._cluster.host_lock import restore_lock
from ..module_utils._consul import bootstrap, credentials
from ..module_utils._consul import restore as rules
from ..module_utils._consul.client import ACCESS
from ..module_utils._consul.cluster import Access
from ..module_utils._consul.snapshot import ACCESS as LOGIN
from ..module_utils._consul.snapshot import SNAPSHOT
from ..module_utils._host.run import Failed, run

COUNTS = ("keys", "services", "tokens_kept", "tokens_returned")


def restore_backup(module: AnsibleModule, place: Path, aside: Path) -> dict[str, Any]:
    """Restore the downloaded backup, and return the resulting counts."""
    params = module.params
    access, current_token = Access(params["members"], params["ca"], params["tokens"]), params["tokens"][0]
    bootstrap.wait_for_leader(access, params["timeout"])
    with access.client(timeout=600) as client:
        # After an interrupted restore, the cluster may accept only the backup's tokens.
        backup_token = rules.read_backup_token(place / LOGIN)
        bootstrap.authenticate(client, [*params["tokens"], backup_token])
        if not aside.exists():
            rules.save_current_state(client, aside)
        rules.ensure_management_token(client, current_token, backup_token, params["timeout"])
        acls = credentials.save(client, place / "credentials.json")
        rules.restore(client, place / SNAPSHOT, current_token, backup_token, params["timeout"])
        rejected, revived = credentials.reapply(client, acls)
        counts = {**rules.count(client), "tokens_kept": len(acls["token"]), "tokens_returned": len(revived)}
        sessions = rules.destroy_sessions(client)
        rules.deregister_stale_nodes(client)
    counts["tokens_kept"] -= sum(1 for label in rejected if label.startswith("token "))
    if rejected:
        module.warn(f"These ACL objects could not be reapplied after the restore; recreate them: {', '.join(rejected)}")
    if revived:
        module.warn(f"These tokens were restored from the backup; delete any that were revoked: {', '.join(revived)}")
    shutil.rmtree(place)  # the directory contains tokens
    return {"counts": counts, "sessions": sessions}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "state": {"type": "str", "choices": ["prepared", "restored"], "required": True},
            "settings": {"type": "path", "required": True},
            "backup": {"type": "dict", "required": True},
            "named": {"type": "bool", "default": True},
            "token": {"type": "str", "required": True, "no_log": False},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        settings, backup = restic.load(params["settings"]), restic.StoredBackup.of(params["backup"])
        directory = settings.home / "restore" / backup.id
        previous_state = settings.home / f"before-{params['token']}.snap"
        with restore_lock("consul"):
            if params["state"] == "prepared":
                if not params["named"]:
                    lineage.refuse_ambiguity(settings, "keys")
                manifest = restic.fetch(settings, backup, directory)
                run(["/usr/local/bin/consul", "snapshot", "inspect", str(directory / SNAPSHOT)])
                module.exit_json(changed=False, statistics=manifest["figures"])
            if module.check_mode:
                module.exit_json(changed=True, aside=str(previous_state), counts=dict.fromkeys(COUNTS, 0), sessions=0)
            result = restore_backup(module, directory, previous_state)
            module.exit_json(changed=True, aside=str(previous_state), **result)
    except (Failed, restic.BackupError) as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
