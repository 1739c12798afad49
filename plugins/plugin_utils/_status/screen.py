# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plain-text rendering of a site's status on one screen. Pure functions."""

from __future__ import annotations

import textwrap
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from itertools import zip_longest
from typing import Any

from .._runs import columns, human

Entry = Mapping[str, Any]
#: Maximum number of a service's members to list by name per zone. Larger groups are shown as a count.
MAX_NAMED_MEMBERS = 2
MAX_PROBLEMS = 12
LABEL_WIDTH = len("Restore tests") + 2


def _lag(lag: int, unit: str) -> str:
    if unit != "bytes" or not lag:
        return str(lag)
    size, suffix = next(
        (size, suffix) for size, suffix in ((1 << 30, "GB"), (1 << 20, "MB"), (1024, "kB"), (1, "B")) if lag >= size
    )
    return f"{lag // size}{suffix}"


def _member(service: Entry, member: Entry) -> str:
    if member["state"] in ("down", "unreachable"):
        note = "down" if member["state"] == "down" else "?"
    elif member["leader"]:
        note = "leader"
    elif member["state"] == "degraded":
        note = "degraded"
    else:
        note = "up" if member["lag"] is None else f"lag {_lag(member['lag'], service['lag_unit'])}"
    return f"{member['host']} {note}"


def _cells(service: Entry, zone: str) -> list[str]:
    members = [member for member in service["members"] if member["zone"] == zone]
    agents = len(members) > 1 and not any(member["role"] for member in service["members"])
    if len(members) <= MAX_NAMED_MEMBERS and not agents:
        return [_member(service, member) for member in members] or ["-"]
    up = sum(member["state"] in ("healthy", "degraded") for member in members)
    return [
        f"{up}/{len(members)} up",
        *[_member(service, member) for member in members if member["leader"]][:MAX_NAMED_MEMBERS],
    ]


def _table(status: Entry, width: int) -> list[str]:
    """Return the table with one column per zone, or with one line per zone if that is too wide."""
    services = status["services"]
    zones = sorted({member["zone"] for service in services for member in service["members"]})
    rows = [["SERVICE", "STATE", *(f"ZONE {zone}" if zone else "MEMBERS" for zone in zones)]]
    for service in services:
        cells = [[service["name"]], [service["state"]], *(_cells(service, zone) for zone in zones)]
        rows += [list(row) for row in zip_longest(*cells, fillvalue="")]
    lines = columns.aligned(rows)
    if max(map(len, lines)) <= width:
        return lines
    rows = [["SERVICE", "STATE", "MEMBERS"]]
    for service in services:
        placed = [f"{zone}: {cell}" for zone in zones for cell in _cells(service, zone) if cell != "-"]
        rows += [list(row) for row in zip_longest([service["name"]], [service["state"]], placed, fillvalue="")]
    return columns.aligned(rows)


def _headline(status: Entry) -> str:
    down = [entry["name"] for entry in status["services"] if entry["state"] == "down"]
    unreachable = [entry for entry in status["hosts"] if entry["error"]]
    reached = {entry["zone"] for entry in status["hosts"] if not entry["error"]}
    if not reached:
        return f"Site {status['site']} is down, or cannot be reached from here: no host responds."
    zones = sorted({entry["zone"] for entry in unreachable} - reached)
    hosts = [entry["name"] for entry in unreachable if entry["zone"] not in zones]
    parts = [f"not serving: {', '.join(down)}"] if down else []
    if not down and status["state"] != "healthy":
        parts.append("every service is serving")
    if unreachable:
        parts.append(f"unreachable: {human.abbreviate([*(f'zone {zone}' for zone in zones), *hosts])}")
    elif any(entry["severity"] == "critical" for entry in status["alerts"] or ()):
        parts.append("critical alerts are firing")
    detail = "; ".join(parts)
    return f"Site {status['site']} is {status['state']}." + (f" {detail[0].upper()}{detail[1:]}." if detail else "")


