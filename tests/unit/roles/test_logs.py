# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration of Loki and of the collector, as the roles render it."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible


def test_loki_applies_the_declared_retention_and_disables_deletion(tmp_path: Path) -> None:
    role_vars = {"loki_storage": {"s3": {"bucketnames": "logs"}}, "loki_keep": {"long": "12w", "short": "3"}}
    rendered = evaluate_in_role(tmp_path, "loki", site("loki"), {"all": "{{ __loki_configuration }}"}, **role_vars)[
        "all"
    ]
    limits = rendered["limits_config"]
    assert limits["retention_period"] == "2016h"
    assert [stream["period"] for stream in limits["retention_stream"]] == ["72h", "8760h"]
    assert limits["deletion_mode"] == "disabled"
    assert rendered["ingester"]["lifecycler"]["readiness_check_ring_health"] is False


def test_collector_parses_units_and_flags_paths_unsafe_for_systemd(tmp_path: Path) -> None:
    invalid = ["shop.log", "/srv/100%", "/srv/a b", "/srv/a:b", "/srv/a\\b", "/srv/it's"]
    files = ["/var/log/a:b/*.log", "/var/logs/shop/v*/x.log", invalid[0], *(f"{path}/*.log" for path in invalid[1:])]
    role_vars = {"collector_files": dict.fromkeys(files, "shop"), "collector_queue": "2GiB", "collector_slow": "1.5s"}
    expressions = {
        "invalid": "{{ __collector_invalid }}",
        "mounts": "{{ __collector_mounts }}",
        "configuration": "etc/holdfast/collector/collector.yml.j2",
        "search": "{{ __collector_search_loki }}",
    }
    rendered = evaluate_in_role(tmp_path, "collector", site("loki"), expressions, ansible_managed="", **role_vars)
    assert rendered["invalid"] == invalid
    assert [path for path in rendered["mounts"] if path.startswith("/var")] == ["/var/logs/shop"]
    assert rendered["search"]["members"]["db2"] == "https://10.0.2.11:3100"
    configuration = yaml.safe_load(rendered["configuration"])
    assert configuration["exporters"]["otlp_grpc/queue"]["sending_queue"]["queue_size"] == 2 << 30
    assert configuration["processors"]["tail_sampling"]["policies"][1]["latency"]["threshold_ms"] == 1500
