# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for alerts: what they say, where they lead, and when they fire. The cases are in tests/alerts/, by role."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
import yaml

from tests.unit.house.test_docs import ROOT, anchors

RULES = sorted((ROOT / "roles").glob("*/meta/alerts.yml"))
PAGES = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["repository"]


def name(path: Path) -> str:
    return str(path.relative_to(ROOT))


def alerts(path: Path) -> Iterator[dict[str, Any]]:
    for group in yaml.safe_load(path.read_text(encoding="utf-8"))["groups"]:
        yield from (rule for rule in group["rules"] if "alert" in rule)


@pytest.mark.parametrize("path", RULES, ids=name)
def test_an_alert_says_what_is_wrong_and_leads_to_what_helps(path: Path) -> None:
    for alert in alerts(path):
        assert alert["labels"]["severity"] in ("critical", "warning", "none")
        assert alert["annotations"]["summary"]
        page, _, section = alert["annotations"]["runbook_url"].removeprefix(f"{PAGES}/").partition("#")
        assert section in anchors(ROOT / page), alert["annotations"]["runbook_url"]


@pytest.mark.parametrize("path", RULES, ids=name)
def test_an_alert_has_a_case_that_fires_and_one_that_does_not(path: Path) -> None:
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    expected = [case for test in cases["tests"] for case in test["alert_rule_test"]]
    for alert in {alert["alert"] for alert in alerts(path)}:
        said = {bool(case["exp_alerts"]) for case in expected if case["alertname"] == alert}
        assert said == ({True} if alert == "Watchdog" else {True, False}), alert


@pytest.mark.parametrize("path", RULES, ids=name)
def test_an_alert_tells_its_service_or_its_host(path: Path) -> None:
    """Silences are made of these: `make silence SERVICE=redis`, and what a verb does by itself."""
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    expected = [case for test in cases["tests"] for case in test["alert_rule_test"] if case["alertname"] != "Watchdog"]
    for alert in (alert for case in expected for alert in case["exp_alerts"]):
        known = {"service"} if path.parts[-3] != "node_exporter" else {"service", "host", "zone"}
        assert known & alert["exp_labels"].keys(), alert


@pytest.mark.parametrize("path", RULES, ids=name)
def test_groups_with_recording_rules_are_tested_in_a_fixed_order(path: Path) -> None:
    """Otherwise promtool evaluates them in a random one."""
    groups = yaml.safe_load(path.read_text(encoding="utf-8"))["groups"]
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    if len(groups) > 1 and any("record" in rule for group in groups for rule in group["rules"]):
        assert cases.get("group_eval_order") == [group["name"] for group in groups]


@pytest.fixture(scope="session")
def promtool() -> str:
    """The machine's own program, or that of Debian's package, which is unpacked and not installed."""
    program = ROOT / ".cache/promtool"
    if found := shutil.which("promtool") or (program.is_file() and str(program)):
        return found
    program.parent.mkdir(exist_ok=True)
    with TemporaryDirectory(dir=program.parent) as place:
        for package in ("promtool", "prometheus"):  # the second one has it up to Debian 12
            argv = ["apt-get", "download", package]
            said = subprocess.run(argv, cwd=place, capture_output=True, text=True, check=False)
            for archive in Path(place).glob("*.deb"):
                subprocess.run(["dpkg-deb", "-x", archive, place], check=True)
            if (unpacked := Path(place, "usr/bin/promtool")).is_file():
                unpacked.replace(program)
                return str(program)
    pytest.skip(f"no promtool here, and apt gives none: {said.stderr.strip()}; the scenario `prometheus` has one")


@pytest.mark.parametrize("path", RULES, ids=name)
def test_alerts_fire_when_they_should(path: Path, promtool: str) -> None:
    for verb, file in (("check", path), ("test", ROOT / f"tests/alerts/{path.parts[-3]}.yml")):
        done = subprocess.run([promtool, verb, "rules", file], capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