def _facts(status: Entry) -> Iterator[tuple[str, str]]:
    now = datetime.fromisoformat(status["time"]).timestamp()

    def since(time: str) -> float:
        return now - datetime.fromisoformat(time).timestamp()

    def ages(key: str, otherwise: str) -> str:
        known = [f"{entry['name']} {human.duration(since(entry[key]))} ago" for entry in backed_up if entry[key]]
        rest = ", ".join(entry["name"] for entry in backed_up if not entry[key])
        return "; ".join(filter(None, [", ".join(known), rest and f"{otherwise}: {rest}"]))

    if backed_up := [entry for entry in status["services"] if entry["backed_up"]]:
        partial = any(entry["error"] for entry in status["hosts"])
        yield "Backups", ages("last_backup", "none on the reachable hosts" if partial else "none")
        if any(entry["last_offsite_backup"] for entry in backed_up):
            yield "Off-site", ages("last_offsite_backup", "none on the reachable hosts" if partial else "none")
        yield "Restore tests", ages("last_restore_test", "never")
    if expiries := [
        (entry["certificate_expires"], entry["name"]) for entry in status["services"] if entry["certificate_expires"]
    ]:
        expires, name = min(expiries)
        remaining = -since(expires)
        yield (
            "Certificates",
            f"next expiry in {human.duration(remaining)} ({name})" if remaining > 0 else f"expired ({name})",
        )
    if status["alerts"] is not None:
        counts = Counter(f"{entry['name']} ({entry['severity']})" for entry in status["alerts"])
        firing = [name if count == 1 else f"{count} x {name}" for name, count in counts.items()]
        yield "Alerts", human.abbreviate(firing, 10) or "none firing"
    elif any(entry["name"] == "alertmanager" for entry in status["services"]):
        yield "Alerts", "unknown: no Alertmanager responded"
    if not all(entry["error"] for entry in status["hosts"]):
        yield (
            "Reboot needed",
            human.abbreviate([entry["name"] for entry in status["hosts"] if entry["reboot_needed"]], 12) or "none",
        )


def _problems(status: Entry) -> list[str]:
    """Return each distinct problem once, with the affected hosts. Services that are down come first."""
    by_problem: dict[tuple[str, str], list[str]] = {}
    for service in sorted(status["services"], key=lambda entry: entry["state"] != "down"):
        by_problem |= {(service["name"], problem): [] for problem in service["problems"]}
        for member in service["members"]:
            for problem in member["problems"]:
                by_problem.setdefault((service["name"], problem), []).append(member["host"])
    errors: dict[str, list[str]] = {}
    for host in status["hosts"]:
        if host["error"]:
            errors.setdefault(host["error"], []).append(host["name"])
    return [
        *(f"{human.abbreviate(hosts)} (?): {error}" for error, hosts in errors.items()),
        *(
            f"{name}{f' on {human.abbreviate(hosts)}' if hosts else ''}: {problem}"
            for (name, problem), hosts in by_problem.items()
        ),
    ]


def wrapped(text: str, width: int, first: str = "", indent: int = 0) -> list[str]:
    """Wrap text at word boundaries. Control characters, which a server's response may contain, become spaces."""
    plain = " ".join("".join(char if char.isprintable() else " " for char in text).split())
    return textwrap.wrap(plain, width, initial_indent=first, subsequent_indent=" " * indent, break_on_hyphens=False)


def lines(status: Entry, width: int = 80, notes: Sequence[str] = ()) -> list[str]:
    """Return the lines of the status screen. notes: additional problems to list."""
    width = max(width, 40)
    facts = [
        line for label, text in _facts(status) for line in wrapped(text, width, label.ljust(LABEL_WIDTH), LABEL_WIDTH)
    ]
    problems = _problems(status)
    if len(problems) > MAX_PROBLEMS:
        problems[MAX_PROBLEMS:] = [f"and {len(problems) - MAX_PROBLEMS} more: see `holdfast status --json`"]
    listed = [line for problem in [*problems, *notes] for line in wrapped(problem[:400], width, "- ", 2)]
    blocks = [wrapped(_headline(status), width), _table(status, width) if status["services"] else [], facts, listed]
    return [line for block in blocks if block for line in ("", *block)][1:]
