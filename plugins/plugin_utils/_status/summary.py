# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add up what the hosts reported: each service is healthy, degraded or down. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import human
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Service

STATES = ("healthy", "degraded", "down")
#: Seconds before its expiry from which a certificate is a problem, as for the alert.
CERTIFICATE_WARNING = 7 * 86400
#: What each host returned from the action `status`, by host.
Survey = Mapping[str, Mapping[str, Any]]
Entry = dict[str, Any]


def member_state(result: Mapping[str, Any], service: str) -> str:
    """Return healthy, degraded, down or unreachable; empty when the host has nothing of the service to check."""
    if service not in result["members"]:
        return "unreachable" if result["error"] and service in result["expected"] else ""
    report = result["members"][service]
    return "down" if not report["serving"] else "degraded" if report["problems"] else "healthy"


def _members(service: str, survey: Survey) -> list[Entry]:
    reports = {host: one["members"].get(service, {}) for host, one in survey.items() if member_state(one, service)}
    lags = {name: lag for one in reports.values() for name, lag in one.get("lags", {}).items()}
    newest = next((one["position"] for one in reports.values() if one.get("leader")), None)
    found = []
    for host, report in reports.items():
        behind = None if newest is None or report.get("position") is None else max(0, newest - report["position"])
        lag = lags.get(host, behind) if report.get("serving") and not report["leader"] else None
        found.append(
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
    return sorted(found, key=lambda one: (one["zone"], one["host"]))


def _outage(service: Service, members: Sequence[Entry], reports: Sequence[Mapping[str, Any]], *, complete: bool) -> str:
    """Return why the service as a whole does not serve; empty when it does. complete: every member was asked."""
    serving = [one for one in members if one["state"] in ("healthy", "degraded")]
    if not serving:
        return "no member is reachable" if not reports else "no member is serving"
    if not complete:
        return ""
    if any(report["leader"] is not None for report in reports):
        return "" if any(one["leader"] for one in members) else "no reachable member is the leader"
    if service.kind == "quorum" and len(serving) <= len(members) // 2:
        return f"no quorum: {len(serving)} of {len(members)} members are serving"
    return ""


def _backup(service: str, survey: Survey, now: float, *, complete: bool) -> tuple[float | None, list[str]]:
    """Return the time of the last backup, and what is wrong. Any member may have made the last one."""
    attempts = [one for result in survey.values() for one in result["backups"] if one["service"] == service]
    last = max(filter(None, (one["succeeded"] for one in attempts)), default=None)
    if not attempts or not complete:
        return last, []
    latest = max(one["recorded"] for one in attempts)
    attempts = [one for one in attempts if one["recorded"] == latest]
    problems = [f"the last backup to {one['repository']} failed" for one in attempts if not one["ok"]]
    interval = max(one["interval"] or 6 * 3600 for one in attempts)
    if last and now - last > 2 * interval + 3600:
        problems.append(f"the last backup is {human.duration(now - last)} old")
    return last, problems


def _time(seconds: float | None) -> str | None:
    return None if seconds is None else human.timestamp(seconds)


def _service(service: Service, survey: Survey, site: Mapping[str, Any]) -> Entry | None:
    members, now = _members(service.name, survey), site["now"]
    reports = [one["members"][service.name] for one in survey.values() if service.name in one["members"]]
    if not members or (service.everywhere and not reports):
        return None
    complete = survey.keys() >= set(site["carriers"][service.name])
    outage = _outage(service, members, reports, complete=complete)
    problems = [outage] if outage else []
    leaders = [one["host"] for one in members if one["leader"]]
    if len(leaders) > 1 and not any(report["sharded"] for report in reports):
        problems.append(f"several members claim to be the leader: {', '.join(leaders)}")
    last, overdue = _backup(service.name, survey, now, complete=complete and len(reports) == len(members))
    problems += overdue
    expiries = [(one["certificates"].get(service.name), host) for host, one in survey.items()]
    expires, holder = min(((when, host) for when, host in expiries if when is not None), default=(None, ""))
    if expires is not None and expires - now < CERTIFICATE_WARNING:
        left = f"expires in {human.duration(expires - now)}" if expires > now else "has expired"
        problems.append(f"the certificate on {holder} {left if expires else 'cannot be read'}")
    if failed := site["failed"].get(service.name):
        problems.append(f"verification failed on {human.some(failed)}")
    healthy = not problems and all(one["state"] == "healthy" for one in members)
    return {
        "name": service.name,
        "state": "down" if outage else "healthy" if healthy else "degraded",
        "leader": leaders[0] if len(leaders) == 1 else None,
        "members": members,
        "lag_unit": next((report["lag_unit"] for report in reports if report["lag_unit"]), None),
        "backed_up": "backup" in service.verbs,
        "last_backup": _time(last),
        "last_restore_test": _time(site["restore_tests"].get(service.name)),
        "certificate_expires": _time(expires),
        "problems": problems,
    }


def _alerts(survey: Survey) -> list[Entry] | None:
    """Return the firing alerts, critical ones first; None when no Alertmanager answered."""
    lists = [one["alerts"] for result in survey.values() for one in result["members"].values()]
    if all(one is None for one in lists):
        return None
    found = {alert["id"]: dict(alert) for one in lists for alert in one or ()}
    return sorted(found.values(), key=lambda one: (one["severity"] != "critical", one["name"], one["host"]))


def restore_tests(records: Iterable[Mapping[str, Any]]) -> dict[str, float]:
    """Return when each service was last restored successfully, in a drill or for real, from the audit log."""
    return {
        record["service"]: datetime.fromisoformat(record["time"]).timestamp()
        for record in records
        if record["operation"] in ("drill", "restore") and record.get("outcome") == "succeeded"
    }


def summarize(services: Iterable[Service], survey: Survey, site: Mapping[str, Any]) -> Entry:
    """Return the status of a site, as `--json` prints it.

    site: `name`, `now` (epoch), `carriers` (all hosts of each service, asked or not), `restore_tests` (epoch by
    service) and `failed` (hosts by service on which `verify` failed).
    """
    entries = [entry for service in services if (entry := _service(service, survey, site))]
    alerts = _alerts(survey)
    hosts = [
        {"name": host, "zone": one["zone"], "error": one["error"] or None, "reboot_needed": one["reboot"] or None}
        for host, one in sorted(survey.items())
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
