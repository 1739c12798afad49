#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_auth
short_description: Reconcile the users of an etcd cluster and enable authentication
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Applies the declared users, their passwords and their key prefixes to the cluster in one call.
  - A declared user has one role of the same name. Other roles are revoked from the user, and undeclared prefixes are
    revoked from the role.
  - Undeclared users and roles are left unchanged.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.etcd
attributes:
  check_mode:
    support: full
    description: Reports the steps that would run. If the cluster does not exist yet, reports all steps.
  diff_mode:
    support: none
    description: RV(steps) lists the changes.
options:
  password:
    description: Password of O(user), who must be an administrator. Authentication is enabled with this password.
    type: str
    required: true
  administrators:
    version_added: 0.2.0
    description:
      - Users with full access. Defaults to O(user). Must include V(root).
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the user.
        type: str
        required: true
      password:
        description:
          - The user's password. Without one, V(root) gets a random, unknown password and any other user is deleted.
        type: str
      former:
        description: An old password that V(root) may still have after its login was disabled.
        type: str
  users:
    description: Other users.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the user, and of its role.
        type: str
        required: true
      password:
        description: The user's password. Without one, the user cannot log in, and is deleted if it exists.
        type: str
      prefixes:
        description: Key prefixes that the user can read and write.
        type: list
        elements: str
        default: []
      forget:
        description: Ignored by this module. Patterns of keys that M(holdfast.platform.etcd_restore) excludes.
        type: list
        elements: str
        default: []
"""

EXAMPLES = r"""
- name: Reconcile the users
  holdfast.platform.etcd_auth:
    endpoints: [https://10.77.1.11:2379]
    ca: /etc/holdfast/pki/etcd/ca.crt
    certificate: /etc/holdfast/pki/etcd/etcd.crt
    key: /etc/holdfast/pki/etcd/etcd.key
    password: "{{ etcd_root_password }}"
    users:
      - {name: postgresql, password: "{{ password }}", prefixes: [/holdfast/postgresql/]}
  run_once: true
"""

RETURN = r"""
steps:
  description: The steps performed, in order.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import check_mode
from ..module_utils._etcd import auth as rules
from ..module_utils._etcd.client import ACCESS, Unreachable, create_client
from ..module_utils._host.run import Failed


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **ACCESS,
            "password": {"type": "str", "no_log": True, "required": True},
            "administrators": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "password": {"type": "str", "no_log": True},
                    "former": {"type": "str", "no_log": True},
                },
            },
            "users": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": {
                    "name": {"type": "str", "required": True},
                    "password": {"type": "str", "no_log": True},
                    "prefixes": {"type": "list", "elements": "str", "default": []},
                    "forget": {"type": "list", "elements": "str", "default": []},
                },
            },
        },
        supports_check_mode=True,
    )
    params = module.params
    administrators = params["administrators"] or [
        {"name": params["user"], "password": params["password"], "former": None}
    ]
    users = [rules.User(**administrator, role=rules.ROOT) for administrator in administrators]
    users += [rules.User(user["name"], user["password"], tuple(user["prefixes"])) for user in params["users"]]
    client = create_client(params, params["endpoints"])
    try:
        try:
            actual = rules.read(client, users)
        except Unreachable as error:
            if not module.check_mode:
                raise
            if check_mode.is_listening(params["endpoints"]):
                check_mode.warn_unreadable("etcd", error, module.warn)
            else:
                check_mode.warn_if_deployed("etcd", params["ca"], module.warn)
            actual = rules.Actual()
        steps = rules.plan(actual, users)
        if not module.check_mode:
            rules.apply_steps(client, steps, lambda: rules.plan(rules.read(client, users), users))
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(steps), steps=[step.description for step in steps])


if __name__ == "__main__":
    main()
