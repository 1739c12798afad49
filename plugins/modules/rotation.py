#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: rotation
short_description: Maintain the journal of secret rotations
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - C(playbooks/rotate.yml) calls this before and after each phase. A rotation's journal is part of the secret's
    entry in the site's secrets backend, so the intent, new value and phase are persisted in a single write.
  - The phases are C(prepared), C(added), C(verified), C(switched), C(drained) and C(retired). An interrupted rotation
    resumes where it stopped when it is started again.
  - A second controller is refused by the backend if both share one, and by the hosts otherwise.
  - All states except V(fenced) run on the controller without a connection. Use them with C(run_once).
attributes:
  check_mode:
    support: full
    description: Reports what would be done and fails if that is not possible. Writes nothing.
  diff_mode:
    support: none
    description: Values are never shown.
options:
  state:
    description:
      - V(started) generates new values for O(secrets), or for all secrets that are due, and resumes unfinished
        rotations.
      - V(entered) runs before a phase is applied to the hosts, and V(finished) after all of them have completed it.
        V(finished) fails if a host of the play has failed or is unreachable.
      - V(closed) deletes the old values of retired secrets.
      - V(aborted) reverses rotations. The remaining phases then roll back the new value.
      - V(fenced) records on a host which controller rotates the secrets of O(owner). It fails if another one does.
      - V(listed) returns the metadata of every secret.
    type: str
    choices: [started, entered, finished, closed, aborted, fenced, listed]
    required: true
  secrets:
    description: Secrets, each as C(owner/name). For V(started) and V(aborted).
    type: list
    elements: str
    default: []
  lost:
    description:
      - For V(started). An inventory host that may be compromised. Also selects every secret that the
        host had access to, and the CA, because the host's certificate stays valid until then.
    type: str
    default: ""
  all:
    description:
      - For V(started), select every secret that can be rotated, and the CA. A warning lists the other secrets.
      - For V(aborted), select every rotation in progress.
    type: bool
    default: false
  due:
    description:
      - Also select all secrets whose lifetime has passed or whose rotation is in progress.
      - For V(entered), whether to also renew certificates that are due.
    type: bool
    default: false
  phase:
    description: The phase, for V(entered) and V(finished).
    type: str
    choices: [prepared, added, verified, switched, drained, retired]
  owner:
    description: The owner of the secrets, for V(fenced).
    type: str
  take_over:
    description: Confirms that the controller running the rotation, if any, is dead, and breaks its lock.
    type: bool
    default: false
  controller:
    description: Set by the action plugin.
    type: str
  token:
    description: Set by the action plugin.
    type: int
  lease:
    description: Set by the action plugin.
    type: int
  gone:
    description: Set by the action plugin.
    type: list
    elements: str
    default: []
seealso:
  - plugin: holdfast.platform.credentials
    plugin_type: lookup
  - plugin: holdfast.platform.accounts
    plugin_type: lookup
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Start or resume the rotation
  holdfast.platform.rotation:
    state: started
    secrets: [postgresql/orders]
  run_once: true

- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: postgresql
"""

RETURN = r"""
table:
  description: The metadata of every secret, as human-readable table rows.
  type: list
  elements: str
  returned: state is listed
holder:
  description: The other controller that holds the lock.
  type: str
  returned: state is fenced and the lock is refused
services:
  description: The services affected by the phase, in alphabetical order.
  type: list
  elements: str
  returned: state is entered
rotations:
  description:
    - The affected secrets, without their values. Times are ISO 8601 in UTC.
  type: list
  elements: dict
  returned: state is not fenced
  contains:
    secret:
      description: The secret's path.
      type: str
    created:
      description: When the current value was created.
      type: str
    kind:
      description: The rotation strategy in the secret's policy.
      type: str
    due:
      description: When rotation is due. Empty if the secret has no lifetime.
      type: str
    id:
      description: The ID of the rotation in progress.
      type: str
    phase:
      description: The last completed phase.
      type: str
    next_phase:
      description: The next phase.
      type: str
    began:
      description: When the rotation started.
      type: str
    controller:
      description: The controller that is running the rotation.
      type: str
    back:
      description: Whether the rotation was aborted.
      type: bool
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._cluster import fence
from ..module_utils._host.run import Failed

#: The action plugin validates the task against these too.
ARGUMENTS = {
    "state": {
        "type": "str",
        "choices": ["started", "entered", "finished", "closed", "aborted", "fenced", "listed"],
        "required": True,
    },
    "secrets": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "lost": {"type": "str", "default": ""},
    "all": {"type": "bool", "default": False},
    "due": {"type": "bool", "default": False},
    "phase": {
        "type": "str",
        "choices": ["prepared", "added", "verified", "switched", "drained", "retired"],
    },
    "owner": {"type": "str"},
    "take_over": {"type": "bool", "default": False},
    "controller": {"type": "str"},
    "token": {"type": "int", "no_log": False},
    "lease": {"type": "int"},
    "gone": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    module = AnsibleModule(
        argument_spec=ARGUMENTS,
        required_if=[
            ("state", "entered", ("phase",)),
            ("state", "finished", ("phase",)),
            ("state", "fenced", ("owner", "controller", "token", "lease")),
        ],
        supports_check_mode=True,
    )
    params = module.params
    if params["state"] != "fenced":
        module.fail_json(
            msg=f"state {params['state']} requires the action plugin; call this as a task, not as a module"
        )
    if not module.check_mode:
        lease = fence.Lease(params["controller"], params["token"], time.time() + params["lease"])
        gone = None if params["take_over"] else frozenset(params["gone"])
        try:
            fence.acquire(params["owner"], lease, gone=gone)
        except fence.LeaseHeld as other:
            module.fail_json(msg=str(other), holder=other.holder)
        except Failed as failure:
            module.fail_json(msg=str(failure))
    # Taking the lease does not count as a change. The tasks that run under the lease report their own changes.
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
