# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alerting rules: annotations, runbook links and firing conditions. The test cases are in tests/alerts/, by role."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.debian_tools import tool
from tests.unit.conventions.test_docs import ROOT, anchors

RULES = sorted((ROOT / "roles").glob("*/meta/alerts.yml"))
REPOSITORY_URL = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["repository"]


def name(path: Path) -> str:
    return str(path.relative_to(ROOT))


def alerts(path: Path) -> Iterator[dict[str, Any]]:
    for group in yaml.safe_load(path.read_text(encoding="utf-8"))["groups"]:
        yield from (rule for rule in group["rules"] if "alert" in rule)


@pytest.mark.parametrize("path", RULES, ids=name)
def test_alert_has_a_severity_a_summary_and_a_valid_runbook_link(path: Path) -> None:
    for alert in alerts(path):
        assert alert["labels"]["severity"] in ("critical", "warning", "none")
        assert alert["annotations"]["summary"]
        page, _, section = alert["annotations"]["runbook_url"].removeprefix(f"{REPOSITORY_URL}/").partition("#")
        assert section in anchors(ROOT / page), alert["annotations"]["runbook_url"]


@pytest.mark.parametrize("path", RULES, ids=name)
def test_alert_has_a_firing_and_a_non_firing_test_case(path: Path) -> None:
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    expected = [case for test in cases["tests"] for case in test["alert_rule_test"]]
    for alert in {alert["alert"] for alert in alerts(path)}:
        outcome = {bool(case["exp_alerts"]) for case in expected if case["alertname"] == alert}
        assert outcome == ({True} if alert == "Watchdog" else {True, False}), alert


@pytest.mark.parametrize("path", RULES, ids=name)
def test_alert_is_labeled_with_its_service_or_host(path: Path) -> None:
    """Silences match on these labels: both `make silence SERVICE=redis` and those that an operation creates itself."""
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    expected = [case for test in cases["tests"] for case in test["alert_rule_test"] if case["alertname"] != "Watchdog"]
    for alert in (alert for case in expected for alert in case["exp_alerts"]):
        known = {"service"} if path.parts[-3] != "node_exporter" else {"service", "host", "zone"}
        assert known & alert["exp_labels"].keys(), alert


@pytest.mark.parametrize("path", RULES, ids=name)
def test_groups_with_recording_rules_are_tested_in_a_fixed_order(path: Path) -> None:
    """Otherwise promtool evaluates the groups in random order."""
    groups = yaml.safe_load(path.read_text(encoding="utf-8"))["groups"]
    cases = yaml.safe_load((ROOT / f"tests/alerts/{path.parts[-3]}.yml").read_text(encoding="utf-8"))
    if len(groups) > 1 and any("record" in rule for group in groups for rule in group["rules"]):
        assert cases.get("group_eval_order") == [group["name"] for group in groups]


@pytest.fixture(scope="session")
def promtool() -> str:
    return tool("promtool", "promtool", "prometheus")  # up to Debian 12, promtool is in the prometheus package


@pytest.mark.parametrize("path", RULES, ids=name)
def test_alerting_rules_pass_promtool_check_and_test(path: Path, promtool: str) -> None:
    for subcommand, file in (("check", path), ("test", ROOT / f"tests/alerts/{path.parts[-3]}.yml")):
        result = subprocess.run([promtool, subcommand, "rules", file], capture_output=True, text=True, check=False)
        assert result.returncode == 0, result.stdout + result.stderr
