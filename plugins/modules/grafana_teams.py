#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_teams
short_description: Manage Grafana teams and their folder permissions
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Creates missing teams and folders. A folder that teams list is restricted to those teams and to administrators.
  - Unlisted teams and folders are left unchanged. Manage team membership in Grafana.
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: Reports the changes without making them.
  diff_mode:
    support: none
    description: The returned steps describe the changes.
options:
  url:
    description: Base URL of Grafana.
    type: str
    required: true
  teams:
    description:
      - Teams by name, each with C(folders), a mapping of titles to V(view) or V(edit), and an C(email).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Grant the shop team access to its dashboards
  holdfast.platform.grafana_teams:
    url: https://10.77.1.61:3000
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
    ca: /etc/holdfast/ca.crt
    teams:
      shop: {folders: {Shop: edit, Holdfast: view}}
"""

RETURN = r"""
steps:
  description: A description of each change.
  type: list
  elements: str
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnavailableError, UnreachableError
from ..module_utils._grafana import teams
from ..module_utils._prometheus.access import ACCESS


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True},
            "teams": {"type": "dict", "required": True},
            **ACCESS,
        },
        supports_check_mode=True,
    )
    params = module.params
    try:
        teams.validate_teams(params["teams"])
        client = Client([params["url"]], username=params["user"], password=params["password"], ca_path=params["ca"])
        steps = teams.reconcile(client, params["teams"], check=module.check_mode)
    except ValueError as error:
        module.fail_json(msg=str(error))
    except (UnreachableError, FailedError, UnavailableError) as error:
        if not (module.check_mode and getattr(error, "absent", False)):
            module.fail_json(msg=f"Failed to reconcile the Grafana teams: {error}")
        steps = ["create all teams once Grafana is running"]
    module.exit_json(changed=bool(steps), steps=steps)


if __name__ == "__main__":
    main()
