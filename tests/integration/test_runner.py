# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The site playbook as an ansible-runner job: no terminal, separate artifacts, an event stream and correct exit codes.

The job is the unmodified script from docs/operations/ci.md, run against the site from docs/first-site-playbooks.md.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

import pytest

from tests.integration.conftest import ROOT
from tests.integration.newcomer import Newcomer

NAMES = {"db1", "db2", "db3", "store1", "store2"}


@dataclass(frozen=True)
class Job:
    """The result of a job: exit code, statistics, log and events."""

    rc: int
    stats: dict[str, Any]
    log: str
    events: list[dict[str, Any]]

    def hosts(self, kind: str) -> set[str]:
        """Hosts with at least one event of a kind."""
        return {event["event_data"]["host"] for event in self.events if event["event"] == kind}


@pytest.fixture(scope="module")
def run(newcomer: Newcomer) -> Callable[..., Job]:
    """Run the documented script with the given options. Each run gets its own output directory."""
    page = (ROOT / "docs/operations/ci.md").read_text(encoding="utf-8")
    script = page.partition("```python\n")[2].partition("```")[0]
    (newcomer.directory / "job.py").write_text(script, encoding="utf-8")
    assert newcomer.terminal.type("pip install ansible-runner")[0] == 0
    out = newcomer.directory / "out"

    def run(*options: str) -> Job:
        number = len(list(out.glob("*")))
        status, output = newcomer.terminal.type(
            "setsid --wait python job.py holdfast.platform.site inventories/north/site.yml "  # no terminal
            f"out/{number} {' '.join(options)} < /dev/null"
        )
        artifacts = out / str(number) / "artifacts" / "job"
        assert artifacts.is_dir(), output
        events = [json.loads(path.read_text(encoding="utf-8")) for path in (artifacts / "job_events").glob("*.json")]
        return Job(
            status,
            json.loads((out / str(number) / "stats.json").read_text(encoding="utf-8")),
            (artifacts / "stdout").read_text(encoding="utf-8"),
            sorted(events, key=lambda event: int(event["counter"])),
        )

    return run


@pytest.fixture
def stopped(newcomer: Newcomer) -> Iterator[str]:
    """A powered-off host."""
    newcomer.lab.stop("backup-b1")
    yield "store2"
    newcomer.lab.start("backup-b1")


def test_successful_job_exits_0_with_statistics_and_events(run: Callable[..., Job]) -> None:
    job = run("--tags", "base")
    assert (job.rc, job.stats["status"], job.stats["rc"]) == (0, "successful", 0), job.log
    assert set(job.stats["ok"]) == NAMES
    assert not any(job.stats[key] for key in ("changed", "failures", "dark")), job.log
    assert job.events[-1]["event"] == "playbook_on_stats"
    assert job.hosts("runner_on_ok") == NAMES
    assert "round trips" in job.log
    assert "\033[" not in job.log.replace("\033[0m", "")


def test_job_with_a_failed_host_exits_2_and_reports_the_host(run: Callable[..., Job], newcomer: Newcomer) -> None:
    invalid_vars = newcomer.directory / "inventories/north/host_vars/db2.yml"
    invalid_vars.parent.mkdir()
    # Use a template, because an invalid literal would abort the run before it reaches a host.
    invalid_vars.write_text("redis_down_after: \"{{ 'often' }}\"\n", encoding="utf-8")
    try:
        job = run("--tags", "redis")
    finally:
        invalid_vars.unlink()
    assert (job.rc, job.stats["status"]) == (2, "failed"), job.log
    assert set(job.stats["failures"]) == {"db2"}
    assert not job.stats["dark"]
    assert not job.stats["changed"]
    assert job.hosts("runner_on_failed") == {"db2"}
    assert "redis_down_after" in job.log
    assert "FAILED db2" in job.log


def test_job_with_an_unreachable_host_exits_4_and_reports_the_host(run: Callable[..., Job], stopped: str) -> None:
    job = run("--tags", "base")
    assert (job.rc, job.stats["status"]) == (4, "failed"), job.log
    assert set(job.stats["dark"]) == {stopped}
    assert not job.stats["failures"]
    assert job.hosts("runner_on_unreachable") == {stopped}
    assert NAMES - {stopped} <= job.hosts("runner_on_ok")
    assert f"UNREACHABLE {stopped}" in job.log
