# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host selection, ordering and preflight checks for a rolling reboot or restart. Pure functions."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._runs import columns, human
from .._services.catalogue import Service
from .._site.problems import nearest
from .._status.summary import Survey, member_state

#: Seconds during which an interrupted operation is resumed. A later run is assumed to be a new operation.
RESUMABLE = 24 * 3600
#: Number of peers of a stateless service to check before each host's turn. At least one must be serving.
SAMPLE = 3
SERVING = ("healthy", "degraded")


class Refused(Exception):
    """The operation was refused before it started. The message has the reason."""


@dataclass(frozen=True)
class Request:
    """The requested operation. service: the service to restart; empty for a reboot."""

    service: str = ""
    zones: Sequence[str] = ()
    hosts: Sequence[str] = ()
    needed: bool = False
    everything: bool = False

    @property
    def name(self) -> str:
        """The name of the operation in the hosts' journals."""
        return f"restart-{self.service}" if self.service else "reboot"


@dataclass(frozen=True)
class Site:
    """The site's state. services: in dependency order. carriers: hosts by service. guarded: services with a guard."""

    services: Sequence[Service]
    carriers: Mapping[str, Sequence[str]]
    guarded: Collection[str]
    survey: Survey
    now: float


def _selected(request: Request, site: Site) -> list[str]:
    """Return the hosts that the request selects, before `needed` and the journals narrow them."""
    if not (request.service or request.zones or request.hosts or request.needed or request.everything):
        raise Refused("select the hosts with reboot_zone, reboot_host, reboot_needed=true or reboot_all=true")
    pool = [host for host in site.survey if not request.service or host in site.carriers[request.service]]
    zones = {site.survey[host]["zone"] for host in pool}
    suffix = f" with {request.service}" if request.service else ""
    errors = [
        f"this run has no host {name}{suffix}; {nearest(name, pool)}" for name in request.hosts if name not in pool
    ]
    errors += [
        f"this run has no zone {name}{suffix}; {nearest(name, zones)}" for name in request.zones if name not in zones
    ]
    if errors:
        raise Refused("\n".join(errors))
    narrowed = request.zones or request.hosts
    return sorted(
        host for host in pool if not narrowed or host in request.hosts or site.survey[host]["zone"] in request.zones
    )


def _services(request: Request, site: Site, host: str) -> list[Service]:
    return [
        service
        for service in site.services
        if host in site.carriers[service.name] and request.service in ("", service.name)
    ]


def _services_led_by(request: Request, site: Site, host: str) -> list[str]:
    members = site.survey[host]["members"]
    return [service.name for service in _services(request, site, host) if members.get(service.name, {}).get("leader")]


def _others(service: Service, site: Site, host: str) -> dict[str, bool]:
    """Return whether each other member is serving. A member that was not surveyed is checked at the host's turn."""
    return {
        other: other not in site.survey or member_state(site.survey[other], service.name) in SERVING
        for other in site.carriers[service.name]
        if other != host
    }


def objection(service: Service, others: Mapping[str, bool]) -> str:
    """Return why a member must not stop while its peers are in this state, or an empty string if it may stop."""
    stopped = [other for other, serving in others.items() if not serving]
    if not stopped or (service.kind == "stateless" and len(stopped) < len(others)):
        return ""
    return f"{service.name} is not serving on {human.abbreviate(stopped)}"


def _affected_services(request: Request, site: Site, host: str) -> list[Service]:
    """Return the services that lose a serving member. An agent that is on every host has no redundancy to lose."""
    services = _services(request, site, host)
    return [
        service
        for service in services
        if not service.everywhere and member_state(site.survey[host], service.name) in SERVING
    ]


def _blockers(request: Request, site: Site, queue: Sequence[str]) -> list[str]:
    blocked: dict[str, list[str]] = {}
    for number, host in enumerate(queue):
        if site.survey[host]["journal"].get(request.name, {}).get("done"):
            continue
        for service in _affected_services(request, site, host):
            others = {
                other: serving or other in queue[:number] for other, serving in _others(service, site, host).items()
            }
            if reason := objection(service, others):
                blocked.setdefault(reason, []).append(host)
    return [f"{human.abbreviate(hosts)} cannot go down: {reason}" for reason, hosts in blocked.items()]


