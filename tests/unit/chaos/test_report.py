# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

from tests.chaos.harness import Round
from tests.chaos.judge import Evaluation, RequestStatistics
from tests.chaos.report import COLUMNS, row, table


def judgement(**overrides: object) -> Evaluation:
    fields = {
        **dict.fromkeys(("attempted", "acknowledged"), 3000),
        **{"failed": 2, "indeterminate": 3, "appeared": 1, "inside": None, "lost": {}, "nowhere": {}, "rate": 80.0},
        "answers": None,
        **{"gap": 4.26, "gap_after": -0.1, "calm_gap": 0.1, "in_sync": 12.4, "violations": []},
    }
    return Evaluation(**{**fields, **overrides})


def result(**overrides: object) -> Round:
    fields = {"fault": "zone-kill", "victims": ["data-a1"], "writer": "app-c1", "before": {}, "after": {}}
    return Round(**{**fields, "load_average": [1.0, 7.6], "judgement": judgement(), **overrides})


def test_every_row_has_one_cell_per_column() -> None:
    skipped = result(judgement=None, reason="no libfaketime", skipped=True)
    for item in (result(), skipped, result(judgement=None, reason="not in sync before the fault")):
        assert len(row(item)) == len(COLUMNS)
    assert row(result())[-9:] == ("", "4.3", "-0.1", "", "", "", "12", "8", "ok")


def test_lost_write_counts_once_across_members_and_is_listed_below() -> None:
    lost = judgement(lost={"data-a1": [7], "data-b1": [7, 8]}, violations=["2 acknowledged and lost on data-b1: 7, 8"])
    output = table([result(judgement=lost)])
    assert row(result(judgement=lost))[6] == "2"
    assert "FAILED" in output
    assert output.endswith("zone-kill: 2 acknowledged and lost on data-b1: 7, 8")


def test_aborted_round_is_a_violation_but_a_skipped_round_is_not() -> None:
    assert result(judgement=None, reason="not in sync").violations == ["not in sync"]
    skipped = result(judgement=None, reason="no libfaketime", skipped=True)
    assert skipped.violations == []
    assert "SKIPPED, no libfaketime" in table([skipped])


def test_request_columns_appear_only_for_rounds_with_an_application() -> None:
    with_failures = result(judgement=judgement(answers=RequestStatistics(600, 3, 0.5, 8.2)))
    without_failures = result(judgement=judgement(answers=RequestStatistics(600, 0, 0.0, None)))
    assert row(with_failures)[-6:-3] == ("600", "0.5", "8.2")
    assert row(without_failures)[-6:-3] == ("600", "0.0", "never")
    assert "requests  failed %  last s  in sync s" in table([result(), with_failures])
    assert "at s  in sync s" in table([result()])
