#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: assess
short_description: Check existing hosts for conflicts before the first deployment
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Inspects a host in one call and changes nothing. The host needs no Holdfast components.
  - The desired state of the host comes from the inventory and the catalog, including your own services.
  - Services that Holdfast already manages on the host are skipped. See RV(known). A managed service is recognized by
    its M(holdfast.platform.bundle), so services without a bundle are also skipped.
attributes:
  check_mode:
    support: full
    description: The module is read-only.
  diff_mode:
    support: none
    description: The module is read-only.
options:
  state:
    description:
      - V(inspected) inspects the host and returns the findings. A host that cannot be inspected is also a finding.
      - V(reported) prints the findings for all hosts of the play in one table. Use it with C(run_once).
      - V(managed) fails if the host has data from a server that the site does not manage. Use it before operations that
        would mistake that server for a member. Unreachable hosts are left for the operation to handle.
    type: str
    choices: [inspected, reported, managed]
    default: inspected
  service:
    description: With O(state=managed), the service whose data is checked. Defaults to all services of the host.
    type: str
    default: ''
  bootstrap:
    description:
      - Whether the assessment precedes a deployment. If so, a host that already has all its services is not inspected,
        and an unreachable host drops out of the run. The task fails if anything would be lost. Otherwise the table
        lists only the C(in the way) findings.
    type: bool
    default: false
  findings:
    description: The results of V(inspected), by host. Used with O(state=reported).
    type: dict
    default: {}
  confirm_data_loss:
    description: The data losses to confirm, by their names in RV(rows). Used with O(state=reported).
    type: list
    elements: str
    default: []
  adopt:
    description: The servers whose data the deployment adopts, by their names in RV(rows). Used with O(state=reported).
    type: list
    elements: str
    default: []
  services:
    description: Internal. Set by the action plugin.
    type: dict
    default: {}
  peers:
    description: Internal. Set by the action plugin.
    type: list
    elements: str
    default: []
  key:
    description: Internal. Set by the action plugin.
    type: str
    default: ''
notes:
  - The variables V(base_firewall), V(base_ssh_root) and V(base_users) are interpreted as in the C(base) role.
seealso:
  - module: holdfast.platform.host_health
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Inspect the host
  holdfast.platform.assess:
  register: assess_found

- name: Report the findings
  holdfast.platform.assess:
    state: reported
    findings: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'assess_found'))) }}"
  run_once: true
"""

RETURN = r"""
rows:
  description:
    - The findings, most severe first. C(effect) is the effect of a deployment, C(what) is the finding, and C(way) is
      the remedy. C(loss) is the name to pass in O(confirm_data_loss) to confirm the loss, or empty if nothing would be
      lost. C(adoptable) is whether O(adopt) also accepts that name.
  type: list
  elements: dict
  returned: when O(state=inspected)
known:
  description: The services that Holdfast already manages on the host.
  type: list
  elements: str
  returned: when O(state=inspected) and the host could be inspected
name:
  description: The host name, or an empty string if it would change at the next boot.
  type: str
  returned: when O(state=inspected) and the host could be inspected
packages:
  description:
    - C(names), C(before) and C(minimum) for M(holdfast.platform.packages), to install the packages of all new services
      in one transaction.
  type: dict
  returned: when O(state=inspected) and O(bootstrap=true), and the host gets a new service
seen:
  description: The facts collected from the host.
  type: dict
  returned: when O(state=inspected) and the host gets a new service
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._assess import collect
from ..module_utils._host import result_cache


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["inspected", "reported", "managed"], "default": "inspected"},
            "service": {"type": "str", "default": ""},
            "bootstrap": {"type": "bool", "default": False},
            "findings": {"type": "dict", "default": {}},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
            "adopt": {"type": "list", "elements": "str", "default": []},
            "services": {"type": "dict", "default": {}},
            "peers": {"type": "list", "elements": "str", "default": []},
            "key": {"type": "str", "default": "", "no_log": True},
        },
        supports_check_mode=True,
    )
    params = module.params
    if params["state"] != "inspected":
        module.fail_json(msg=f"state {params['state']} requires the action plugin; call this module from a task")
    managed = collect.managed_services()
    new = {name: service for name, service in params["services"].items() if name not in managed}
    result = {"changed": False, "known": managed, "name": collect.hostname()}
    if params["key"]:
        result["settled"] = result_cache.valid_entries(params["key"])
    if params["bootstrap"] and not new:
        module.exit_json(**result)
    module.exit_json(**result, seen=collect.collect_facts(new, params["peers"]))


if __name__ == "__main__":
    main()
