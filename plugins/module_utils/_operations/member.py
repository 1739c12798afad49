# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `member`: bring a member's units to their state, under the guard."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._bundle import store
from .._bundle.plan import Refused
from .._cluster import guard, guard_spec, host_lock, member, refusals
from .._cluster.hooks import Services
from .._cluster.lock import failed_earlier
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from .._host.wait import until

ARGUMENTS: dict[str, Any] = {
    "service": {"type": "str", "required": True},
    "units": {"type": "list", "elements": "str", "required": True},
    "effects": {"type": "dict", "default": {}},
    "bundles": {"type": "list", "elements": "str", "default": []},
    "rollback": {"type": "dict", "default": {}},
    "ready": {
        "type": "dict",
        "options": {
            **member.ENDPOINT,
            "statuses": {"type": "list", "elements": "int", "default": [200]},
            "user": {"type": "str"},
            "password": {"type": "str", "no_log": True},
        },
    },
    "state": {"type": "str", "choices": ["started", "stopped"], "default": "started"},
    "guard": guard_spec.OPTION,
    "only_if_down": {"type": "bool", "default": False},
    "failed_member": {"type": "str"},
    "restoring": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 120},
}
PENDING = (
    "The new configuration is already on this host and applies at the member's next start. "
    "If another member failed to start with it, revert the change and deploy again before this one restarts."
)
ROLLED_BACK = "This run's changes to the member's files were rolled back. The next deployment applies them again."


def wait(params: Mapping[str, Any]) -> None:
    """Wait until the member is ready. On timeout, raises Failed with the units' last log lines."""
    ready = member.Ready(**params["ready"])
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


def pending_effects(options: Mapping[str, Any] | None, services: Services) -> dict[str, str]:
    """Return the member's pending effects that no file change indicates. options: the `guard` option."""
    adapter = services.adapter(options) if options else None
    return adapter.overdue(options["name"]) if options and isinstance(adapter, guard.HasPendingEffects) else {}


def predict(module: AnsibleModule, options: Mapping[str, Any] | None, services: Services) -> list[str]:
    """Warn if the guard would refuse a stop now, and return its reasons. options: the `guard` option."""
    return refusals.predict(module, options, services.adapter(options), services.lock(options)) if options else []


def apply_guarded(params: Mapping[str, Any], steps: Sequence[member.Step], services: Services) -> str | None:
    """Apply the steps, under the guard if one of them stops a unit.

    Returns the new leader, if any, or None if `only_if_down` leaves the steps to a later task.
    """
    stops = member.interrupted_units(steps)
    if stops and params["failed_member"]:
        raise guard.Refused("this member", [failed_earlier(params["failed_member"])])
    if not params["guard"]:
        apply_steps(params, steps)
        return ""
    refusals.count(params["service"], 0)
    adapter, lock = services.adapter(params["guard"]), services.lock(params["guard"])
    if not stops:
        starts = any(step.verb == "start" and step.unit in adapter.units for step in steps)
        with lock.starting() if starts else nullcontext():
            apply_steps(params, steps)
            if starts:
                guard.activate(adapter, params["guard"]["name"])
        return ""
    request = guard.Stop(
        params["guard"]["name"],
        leader=bool(stops & adapter.units),
        returns=params["state"] == "started",
        timeout=params["timeout"],
    )
    if params["only_if_down"]:
        return "" if guard.stop_if_down(adapter, lock, request, lambda: apply_steps(params, steps)) else None
    # Start stopped units before the guard check: the cluster may need them to tolerate stopping the others.
    remaining = [step for step in steps if step.verb not in ("enable", "start")]
    for step in (step for step in steps if step not in remaining):
        member.apply_step(step, params["timeout"])
    return guard.stop(adapter, lock, request, lambda: apply_steps(params, remaining))


def roll_back(params: Mapping[str, Any], refusal: guard.Refused) -> str:
    """Undo the change that needed the refused restart, so that a crash cannot activate it. Returns the outcome."""
    # Another controller may have found the same files in place, and be about to restart the member with them.
    if not params["rollback"] or isinstance(refusal, guard.Locked):
        return PENDING
    from .._bundle import engine  # noqa: PLC0415 - compiling it would slow down every call

    try:
        engine.undo(params["rollback"])
        run(["systemctl", "daemon-reload"])
    except (Failed, Refused, OSError) as error:
        return f"The rollback failed: {error}\n{PENDING}"
    return ROLLED_BACK


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    start = time.monotonic()
    successor: str | None = ""
    reasons: list[str] = []
    enabled: list[member.Step] = []
    changed = any(effect != "none" for effect in params["effects"].values())
    try:
        if params["restoring"] and not module.check_mode:
            host_lock.release(params["units"])
        elif params["state"] == "started" and not params["restoring"]:
            host_lock.check_held(params["units"])
        if module.check_mode:
            units = member.read_units(params["units"])
        else:
            units, enabled = member.prepare(params["units"], enable=params["state"] == "started", changed=changed)
        if params["state"] == "started":
            steps = member.plan(units, {**params["effects"], **pending_effects(params["guard"], services)})
        else:
            steps = member.plan_stop(units)
        if module.check_mode:
            reasons = predict(module, params["guard"], services) if member.interrupted_units(steps) else []
        elif (successor := apply_guarded(params, steps, services)) is None:
            steps = enabled
        else:
            steps = [*enabled, *steps]
            store.carried_out(params["bundles"], params["effects"])
        for name in (unit.name for unit in units if params["state"] == "started" and unit.lacks_autostart):
            module.warn(f"{name} will not start after a reboot: add [Install] WantedBy=multi-user.target")
    except guard.Refused as refusal:
        refusals.fail(module, params["service"], refusal, advice=roll_back(params, refusal) if changed else "")
    except (Failed, Refused) as error:
        module.fail_json(msg=str(error))
    module.exit_json(
        changed=bool(steps),
        steps=[f"{step.verb} {step.unit}" for step in steps],
        successor=successor or "",
        deferred=successor is None,
        reasons=reasons,
        seconds=round(time.monotonic() - start, 2),
    )
