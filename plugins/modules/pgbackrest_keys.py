#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: pgbackrest_keys
short_description: Rotate the passphrase of pgBackRest repositories
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Performs one phase of the rotation of the passphrase that encrypts PostgreSQL backups. The versions of the secret
    C(postgresql/backup) determine which passphrases must decrypt the repositories and which must not.
  - The leader, which takes the backups, updates the repositories in every phase except C(verified), because a backup
    that started earlier may have written the passphrase it started with. In C(verified), every member tests the
    passphrases. The module fails if a required passphrase does not decrypt a repository, or if the retired one still
    does.
  - Waits for any running backup on the member to finish.
  - The data encryption keys are stored in the files that the passphrase encrypts, and do not change.
attributes:
  check_mode:
    support: full
    description: Only reads the repositories.
  diff_mode:
    support: none
    description: A diff would contain only passphrases.
options:
  settings:
    description: Path of the backup script's settings file on the host.
    type: path
    required: true
  phase:
    description: The phase of the rotation.
    type: str
    choices: [added, verified, switched, drained, retired]
    required: true
  timeout:
    description: Seconds to wait for a running backup.
    type: int
    default: 600
  payload:
    description: Internal. Data that the action plugin passes to the module.
    type: dict
seealso:
  - module: holdfast.platform.restic_keys
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Make the repositories accept the current passphrases
  holdfast.platform.pgbackrest_keys:
    settings: /etc/holdfast/postgresql/backup.json
    phase: added
"""

RETURN = r"""
leader:
  description: Whether the member is the leader.
  type: bool
  returned: success
"""

import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._postgresql import pgbackrest_keys as keys


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "settings": {"type": "path", "required": True},
            "phase": {
                "type": "str",
                "choices": ["added", "verified", "switched", "drained", "retired"],
                "required": True,
            },
            "timeout": {"type": "int", "default": 600},
            "payload": {"type": "dict", "no_log": True},
        },
        supports_check_mode=True,
    )
    params = module.params
    if params["payload"] is None:
        module.fail_json(msg="this module can only be called through its action plugin")
    accepted, refused = params["payload"]["accepted"], params["payload"]["refused"]
    passphrases = keys.Passphrases(accepted[0], "".join(accepted[1:2]), "".join(refused))
    verified, check = params["phase"] == "verified", module.check_mode
    leader = False

    def apply_phase(repository: keys.Repository) -> tuple[bool, list[str]]:
        """Apply the phase to one repository; return whether it changed, and the remaining problems."""
        try:
            if verified:
                return False, [] if check else list(keys.check_accepted(repository, passphrases))
            # Every write is read back.
            changed = leader and keys.ensure(repository, passphrases, check=check)
            return changed, list(keys.check_retired(repository, passphrases)) if leader and not check else []
        except Failed as failure:
            return False, [str(failure)]

    results: list[tuple[bool, list[str]]] = []
    try:
        settings = json.loads(Path(params["settings"]).read_text(encoding="utf-8"))
        with keys.backup_lock(params["timeout"]):
            leader = keys.is_leader(settings["socket"], settings["port"])
            repositories = [keys.Repository(store, settings["stanza"]) for store in settings["stores"]]
            with ThreadPoolExecutor() as pool:  # each file and passphrase needs a separate process
                results = list(pool.map(apply_phase, repositories))
    except (Failed, OSError, ValueError, LookupError) as error:
        module.fail_json(msg=f"pgBackRest: {error}")
    changed = any(one for one, _ in results)
    if problems := [problem for _, errors in results for problem in errors]:
        module.fail_json(msg=f"pgBackRest: {'; '.join(problems)}", changed=changed)
    module.exit_json(changed=changed, leader=leader)


if __name__ == "__main__":
    main()
