# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parallel health checks of the members on this host, within a deadline."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._cluster import guard_spec, member
from .._cluster.hooks import Services
from .report import Report, down

#: The members of a host, as the action plugins describe them to their modules.
OPTION: dict[str, Any] = {
    "type": "list",
    "elements": "dict",
    "default": [],
    "options": {
        "service": {"type": "str", "required": True},
        "units": {"type": "list", "elements": "str", "default": []},
        "optional": {"type": "bool", "default": False},
        "probe": {"type": "dict", "options": member.ENDPOINT},
        "leader": {"type": "dict", "options": member.ENDPOINT},
        "guard": guard_spec.OPTION,
    },
}
MemberSpec = Mapping[str, Any]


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
    return "" if unit.is_running and unit.active != "activating" else f"{unit.name} is {unit.active}"


def _probe(spec: MemberSpec) -> Report:
    """Query the member through the descriptor's endpoints."""
    if spec["probe"] and (reason := member.probe(member.Ready(**spec["probe"]))):
        return down(reason)
    if spec["leader"]:
        is_leader = not member.probe(member.Ready(**spec["leader"]))
        return Report(role="leader" if is_leader else "follower", leader=is_leader)
    return Report()


def _check(units: Sequence[member.Unit], query: Callable[[], Report]) -> Report:
    problems = [unit_problem(unit) for unit in units]
    if problems and problems[0]:
        return down(problems[0])
    report = query()
    return replace(report, problems=[*report.problems, *filter(None, problems)])


def _parallel(checks: Mapping[str, Callable[[], Report]], seconds: float) -> dict[str, Report]:
    """Run the checks in daemon threads: one that hangs must not keep the module from exiting."""
    reports = {name: down(f"no response within {seconds:g} s") for name in checks}

    def work(name: str) -> None:
        try:
            reports[name] = checks[name]()
        except Exception as error:  # noqa: BLE001 - one service's unexpected response must not hide the others
            reports[name] = down(error)

    threads = [threading.Thread(target=work, args=(name,), daemon=True) for name in checks]
    deadline = time.monotonic() + seconds
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(0, deadline - time.monotonic()))
    return dict(reports)


def units_of(members: Sequence[MemberSpec]) -> dict[str, list[member.Unit]]:
    """Return the units that should run, by service. Raises Failed when systemd does not respond."""
    names = sorted({name for spec in members for name in spec["units"]})
    by_name = {unit.name: unit for unit in member.read_units(names)}
    return {
        spec["service"]: expected([by_name[name] for name in spec["units"]], optional=spec["optional"])
        for spec in members
    }


def check(members: Sequence[MemberSpec], seconds: float, services: Services) -> dict[str, Report]:
    """Return a report for each service that has anything to check. Raises Failed when systemd does not respond."""
    units = units_of(members)

    def checker(spec: MemberSpec) -> Callable[[], Report]:
        guard, service = spec["guard"], spec["service"]
        own = services.find(guard["kind"]).statuses.get(guard["kind"]) if guard else None
        return lambda: _check(units[service], lambda: own(guard, service) if own else _probe(spec))

    checked = [one for one in members if units[one["service"]] or one["probe"] or one["leader"] or one["guard"]]
    return _parallel({one["service"]: checker(one) for one in checked}, seconds)
