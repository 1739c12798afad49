# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merge the members' backup listings and format them as a table. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._runs import columns, human

Entry = Mapping[str, Any]


def _after(seconds: float) -> str:
    """Return the next whole second. A restore to that time finds the backup, and one to the second before does not."""
    return human.timestamp(seconds + 1)


def assigned(host: str, located: Mapping[str, Entry]) -> list[str]:
    """Return the services whose backups a host reads. If hosts share restic repositories, only the first reads them.

    located: each host's `clusters`, which identifies the repositories of each service and is empty if unknown.
    """
    services = []
    for service, cluster in located[host]["clusters"].items():
        readers = sorted(name for name, entry in located.items() if entry["clusters"].get(service) == cluster)
        if not cluster or readers[0] == host:
            services.append(service)
    return services


def merge(survey: Mapping[str, Mapping[str, Sequence[Entry]]]) -> list[dict[str, Any]]:
    """Return each repository once, with the latest backup first. A successful listing is preferred to a failed one."""
    best: dict[tuple[str, str, str], Entry] = {}
    readings = [(service, entry) for host in survey.values() for service, entries in host.items() for entry in entries]
    for service, entry in sorted(readings, key=lambda pair: (not pair[1]["error"], len(pair[1]["backups"]))):
        best[service, entry["cluster"], entry["name"]] = entry
    read = {service for service, _, name in best if name}
    merged = []
    for (service, cluster, name), entry in sorted(best.items()):
        if not name and service in read:
            continue
        backups = sorted(entry["backups"], key=lambda backup: -backup["time"])
        window = entry["window"] or (backups and (backups[-1]["time"], backups[0]["time"]))
        merged.append(
            {
                "service": service,
                "cluster": cluster or None,
                "repository": name or None,
                "error": entry["error"] or None,
                "point_in_time": bool(entry["window"]),
                "earliest": _after(window[0]) if window else None,
                "latest": _after(window[1]) if window else None,
                "backups": [{**backup, "time": _after(backup["time"])} for backup in backups],
            }
        )
    return merged


def lines(repositories: Sequence[Entry], unconfigured: Sequence[str], *, detailed: bool) -> list[str]:
    """Return a line for each repository and, if detailed, for each backup."""

    def name(entry: Entry) -> str:
        clusters = {other["cluster"] for other in repositories if other["service"] == entry["service"]} - {None}
        return f"{entry['service']}/{entry['cluster']}" if len(clusters) > 1 else str(entry["service"])

    rows = [("SERVICE", "REPOSITORY", "COUNT", "EARLIEST", "LATEST", "")]
    rows += [
        (name(entry), entry["repository"] or "-", "?" if entry["error"] else str(len(entry["backups"])),
         entry["earliest"] or "-", entry["latest"] or "-", "PITR" * entry["point_in_time"])
        for entry in repositories
    ]  # fmt: skip
    blocks = [columns.aligned(rows) if repositories else []]
    listed = [
        (name(entry), entry["repository"], backup["time"], f"{backup['id']}  {backup['note']}")
        for entry in repositories
        for backup in entry["backups"]
    ]
    if detailed and listed:
        newest = sorted(listed, key=lambda row: row[2], reverse=True)
        blocks.append(columns.aligned([("SERVICE", "REPOSITORY", "TIME", "ID"), *newest]))
    notes = [
        f"{name(entry)}: {entry['repository'] or 'cannot be listed'}: {entry['error']}"
        for entry in repositories
        if entry["error"]
    ]
    if any(entry["point_in_time"] for entry in repositories):
        notes.append("PITR: any time from EARLIEST to the last commit before LATEST can be restored.")
    if unconfigured:
        notes.append(f"No backup repository is configured for: {', '.join(unconfigured)}.")
    return [line for block in [*blocks, notes] if block for line in ("", *block)][1:] or [
        "No service of this site has backups."
    ]
