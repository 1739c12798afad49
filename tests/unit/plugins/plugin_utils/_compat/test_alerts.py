# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Matchers that were written for a deprecated alert name select its successor too."""

from __future__ import annotations

import copy
import json
import subprocess

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._compat.alerts import extend
from tests.debian_tools import tool


@pytest.mark.parametrize(
    ("written", "extended"),
    [
        ('alertname="CopyOld"', 'alertname=~"CopyOld|BackupTooOld"'),
        ("alertname = CopyOld", "alertname =~ CopyOld|BackupTooOld"),
        ('"alertname"!="CopyOld"', '"alertname"!~"CopyOld|BackupTooOld"'),
        ('alertname=~"Copy.*"', 'alertname=~"Copy.*|BackupTooOld|BackupRestoreUntested"'),
        ('alertname!~"HostDown|LinesWait"', 'alertname!~"HostDown|LinesWait|LogExportBacklog"'),
        ("{zone=a,alertname=HeapFull}", "{zone=a,alertname=~HeapFull|ElasticsearchHeapUsageHigh}"),
        ("ALERTS{alertname='CopyOld'} > 0", "ALERTS{alertname=~'CopyOld|BackupTooOld'} > 0"),
        (r'expr: "ALERTS{alertname=\"CopyOld\"}"', r'expr: "ALERTS{alertname=~\"CopyOld|BackupTooOld\"}"'),
        ("expr: 'ALERTS{alertname=''CopyOld''}'", "expr: 'ALERTS{alertname=~''CopyOld|BackupTooOld''}'"),
        ('{{ if eq .Labels.alertname "CopyOld" }}', '{{ if eq .Labels.alertname "CopyOld" "BackupTooOld" }}'),
    ],
)
def test_matcher_is_extended(written: str, extended: str) -> None:
    assert extend({"routes": [{"matchers": [written]}]}) == {"routes": [{"matchers": [extended]}]}


@pytest.mark.parametrize(
    "text",
    [
        'alertname="HostDown"',
        'alertname=~".+"',
        'alertname="Copy.*"',
        'alertname=""',
        r'alertname=~"\pL+"',
        'my_alertname="CopyOld"',
        "- alert: CopyOld",
        "https://pager.example.org/?alertname=CopyOld",
    ],
)
def test_other_text_is_unchanged(text: str) -> None:
    assert extend(text) == text


def test_match_mappings_are_extended_without_changing_the_input() -> None:
    rule = {"source_match": {"alertname": "IndexLost", "zone": "a"}, "target_match_re": {"alertname": "Copies.*"}}
    original = copy.deepcopy(rule)
    assert extend(rule) == {
        "source_match": {"zone": "a"},
        "source_match_re": {"alertname": "IndexLost|ElasticsearchClusterRed"},
        "target_match_re": {"alertname": "Copies.*|ElasticsearchClusterYellow"},
    }
    assert rule == original


@pytest.mark.parametrize(
    "route",
    [{"matchers": ['alertname="CopyOld"']}, {"matchers": ["alertname = CopyOld"]}, {"match": {"alertname": "CopyOld"}}],
)
def test_alertmanager_routes_both_names(tmp_path, route: dict) -> None:
    amtool = tool("amtool", "prometheus-alertmanager")
    config = {
        "route": {"receiver": "default", "routes": extend([route | {"receiver": "backups"}])},
        "receivers": [{"name": "default"}, {"name": "backups"}],
    }
    (tmp_path / "config.yml").write_text(json.dumps(config), encoding="utf-8")
    for alert, receiver in (("BackupTooOld", "backups"), ("CopyOld", "backups"), ("HostDown", "default")):
        argv = [amtool, "config", "routes", "test", f"--config.file={tmp_path}/config.yml", f"alertname={alert}"]
        assert subprocess.run(argv, capture_output=True, text=True, check=True).stdout.strip() == receiver
