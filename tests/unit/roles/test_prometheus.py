# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration files of Prometheus and Alertmanager, rendered for a site."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.roles import evaluate_in_role, site

pytestmark = pytest.mark.ansible

HOSTS = ["db1", "db2", "db3"]
SERVICES = ("etcd", "prometheus", "alertmanager")


def files(tmp_path: Path, role: str, *names: str, services: tuple[str, ...] = SERVICES, **variables: Any) -> list[Any]:
    """Render the templates for a site of three hosts."""
    rendered = evaluate_in_role(tmp_path, role, site(*services), {name: f"{name}.j2" for name in names}, **variables)
    return [yaml.safe_load(rendered[name]) if name.endswith(".yml") else rendered[name] for name in names]


def test_every_service_with_metrics_is_scraped(tmp_path: Path) -> None:
    (config,) = files(tmp_path, "prometheus", "etc/prometheus/prometheus.yml")
    jobs = {job["job_name"]: job for job in config["scrape_configs"]}
    assert set(jobs) == {"alertmanager", "etcd", "node_exporter", "prometheus"}
    for job in jobs.values():
        assert [entry["labels"]["host"] for entry in job["static_configs"]] == HOSTS
        assert job["tls_config"]["ca_file"] == "/etc/holdfast/pki/prometheus/ca.crt"
    assert jobs["etcd"]["static_configs"][0] == {
        "targets": ["10.0.1.11:2379"],
        "labels": {"host": "db1", "zone": "a"},
    }
    assert "basic_auth" not in jobs["etcd"]
    assert jobs["prometheus"]["basic_auth"]["username"] == "admin"
    (alerting,) = config["alerting"]["alertmanagers"]
    assert alerting["static_configs"] == [{"targets": [f"10.0.{number}.11:9093" for number in (1, 2, 3)]}]
    assert alerting["basic_auth"] == jobs["alertmanager"]["basic_auth"]


def test_scrape_jobs_get_the_token_or_query_parameters_they_need(tmp_path: Path) -> None:
    (config,) = files(tmp_path, "prometheus", "etc/prometheus/prometheus.yml", services=("consul", "rabbitmq"))
    jobs = {job["job_name"]: job for job in config["scrape_configs"]}
    assert jobs["consul"]["authorization"]["credentials"]
    assert "basic_auth" not in jobs["consul"]
    assert "params" not in jobs["consul"]
    assert jobs["rabbitmq/queues"]["params"] == {"family": ["queue_coarse_metrics", "ra_metrics"]}  # QueueQuorumLost


def test_kubernetes_scrape_jobs_trust_their_own_ca(tmp_path: Path) -> None:
    services = ("kubernetes", "kubernetes_node")
    (config,) = files(tmp_path, "prometheus", "etc/prometheus/prometheus.yml", services=services)
    jobs = {job["job_name"]: job for job in config["scrape_configs"]}
    for name in services:
        assert jobs[name]["authorization"] == jobs["kubernetes"]["authorization"]
        assert set(jobs[name]["tls_config"]) == {"ca", "cert_file", "key_file"}
        assert jobs[name]["tls_config"]["ca"].count("CERTIFICATE") == 2
        assert "PRIVATE" not in jobs[name]["tls_config"]["ca"]


@pytest.mark.parametrize("role", ["prometheus", "alertmanager"])
def test_web_and_client_configs_share_the_basic_auth_user(tmp_path: Path, role: str) -> None:
    expressions = {
        name: f"{{{{ __{role}_files['/etc/holdfast/{role}/{name}.yml'].content }}}}" for name in ("web", "client")
    }
    web, client = (
        yaml.safe_load(text) for text in evaluate_in_role(tmp_path, role, site(*SERVICES), expressions).values()
    )
    ((user, digest),) = web["basic_auth_users"].items()
    assert user == client["basic_auth"]["username"] == "admin"
    assert digest.startswith("$2b$10$")
    assert web["tls_server_config"]["key_file"] == f"/etc/holdfast/pki/{role}/{role}.key"


