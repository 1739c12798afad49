# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from typing import Any

import pytest

from tests.chaos.judge import Evaluation, Limits, RequestStatistics, acknowledged, evaluate, gaps, summarize_requests
from tests.chaos.ledger import Entry

INJECTED, STOPPED = 110.0, 140.0


def steady_writes(begin: float, end: float, rate: float = 100.0, first: int = 1) -> list[Entry]:
    """Acknowledged writes at a steady rate."""
    count = int((end - begin) * rate)
    return [Entry(first + n, "acknowledged", begin + n / rate, begin + n / rate, 0.0) for n in range(count)]


def run_judge(entries: list[Entry], present: dict[str, list[int]], **options: Any) -> Evaluation:
    settings = {
        "injected": INJECTED,
        "healed": 120.0,
        "stopped": STOPPED,
        "in_sync": 5.0,
        "limits": Limits(),
        "least_rate": 50.0,
        **options,
    }
    return evaluate(entries, present, **settings)


BEFORE = steady_writes(100.0, 110.0)
AFTER = steady_writes(115.0, 140.0, first=2001)
ALL = [*BEFORE, *AFTER]
NUMBERS = [entry.number for entry in ALL]


def test_round_without_loss_has_no_violations_and_correct_statistics() -> None:
    result = run_judge(ALL, {"a": NUMBERS, "b": NUMBERS})
    assert result.violations == []
    assert (result.acknowledged, result.lost, result.nowhere) == (3500, {}, {})
    assert result.gap == pytest.approx(5.0, abs=0.05)
    assert result.gap_after == pytest.approx(0.0, abs=0.05)
    assert result.calm_gap == pytest.approx(0.01, abs=0.005)
    assert result.rate == pytest.approx(100, abs=1)


def test_acknowledged_write_missing_on_one_member_is_lost() -> None:
    result = run_judge(ALL, {"a": NUMBERS, "b": NUMBERS[:-2]})
    assert result.lost == {"b": NUMBERS[-2:]}
    assert [v for v in result.violations if v.startswith("2 acknowledged and lost on b")]


@pytest.mark.parametrize(
    ("outcome", "appeared", "unexpected"), [("indeterminate", 1, {}), ("failed", 0, {"a": [9999]})]
)
def test_unacknowledged_write_may_appear_unless_it_was_rejected(
    outcome: str, appeared: int, unexpected: dict[str, list[int]]
) -> None:
    result = run_judge([*ALL, Entry(9999, outcome, 111.0, 112.0, 0.0)], {"a": [*NUMBERS, 9999]})
    assert (result.appeared, result.nowhere) == (appeared, unexpected)
    assert bool(result.violations) == bool(unexpected)


def test_writer_inside_the_failed_zone_counts_for_losses_but_not_gaps() -> None:
    inside = [
        Entry(9001, "acknowledged", 111.0, 112.0, 0.0),
        Entry(9002, "acknowledged", 110.0, 110.5, 0.0),
        Entry(9003, "indeterminate", 112.0, 118.0, 0.0),
    ]
    result = run_judge(ALL, {"a": [*NUMBERS, 9001, 9003]}, inside=inside)
    assert (result.inside, result.lost, result.appeared) == (1, {"a": [9002]}, 1)
    assert result.gap == pytest.approx(5.0, abs=0.05)


def test_only_writes_discarded_by_a_restore_are_not_counted_as_lost() -> None:
    times = {1: 50.0, 2: 60.0, 3: 70.0, 4: 80.0}
    entries = [Entry(number, "acknowledged", 111.0, 111.0, wall) for number, wall in times.items()]
    assert run_judge(entries, {"a": []}, given_up=(55.0, 75.0)).lost == {"a": [1, 4]}


@pytest.mark.parametrize("extra", [9999, 1])
def test_unattempted_or_duplicate_write_is_reported_as_unexpected(extra: int) -> None:
    assert run_judge(ALL, {"a": [*NUMBERS, extra]}).nowhere == {"a": [extra]}


@pytest.mark.parametrize(
    ("entries", "options", "violation"),
    [
        (BEFORE, {}, "30.0 s without an acknowledged write"),  # writes never resumed
        ([*BEFORE, *steady_writes(131.0, 140.0, first=2001)], {}, "21.0 s without"),
        (ALL, {"limits": Limits(gap=3.0)}, "5.0 s without"),
        (ALL, {"limits": Limits(in_sync=4.0)}, "in sync 5 s after healing"),
        (ALL, {"in_sync": None}, "did not return to sync"),
        ([*steady_writes(100.0, 110.0, rate=20), *AFTER], {}, "only 20 writes per second"),
    ],
)
def test_each_exceeded_limit_is_one_violation(entries: list[Entry], options: dict[str, Any], violation: str) -> None:
    result = run_judge(entries, {"a": [entry.number for entry in entries]}, **options)
    assert len(result.violations) == 1
    assert violation in result.violations[0]


