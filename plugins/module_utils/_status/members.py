# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the members that run on this host, all at once and within a deadline."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import guard_spec, member, statuses
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report, down

_ENDPOINT: dict[str, Any] = {
    "type": "dict",
    "options": {
        "url": {"type": "str", "required": True},
        "ca": {"type": "path"},
        "certificate": {"type": "path"},
        "key": {"type": "path", "no_log": False},
    },
}
#: The members of a host, as the action plugins describe them to their modules.
OPTION: dict[str, Any] = {
    "type": "list",
    "elements": "dict",
    "default": [],
    "options": {
        "service": {"type": "str", "required": True},
        "units": {"type": "list", "elements": "str", "default": []},
        "optional": {"type": "bool", "default": False},
        "probe": _ENDPOINT,
        "leader": _ENDPOINT,
        "guard": guard_spec.OPTION,
    },
}
Given = Mapping[str, Any]


def expected(units: Sequence[member.Unit], *, optional: bool) -> list[member.Unit]:
    """Return the units that should run: the main one, and the others where they are enabled.

    optional: the main unit counts only if it exists.
    """
    main = [unit for unit in units[:1] if not optional or unit.load != "not-found"]
    return [*main, *(unit for unit in units[1:] if unit.enabled == "enabled")]


def unit_problem(unit: member.Unit) -> str:
    """Return why a unit does not run; empty when it does. A crash loop spends most of its time `activating`."""
    if unit.load == "not-found":
        return f"{unit.name} is not installed"
    return "" if unit.runs and unit.active != "activating" else f"{unit.name} is {unit.active}"


def _query(given: Given) -> Report:
    """Ask the member itself: through its service's own code, or else through the descriptor's endpoints."""
    kind = given["guard"]["kind"] if given["guard"] else ""
    if kind in statuses.KINDS:
        report: Report = statuses.get(kind)(given["guard"], given["service"])
        return report
    if given["probe"] and (reason := member.ask(member.Ready(**given["probe"]))):
        return down(reason)
    if given["leader"]:
        leads = not member.ask(member.Ready(**given["leader"]))
        return Report(role="leader" if leads else "follower", leader=leads)
    return Report()


def _check(given: Given, units: Sequence[member.Unit]) -> Report:
    problems = [unit_problem(unit) for unit in units]
    if problems and problems[0]:
        return down(problems[0])
    report = _query(given)
    return replace(report, problems=[*report.problems, *filter(None, problems)])


def _parallel(checks: Mapping[str, Callable[[], Report]], seconds: float) -> dict[str, Report]:
    """Run the checks in daemon threads: one that hangs must not keep the module from exiting."""
    found = {name: down(f"no response within {seconds:g} s") for name in checks}

    def work(name: str) -> None:
        try:
            found[name] = checks[name]()
        except Exception as error:  # noqa: BLE001 - one service's unexpected response must not hide the others
            found[name] = down(error)

    threads = [threading.Thread(target=work, args=(name,), daemon=True) for name in checks]
    end = time.monotonic() + seconds
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, end - time.monotonic()))
    return dict(found)


def units_of(members: Sequence[Given]) -> dict[str, list[member.Unit]]:
    """Return the units that should run, by service. Raises Failed when systemd does not respond."""
    names = sorted({name for given in members for name in given["units"]})
    known = {unit.name: unit for unit in member.read_units(names)}
    return {
        given["service"]: expected([known[name] for name in given["units"]], optional=given["optional"])
        for given in members
    }


def check(members: Sequence[Given], seconds: float) -> dict[str, Report]:
    """Return a report for each service that has anything to check. Raises Failed when systemd does not respond."""
    units = units_of(members)

    def checker(given: Given) -> Callable[[], Report]:
        return lambda: _check(given, units[given["service"]])

    checked = [one for one in members if units[one["service"]] or one["probe"] or one["leader"] or one["guard"]]
    return _parallel({one["service"]: checker(one) for one in checked}, seconds)
