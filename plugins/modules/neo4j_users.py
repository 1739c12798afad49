#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: neo4j_users
short_description: Reconcile Neo4j's users
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on the server's host. Deletes the initial user C(neo4j), and the users that an earlier run has declared.
attributes:
  check_mode:
    support: full
    description: Only reads.
  diff_mode:
    support: full
    description: Shows the users that change, without passwords.
options:
  url:
    description: The server's HTTPS address.
    type: str
    required: true
  ca:
    description: The CA file that verifies the server.
    type: path
    required: true
  administrators:
    description: The accounts to log in with. On a new server, the initial user has one of their passwords.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The account's name.
        type: str
        required: true
      password:
        description: Its password. An account without one is deleted.
        type: str
  accounts:
    description: The other accounts, from P(holdfast.platform.accounts#lookup).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The account's name.
        type: str
        required: true
      password:
        description: Its password. An account without one is deleted.
        type: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Reconcile the users
  holdfast.platform.neo4j_users:
    url: https://10.0.0.5:7473
    ca: /etc/holdfast/ca.crt
    administrators: [{name: holdfast, password: "{{ admin_password }}"}]
    accounts: "{{ lookup('holdfast.platform.accounts', 'neo4j', neo4j_users) }}"
"""

RETURN = r"""
changes:
  description: The changes that were made, or would be.
  type: list
  elements: str
  returned: success
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._neo4j import users


def main() -> None:
    account = {"name": {"type": "str", "required": True}, "password": {"type": "str", "no_log": True}}
    accounts = {"type": "list", "elements": "dict", "required": True, "options": account}
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "ca": {"type": "path", "required": True},
            "administrators": accounts,
            "accounts": accounts,
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**users.reconcile(module.params, check=module.check_mode))
    except Failed as error:
        module.fail_json(msg=str(error))


if __name__ == "__main__":
    main()
