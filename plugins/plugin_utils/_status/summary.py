# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Aggregation of host reports into a state per service: healthy, degraded or down. Pure functions."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from ...module_utils._backup.restic import OFFSITE
from .._runs import human
from .._services.catalogue import Service

STATES = ("healthy", "degraded", "down")
#: A certificate that expires within this many seconds is a problem. The alert uses the same threshold.
CERTIFICATE_WARNING = 7 * 86400
#: The result of the action `status`, by host.
Survey = Mapping[str, Mapping[str, Any]]
Entry = dict[str, Any]


def member_state(result: Mapping[str, Any], service: str) -> str:
    """Return healthy, degraded, down or unreachable, or an empty string if the host has no member to check."""
    if service not in result["members"]:
        return "unreachable" if result["error"] and service in result["expected"] else ""
    report = result["members"][service]
    return "down" if not report["serving"] else "degraded" if report["problems"] else "healthy"


def _members(service: str, survey: Survey) -> list[Entry]:
    reports = {
        host: entry["members"].get(service, {}) for host, entry in survey.items() if member_state(entry, service)
    }
    lags = {name: lag for entry in reports.values() for name, lag in entry.get("lags", {}).items()}
    newest = next((entry["position"] for entry in reports.values() if entry.get("leader")), None)
    members = []
    for host, report in reports.items():
        behind = None if newest is None or report.get("position") is None else max(0, newest - report["position"])
        lag = lags.get(host, behind) if report.get("serving") and not report["leader"] else None
        members.append(
            {
                "host": host,
                "zone": survey[host]["zone"],
                "state": member_state(survey[host], service),
                "role": report.get("role") or None,
                "leader": bool(report.get("leader")),
                "lag": lag,
                "problems": list(report.get("problems", ())),
            }
        )
    return sorted(members, key=lambda entry: (entry["zone"], entry["host"]))


def _outage(service: Service, members: Sequence[Entry], reports: Sequence[Mapping[str, Any]], *, complete: bool) -> str:
    """Return why the entire service is down, or an empty string if it is up. complete: every member was queried."""
    serving = [member for member in members if member["state"] in ("healthy", "degraded")]
    if not serving:
        return "no member is reachable" if not reports else "no member is serving"
    if outage := next((report["outage"] for report in reports if report["outage"]), ""):
        return str(outage)
    if not complete:
        return ""
    if any(report["leader"] is not None for report in reports):
        return "" if any(member["leader"] for member in members) else "no reachable member is the leader"
    if service.kind == "quorum" and len(serving) <= len(members) // 2:
        return f"no quorum: {len(serving)} of {len(members)} members are serving"
    return ""


def _backup(service: str, survey: Survey, now: float, *, complete: bool) -> tuple[float | None, list[str]]:
    """Return the time of the last backup and any backup problems. The last backup may have run on any member."""
    attempts = [attempt for result in survey.values() for attempt in result["backups"] if attempt["service"] == service]
    last = max(filter(None, (attempt["succeeded"] for attempt in attempts)), default=None)
    if not attempts or not complete:
        return last, []
    latest = max(attempt["recorded"] for attempt in attempts)
    attempts = [attempt for attempt in attempts if attempt["recorded"] == latest]
    problems = [f"the last backup to {attempt['repository']} failed" for attempt in attempts if not attempt["ok"]]
    interval = max(attempt["interval"] or 6 * 3600 for attempt in attempts)
    if last and now - last > 2 * interval + 3600:
        problems.append(f"the last backup is {human.duration(now - last)} old")
    return last, problems


def _offsite(service: Service, survey: Survey, now: float) -> tuple[float | None, list[str]]:
    """Return the time of the newest data in the off-site bucket, and a problem if a continuous archive lags."""
    backups = [
        attempt["succeeded"]
        for result in survey.values()
        for attempt in result["backups"]
        if (attempt["service"], attempt["repository"]) == (service.name, OFFSITE) and attempt["succeeded"]
    ]
    synced = max((result["offsite_synced"].get(service.name, 0) for result in survey.values()), default=0)
    lagging = synced and service.backup and now - synced > service.backup.rpo.total_seconds()
    problems = [f"the off-site archive is {human.duration(now - synced)} behind"] if lagging else []
    return max(*backups, synced) if backups else None, problems


def _time(seconds: float | None) -> str | None:
    return None if seconds is None else human.timestamp(seconds)


