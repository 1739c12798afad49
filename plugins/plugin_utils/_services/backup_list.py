# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merge what the members read from their backup repositories, and write it as a table. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import columns, human

Entry = Mapping[str, Any]


def _after(seconds: float) -> str:
    """Return the next whole second: a restore to that time finds the backup, and one to the second before would not."""
    return human.timestamp(seconds + 1)


def assigned(host: str, located: Mapping[str, Entry]) -> list[str]:
    """Return the services whose backups a host reads. Of hosts with the same restic repositories the first does.

    located: each host's `clusters`, an identity of the repositories by service, or empty where it is not known.
    """
    services = []
    for service, cluster in located[host]["clusters"].items():
        readers = sorted(name for name, one in located.items() if one["clusters"].get(service) == cluster)
        if not cluster or readers[0] == host:
            services.append(service)
    return services


def merge(survey: Mapping[str, Mapping[str, Sequence[Entry]]]) -> list[dict[str, Any]]:
    """Return each repository once, newest backup first. A member that could read it wins over one that could not."""
    best: dict[tuple[str, str, str], Entry] = {}
    readings = [(service, one) for host in survey.values() for service, found in host.items() for one in found]
    for service, one in sorted(readings, key=lambda pair: (not pair[1]["error"], len(pair[1]["backups"]))):
        best[service, one["cluster"], one["name"]] = one
    read = {service for service, _, name in best if name}
    merged = []
    for (service, cluster, name), one in sorted(best.items()):
        if not name and service in read:
            continue
        backups = sorted(one["backups"], key=lambda backup: -backup["time"])
        window = one["window"] or (backups and (backups[-1]["time"], backups[0]["time"]))
        merged.append(
            {
                "service": service,
                "cluster": cluster or None,
                "repository": name or None,
                "error": one["error"] or None,
                "point_in_time": bool(one["window"]),
                "earliest": _after(window[0]) if window else None,
                "latest": _after(window[1]) if window else None,
                "backups": [{**backup, "time": _after(backup["time"])} for backup in backups],
            }
        )
    return merged


def lines(repositories: Sequence[Entry], unconfigured: Sequence[str], *, detailed: bool) -> list[str]:
    """Return a line for each repository, and if detailed for each backup."""

    def name(one: Entry) -> str:
        clusters = {other["cluster"] for other in repositories if other["service"] == one["service"]} - {None}
        return f"{one['service']}/{one['cluster']}" if len(clusters) > 1 else str(one["service"])

    rows = [("SERVICE", "REPOSITORY", "COUNT", "EARLIEST", "LATEST", "")]
    rows += [
        (name(one), one["repository"] or "-", "?" if one["error"] else str(len(one["backups"])),
         one["earliest"] or "-", one["latest"] or "-", "PITR" * one["point_in_time"])
        for one in repositories
    ]  # fmt: skip
    blocks = [columns.aligned(rows) if repositories else []]
    listed = [
        (name(one), one["repository"], backup["time"], f"{backup['id']}  {backup['note']}")
        for one in repositories
        for backup in one["backups"]
    ]
    if detailed and listed:
        newest = sorted(listed, key=lambda row: row[2], reverse=True)
        blocks.append(columns.aligned([("SERVICE", "REPOSITORY", "TIME", "ID"), *newest]))
    notes = [
        f"{name(one)}: {one['repository'] or 'cannot be listed'}: {one['error']}"
        for one in repositories
        if one["error"]
    ]
    if any(one["point_in_time"] for one in repositories):
        notes.append("PITR: any time from EARLIEST to the last commit before LATEST can be restored.")
    if unconfigured:
        notes.append(f"No backup repository is configured for: {', '.join(unconfigured)}.")
    return [line for block in [*blocks, notes] if block for line in ("", *block)][1:] or [
        "No service of this site has backups."
    ]
