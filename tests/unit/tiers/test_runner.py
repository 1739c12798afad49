# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step runner, with real subprocesses and real pytest reports."""

from __future__ import annotations

import fcntl
import sys

import pytest

from tests.tiers import report, runner
from tests.tiers.steps import PYTEST, REPORTS, Step

SAMPLE = """
import pytest

@pytest.fixture
def broken():
    raise RuntimeError("no fixture")

def test_passes(): pass
def test_fails(): assert 1 == 2, "wrong sum"
def test_errors(broken): pass

@pytest.mark.parametrize("number", [1, 2])
def test_skips(number): pytest.skip("no tape drive")
"""


def shell(name, script, **options):
    return Step(name, [("sh", "-c", script)], **options)


def test_summary_table_lists_failures_and_skips_with_reasons(tmp_path):
    (tmp_path / "test_sample.py").write_text(SAMPLE)
    tests = Step("unit", [(sys.executable, *PYTEST, "-c", "/dev/null", f"--rootdir={tmp_path}", str(tmp_path))])
    steps = [tests, shell("lint", "true"), Step("lab", [("false",)], missing="a lab needs root")]
    lines = list(report.table(list(runner.run(steps, tmp_path / "reports")), 61))
    assert [line.split()[:4] for line in lines if not line.startswith(" ")][:-1] == [
        ["step", "passed", "failed", "skipped"],
        ["unit", "1", "2", "2"],
        ["lint", "1", "0", "0"],
        ["lab", "0", "0", "1"],
        ["total", "2", "2", "3"],
    ]
    assert [line for line in lines if line.startswith(" ")] == [
        "  FAILED test_sample.test_fails: AssertionError: wrong sum",
        '  FAILED test_sample.test_errors: failed on setup with "RuntimeError: no fixture"',
        "  SKIPPED 2: no tape drive",
        "  SKIPPED 1: a lab needs root",
    ]
    assert lines[-2].endswith("1:01")
    assert lines[-1] == "2 passed, 2 failed, 3 skipped"


@pytest.mark.parametrize("shared", [False, True])
def test_failure_stops_only_its_own_step_and_cleanup_still_runs(tmp_path, shared):
    first = Step("first", [("false",), ("touch", f"{REPORTS}/rest")], ("touch", f"{REPORTS}/cleaned"), shared=shared)
    results = list(runner.run([first, shell("second", "true", shared=shared)], tmp_path))
    assert [(result.passed, list(result.failed)) for result in results] == [
        (0, ["exit status 1; see the output above"]),
        (1, []),
    ]
    assert [path.name for path in (tmp_path / "first").iterdir()] == ["cleaned"]


PASSED = "<testsuite><testcase name='a'/></testsuite>"
FAILED = "<testsuite><testcase classname='m' name='a'><failure message='no'/></testcase></testsuite>"


@pytest.mark.parametrize(
    ("xml", "status", "failure"),
    [
        pytest.param(FAILED, 0, "m.a: no", id="failed test with exit status 0"),
        pytest.param(PASSED, 3, "exit status 3", id="crash after the tests"),
        pytest.param(PASSED[:20], 0, "a.xml is unreadable", id="truncated report"),
    ],
)
def test_step_fails_if_either_exit_status_or_report_is_bad(tmp_path, xml, status, failure):
    (result,) = runner.run([shell("step", f'echo "{xml}" > "$HOLDFAST_REPORTS/a.xml"; exit {status}')], tmp_path)
    assert len(result.failed) == 1
    assert result.failed[0].startswith(failure)


def test_reports_from_an_earlier_run_are_ignored(tmp_path):
    (tmp_path / "step").mkdir()
    (tmp_path / "step/old.xml").write_text(FAILED)
    (result,) = runner.run([shell("step", "true")], tmp_path)
    assert (result.passed, result.failed) == (1, [])


def test_a_missing_command_is_a_failure(tmp_path):
    (result,) = runner.run([Step("step", [("no-such-linter",)])], tmp_path)
    assert result.failed == ["no-such-linter: No such file or directory"]


def test_concurrent_run_fails_on_the_lock_and_keeps_existing_reports(tmp_path):
    step = shell("lab", "true", lock=tmp_path / "lab.lock")
    state = tmp_path / "reports/lab/state"
    state.parent.mkdir(parents=True)
    state.touch()
    with step.lock.open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        [result] = runner.run([step], tmp_path / "reports")
    assert (result.failed, state.exists()) == (["another run holds lab.lock"], True)
    assert [result.passed for result in runner.run([step], tmp_path / "reports")] == [1]


def test_summary_table_points_to_saved_journals(tmp_path):
    step = shell("lab", f"mkdir {REPORTS}/{report.JOURNALS}; false")
    _, row, *_ = report.table(list(runner.run([step], tmp_path)), 1)
    assert row.endswith(f"the hosts' journals are in {tmp_path}/lab/journals")
