#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ssh_host_keys
short_description: Generate, verify and retire sshd host keys
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - SSH host keys are organized in generations, named after the versions of the secret C(base/ssh_host_keys). The secret
    is only a name. Keys are generated on the host, and only public keys leave it.
  - The first generation consists of the keys that sshd already had. When the secret has a next value, a new key of the
    same type is generated for each of them.
  - On the controller, the module updates the known_hosts files that the connection to this host reads, as reported by
    C(ssh -G), and the files in O(known_hosts). For each entry with one of the host's keys, it adds an entry with the
    same names and the host's other key of that type. Files without an entry for the host are left unchanged.
attributes:
  check_mode:
    support: full
    description: Changes nothing. Keys that would be generated have no files yet.
  diff_mode:
    support: none
    description: There is nothing to show.
options:
  state:
    description:
      - V(present) generates the missing keys and adds them to the known_hosts files on the controller.
      - V(tested) fails unless a temporary sshd on this host can authenticate itself with the next generation's keys.
      - V(served) fails unless the running sshd presents the current generation's keys.
      - V(trimmed) does the same. It then removes the keys that are no longer in the sshd configuration, both from the
        host and from the known_hosts files on the controller.
    type: str
    choices: [present, tested, served, trimmed]
    default: present
  known_hosts:
    description: Additional C(known_hosts) files on the controller to update for other users. The files must exist.
    type: list
    elements: path
    default: []
  generations:
    description: Internal. The names of the generations.
    type: dict
  mark:
    description: Internal. The key under which the module caches its result, so that the next run can skip it.
    type: str
    default: ''
notes:
  - Use O(state=trimmed) only after sshd has been reloaded without the old keys.
seealso:
  - module: holdfast.platform.rotation
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Generate any missing sshd host keys
  holdfast.platform.ssh_host_keys:
  register: host_keys
"""

RETURN = r"""
files:
  description: The private key files, in the order in which sshd must list them.
  type: list
  elements: str
  returned: success
  sample: [/etc/ssh/holdfast/5a1e/ssh_host_ed25519_key]
public_keys:
  description: The corresponding public keys.
  type: list
  elements: str
  returned: success
current:
  description: The public keys of the current generation.
  type: list
  elements: str
  returned: success
known_hosts:
  description: Files on the controller that were changed.
  type: list
  elements: path
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host import result_cache, ssh_host_keys
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "tested", "served", "trimmed"], "default": "present"},
            "known_hosts": {"type": "list", "elements": "path", "default": []},
            "generations": {"type": "dict"},
            "mark": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    if module.params["generations"] is None:
        module.fail_json(msg="this module can only be called through its action plugin")
    try:
        result = ssh_host_keys.ensure(
            module.params["state"], ssh_host_keys.Generations(**module.params["generations"]), check=module.check_mode
        )
    except Failed as failure:
        module.fail_json(msg=str(failure))
    if module.params["state"] == "present" and not (result["changed"] or module.check_mode):
        result_cache.save(
            module.params["mark"], result, [ssh_host_keys.SSHD, *result["files"]], ssh_host_keys.CACHE_DEPENDENCIES
        )
    module.exit_json(**result)


if __name__ == "__main__":
    main()