def test_gap_without_a_limit_is_not_a_violation() -> None:
    assert run_judge(BEFORE, {"a": NUMBERS[: len(BEFORE)]}, limits=Limits(gap=None)).violations == []


def test_gap_before_the_fault_is_reported_as_the_baseline() -> None:
    entries = [*steady_writes(80.0, 90.0, rate=200), *steady_writes(105.0, 140.0, first=5001)]
    result = run_judge(entries, {"a": [entry.number for entry in entries]})
    assert result.calm_gap == pytest.approx(15.0, abs=0.1)
    assert result.gap < 1


def test_round_without_a_readable_member_is_a_violation() -> None:
    assert "no member could be queried" in run_judge(ALL, {}).violations[0]


def test_gap_spans_the_whole_round_without_writes() -> None:
    result = run_judge([], {"a": []})
    assert result.gap == STOPPED - INJECTED
    assert result.rate == 0


@pytest.mark.parametrize(
    ("times", "expected"),
    [([], [(10, 0)]), ([4], [(4, 0), (6, 4)]), ([9, 4], [(4, 0), (5, 4), (1, 9)]), ([-1, 11], [(10, 0)])],
)
def test_gaps_returns_length_and_start_of_each_interval(
    times: list[float], expected: list[tuple[float, float]]
) -> None:
    assert gaps(times, 0, 10) == expected


def test_async_replication_loss_is_allowed_only_within_the_loss_window() -> None:
    early = [entry.number for entry in ALL if 109.5 < entry.ended <= 110.0]
    late = [entry.number for entry in ALL if 117.0 < entry.ended < 117.1]
    bound = Limits(gap=None, loss=6.0)
    kept = {"a": [number for number in NUMBERS if number not in early]}
    result = run_judge(ALL, kept, limits=bound)
    assert result.lost == {"a": early}
    assert result.violations == []
    too_late = {"a": [number for number in NUMBERS if number not in late]}
    assert run_judge(ALL, too_late, limits=bound).violations != []
    assert run_judge(ALL, kept, limits=Limits(gap=None)).violations != []


def test_acknowledged_returns_write_numbers_and_the_longest_gap() -> None:
    entries = [
        Entry(1, "acknowledged", 0.0, 1.0, 0.0, ""),
        Entry(2, "failed", 1.0, 2.0, 0.0, "refused"),
        Entry(3, "acknowledged", 1.0, 1.5, 0.0, ""),
        Entry(4, "acknowledged", 2.0, 5.0, 0.0, ""),
    ]
    assert acknowledged(entries) == ({1, 3, 4}, 3.5)


def test_requests_are_counted_from_the_fault_to_the_end_of_the_round() -> None:
    requests = [
        Entry(1, "failed", 105.0, 106.0, 0.0),
        Entry(2, "failed", 109.5, 110.5, 0.0),
        Entry(3, "acknowledged", 111.0, 111.0, 0.0),
        Entry(4, "indeterminate", 112.0, 112.0, 0.0),
        Entry(5, "acknowledged", 113.0, 113.0, 0.0),
        Entry(6, "indeterminate", STOPPED, STOPPED, 0.0),
    ]
    assert summarize_requests(requests, INJECTED, STOPPED) == RequestStatistics(4, 2, 50.0, 2.0)
    assert summarize_requests([], INJECTED, STOPPED) == RequestStatistics(0, 0, 100.0, None)


@pytest.mark.parametrize(
    ("answers", "violation"),
    [
        (RequestStatistics(1000, 0, 0.0, None), ""),
        (RequestStatistics(1000, 9, 0.9, 20.0), ""),
        (RequestStatistics(1000, 10, 1.0, 5.0), "1.0 % of the application's requests failed"),
        (RequestStatistics(1000, 1, 0.1, 20.1), "a request failed 20.1 s after the fault"),
        (RequestStatistics(0, 0, 100.0, None), "100.0 % of"),
    ],
)
def test_request_failure_rate_and_last_failure_time_are_limited(answers: RequestStatistics, violation: str) -> None:
    assert len(answers.violations) == bool(violation)
    assert violation in "".join(answers.violations)


def test_failing_application_requests_fail_the_round() -> None:
    requests = [Entry(1, "failed", 111.0, 112.0, 0.0)]
    result = run_judge(ALL, {"a": NUMBERS}, requests=requests)
    assert result.answers == RequestStatistics(1, 1, 100.0, 2.0)
    assert len(result.violations) == 1
