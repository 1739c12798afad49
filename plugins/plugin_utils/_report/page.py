# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render the report as one HTML page without scripts or external resources. The template escapes every value."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from . import findings
from .findings import MET, MISSED, NO_TARGET, UNKNOWN, Entry, Finding
from .targets import SITE, Target

PARTS = Path(__file__).parent / "parts"
_STATES = {"healthy": MET, "degraded": MISSED, "down": MISSED}


@dataclass(frozen=True)
class Sources:
    """What the report is made from.

    status, repositories, secrets: the results of `status`, `backup list` and `secrets`. secrets_error: why there are no
    secrets. records, audit_log: the audit log and its verdict. targets, intervals: of each service with backups.
    issued: when each service's oldest certificate was issued. agents: the services that run on every host.
    """

    status: Entry
    repositories: Sequence[Entry]
    secrets: Sequence[Entry]
    secrets_error: str
    records: Sequence[Entry]
    audit_log: Finding
    targets: Mapping[str, Target]
    intervals: Mapping[str, float]
    issued: Mapping[str, float]
    agents: Collection[str]

    @property
    def now(self) -> float:
        """The time of the report."""
        return findings.epoch(self.status["time"])

    def recovery(self, service: str) -> findings.Recovery:
        """Judge the drills and restores of a service, or of SITE."""
        trusted = self.audit_log.level == MET
        return findings.recovery(service, self.records, self.targets[service], self.now, trusted=trusted)


def _service(name: str, sources: Sources) -> dict[str, Any]:
    own, recovery = [entry for entry in sources.repositories if entry["service"] == name], sources.recovery(name)
    # A site that backs up less often than by default declares that with a longer RPO.
    interval = max(sources.intervals.get(name, 0), sources.targets[name].rpo)
    backup = findings.last_backup(own, interval, sources.now)
    if not own and not any(entry["name"] == name for entry in sources.status["services"]):
        backup = Finding(UNKNOWN, "not checked", "no member is in this run")
    cells = [backup, recovery.restore, recovery.rto, recovery.rpo]
    return {
        "name": name,
        "level": findings.worst(cells),
        "cells": cells,
        "repositories": [{**entry, "finding": findings.repository(entry, interval, sources.now)} for entry in own],
    }


def _zones(sources: Sources) -> dict[str, list[dict[str, Any]]]:
    """Return the hosts of each zone with their members. An agent appears only if it has a problem of its own."""
    zones: dict[str, list[dict[str, Any]]] = {}
    for host in sorted(sources.status["hosts"], key=lambda host: host["zone"]):
        members = [
            {**member, "service": service["name"], "level": _STATES.get(member["state"], UNKNOWN)}
            for service in sources.status["services"]
            for member in service["members"]
            if member["host"] == host["name"]
            and (service["name"] not in sources.agents or member["state"] in ("degraded", "down"))
        ]
        zones.setdefault(host["zone"], []).append({**host, "members": members})
    return zones


def _age(since: float | None, now: float) -> str:
    return "unknown" if since is None else findings.span(now - since)


def _certificates(sources: Sources) -> list[dict[str, Any]]:
    return [
        {
            "name": service["name"],
            "age": _age(sources.issued.get(service["name"]), sources.now),
            "finding": findings.certificate(findings.epoch(service["certificate_expires"]), sources.now),
        }
        for service in sources.status["services"]
        if service["certificate_expires"]
    ]


def _secrets(sources: Sources) -> list[dict[str, Any]]:
    return [
        {
            "name": entry["secret"],
            "age": _age(findings.epoch(entry["created"]) if entry["created"] else None, sources.now),
            "finding": findings.secret(entry, sources.now),
        }
        for entry in sources.secrets
    ]


def _tally(levels: Sequence[str], what: str, detail: str = "") -> Finding:
    level = max(levels, key=findings.LEVELS.index, default=UNKNOWN)
    return Finding(level, f"{levels.count(MET)} of {len(levels)} {what}" if levels else "none checked", detail)


def _rotation(levels: Sequence[str], error: str) -> Finding:
    if not levels:
        return Finding(UNKNOWN, "cannot be read" if error else "none found", error)
    detail = f"{levels.count(NO_TARGET)} of {len(levels)} have no lifetime"
    scheduled = [level for level in levels if level != NO_TARGET]
    return _tally(scheduled, "rotated on time", detail) if scheduled else Finding(NO_TARGET, "no rotation due", detail)


def content(sources: Sources) -> dict[str, Any]:
    """Return the values of the page. `level` is the worst of the `summary`."""
    status = sources.status
    services = [_service(name, sources) for name in sources.targets if name != SITE]
    certificates, secrets = _certificates(sources), _secrets(sources)
    down = sum(bool(host["error"]) for host in status["hosts"])
    reachable = f"{len(status['hosts']) - down} of {len(status['hosts'])} hosts reachable"
    unseen = "those of unreachable hosts are not checked" if down else ""
    valid = _tally([row["finding"].level for row in certificates], "services valid", unseen)
    summary = {
        "Health": Finding(_STATES[status["state"]], status["state"], reachable),
        "Recovery": _tally([row["level"] for row in services], "services meet all targets"),
        "Certificates": Finding(UNKNOWN, valid.text, unseen) if down and valid.level == MET else valid,
        "Secrets": _rotation([row["finding"].level for row in secrets], sources.secrets_error),
        "Audit log": sources.audit_log,
    }
    whole = sources.recovery(SITE)
    # No schedule restores a whole site, so only a recent attempt counts toward the result.
    attempts = [findings.epoch(record["time"]) for record in findings.restores(SITE, sources.records)]
    if attempts and sources.now - attempts[-1] <= findings.PROOF_LIFETIME:
        cells = [whole.restore, whole.rto, whole.rpo]
        summary["Whole-site restore"] = Finding(findings.worst(cells), whole.restore.text, whole.restore.detail)
    return {
        "site": status["site"],
        "time": findings.moment(sources.now),
        "level": findings.worst(summary.values()),
        "summary": summary,
        "services": services,
        "whole": whole,
        "zones": _zones(sources),
        "problems": [(entry["name"], problem) for entry in status["services"] for problem in entry["problems"]],
        "certificates": certificates,
        "secrets": secrets,
    }


def render(values: Mapping[str, Any]) -> str:
    """Render the result of `content`."""
    jinja = Environment(
        loader=FileSystemLoader(PARTS), autoescape=True, undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True
    )
    return jinja.get_template("page.html.j2").render(values)
