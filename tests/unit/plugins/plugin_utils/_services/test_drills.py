# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary of a run of drills."""

from __future__ import annotations

from dataclasses import replace

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue, drills

SERVICES = catalogue.load().services
SHOP = replace(SERVICES["redis"], name="shop", operations=("main", "verify", "backup"))
PLACED = [*(SERVICES[name] for name in ("base", "etcd", "postgresql", "redis")), SHOP]


def test_every_service_with_backups_is_named_and_only_missing_drills_are_tolerated() -> None:
    outcomes = {"a": {"etcd": "", "redis": ""}, "b": {"etcd": "corrupt", "redis": ""}, "c": {}}
    summary = drills.summarize(PLACED, ["etcd", "kubernetes", "postgresql", "redis"], outcomes, everything=True)
    assert [" ".join(line.split()[:3]) for line in summary["lines"]] == [
        "etcd failed",
        "postgresql not tested",
        "redis passed",
        "shop no drill",
    ]
    assert summary["passed"] == ["redis"]
    assert summary["problems"] == [
        "drill of etcd failed: b: corrupt",
        "drill of postgresql not tested: no host for its drill is in this run and reachable",
    ]


def test_services_that_were_not_selected_are_not_listed() -> None:
    summary = drills.summarize(PLACED, ["redis"], {"a": {"redis": ""}}, everything=False)
    assert summary == {"lines": ["redis  passed"], "passed": ["redis"], "problems": []}


def test_check_mode_passes_nothing() -> None:
    summary = drills.summarize(PLACED, ["redis"], {"a": {"redis": ""}}, everything=False, check_mode=True)
    assert summary == {"lines": ["redis  skipped  check mode restores nothing"], "passed": [], "problems": []}


def test_a_site_without_any_drill_fails() -> None:
    assert drills.summarize([SHOP], [], {}, everything=True)["problems"] == ["no service of this site has a drill"]
