# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the module `rollout`. Each takes the options and the services, returns its result, and raises Failed."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._cluster import guard, host_lock, member, unfinished
from .._cluster.hooks import Services
from .._host.run import Failed, run
from .._host.wait import until
from .._rollout import host, journal, switchover
from .._status import members

Params = Mapping[str, Any]
Result = dict[str, Any]
#: Seconds between scheduling the reboot and its start, so that the module can return its result.
REBOOT_DELAY = 2
#: Response timeout for a recovering member, in seconds.
RESPONSE_TIMEOUT = 20


def _enqueue(params: Params, _services: Services) -> Result:
    journal.write(params["name"], params["entry"])
    return {}


def _check(params: Params, services: Services) -> Result:
    for entry in params["members"]:
        unfinished.refuse(entry["service"])
    host_lock.check_held([unit for entry in params["members"] for unit in entry["units"]])
    host.wait_until_safe_to_stop(host.guarded(params["members"], services), params["timeout"])
    return {}


def _reboot(params: Params, services: Services) -> Result:
    guarded = host.guarded(params["members"], services)

    def schedule() -> None:
        journal.update(params["name"], healthy=params["healthy"], boot_id=journal.boot_id())
        run(["systemd-run", f"--on-active={REBOOT_DELAY}", "--timer-property=AccuracySec=100ms", "systemctl", "reboot"])

    return {"changed": True, "leaders": host.take_down(guarded, schedule, params["timeout"])}


def _restart(params: Params, services: Services) -> Result:
    (entry,) = params["members"]
    units = [unit.name for unit in members.units_of([entry])[entry["service"]]]
    if not units:
        raise Failed(f"{entry['service']}.service does not exist; set `units` in the service's descriptor")

    def restart() -> None:
        for unit in units:
            member.apply_step(member.Step("restart", unit), params["timeout"])

    successor = ""
    if options := entry["guard"]:
        request = guard.Stop(options["name"], timeout=params["timeout"])
        successor = guard.stop(services.adapter(options), services.lock(options), request, restart)
    else:
        restart()
    journal.update(params["name"], healthy=params["healthy"], done=True)
    return {"changed": True, "leaders": {entry["service"]: successor} if successor else {}}


def _switchover(params: Params, services: Services) -> Result:
    (guarded_member,) = host.guarded(params["members"], services)
    unfinished.refuse(guarded_member.service)
    names = list(params["members"][0]["guard"]["members"])
    try:
        old, new = switchover.perform(guarded_member.adapter, guarded_member.lock, names, params["target"])
    except Failed as error:
        raise Failed(f"switchover of {guarded_member.service}: {error}") from error
    return {"changed": old != new, "leaders": {guarded_member.service: new}}


def _recover(params: Params, services: Services) -> Result:
    guarded = host.guarded(params["members"], services)
    healthy = journal.read().get(params["name"], {}).get("healthy", ())

    def problems() -> list[str]:
        reports = members.check(params["members"], RESPONSE_TIMEOUT, services)
        return [
            f"{service}: {'; '.join(report.problems)}"
            for service, report in reports.items()
            if not report.serving or (report.problems and service in healthy)
        ]

    reasons = until(lambda: host.unsynced(guarded), params["timeout"], 2)
    host.resume(guarded)
    if reasons := reasons or until(problems, params["timeout"], 2):
        raise Failed("\n".join([f"not recovered after {params['timeout']} s:", *reasons]))
    for guarded_member in guarded:
        with suppress(Failed):  # the lock acquired before the reboot also expires on its own
            guarded_member.lock.release()
    return {}


def _abort(params: Params, services: Services) -> Result:
    host.resume(host.guarded(params["members"], services))
    return {}


def _finish(params: Params, _services: Services) -> Result:
    journal.remove(params["name"])
    return {}


STEPS: dict[str, Callable[[Params, Services], Result]] = {
    "enqueue": _enqueue,
    "check": _check,
    "reboot": _reboot,
    "restart": _restart,
    "switchover": _switchover,
    "recover": _recover,
    "abort": _abort,
    "finish": _finish,
}
ARGUMENTS: dict[str, Any] = {
    "step": {"type": "str", "choices": list(STEPS), "required": True},
    "name": {"type": "str", "default": ""},
    "members": members.OPTION,
    "entry": {"type": "dict", "default": {}},
    "healthy": {"type": "list", "elements": "str", "default": []},
    "target": {"type": "str", "default": ""},
    "timeout": {"type": "int", "default": 600},
}


def execute(module: AnsibleModule, params: Mapping[str, Any], services: Services) -> None:
    """Run the operation and end the module."""
    try:
        module.exit_json(**{"changed": False, **STEPS[params["step"]](params, services)})
    except (Failed, OSError) as error:
        module.fail_json(msg=str(error))
