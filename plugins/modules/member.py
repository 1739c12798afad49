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
  restoring:
    version_added: 0.2.0
    description: Whether the call is a step of a restore, and releases the units that the restore kept stopped.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for the member to become ready, and then again for it to be back in sync.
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

import time
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.holdfast.platform.plugins.module_utils._bundle import engine
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import (
    guard,
    guard_options,
    host_lock,
    member,
    refusals,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.journal import last_log_lines
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until


def wait(params: Mapping[str, Any]) -> None:
    """Wait until the member is ready. On timeout, raises Failed with the units' last log lines."""
    ready = member.Ready(**{**params["ready"], "statuses": tuple(params["ready"]["statuses"])})
    reason = until(lambda: member.probe(ready), params["timeout"])
    if reason:
        logs = "\n".join(last_log_lines(unit) for unit in params["units"])
        raise Failed(f"{params['service']} is not ready after {params['timeout']} s: {reason}\n{logs}")


def apply_steps(params: Mapping[str, Any], steps: Sequence[member.Step]) -> None:
    """Apply the steps, and check that a started member is ready. Raises Failed."""
    for step in steps:
        member.apply_step(step, params["timeout"])
    if params["state"] == "stopped":
        # A unit that was stopped on purpose has not failed, even if it exited with an error while it was starting.
        failed = [unit.name for unit in member.read_units(params["units"]) if unit.active == "failed"]
        if failed:
            run(["systemctl", "reset-failed", "--", *failed])
        return
    if steps:
        member.require_running(member.read_units(params["units"]))
    if params["ready"]:
        wait(params)


def apply_guarded(params: Mapping[str, Any], steps: Sequence[member.Step]) -> str:
    """Apply the steps, under the guard if one of them stops a unit. Returns the new leader, if any."""
    stops = member.interrupted_units(steps)
    if params["guard"]:
        refusals.count(params["service"], 0)
    if not params["guard"]:
        apply_steps(params, steps)
        return ""
    adapter, lock = guard_options.adapter(params["guard"]), guard_options.lock(params["guard"])
    if not stops:
        starts = any(step.verb == "start" and step.unit in adapter.units for step in steps)
        with lock.starting() if starts else nullcontext():
            apply_steps(params, steps)
        return ""
    # Start stopped units before the guard check: the cluster may need them to tolerate stopping the others.
    remaining = [step for step in steps if step.verb not in ("enable", "start")]
    for step in (step for step in steps if step not in remaining):
        member.apply_step(step, params["timeout"])
    request = guard.Stop(
        params["guard"]["name"],
        leader=bool(stops & adapter.units),
        returns=params["state"] == "started",
        timeout=params["timeout"],
    )
    return guard.stop(adapter, lock, request, lambda: apply_steps(params, remaining))


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "service": {"type": "str", "required": True},
            "units": {"type": "list", "elements": "str", "required": True},
            "effects": {"type": "dict", "default": {}},
            "bundles": {"type": "list", "elements": "str", "default": []},
            "ready": {
                "type": "dict",
                "options": {
                    "url": {"type": "str", "required": True},
                    "ca": {"type": "path"},
                    "certificate": {"type": "path"},
                    "key": {"type": "path", "no_log": False},
                    "statuses": {"type": "list", "elements": "int", "default": [200]},
                    "user": {"type": "str"},
                    "password": {"type": "str", "no_log": True},
                },
            },
            "state": {"type": "str", "choices": ["started", "stopped"], "default": "started"},
            "guard": guard_options.OPTION,
            "restoring": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 120},
        },
        supports_check_mode=True,
    )
    params = module.params
    start, successor = time.monotonic(), ""
    reasons: list[str] = []
    enabled: list[member.Step] = []
    try:
        if params["restoring"] and not module.check_mode:
            host_lock.release(params["units"])
        elif params["state"] == "started" and not params["restoring"]:
            host_lock.check_held(params["units"])
        if module.check_mode:
            units = member.read_units(params["units"])
        else:
            changed = any(effect != "none" for effect in params["effects"].values())
            units, enabled = member.prepare(params["units"], enable=params["state"] == "started", changed=changed)
        if params["state"] == "started":
            steps = member.plan(units, {**params["effects"], **guard_options.pending_effects(params["guard"])})
        else:
            steps = member.plan_stop(units)
        if module.check_mode:
            reasons = guard_options.warn_if_refused(module, params["guard"]) if member.interrupted_units(steps) else []
        else:
            successor = apply_guarded(params, steps)
            steps = [*enabled, *steps]
            engine.carried_out(params["bundles"], params["effects"])
        for unit in units if params["state"] == "started" else ():
            if unit.lacks_autostart:
                module.warn(f"{unit.name} will not start after a reboot: add [Install] WantedBy=multi-user.target")
    except guard.Refused as refusal:
        refusals.fail(module, params["service"], refusal)
    except (Failed, engine.Refused) as error:
        module.fail_json(msg=str(error))
    module.exit_json(
        changed=bool(steps),
        steps=[f"{step.verb} {step.unit}" for step in steps],
        successor=successor,
        reasons=reasons,
        seconds=round(time.monotonic() - start, 2),
    )


if __name__ == "__main__":
    main()
