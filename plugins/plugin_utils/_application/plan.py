# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a release or rollback, and the history as text. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._runs import columns, human

Step = dict[str, Any]


def steps(
    begun: Mapping[str, Any], zones: Mapping[str, str], percentages: Sequence[int], *, beside: bool
) -> list[Step]:
    """Return an attempt's steps.

    begun: the result of the step `begin`. zones: the zone of each host. beside: two versions can run on a host.
    """
    hosts, version, strategy = tuple(zones), begun["release"]["version"], begun["strategy"]

    def step(title: str, name: str, where: Sequence[str] = hosts, percent: int = 0) -> Step:
        return {"title": title, "step": name, "hosts": list(where), "percent": percent}

    planned = [step(f"Install {version}", "install")] if begun["operation"] == "release" else []
    if begun["migrate"]:
        planned.append(step(f"Run the migration on {hosts[0]}", "migrate", hosts[:1]))
    if strategy in ("rolling", "blue-green") and beside:
        planned.append(step(f"Start and test {version} beside the old version", "stage"))
    for percent in percentages if strategy == "canary" else ():
        planned.append(step(f"Send {percent} % of the requests to {version}", "split", percent=percent))
        planned.append(step(f"Judge the canary at {percent} %", "judge", hosts[:1], percent))
    if strategy == "rolling":
        for zone in sorted(set(zones.values())):
            own = [host for host in hosts if zones[host] == zone]
            planned.append(step(f"Switch zone {zone} to {version}", "switch", own))
    else:
        planned.append(step(f"Switch to {version}", "switch"))
    return [
        *planned,
        step(f"Record {version} as the current version", "commit", hosts[:1]),
        step("Retire the old version", "retire"),
    ]


def report(name: str, survey: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the history for `--json`, with `lines`. survey: the result of `inspect` by host; one has a history."""
    history = next(result["history"] for result in survey.values() if "history" in result)
    pending = [{**history["pending"], "outcome": "unfinished", "reason": ""}] if history["pending"] else []
    attempts = [
        {
            **{key: entry[key] for key in ("version", "sha256", "operation", "strategy", "outcome", "reason", "run")},
            "time": human.timestamp(entry["time"]),
            "restore_point": history["migrations"].get(entry["sha256"], {}).get("restore_point", ""),
        }
        for entry in reversed([*history["log"], *pending])
    ]
    current, previous = ([one["version"] for one in reversed(history["stack"])] + [None, None])[:2]
    hosts = {host: one["running"].rpartition("-")[0] if "running" in one else None for host, one in survey.items()}
    rows = [("TIME", "VERSION", "METHOD", "RESULT", "BY")] + [
        (one["time"], one["version"], _method(one), one["outcome"], one["run"].partition(",")[0]) for one in attempts
    ]
    lines = [f"{name}: current version {current or 'none'}, previous version {previous or 'none'}"]
    lines += [
        f"{host} did not respond" if version is None else f"{host} runs {version or 'nothing'}"
        for host, version in hosts.items()
        if version != (current or "")
    ]
    if attempts and attempts[0]["reason"]:
        lines.append(f"The last attempt failed: {attempts[0]['reason'].splitlines()[0]}")
    return {
        "current": current,
        "previous": previous,
        "hosts": hosts,
        "attempts": attempts,
        "lines": [*lines, "", *columns.aligned(rows)],
    }


def _method(attempt: Mapping[str, Any]) -> str:
    return str("rollback" if attempt["operation"] == "rollback" else attempt["strategy"])
