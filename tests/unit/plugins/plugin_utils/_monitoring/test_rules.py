# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule files from the inventory, runbook links and the limits of Prometheus's retention."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring import rules
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, metrics
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

PLAIN = "groups: [{name: shop, rules: [{alert: A, expr: up, labels: {page: yes, v: 1.10, x: '{{ $value }}'}}]}]\n"
OBJECT = "{kind: PrometheusRule, spec: {groups: [{name: shop, rules: []}]}}"


def files(directory: Path, texts: dict[str, str]) -> dict[str, str]:
    for name, text in texts.items():
        (directory / name).write_text(text, encoding="utf-8")
    return rules.files([{"file": str(directory / name), "content": text} for name, text in texts.items()], "/r")


def test_each_rule_source_gets_a_file_and_plain_rules_are_unchanged(tmp_path: Path) -> None:
    objects = f"{OBJECT}\n---\n{{kind: List, items: [{OBJECT}]}}"
    rendered = files(tmp_path, {"a b.yml": PLAIN, "a*b.yaml": objects, "empty.yml": "groups:"})
    assert rendered.pop("/r/a_b.yml") == PLAIN
    assert list(rendered) == ["/r/a_b-2.yml", "/r/a_b-3.yml"]
    assert all(yaml.safe_load(text) == {"groups": [{"name": "shop", "rules": []}]} for text in rendered.values())


@pytest.mark.parametrize("text", ["- name: shop", "rules: []", "kind: ConfigMap", "groups: shop", "groups: [{}]", "1"])
def test_invalid_rule_file_is_rejected_by_name(tmp_path: Path, text: str) -> None:
    with pytest.raises(InvalidError, match=r"shop\.yml: groups: "):
        files(tmp_path, {"shop.yml": text})


@pytest.mark.parametrize("url", ["https://wiki.example.com/alerts", ""])
def test_only_built_in_runbook_links_follow_the_base_url(url: str) -> None:
    custom = {"name": "own", "rules": [{"alert": "A", "annotations": {"runbook_url": "https://example.net/#a"}}]}
    *built_in, other = rules.relink_runbooks([*metrics.rules(catalogue.load().services.values()), custom], url)
    assert other == custom
    for rule in (rule for group in built_in for rule in group["rules"] if "alert" in rule):
        assert rule["annotations"].get("runbook_url") == (f"{url}#{rule['alert'].lower()}" if url else None)


@pytest.mark.parametrize(
    ("variable", "value", "reason"),
    [
        ("prometheus_retention_size", 80, "too small"),
        ("prometheus_retention_size", "80%", "not a size"),
        ("prometheus_retention_size", 0, ""),
        ("prometheus_retention_size", 20 << 30, ""),
        ("prometheus_retention_time", 90, "needs a unit"),
        ("prometheus_retention_time", "12m", "too small"),
        ("prometheus_retention_time", "90 days", ""),
        ("prometheus_interval", 15, "needs a unit"),
        ("alertmanager_repeat_interval", 4, "needs a unit"),
        ("alertmanager_group_wait", "0s", ""),
    ],
)
def test_retention_and_interval_settings_are_validated(variable: str, value: Any, reason: str) -> None:
    problems = list(inputs.coerce_variables({variable: value}, "all.yml"))
    assert [reason in problem.reason for problem in problems] == ([True] if reason else [])
