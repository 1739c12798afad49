# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts a rolling reboot or restart takes, in which order, and why it would not start. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import columns, human
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import nearest
from ansible_collections.holdfast.platform.plugins.plugin_utils._status.summary import Survey, member_state

#: Seconds for which an interrupted operation is resumed. After that its reason is presumably a new one.
RESUMABLE = 24 * 3600
#: Other members of a stateless service that are checked before each host's turn. One of them has to serve.
SAMPLE = 3
SERVING = ("healthy", "degraded")


class Refused(Exception):
    """The operation does not start; the text says why."""


@dataclass(frozen=True)
class Request:
    """What was asked for. service: of a restart; empty for a reboot."""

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
    """services: of the site, each after those that it needs. carriers: their hosts. guarded: those with a guard."""

    services: Sequence[Service]
    carriers: Mapping[str, Sequence[str]]
    guarded: Collection[str]
    survey: Survey
    now: float


def _selected(request: Request, site: Site) -> list[str]:
    """Return the hosts that the request names, before `needed` and the journals narrow them."""
    if not (request.service or request.zones or request.hosts or request.needed or request.everything):
        raise Refused("name the hosts: reboot_zone, reboot_host, reboot_needed=true or reboot_all=true")
    pool = [host for host in site.survey if not request.service or host in site.carriers[request.service]]
    zones = {site.survey[host]["zone"] for host in pool}
    of = f" with {request.service}" if request.service else ""
    wrong = [f"this run has no host {one}{of}; {nearest(one, pool)}" for one in request.hosts if one not in pool]
    wrong += [f"this run has no zone {one}{of}; {nearest(one, zones)}" for one in request.zones if one not in zones]
    if wrong:
        raise Refused("\n".join(wrong))
    narrowed = request.zones or request.hosts
    return sorted(
        host for host in pool if not narrowed or host in request.hosts or site.survey[host]["zone"] in request.zones
    )


def _services(request: Request, site: Site, host: str) -> list[Service]:
    return [one for one in site.services if host in site.carriers[one.name] and request.service in ("", one.name)]


def _leads(request: Request, site: Site, host: str) -> list[str]:
    members = site.survey[host]["members"]
    return [one.name for one in _services(request, site, host) if members.get(one.name, {}).get("leader")]


def _others(service: Service, site: Site, host: str) -> dict[str, bool]:
    """Return whether each other member serves. One that was not surveyed is checked when the host has its turn."""
    return {
        other: other not in site.survey or member_state(site.survey[other], service.name) in SERVING
        for other in site.carriers[service.name]
        if other != host
    }


def objection(service: Service, others: Mapping[str, bool]) -> str:
    """Return why a member may not stop while the other members are in this state; empty when it may."""
    stopped = [other for other, serving in others.items() if not serving]
    if not stopped or (service.kind == "stateless" and len(stopped) < len(others)):
        return ""
    return f"{service.name} is not serving on {human.some(stopped)}"


def _at_stake(request: Request, site: Site, host: str) -> list[Service]:
    """Return the services that lose a serving member. An agent that is on every host has no redundancy to lose."""
    services = _services(request, site, host)
    return [one for one in services if not one.everywhere and member_state(site.survey[host], one.name) in SERVING]


def _obstacles(request: Request, site: Site, queue: Sequence[str]) -> list[str]:
    found: dict[str, list[str]] = {}
    for number, host in enumerate(queue):
        if site.survey[host]["journal"].get(request.name, {}).get("done"):
            continue
        for service in _at_stake(request, site, host):
            others = {
                other: serving or other in queue[:number] for other, serving in _others(service, site, host).items()
            }
            if reason := objection(service, others):
                found.setdefault(reason, []).append(host)
    return [f"{human.some(hosts)} cannot go down: {reason}" for reason, hosts in found.items()]


def _turn(request: Request, site: Site, host: str) -> dict[str, Any]:
    """Return what the host's turn needs to know.

    peers: other members to check, of services without a guard. helpers: another member of each service with a guard,
    which cleans up if the host does not return.
    """
    services, result = _services(request, site, host), site.survey[host]
    peers: dict[str, list[str]] = {}
    helpers: dict[str, str] = {}
    for service in _at_stake(request, site, host):
        others = _others(service, site, host)
        names = sorted(others, key=others.__getitem__, reverse=True)
        if names and service.name in site.guarded:
            helpers[service.name] = names[0]
        elif names:
            peers[service.name] = names[:SAMPLE] if service.kind == "stateless" else names
    return {
        "done": bool(result["journal"].get(request.name, {}).get("done")),
        "healthy": [one.name for one in services if member_state(result, one.name) == "healthy"],
        "peers": peers,
        "helpers": helpers,
        "maintenance": [one.role for one in services if "maintenance" in one.verbs],
        "switchover": {one.name: one.role for one in services if "switchover" in one.verbs},
    }


def _lines(request: Request, site: Site, queue: Sequence[str], resumed: float | None) -> list[str]:
    what = f"Restart {request.service} on" if request.service else "Reboot"
    rows = [("HOST", "ZONE", "NOTE")]
    warnings = []
    for host in queue:
        result, leads = site.survey[host], _leads(request, site, host)
        notes = [f"leader of {', '.join(leads)}"] if leads else []
        notes += [result["reboot"]] if result["reboot"] and not request.service else []
        if result["journal"].get(request.name, {}).get("done"):
            notes = ["done; only its recovery is checked"]
        elif alone := [one.name for one in _at_stake(request, site, host) if len(site.carriers[one.name]) == 1]:
            warnings.append(f"Downtime: {host} is the only member of {', '.join(alone)}.")
        rows.append((host, result["zone"], "; ".join(notes)))
    lines = [f"Resuming the operation that began at {human.timestamp(resumed)}."] if resumed else []
    lines.append(f"{what} {len(queue)} host{'s' * (len(queue) > 1)}, one at a time, in this order:")
    return [*lines, *(f"  {line}" for line in columns.aligned(rows)), *warnings]


def plan(request: Request, site: Site) -> dict[str, Any]:
    """Return `hosts` in their order, the `turns` by host, the hosts to `mark` in their journals, and `lines`.

    Raises Refused.
    """
    selected = _selected(request, site)
    if lost := [f"{host} is unreachable: {error}" for host in selected if (error := site.survey[host]["error"])]:
        raise Refused("\n".join(lost))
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
    survey = {host: one if host in kept else {**one, "journal": {}} for host, one in site.survey.items()}
    site = Site(site.services, site.carriers, site.guarded, survey, site.now)

    def rank(host: str) -> tuple[object, ...]:
        """Finish what was begun, then take hosts with a failed member, and leaders last, so that they move least."""
        result = survey[host]
        begun = "healthy" in result["journal"].get(request.name, {})
        failed = any(member_state(result, one.name) == "down" for one in _services(request, site, host))
        return not begun, not failed, len(_leads(request, site, host)), result["zone"], host

    queue = sorted(chosen, key=rank)
    if obstacles := _obstacles(request, site, queue):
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
            one.name: [host for host in survey if member_state(survey[host], one.name) in SERVING]
            for one in site.services
        },
        "lines": _lines(request, site, queue, resumed)
        if queue
        else ["No host needs a reboot." if request.needed else "No host matches."],
    }
