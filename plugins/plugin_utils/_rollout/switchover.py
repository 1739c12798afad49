# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host selection and preflight checks for a switchover. Pure functions."""

from __future__ import annotations

from typing import Any

from .._services.catalogue import Service
from .._site.problems import nearest
from .._status.summary import member_state
from .plan import SERVING, Refused, Site


def plan(service: Service, target: str, site: Site) -> dict[str, Any]:
    """Return `hosts` (the leader, or none when there is nothing to do), `role` and `lines`. Raises Refused.

    role: set if the service has its own switchover tasks; empty if its guard performs the switchover.
    """
    members = site.carriers[service.name]
    if target and target not in members:
        raise Refused(f"{target} is not a member of {service.name}; {nearest(target, members)}")
    reports = {
        host: report["members"][service.name]
        for host, report in site.survey.items()
        if service.name in report["members"]
    }
    if reports and all(report["serving"] and report["leader"] is None for report in reports.values()):
        raise Refused(f"{service.name} has no leader to switch over")
    has_own_tasks = "switchover" in service.operations
    if not has_own_tasks and service.leader:
        raise Refused(
            f"{service.name} has no tasks/switchover.yml, or its descriptor does not list it under `operations`"
        )
    leaders = sorted(host for host, report in reports.items() if report["leader"])
    if not leaders:
        raise Refused(f"no reachable member of {service.name} in this run is the leader")
    if target in leaders:
        return {"hosts": [], "lines": [f"{target} is already the leader of {service.name}."]}
    if target in site.survey and member_state(site.survey[target], service.name) not in SERVING:
        raise Refused(f"{service.name} is not serving on {target}")
    source = f" from {leaders[0]}" if len(leaders) == 1 else ""
    return {
        "hosts": leaders[:1],
        "service": service.name,
        "role": service.role if has_own_tasks else "",
        "lines": [
            f"Move the leadership of {service.name}{source} to {target or 'the best candidate'}.",
            "Writes pause briefly, and clients of the old leader have to reconnect.",
        ],
    }
