#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: restic_keys
short_description: Rotate the passphrase of a service's restic repositories
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Performs one phase of the rotation of the passphrase that encrypts a service's backups. The versions of the secret
    C(<service>/backup) determine which passphrases the repositories must accept and which they must reject.
  - C(added) adds the new passphrase, and C(retired) removes the old one. In C(verified), C(drained) and C(retired), the
    module fails unless the repositories accept the new passphrase or reject the old one, as the phase requires.
  - The repository's master key, which encrypts the data, does not change.
attributes:
  check_mode:
    support: full
    description: Only reads the repositories.
  diff_mode:
    support: none
    description: A diff would contain only passphrases.
options:
  service:
    description: The service that takes the backups.
    type: str
    required: true
  settings:
    description: Path to the service's backup settings on the host.
    type: path
    required: true
  phase:
    description: The phase of the rotation.
    type: str
    choices: [added, verified, switched, drained, retired]
    required: true
  payload:
    description: Internal. The data that the action plugin passes to the module.
    type: dict
notes:
  - Run it on one member at a time (C(throttle=1)). Concurrent runs could add the same passphrase twice.
seealso:
  - module: holdfast.platform.restic
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Add the new passphrase to the repositories
  holdfast.platform.restic_keys:
    service: etcd
    settings: /etc/holdfast/backup/etcd.json
    phase: added
  throttle: 1
"""

RETURN = r"""#"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import restic, restic_keys


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "service": {"type": "str", "required": True},
            "settings": {"type": "path", "required": True},
            "phase": {
                "type": "str",
                "choices": ["added", "verified", "switched", "drained", "retired"],
                "required": True,
            },
            "payload": {"type": "dict", "no_log": True},
        },
        supports_check_mode=True,
    )
    if module.params["payload"] is None:
        module.fail_json(msg="this module must be called through its action plugin")
    desired = restic_keys.Passphrases(**module.params["payload"])
    changed = False
    problems: list[str] = []
    try:
        settings = restic.load(module.params["settings"])
        for repository in settings.repositories:
            if module.params["phase"] in ("added", "retired"):
                changed |= restic_keys.ensure(settings, repository, desired, check=module.check_mode)
            if not module.check_mode:
                problems += restic_keys.problems(settings, repository, desired)
    except restic.BackupError as error:
        module.fail_json(msg=str(error), changed=changed)
    if problems:
        module.fail_json(msg="; ".join(problems), changed=changed)
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
