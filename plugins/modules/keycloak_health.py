#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: keycloak_health
short_description: Check a Keycloak cluster
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.keycloak
attributes:
  check_mode:
    support: full
    description: The module changes nothing.
  diff_mode:
    support: none
    description: The module does not return a diff.
description:
  - Fails unless all members are ready, form one cluster and issue tokens, and no temporary administrator exists.
options:
  management:
    description: The base URL of each member's management interface, by name.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Check the cluster
  holdfast.platform.keycloak_health:
    members: {app-a1: "https://10.77.1.101:8443"}
    management: {app-a1: "https://10.77.1.101:9000"}
    ca: /etc/holdfast/ca.crt
    secrets: ["{{ lookup('holdfast.platform.secret', 'keycloak/service') }}"]
"""

RETURN = r"""
members:
  description: The members that were checked.
  type: list
  elements: str
  returned: success
"""

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import rest
from ..module_utils._host.wait import until
from ..module_utils._keycloak import cluster
from ..module_utils._keycloak.client import ACCESS, MASTER, Admin

#: Seconds for a member that has just started to join.
GRACE_PERIOD = 15


def check(params: Mapping[str, Any]) -> list[str]:
    """Return the problems."""
    members = {name: cluster.query(url, params["ca"]) for name, url in params["management"].items()}
    problems = [f"{name} is not ready: {member.problem}" for name, member in members.items() if member.problem]
    for name in (name for name, member in members.items() if not member.problem):
        try:
            with closing(Admin([params["members"][name]], params["ca"], params["secrets"], GRACE_PERIOD)) as admin:
                admin.log_in(temporary=False)
                clients = admin.call("GET", f"/{MASTER}/clients")
        except (rest.FailedError, rest.UnreachableError, rest.UnavailableError) as error:
            problems.append(f"{name}: {error}")
        else:
            temporary = [one["clientId"] for one in clients if "is_temporary_admin" in one["attributes"]]
            problems += [f"the temporary administrator {client} still exists" for client in temporary]
    return list(dict.fromkeys([*problems, *cluster.split(members)]))


def main() -> None:
    options = {"management": {"type": "dict", "required": True}}
    module = AnsibleModule(argument_spec={**ACCESS, **options}, supports_check_mode=True)
    if problems := until(lambda: check(module.params), GRACE_PERIOD, pause=2):
        module.fail_json(msg="; ".join(problems))
    module.exit_json(changed=False, members=list(module.params["members"]))


if __name__ == "__main__":
    main()
