# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Output of a chaos run: a human-readable table and a JSON file."""

from __future__ import annotations

from collections.abc import Sequence

from .harness import Round
from .judge import RequestStatistics

#: Columns for the application that runs on a service; omitted if there is none.
REQUEST_COLUMNS = ("requests", "failed %", "last s")
COLUMNS = (
    *"fault,victim,acknowledged,failed,unsure,appeared,lost,nowhere,inside,gap s,at s".split(","),
    *REQUEST_COLUMNS,
    *"in sync s,load,verdict".split(","),
)


def row(result: Round) -> tuple[str, ...]:
    """Return the table row of one round."""
    victims = ",".join(result.victims)
    verdict = "skipped" if result.skipped else "FAILED" if result.violations else "ok"
    load = f"{max(result.load_average, default=0):.0f}"
    j = result.judgement
    if j is None:
        return (result.fault, victims, *[""] * (len(COLUMNS) - 4), load, verdict)
    lost = len({number for ids in j.lost.values() for number in ids})
    unexpected = len({number for ids in j.nowhere.values() for number in ids})
    counts = (j.acknowledged, j.failed, j.indeterminate, j.appeared, lost, unexpected)
    inside = "" if j.inside is None else str(j.inside)
    in_sync = "never" if j.in_sync is None else f"{j.in_sync:.0f}"
    measurements = (f"{j.gap:.1f}", f"{j.gap_after:+.1f}", *request_cells(j.answers), in_sync, load, verdict)
    return (result.fault, victims, *[str(count) for count in counts], inside, *measurements)


def request_cells(statistics: RequestStatistics | None) -> tuple[str, ...]:
    """Return the cells for an application's request statistics."""
    if statistics is None:
        return ("",) * len(REQUEST_COLUMNS)
    return (
        str(statistics.requests),
        f"{statistics.share:.1f}",
        "never" if statistics.last is None else f"{statistics.last:.1f}",
    )


def table(results: Sequence[Round]) -> str:
    """Format all results as a table, followed by the reasons for failures and skips."""
    columns = zip(COLUMNS, *(row(result) for result in results), strict=True)
    shown = [cells for cells in columns if cells[0] not in REQUEST_COLUMNS or any(cells[1:])]
    padded = [[cell.ljust(max(map(len, cells))) for cell in cells] for cells in shown]
    lines = ["  ".join(cells).rstrip() for cells in zip(*padded, strict=True)]
    for result in results:
        lines += [f"{result.fault}: {violation}" for violation in result.violations]
        if result.skipped:
            lines.append(f"{result.fault}: SKIPPED, {result.reason}")
    return "\n".join(lines)