def test_extra_jobs_rules_remote_write_and_runbook_url_are_applied(tmp_path: Path) -> None:
    extra_jobs = [{"job_name": "switch", "static_configs": [{"targets": ["10.0.0.2:9116"]}]}]
    remote_write = [{"url": "https://far.example.org/write"}]
    rules = [{"name": "own", "rules": [{"alert": "X", "expr": "up == 0"}]}]
    config, alerts = files(
        tmp_path,
        "prometheus",
        "etc/prometheus/prometheus.yml",
        "etc/prometheus/rules.yml",
        services=("prometheus",),
        prometheus_extra_jobs=extra_jobs,
        prometheus_remote_write=remote_write,
        prometheus_extra_rules=rules,
        prometheus_runbook_url="https://wiki.example.org/alerts",
    )
    assert config["scrape_configs"][-1:] == extra_jobs
    assert config["remote_write"] == remote_write
    assert "alerting" not in config
    assert [item["name"] for item in alerts["groups"] if "/" not in item["name"]] == [
        "node_exporter",
        "prometheus",
        "own",
    ]
    assert alerts["groups"][0]["rules"][0]["annotations"]["runbook_url"] == "https://wiki.example.org/alerts#hostdown"
    assert "{{ $labels.host }}" in alerts["groups"][0]["rules"][0]["annotations"]["summary"]


@pytest.mark.parametrize(
    ("configured", "default_receiver", "heartbeat"),
    [
        ({}, "nobody", "nobody"),
        ({"alertmanager_receivers": [{"name": "oncall"}, {"name": "chat"}]}, "oncall", "nobody"),
        (
            {"alertmanager_receivers": [{"name": "pulse"}, {"name": "oncall"}], "alertmanager_heartbeat": "pulse"},
            "oncall",
            "pulse",
        ),
    ],
)
def test_alerts_are_routed_to_the_default_and_heartbeat_receivers(
    tmp_path: Path, configured: dict[str, Any], default_receiver: str, heartbeat: str
) -> None:
    (config,) = files(tmp_path, "alertmanager", "etc/prometheus/alertmanager.yml", **configured)
    assert config["route"]["receiver"] == default_receiver
    assert config["route"]["routes"][0]["receiver"] == heartbeat
    assert [item["name"] for item in config["receivers"]] == [
        "nobody",
        *(item["name"] for item in configured.get("alertmanager_receivers", [])),
    ]


def test_alertmanager_cluster_pattern_requires_all_peers(tmp_path: Path) -> None:
    pattern = evaluate_in_role(
        tmp_path, "alertmanager", site("alertmanager"), {"all": "{{ __alertmanager_members_pattern }}"}
    )["all"]
    peers = [f'{{"address":"10.0.{number}.11:9094","name":"x"}}' for number in (3, 1, 2)]
    assert re.search(pattern, f'{{"peers":[{",".join(peers)}],"status":"ready"}}')
    assert not re.search(pattern, f'{{"peers":[{",".join(peers[:2])}],"status":"ready"}}')


def test_command_line_flags_are_rendered_for_each_daemon(tmp_path: Path) -> None:
    (options,) = files(tmp_path, "alertmanager", "etc/default/prometheus-alertmanager")
    assert options.splitlines()[1].removeprefix('ARGS="').removesuffix('"').split(" ") == [
        "--web.listen-address=10.0.1.11:9093",
        "--web.config.file=/etc/holdfast/alertmanager/web.yml",
        "--web.external-url=https://db1.north.example.org:9093/",
        "--cluster.listen-address=10.0.1.11:9094",
        "--cluster.tls-config=/etc/holdfast/alertmanager/cluster.yml",
        "--cluster.peer=10.0.2.11:9094",
        "--cluster.peer=10.0.3.11:9094",
    ]
    (options,) = files(
        tmp_path, "node_exporter", "etc/default/prometheus-node-exporter", node_exporter_options="--a, --b"
    )
    assert options.splitlines()[1].endswith(' --a --b"')
    assert options.count("mount-points-exclude") == 1
    (options,) = files(tmp_path, "prometheus", "etc/default/prometheus", prometheus_retention_size="1.5 gb")
    assert f'--storage.tsdb.retention.size={3 << 29}B"' in options


def test_node_exporter_flags_are_not_duplicated(tmp_path: Path) -> None:
    configured = ["--collector.filesystem.mount-points-exclude=^/dev", "--collector.netdev.address-info"]
    services = ("keepalived", "prometheus")
    (options,) = files(
        tmp_path,
        "node_exporter",
        "etc/default/prometheus-node-exporter",
        services=services,
        node_exporter_options=configured,
    )
    assert options.splitlines()[1].endswith(f'/metrics {" ".join(configured)}"')


@pytest.mark.parametrize("monitored", [True, False])
def test_haproxy_exposes_metrics_only_if_the_site_has_prometheus(tmp_path: Path, monitored: bool) -> None:
    services = ("etcd", "postgresql", *(["prometheus"] if monitored else []))
    (text,) = files(tmp_path, "postgresql", "etc/haproxy/haproxy.cfg", services=services)
    assert ("server exporter 127.0.0.1:9187" in text) == monitored
    assert ("bind 10.0.1.11:8404 ssl crt /etc/holdfast/pki/postgresql/postgresql.crt" in text) == monitored
