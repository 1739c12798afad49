# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the module `rollout`. Each takes the module's options, returns its result, and raises Failed."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import alone, guard, member
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._rollout import host, journal, switchover
from ansible_collections.holdfast.platform.plugins.module_utils._status import members

Given = Mapping[str, Any]
Result = dict[str, Any]
#: Seconds from the order to reboot until it begins, in which the module returns its result.
DELAY = 2
#: Seconds for a member's response while it recovers.
RESPONSE = 20


def _enqueue(given: Given) -> Result:
    journal.write(given["name"], given["entry"])
    return {}


def _check(given: Given) -> Result:
    alone.check_held([unit for one in given["members"] for unit in one["units"]])
    host.wait_until_spared(host.guarded(given["members"]), given["timeout"])
    return {}


def _reboot(given: Given) -> Result:
    guarded = host.guarded(given["members"])

    def schedule() -> None:
        journal.update(given["name"], healthy=given["healthy"], boot_id=journal.boot_id())
        run(["systemd-run", f"--on-active={DELAY}", "--timer-property=AccuracySec=100ms", "systemctl", "reboot"])

    return {"changed": True, "leaders": host.take_down(guarded, schedule, given["timeout"])}


def _restart(given: Given) -> Result:
    (own,) = given["members"]
    units = [unit.name for unit in members.units_of([own])[own["service"]]]
    if not units:
        raise Failed(f"{own['service']}.service does not exist; name the service's `units` in its descriptor")

    def restart() -> None:
        for unit in units:
            member.carry_out(member.Step("restart", unit), given["timeout"])

    leaders = {}
    if guarded := host.guarded([own]):
        (one,) = guarded
        if successor := guard.stop(one.adapter, one.lock, guard.Stop(one.name, timeout=given["timeout"]), restart):
            leaders[one.service] = successor
    else:
        restart()
    journal.update(given["name"], healthy=given["healthy"], done=True)
    return {"changed": True, "leaders": leaders}


def _switchover(given: Given) -> Result:
    (one,) = host.guarded(given["members"])
    names = list(given["members"][0]["guard"]["members"])
    try:
        old, new = switchover.perform(one.adapter, one.lock, names, given["target"])
    except Failed as error:
        raise Failed(f"switchover of {one.service}: {error}") from error
    return {"changed": old != new, "leaders": {one.service: new}}


def _recover(given: Given) -> Result:
    guarded = host.guarded(given["members"])
    healthy = journal.read().get(given["name"], {}).get("healthy", ())

    def problems() -> list[str]:
        reports = members.check(given["members"], RESPONSE)
        return [
            f"{service}: {'; '.join(report.problems)}"
            for service, report in reports.items()
            if not report.serving or (report.problems and service in healthy)
        ]

    reasons = until(lambda: host.unsynced(guarded), given["timeout"], 2)
    host.resume(guarded)
    if reasons := reasons or until(problems, given["timeout"], 2):
        raise Failed("\n".join([f"not recovered after {given['timeout']} s:", *reasons]))
    for one in guarded:
        with suppress(Failed):  # the lock of before the reboot also expires by itself
            one.lock.release()
    return {}


def _abort(given: Given) -> Result:
    host.resume(host.guarded(given["members"]))
    return {}


def _finish(given: Given) -> Result:
    journal.remove(given["name"])
    return {}


STEPS: dict[str, Callable[[Given], Result]] = {
    "enqueue": _enqueue,
    "check": _check,
    "reboot": _reboot,
    "restart": _restart,
    "switchover": _switchover,
    "recover": _recover,
    "abort": _abort,
    "finish": _finish,
}
