#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: grafana_admin
short_description: Set the password of Grafana's administrator
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Logs in to the running Grafana on this host. If the password is rejected, resets it with C(grafana cli).
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.prometheus
attributes:
  check_mode:
    support: full
    description: Reports whether the password would be reset.
  diff_mode:
    support: none
    description: A password has no diff.
options:
  url:
    description: Base URL of Grafana on this host.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Set the administrator's password
  holdfast.platform.grafana_admin:
    url: https://10.77.1.61:3000
    user: admin
    password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
    ca: /etc/holdfast/ca.crt
"""

RETURN = r"""
# The module returns only the common values.
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster.rest import Client, FailedError, UnreachableError
from ..module_utils._grafana import admin
from ..module_utils._host.run import Failed
from ..module_utils._prometheus.access import ACCESS


def main() -> None:
    module = AnsibleModule(argument_spec={"url": {"type": "str", "required": True}, **ACCESS}, supports_check_mode=True)
    params = module.params
    try:
        client = Client([params["url"]], username=params["user"], password=params["password"], ca_path=params["ca"])
        changed = admin.reconcile(client, params["password"], check=module.check_mode)
        if changed and not module.check_mode and not admin.is_accepted(client):
            module.warn(
                f"The password was reset, but Grafana still rejects {params['user']}: the user was renamed, basic "
                "authentication is off, or failed logins have locked the account for five minutes"
            )
    except (UnreachableError, FailedError, Failed, ValueError) as error:
        if not (module.check_mode and isinstance(error, UnreachableError)):
            module.fail_json(msg=f"Failed to set the password of Grafana's administrator: {error}")
        changed = False  # Grafana is not running yet
    module.exit_json(changed=changed)


if __name__ == "__main__":
    main()
