#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: sftp_login
short_description: Test the client keys and host keys of SFTP servers
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - An SSH key rotation runs this module on every host that takes backups. Each login uses its own connection and
    verifies both the client key and the host key. No files are read or written on the server.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: There is nothing to show.
options:
  state:
    description:
      - V(accepted) fails unless every login succeeds.
      - V(refused) fails unless every login is rejected, either by the server or because of its host key. An
        unreachable server does not count as a rejection.
    type: str
    choices: [accepted, refused]
    required: true
  logins:
    description: The logins to test.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the login, used in messages.
        type: str
        required: true
      address:
        description: Address of the server.
        type: str
        required: true
      port:
        description: Port of the server.
        type: int
        required: true
      user:
        description: User to log in as.
        type: str
        required: true
      key:
        description: The private key.
        type: str
        required: true
      known_hosts:
        description: Lines in known_hosts format. No other host key is accepted.
        type: list
        elements: str
        required: true
notes:
  - Requires C(ssh) on the host.
seealso:
  - plugin: holdfast.platform.backup_rotation
    plugin_type: lookup
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Verify that the backup stores accept the new keys
  holdfast.platform.sftp_login:
    state: accepted
    logins: "{{ lookup('holdfast.platform.backup_rotation', 'verified').accepted }}"
"""

RETURN = r"""#"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._backup import sftp_login
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["accepted", "refused"], "required": True},
            "logins": {"type": "list", "elements": "dict", "required": True, "options": sftp_login.OPTIONS},
        },
        supports_check_mode=True,
    )
    problems = []
    try:
        for login in module.params["logins"]:
            refusal = sftp_login.log_in(login)
            if module.params["state"] == "accepted" and refusal:
                problems.append(f"{login['name']}: {refusal}")
            elif module.params["state"] == "refused" and not refusal:
                problems.append(f"{login['name']}: the old key is still accepted")
    except Failed as failure:
        module.fail_json(msg=str(failure))
    if problems:
        module.fail_json(msg="; ".join(problems))
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