def _turn(request: Request, site: Site, host: str) -> dict[str, Any]:
    """Return the parameters for the host's turn.

    peers: other members to check, of services without a guard. helpers: another member of each service with a guard,
    which cleans up if the host does not return.
    """
    services, result = _services(request, site, host), site.survey[host]
    peers: dict[str, list[str]] = {}
    helpers: dict[str, str] = {}
    for service in _affected_services(request, site, host):
        others = _others(service, site, host)
        names = sorted(others, key=others.__getitem__, reverse=True)
        if names and service.name in site.guarded:
            helpers[service.name] = names[0]
        elif names:
            peers[service.name] = names[:SAMPLE] if service.kind == "stateless" else names
    return {
        "done": bool(result["journal"].get(request.name, {}).get("done")),
        "healthy": [item.name for item in services if member_state(result, item.name) == "healthy"],
        "peers": peers,
        "helpers": helpers,
        "maintenance": [item.role for item in services if "maintenance" in item.operations],
        "switchover": {item.name: item.role for item in services if "switchover" in item.operations},
    }


def _lines(request: Request, site: Site, queue: Sequence[str], resumed: float | None) -> list[str]:
    action = f"Restart {request.service} on" if request.service else "Reboot"
    rows = [("HOST", "ZONE", "NOTE")]
    warnings = []
    for host in queue:
        result, leader_of = site.survey[host], _services_led_by(request, site, host)
        notes = [f"leader of {', '.join(leader_of)}"] if leader_of else []
        notes += [result["reboot"]] if result["reboot"] and not request.service else []
        if result["journal"].get(request.name, {}).get("done"):
            notes = ["done; only its recovery is checked"]
        elif single_member := [
            service.name for service in _affected_services(request, site, host) if len(site.carriers[service.name]) == 1
        ]:
            warnings.append(f"Downtime: {host} is the only member of {', '.join(single_member)}.")
        rows.append((host, result["zone"], "; ".join(notes)))
    lines = [f"Resuming the operation that started at {human.timestamp(resumed)}."] if resumed else []
    lines.append(f"{action} {len(queue)} host{'s' * (len(queue) > 1)}, one at a time, in this order:")
    return [*lines, *(f"  {line}" for line in columns.aligned(rows)), *warnings]


def plan(request: Request, site: Site) -> dict[str, Any]:
    """Return `hosts` in their order, the `turns` by host, the hosts to `mark` in their journals, and `lines`.

    Raises Refused.
    """
    selected = _selected(request, site)
    if unreachable := [f"{host} is unreachable: {error}" for host in selected if (error := site.survey[host]["error"])]:
        raise Refused("\n".join(unreachable))
    selection = hashlib.sha256(f"{request.needed} {selected}".encode()).hexdigest()[:16]
    entries = {host: entry for host in selected if (entry := site.survey[host]["journal"].get(request.name))}
    unfinished = {
        host: entry
        for host, entry in entries.items()
        if entry.get("selection") == selection and site.now - entry.get("since", 0) < RESUMABLE
    }
    if request.needed:  # a host that has rebooted no longer needs it, and may still be drained
        chosen = [host for host in selected if site.survey[host]["reboot"] or entries.get(host, {}).get("done")]
        kept = [host for host in chosen if not site.survey[host]["reboot"]]
    else:
        chosen, kept = list(unfinished) or selected, list(unfinished)
    survey = {host: item if host in kept else {**item, "journal": {}} for host, item in site.survey.items()}
    site = Site(site.services, site.carriers, site.guarded, survey, site.now)

    def rank(host: str) -> tuple[object, ...]:
        """Order interrupted hosts first, then hosts with a failed member, and leaders last to minimize switchovers."""
        result = survey[host]
        started = "healthy" in result["journal"].get(request.name, {})
        failed = any(member_state(result, item.name) == "down" for item in _services(request, site, host))
        return not started, not failed, len(_services_led_by(request, site, host)), result["zone"], host

    queue = sorted(chosen, key=rank)
    if obstacles := _blockers(request, site, queue):
        raise Refused("\n".join(obstacles))
    resumed = min((entry["since"] for entry in unfinished.values()), default=None)
    return {
        "name": request.name,
        "service": request.service,
        "hosts": queue,
        "mark": [host for host in queue if host not in kept],
        "entry": {"selection": selection, "since": site.now},
        "turns": {host: _turn(request, site, host) for host in queue},
        "serving": {
            item.name: [host for host in survey if member_state(survey[host], item.name) in SERVING]
            for item in site.services
        },
        "lines": _lines(request, site, queue, resumed)
        if queue
        else ["No host needs a reboot." if request.needed else "No host matches."],
    }
