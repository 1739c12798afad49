# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nightly job of docs/operations/ci.md, `drill --all` and `report`, also with a corrupt backup and a host down."""

from __future__ import annotations

import re
import shlex
import sys
import time
from html import unescape
from pathlib import Path

import yaml

from tests import audit_log
from tests.drills import Drills
from tests.lab.running import ROOT
from tests.operating import Holdfast

SERVICES = ["etcd", "consul", "elasticsearch", "postgresql", "rabbitmq", "redis"]


def levels(page: Path) -> dict[str, list[str]]:
    """Return the levels of each service's last backup, last proven restore, RTO and RPO."""
    table = page.read_text(encoding="utf-8").partition('id="recovery"')[2].partition("</section>")[0]
    rows = re.findall(r"<th>([\w ]+)</th>(<td.*)</tr>", table)
    return {name: re.findall(r'<td class="(\w+)"', cells) for name, cells in rows}


def test_nightly_job_continues_after_a_corrupt_backup_and_reports_it(holdfast: Holdfast, tmp_path: Path) -> None:
    lab, page, started = holdfast.lab, tmp_path / "report.html", time.time()
    manual = (ROOT / "docs/operations/ci.md").read_text(encoding="utf-8")
    (tmp_path / "job.py").write_text(manual.partition("```python\n")[2].partition("```")[0], encoding="utf-8")
    job = yaml.safe_load(re.findall(r"```yaml\n(drill:.*?)```", manual, re.DOTALL)[0])["drill"]

    def run(step: str) -> int:
        _, script, playbook, _, output, *options = shlex.split(job[step][0].replace("$PWD", str(tmp_path)))
        argv = [tmp_path / script, playbook, lab.inventory, tmp_path / output, *options]
        return lab.command(sys.executable, *argv).returncode

    with Drills(lab, "etcd", "etcd").corrupt_repositories():
        assert run("script") == 2
    ended = [record for record in audit_log.records(lab, "drill")[-2 * len(SERVICES) :] if "seconds" in record]
    assert {record["service"]: record["outcome"] for record in ended} == {
        **dict.fromkeys(SERVICES, "succeeded"),
        "etcd": "failed",
    }
    assert "drill of etcd failed" in (tmp_path / "out/drill/artifacts/job/stdout").read_text(encoding="utf-8")
    for host in lab.group("prometheus"):
        exported = lab.run(host, "grep ^holdfast_restore_tested /var/lib/holdfast/figures/metrics/site.prom")
        tested = {name for name, when in re.findall(r'"(\w+)"} (\d+)', exported) if int(when) > started}
        assert tested == set(SERVICES) - {"etcd"}

    assert run("after_script") == 0
    found = levels(page)
    assert found["etcd"][1] == "missed"
    assert found["redis"] == ["met"] * 4
    assert found["Whole site"] == ["unknown"] * 3
    text = unescape(page.read_text(encoding="utf-8"))
    assert "postgresql/app_rw" in text
    assert lab.secret("postgresql/app_rw") not in text


def test_drills_and_report_name_what_a_host_outage_leaves_untested(holdfast: Holdfast, tmp_path: Path) -> None:
    page, down = tmp_path / "report.html", ("spare-b1", "data-a1")
    for host in down:
        holdfast.lab.stop(host)
    try:
        output = holdfast("drill", "postgresql,redis", code=4)
        assert re.search(r"^postgresql +not tested +no host", output, re.MULTILINE)
        assert re.search(r"^redis +passed", output, re.MULTILINE)
        assert audit_log.records(holdfast.lab, "drill")[-1]["unreachable"] == ["data-a1"]
        targets = '{"report_targets": {"redis": {"rto": "1s"}}}'
        assert "Health: degraded" in holdfast("report", "--output", str(page), "-e", targets)
    finally:
        for host in down:
            holdfast.lab.start(host)
    assert levels(page)["redis"] == ["met", "met", "missed", "met"]
    assert re.findall(r"<b>(\S+)</b>\s*<small>unreachable", page.read_text(encoding="utf-8")) == sorted(down)
    holdfast.await_healthy()
