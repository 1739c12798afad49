# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pure functions that compare the ledger with the service's final data and return statistics and violations."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from .ledger import Entry

#: The percentage of failed application requests must stay below SHARE, and no request may fail more than LAST seconds
#: after the fault (requirements, row K2).
SHARE, LAST = 1.0, 20.0


@dataclass(frozen=True)
class Limits:
    """Limits in seconds for the write gap and for the time from healing to full sync; None means measure only.

    loss: seconds after the fault in which acknowledged writes may be lost, for asynchronous replication.
    """

    gap: float | None = 20.0
    in_sync: float | None = 180.0
    loss: float = 0.0


@dataclass(frozen=True)
class RequestStatistics:
    """Request statistics of an application on the service, from the fault onward.

    share: the percentage of failed requests. last: seconds from the fault to the last failure; None if none failed.
    """

    requests: int
    failed: int
    share: float
    last: float | None

    @property
    def violations(self) -> list[str]:
        """The exceeded limits: 1% of requests failing, or any failure after the cluster has detected the loss."""
        messages = []
        if self.share >= SHARE:
            messages.append(f"{self.share:.1f} % of the application's requests failed, expected less than {SHARE:g} %")
        if self.last is not None and self.last > LAST:
            messages.append(f"a request failed {self.last:.1f} s after the fault, expected none after {LAST:g} s")
        return messages


@dataclass(frozen=True)
class Evaluation:
    """Statistics of one fault, with times in seconds.

    gap_after: time from the fault to the last write before the gap.
    calm_gap: the longest gap before the fault, which is the machine's baseline.
    inside: writes acknowledged inside the failed zone during the fault, excluding its first second.
    answers: the application's request statistics, if there is an application.
    """

    attempted: int
    acknowledged: int
    failed: int
    indeterminate: int
    appeared: int
    lost: Mapping[str, Sequence[int]]
    nowhere: Mapping[str, Sequence[int]]
    inside: int | None
    answers: RequestStatistics | None
    rate: float
    gap: float
    gap_after: float
    calm_gap: float
    in_sync: float | None
    violations: Sequence[str]


def gaps(times: Sequence[float], begin: float, end: float) -> list[tuple[float, float]]:
    """Return the intervals without an acknowledged write as (length, start). The last one extends to `end`."""
    points = [begin, *sorted(time for time in times if begin <= time <= end), end]
    return [(later - earlier, earlier) for earlier, later in pairwise(points)]


def acknowledged(entries: Sequence[Entry]) -> tuple[set[int], float]:
    """Return the numbers of the acknowledged writes and the longest gap between two of them, in seconds."""
    writes = [entry for entry in entries if entry.outcome == "acknowledged"]
    times = sorted(entry.ended for entry in writes)
    return {entry.number for entry in writes}, max(later - earlier for earlier, later in pairwise(times))


def summarize_requests(requests: Sequence[Entry], injected: float, stopped: float) -> RequestStatistics:
    """Summarize the requests between two monotonic times, including those in flight at the first."""
    selected = [entry for entry in requests if entry.ended >= injected and entry.begun < stopped]
    failures = [entry.ended for entry in selected if entry.outcome != "acknowledged"]
    share = 100 * len(failures) / len(selected) if selected else 100.0
    return RequestStatistics(
        len(selected), len(failures), round(share, 2), round(max(failures) - injected, 1) if failures else None
    )


