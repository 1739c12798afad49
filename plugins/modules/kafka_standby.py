#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_standby
short_description: Make a Kafka cluster part of a pair of sites, check the pair, or fail over
version_added: 1.0.0
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
  - holdfast.platform.guard
description:
  - Works on the cluster of O(guard), which is required, and connects to the other site's brokers with its certificate.
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: There is no diff.
options:
  step:
    description:
      - V(join) gives a new cluster its role, or empties a fenced one and makes it the standby.
      - V(inspect) only returns RV(standby). V(verify) fails unless one site is active and the other follows it.
      - V(plan) describes a failover to this site, and V(promote) performs it.
    type: str
    choices: [join, inspect, verify, plan, promote]
    required: true
  peer:
    description:
      - The other site's C(name), its C(servers) and the C(access) to them, as in O(guard).
      - C(primary) is whether that site is declared as the primary.
    type: dict
    required: true
  planned:
    description: Whether the other site must first hand over all of its records.
    type: bool
    default: false
  fenced:
    description: Whether the other site is known to be off.
    type: bool
    default: false
  timeout:
    description: Seconds for this site to catch up, with O(planned) and in V(verify).
    type: int
    default: 120
  confirm_data_loss:
    description: The names of the losses that the operator has confirmed.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Check the pair
  holdfast.platform.kafka_standby:
    step: verify
    guard: "{{ kafka_guard }}"
    peer: "{{ kafka_peer }}"
"""

RETURN = r"""
standby:
  description: Whether this site was the standby before the step.
  type: bool
  returned: success
lines:
  description: What the operator should know about a failover.
  type: list
  elements: str
  returned: success
"""

from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import guard_spec
from ..module_utils._host.run import Failed
from ..module_utils._host.wait import until
from ..module_utils._kafka import mirror, role
from ..module_utils._kafka.standby import Pair


def perform(params: dict[str, Any], *, check: bool) -> dict[str, Any]:
    """Return the module's result. Raises Failed."""
    pair, step, changed, lines = Pair(params["guard"], params["peer"]), params["step"], False, []
    mode = {"planned": params["planned"], "fenced": params["fenced"]}
    if step == "join":
        changed = pair.join(params["confirm_data_loss"], declared_standby=params["peer"]["primary"], check=check)
    elif step == "verify":
        if problem := pair.problem() or until(lambda: pair.lag(mirror.synced(pair.own)), params["timeout"], 2):
            raise Failed(problem)
    elif step == "promote" and not check:
        changed = bool(lines := pair.promote(params["timeout"], **mode))
    elif step != "inspect":
        lines = pair.plan(mirror.synced(pair.own), **mode)
    return {"changed": changed, "standby": pair.own.name == role.STANDBY, "lines": [f"kafka: {one}" for one in lines]}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "guard": guard_spec.OPTION,
            "step": {"type": "str", "choices": ["join", "inspect", "verify", "plan", "promote"], "required": True},
            "peer": {"type": "dict", "required": True},
            "planned": {"type": "bool", "default": False},
            "fenced": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 120},
            "confirm_data_loss": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(**perform(module.params, check=module.check_mode))
    except Failed as error:
        module.fail_json(msg=f"kafka: {error}")


if __name__ == "__main__":
    main()
