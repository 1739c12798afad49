#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_standby
short_description: Attach a standby site to a PostgreSQL cluster, and fail over between the two
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
description:
  - Runs on a member of either site, and reaches the other site through its Patroni REST API. It reads the pair's
    addresses from the file that the role installs.
  - V(bootstrap) makes empty members clone the other site if that is active. V(reconcile) updates the connection, and
    rejoins a former primary. V(verify) checks that the standby follows and can take over. V(inspect) reports the role.
  - V(await_fencing) waits until the member has dropped a lease that was turned off.
  - V(plan), V(promote) and V(finish) are the steps of a failover to this site.
attributes:
  check_mode:
    support: full
    description: V(bootstrap), V(await_fencing), V(promote) and V(finish) are skipped.
  diff_mode:
    support: none
    description: The module returns no diff.
options:
  step:
    description: The step to run.
    type: str
    choices: [bootstrap, reconcile, await_fencing, verify, inspect, plan, promote, finish]
    required: true
  peer_password:
    description: The password of the other site's Patroni REST API.
    type: str
    default: ''
  password:
    description: The superuser's password, for the checkpoint before a planned failover.
    type: str
    default: ''
  prefix:
    description: With V(bootstrap), the prefix of the cluster's keys in etcd.
    type: str
    default: ''
  config:
    description: With V(bootstrap), Patroni's dynamic configuration.
    type: dict
    default: {}
  confirm_data_loss:
    description: The confirmed losses. A former primary loses its unreplicated writes when it rejoins.
    type: list
    elements: str
    default: []
  planned:
    description: Whether the failover must lose no write.
    type: bool
    default: false
  fenced:
    description: Whether the operator has made sure that the other site takes no writes.
    type: bool
    default: false
  synced:
    description: The latest RV(synced) of this site's members. The default is this member's.
    type: float
    default: 0
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
"""

EXAMPLES = r"""
- name: Check the standby site
  holdfast.platform.postgresql_standby:
    step: verify
    guard: "{{ __postgresql_guard }}"
"""

RETURN = r"""
standby:
  description: Whether this site is the standby.
  type: bool
  returned: with V(bootstrap), V(reconcile), V(verify) and V(inspect)
synced:
  description: The Unix time at which this member last knew the standby to have all data, or 0.
  type: float
  returned: with V(inspect)
lines:
  description: The plan, or the state of the other site after the failover.
  type: list
  elements: str
  returned: with V(plan) and V(finish)
statistics:
  description: The mode, generation and duration of the failover.
  type: dict
  returned: with V(promote)
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard_spec
from ..module_utils._postgresql import driver, failover, sites, standby
from ..module_utils._postgresql.site_pair import Pair

STEPS = {
    "bootstrap": standby.bootstrap,
    "reconcile": standby.reconcile,
    "await_fencing": standby.await_fencing,
    "verify": standby.verify,
    "inspect": standby.inspect,
    "plan": failover.plan,
    "promote": failover.promote,
    "finish": failover.finish,
}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "step": {"type": "str", "choices": list(STEPS), "required": True},
            "peer_password": {"type": "str", "default": "", "no_log": True},
            "password": {"type": "str", "default": "", "no_log": True},
            "prefix": {"type": "str", "default": ""},
            "config": {"type": "dict", "default": {}},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "planned": {"type": "bool", "default": False},
            "fenced": {"type": "bool", "default": False},
            "synced": {"type": "float", "default": 0},
            "guard": guard_spec.OPTION,
        },
        supports_check_mode=True,
    )
    params, installed = module.params, sites.SETTINGS.exists()
    skipped = ("bootstrap", "await_fencing", "promote", "finish", *(() if installed else ("reconcile",)))
    if module.check_mode and params["step"] in skipped:
        module.exit_json(changed=False, standby=False)
    if not installed:
        module.fail_json(msg=f"postgresql: {sites.SETTINGS} does not exist: deploy this site first")
    with driver.report_errors(module):
        access, password = params["guard"]["access"], params["peer_password"]
        pair = Pair.connect(sites.Settings.load(), access, password, check=module.check_mode)
        module.exit_json(**STEPS[params["step"]](pair, params))


if __name__ == "__main__":
    main()