def evaluate(
    entries: Sequence[Entry],
    present: Mapping[str, Sequence[int]],
    *,
    injected: float,
    healed: float,
    stopped: float,
    in_sync: float | None,
    limits: Limits,
    least_rate: float,
    given_up: tuple[float, float] | None = None,
    inside: Sequence[Entry] | None = None,
    requests: Sequence[Entry] | None = None,
) -> Evaluation:
    """Evaluate one fault.

    present: the numbers that each member stores afterward.
    injected, healed, stopped: the monotonic times at which the fault started, healing started and the load stopped.
    in_sync: seconds from healing to full sync; None if the service never got there.
    least_rate: the minimum acknowledged writes per second before the fault for the load to be valid.
    given_up: a wall-clock interval whose writes may be missing because they were discarded on purpose.
    inside: entries of a second writer inside the failed zone. They must not be lost either, but do not affect gaps.
    requests: the requests to the application that runs on the service, if there is one.
    A number that was attempted once but is stored twice on a member also counts as unexpected (`nowhere`).
    """
    all_entries = [*entries, *(inside or ())]
    outcomes = Counter(entry.outcome for entry in all_entries)
    first, last = given_up or (math.inf, -math.inf)
    acknowledged = {e.number for e in all_entries if e.outcome == "acknowledged" and not first <= e.wall <= last}
    attempted = Counter(entry.number for entry in all_entries)
    indeterminate = {entry.number for entry in all_entries if entry.outcome == "indeterminate"}
    refused = {entry.number for entry in all_entries if entry.outcome == "failed"}
    stored = {name: Counter(numbers) for name, numbers in present.items()}
    lost = {name: sorted(acknowledged - set(numbers)) for name, numbers in stored.items()}
    unexpected = {name: sorted({*(numbers - attempted), *(refused & set(numbers))}) for name, numbers in stored.items()}
    times = [entry.ended for entry in entries if entry.outcome == "acknowledged"]
    begin = min(times, default=injected)
    # The gap that contains the fault starts at the last write before it.
    gap, gap_start = max(gaps(times, max((t for t in times if t <= injected), default=begin), stopped))
    baseline = [entry for entry in entries if entry.ended <= injected and entry.outcome == "acknowledged"]
    rate = len(baseline) / max(injected - begin, 0.001)
    within = [e for e in inside or () if e.outcome == "acknowledged" and injected + 1 < e.ended < healed]
    violations = []
    allowed = set()
    if limits.loss:
        # Include writes in flight when the fault started: they were acknowledged but not yet replicated.
        allowed = {e.number for e in all_entries if injected - 1 <= e.ended <= injected + limits.loss}
    disallowed = {name: [number for number in ids if number not in allowed] for name, ids in lost.items()}
    for label, by_member in (("acknowledged and lost", disallowed), ("unexpected writes", unexpected)):
        violations += [f"{len(ids)} {label} on {name}: {shorten(ids)}" for name, ids in by_member.items() if ids]
    if not present:
        violations.append("no member could be queried for its data")
    if rate < least_rate:
        violations.append(f"only {rate:.0f} writes per second before the fault, expected {least_rate:.0f}")
    if limits.gap is not None and gap >= limits.gap:
        violations.append(f"{gap:.1f} s without an acknowledged write, expected less than {limits.gap:g} s")
    if in_sync is None:
        violations.append("did not return to sync")
    elif limits.in_sync is not None and in_sync >= limits.in_sync:
        violations.append(f"in sync {in_sync:.0f} s after healing, expected less than {limits.in_sync:g} s")
    answers = None if requests is None else summarize_requests(requests, injected, stopped)
    violations += answers.violations if answers else []
    return Evaluation(
        attempted=len(all_entries),
        acknowledged=outcomes["acknowledged"],
        failed=outcomes["failed"],
        indeterminate=outcomes["indeterminate"],
        appeared=len(indeterminate & set().union(*stored.values())),
        lost={name: ids for name, ids in lost.items() if ids},
        nowhere={name: ids for name, ids in unexpected.items() if ids},
        inside=None if inside is None else len(within),
        answers=answers,
        rate=round(rate, 1),
        gap=round(gap, 2),
        gap_after=round(gap_start - injected, 2),
        calm_gap=round(max(length for length, _ in gaps(times, begin, max(begin, injected))), 2),
        in_sync=in_sync,
        violations=violations,
    )


def shorten(numbers: Sequence[int], most: int = 5) -> str:
    """Format the first few numbers of a list for display."""
    shown = ", ".join(str(number) for number in numbers[:most])
    return shown if len(numbers) <= most else f"{shown}, ..."
