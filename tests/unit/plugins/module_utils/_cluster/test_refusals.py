# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Prometheus counter of guard refusals."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import refusals


def test_refusals_are_counted_per_service(tmp_path: Path) -> None:
    file = tmp_path / "guard/metrics/refusals.prom"
    for service, increment in (("redis", 0), ("redis", 1), ("etcd", 0), ("redis", 1), ("redis", 0)):
        refusals.count(service, increment, file)
    assert file.read_text(encoding="utf-8").splitlines()[2:] == [
        'holdfast_guard_refusals_total{service="etcd"} 0',
        'holdfast_guard_refusals_total{service="redis"} 2',
    ]
    assert file.stat().st_mode & 0o777 == 0o644


def test_unchanged_counter_does_not_rewrite_the_metrics_file(tmp_path: Path) -> None:
    file = tmp_path / "refusals.prom"
    refusals.count("redis", 0, file)
    before = file.stat().st_ino
    refusals.count("redis", 0, file)
    assert file.stat().st_ino == before


def test_unwritable_metrics_path_is_not_an_error(tmp_path: Path) -> None:
    (tmp_path / "guard").write_text("no directory", encoding="utf-8")
    refusals.count("redis", 1, tmp_path / "guard/metrics/refusals.prom")
