#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: member
short_description: Start, restart, reload or stop one member of a service, and wait until it is ready
version_added: 0.1.0
author:
  - Holdfast founders (@holdfast)
description:
  - Holdfast starts, restarts, reloads and stops services only through this module.
  - Enables and starts the units, applies the effects that a bundle reported, and waits until the member is ready.
    Patroni is also restarted if it still runs under the host's previous name. Warns about units that would not start
    after a reboot.
  - After a reload of nginx, Kong or HAProxy, waits until only the new workers accept connections.
  - An effect stays pending in the bundle's state on the host until this module has applied it, so an interrupted run
    loses no effects.
  - Fails without starting units that a restore keeps stopped. The restore itself sets O(restoring=true).
  - A cluster member is stopped or restarted under O(guard). The module acquires the cluster lock, so only one member
    stops at a time, regardless of the host, the controller and C(forks). It checks that the cluster tolerates losing
    the member, and does nothing otherwise. It performs a switchover if the member is the leader, and waits until the
    member is back in sync. A member that is already down can always be restarted, and so can a timer.
extends_documentation_fragment:
  - holdfast.platform.guard
attributes:
  check_mode:
    support: full
    description: Reports the steps that would run, and warns if the guard would currently refuse them.
  diff_mode:
    support: none
    description: A restart has no diff.
options:
  service:
    description: The service's name in the service catalog.
    type: str
    required: true
  units:
    description: Units that must be enabled and running, in start order.
    type: list
    elements: str
    required: true
  effects:
    description:
      - The actions that a bundle requests, as a mapping of units to V(reload) or V(restart).
      - Pass the bundle's RV(holdfast.platform.bundle#module:effects).
    type: dict
    default: {}
  bundles:
    description: Bundles whose pending effects are cleared when the steps succeed.
    type: list
    elements: str
    default: []
  rollback:
    version_added: 1.0.0
    description:
      - The change to undo if the restart is refused, so that a crash or reboot cannot activate a configuration that
        another member failed to start with.
      - Pass the bundle's RV(holdfast.platform.bundle#module:rollback).
    type: dict
    default: {}
  ready:
    description: The member's readiness probe. Without one, the member is ready once its units are running.
    type: dict
    suboptions:
      url:
        description: URL for the GET request.
        type: str
        required: true
      ca:
        description: Path to the CA certificates used to verify the server certificate.
        type: path
      certificate:
        description: Path to the client certificate.
        type: path
      key:
        description: Path to the private key of the client certificate.
        type: path
      statuses:
        description: HTTP statuses that mean ready.
        type: list
        elements: int
        default: [200]
      user:
        description: User to authenticate as, if the probe requires a login.
        type: str
      password:
        description: Password of this user.
        type: str
  state:
    version_added: 0.2.0
    description:
      - V(started) means enabled and running, with RV(steps) for O(effects).
      - V(stopped) means stopped in reverse order, and disabled. A failed unit counts as stopped.
    type: str
    choices: [started, stopped]
    default: started
  only_if_down:
    version_added: 1.0.0
    description:
      - Whether to stop or restart the member only if O(guard) finds it down. Otherwise, the effects stay pending and
        RV(deferred) is true.
      - Use it in a task that starts the members of a service without a lock in parallel, and repeat the task with
        C(throttle=1) for the deferred members.
    type: bool
    default: false
  failed_member:
    version_added: 1.0.0
    description:
      - A member that failed earlier in this rolling restart. If set, the module refuses to stop a unit.
      - It is set automatically for a task that has C(throttle=1) and no O(guard).
    type: str
  restoring:
    version_added: 0.2.0
    description: Whether the call is a step of a restore, and releases the units that the restore kept stopped.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for each step, for the member to become ready, and for it to be back in sync.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Start or restart the etcd member
  holdfast.platform.member:
    service: etcd
    units: [etcd.service]
    effects: "{{ __etcd_bundle.effects }}"
    bundles: [etcd]
    rollback: "{{ __etcd_bundle.rollback }}"
    ready:
      url: https://10.77.1.11:2379/health
      ca: /etc/holdfast/pki/etcd/ca.crt
      certificate: /etc/holdfast/pki/etcd/etcd.crt
      key: /etc/holdfast/pki/etcd/etcd.key
    guard:
      kind: etcd
      name: data-a1
      controller: "{{ lookup('holdfast.platform.controller') }}"
      members: {data-a1: "https://10.77.1.11:2379", data-b1: "https://10.77.2.11:2379", data-c1: "https://10.77.3.11:2379"}
      access: "{{ access }}"
      lock: "{{ access | combine({'endpoints': endpoints, 'prefix': '/holdfast/etcd/guard/'}) }}"
"""

RETURN = r"""
steps:
  description: The steps performed (in check mode, the planned steps), each as C(action unit).
  type: list
  elements: str
  returned: always
successor:
  description: The new leader if this member was the leader. Empty if there was no switchover.
  type: str
  returned: always
deferred:
  description: Whether O(only_if_down) left the steps to a later task, because the member is up.
  type: bool
  returned: success
  version_added: 1.0.0
reasons:
  description: Why the cluster cannot tolerate losing the member. In check mode, why it currently could not.
  type: list
  elements: str
  returned: when the guard refuses, and in check mode
seconds:
  description: Duration of the steps and the wait, in seconds.
  type: float
  returned: always
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._builtin import SERVICES
from ..module_utils._operations import member


def main() -> None:
    module = AnsibleModule(argument_spec=member.ARGUMENTS, supports_check_mode=True)
    member.execute(module, module.params, SERVICES)


if __name__ == "__main__":
    main()