def _service(service: Service, survey: Survey, site: Mapping[str, Any]) -> Entry | None:
    members, now = _members(service.name, survey), site["now"]
    reports = [entry["members"][service.name] for entry in survey.values() if service.name in entry["members"]]
    if not members or (service.everywhere and not reports):
        return None
    complete = survey.keys() >= set(site["carriers"][service.name])
    outage = _outage(service, members, reports, complete=complete)
    problems = [outage] if outage else []
    leaders = [entry["host"] for entry in members if entry["leader"]]
    if len(leaders) > 1 and not any(report["sharded"] for report in reports):
        problems.append(f"several members claim to be the leader: {', '.join(leaders)}")
    last, overdue = _backup(service.name, survey, now, complete=complete and len(reports) == len(members))
    offsite, lagging = _offsite(service, survey, now)
    problems += overdue + lagging
    expiries = [(entry["certificates"].get(service.name), host) for host, entry in survey.items()]
    expires, holder = min(((when, host) for when, host in expiries if when is not None), default=(None, ""))
    if expires is not None and expires - now < CERTIFICATE_WARNING:
        expiry_text = f"expires in {human.duration(expires - now)}" if expires > now else "has expired"
        problems.append(f"the certificate on {holder} {expiry_text if expires else 'cannot be read'}")
    if failed := site["failed"].get(service.name):
        problems.append(f"verification failed on {human.abbreviate(failed)}")
    healthy = not problems and all(entry["state"] == "healthy" for entry in members)
    return {
        "name": service.name,
        "state": "down" if outage else "healthy" if healthy else "degraded",
        "leader": leaders[0] if len(leaders) == 1 else None,
        "members": members,
        "lag_unit": next((report["lag_unit"] for report in reports if report["lag_unit"]), None),
        "backed_up": "backup" in service.operations,
        "last_backup": _time(last),
        "last_offsite_backup": _time(offsite),
        "last_restore_test": _time(site["restore_tests"].get(service.name)),
        "certificate_expires": _time(expires),
        "problems": problems,
    }


def _alerts(survey: Survey) -> list[Entry] | None:
    """Return the firing alerts, critical ones first, or None if no Alertmanager responded."""
    lists = [entry["alerts"] for result in survey.values() for entry in result["members"].values()]
    if all(entry is None for entry in lists):
        return None
    by_id = {alert["id"]: dict(alert) for entry in lists for alert in entry or ()}
    return sorted(by_id.values(), key=lambda entry: (entry["severity"] != "critical", entry["name"], entry["host"]))


def restore_tests(records: Iterable[Mapping[str, Any]]) -> dict[str, float]:
    """Return when each service was last restored successfully, in a drill or for real, from the audit log."""
    return {
        record["service"]: datetime.fromisoformat(record["time"]).timestamp()
        for record in records
        if record["operation"] in ("drill", "restore") and record.get("outcome") == "succeeded"
    }


def summarize(services: Iterable[Service], survey: Survey, site: Mapping[str, Any]) -> Entry:
    """Return the status of a site, as `--json` prints it.

    site: `name`, `now` (epoch), `carriers` (all hosts of each service, queried or not), `restore_tests` (epoch by
    service) and `failed` (hosts by service on which `verify` failed).
    """
    entries = [entry for service in services if (entry := _service(service, survey, site))]
    alerts = _alerts(survey)
    hosts = [
        {
            "name": host,
            "zone": result["zone"],
            "error": result["error"] or None,
            "reboot_needed": result["reboot"] or None,
        }
        for host, result in sorted(survey.items())
    ]
    states = [entry["state"] for entry in entries]
    critical = any(alert["severity"] == "critical" for alert in alerts or ())
    if critical or site["failed"] or any(host["error"] for host in hosts):
        states.append("degraded")
    if all(host["error"] for host in hosts):
        states.append("down")
    return {
        "site": site["name"],
        "time": human.timestamp(site["now"]),
        "state": max(states, key=STATES.index, default="healthy"),
        "services": entries,
        "hosts": hosts,
        "alerts": alerts,
    }


def unverifiable(placed: Sequence[Service], carriers: Mapping[str, Sequence[str]], down: Collection[str]) -> list[str]:
    """Return the services that `verify` skips because their checks would only wait for hosts that are down.

    These services have a member on such a host, or their checks contact such a member.
    """
    affected = {
        candidate.name
        for candidate in placed
        if not candidate.everywhere and not set(down).isdisjoint(carriers[candidate.name])
    }

    def would_wait(service: Service) -> bool:
        contacts = {*service.connects, *(use.of for use in service.uses), *(["backup_store"] if service.backup else [])}
        return service.name in affected or not affected.isdisjoint(contacts) or (service.scrapes and bool(down))

    return [service.name for service in placed if would_wait(service)]
