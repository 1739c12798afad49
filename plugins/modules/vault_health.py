#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vault_health
short_description: Check a Vault cluster
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.vault
attributes:
  check_mode:
    support: full
    description: The module changes nothing.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Fails unless every member is an unsealed, healthy voter, both audit devices are enabled, and the site's newest key
    shares are the ones in use.
options:
  upgrading:
    description: Whether the members may run different versions.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.vault_health:
    members: {data-a1: "https://10.77.1.11:8200"}
    ca: /etc/holdfast/ca.crt
    admin_secrets: ["{{ lookup('holdfast.platform.secret', 'vault/admin') }}"]
"""

RETURN = r"""
active:
  description: The active member.
  type: str
  returned: success
"""

from contextlib import closing

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._host.run import Failed
from ..module_utils._vault import cluster, keys, model
from ..module_utils._vault.client import ACCESS, Access

#: Seconds for autopilot to notice that a member has returned.
GRACE_PERIOD = 15


def check(access: Access, *, upgrading: bool) -> str:
    """Return the active member. Raises Failed with all problems."""
    view = cluster.read(access)
    problems = cluster.problems(view, upgrading=upgrading)
    if not view.error:
        admin = access.server(view.active).log_in(access.logins)
        devices = admin.call("GET", "sys/audit")
        problems += [f"the audit device {name} is missing" for name in model.AUDIT_FILES if f"{name}/" not in devices]
        if not (access.key_sets and keys.is_in_use(admin, access.key_sets[0])):
            problems.append("the newest shares in vault/key_shares are not in use; update the secrets, then deploy")
    if problems:
        raise Failed("; ".join(problems))
    return view.active


def main() -> None:
    options = {"upgrading": {"type": "bool", "default": False}}
    module = AnsibleModule(argument_spec={**ACCESS, **options}, supports_check_mode=True)
    try:
        with closing(Access.of(module.params)) as access:
            active = cluster.retry(lambda: check(access, upgrading=module.params["upgrading"]), GRACE_PERIOD)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, active=active)


if __name__ == "__main__":
    main()
