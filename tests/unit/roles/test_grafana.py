# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Grafana's configuration files, rendered for a site."""

from __future__ import annotations

import configparser
import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.roles import evaluate_in_role, site
from tests.unit.roles.test_alerts import promtool

pytestmark = pytest.mark.ansible

__all__ = ["promtool"]
SERVICES = ("alertmanager", "backup_store", "etcd", "postgresql", "prometheus", "rabbitmq", "redis", "grafana")
SOURCES = "etc/grafana/provisioning/datasources/holdfast.yml"
PROVIDERS = "etc/grafana/provisioning/dashboards/holdfast.yml"
QUERIES = "etc/holdfast/grafana/queries.yml"
URL = "/etc/holdfast/grafana/database"


def test_data_sources_are_provisioned_for_logs_and_traces(tmp_path: Path) -> None:
    services = ("alertmanager", "prometheus", "elasticsearch", "logs", "jaeger", "grafana")
    templates = {SOURCES: f"{SOURCES}.j2", "verified": "{{ __grafana_data_sources }}"}
    rendered = evaluate_in_role(tmp_path, "grafana", site(*services), templates, grafana_logs="yes")
    sources = {entry["uid"]: entry for entry in yaml.safe_load(rendered[SOURCES])["datasources"]}
    assert {entry["type"] for entry in sources.values()} == {"prometheus", "elasticsearch", "jaeger"}
    assert rendered["verified"] == list(sources)
    assert sources["logs-db2"]["url"] == "https://10.0.2.11:9200"
    assert sources["logs-db2"]["basicAuthUser"] == "holdfast-logs-reader_a"
    assert sources["jaeger-db3"]["url"] == "https://10.0.3.11:16686"
    assert sources["jaeger-db3"]["secureJsonData"]["tlsClientKey"] == "$__file{/etc/holdfast/pki/grafana/grafana.key}"


def test_settings_data_sources_dashboards_and_queries_are_rendered(tmp_path: Path, promtool: str) -> None:
    templates = {name: f"{name}.j2" for name in ("etc/grafana/grafana.ini", SOURCES, QUERIES, PROVIDERS)}
    templates |= {"files": "{{ __grafana_files }}"}
    extra_settings = {"auth.ldap": {"enabled": True}, "server": {"enable_gzip": True}}
    templates |= {"guard": "{{ __grafana_guard }}"}
    export = {"title": "Shop", "panels": [{"datasource": "${DS}", "legendFormat": "{{host}}"}]}
    inputs = {"__inputs": [{"name": "DS", "pluginId": "prometheus"}]}
    (tmp_path / "shop.json").write_text(json.dumps(export | inputs), encoding="utf-8")
    rendered = evaluate_in_role(
        tmp_path,
        "grafana",
        site(*SERVICES),
        templates,
        grafana_settings=extra_settings,
        grafana_dashboard_files=["../*.json"],
    )
    assert rendered["guard"]["members"]["db2"] == "https://10.0.2.11:3000/api/health"

    settings = configparser.ConfigParser(interpolation=None)
    settings.read_string(rendered["etc/grafana/grafana.ini"])
    assert settings["auth.ldap"]["enabled"] == settings["server"]["enable_gzip"] == "true"
    assert settings["server"]["protocol"] == "https"
    assert settings["security"]["admin_password"] == "$__file{/etc/holdfast/grafana/password}"

    sources = yaml.safe_load(rendered[SOURCES])["datasources"]
    assert [entry["url"] for entry in sources] == [f"https://10.0.{number}.11:9090" for number in (1, 2, 3)]
    assert [entry["isDefault"] for entry in sources] == [True, False, False]
    secret = sources[0]["secureJsonData"]["basicAuthPassword"]
    assert len(secret) == 32

    files = rendered["files"]
    directory = yaml.safe_load(rendered[PROVIDERS])["providers"][1]["options"]["path"]
    imported = json.loads(files[f"{directory}/shop.json"]["content"])
    assert imported["panels"] == [{"datasource": sources[0]["uid"], "legendFormat": "{{host}}"}]
    readable = {path: entry for path, entry in files.items() if entry.get("mode", "0644") == "0644"}
    assert secret not in json.dumps(readable)
    home = settings["dashboards"]["default_home_dashboard_path"]
    names = {Path(path).stem for path in files if path.startswith(str(Path(home).parent))}
    assert names == {"site", "node_exporter", *SERVICES} - {"grafana"}
    assert json.loads(files[home]["content"])["uid"] == "holdfast-site"

    rules = tmp_path / "queries.yml"
    rules.write_text(rendered[QUERIES], encoding="utf-8")
    subprocess.run([promtool, "check", "rules", rules], capture_output=True, check=True)
    rules.write_text(rendered[QUERIES].replace("sum by (job) (", "sum by job ("), encoding="utf-8")
    result = subprocess.run([promtool, "check", "rules", rules], capture_output=True, text=True, check=False)
    assert result.returncode and "could not parse expression" in result.stderr, result.stdout + result.stderr


def test_database_is_used_only_with_the_service(tmp_path: Path) -> None:
    templates = {"ini": "etc/grafana/grafana.ini.j2", "files": "{{ __grafana_files }}"}
    without = evaluate_in_role(tmp_path / "without", "grafana", site(*SERVICES), templates)
    assert "[database]" not in without["ini"]
    assert without["files"][URL]["when"] is False

    templates |= {"url": f"{URL[1:]}.j2"}
    templates |= {"sources": "{{ lookup('holdfast.platform.sources', 'postgresql', 'leader') }}"}
    inventory = site("etcd", "postgresql")
    host = {"name": "a-mon", "zone": "a", "address": "10.0.1.61"}
    inventory["pools"]["admin"] = {"tier": "ops", "services": ["grafana", "grafana_database"], "hosts": [host]}
    rendered = evaluate_in_role(
        tmp_path, "grafana", inventory, templates, grafana_settings={"database": {"max_open_conn": 9}}
    )
    settings = configparser.ConfigParser(interpolation=None)
    settings.read_string(rendered["ini"])
    expected = {"type": "postgres", "url": f"$__file{{{URL}}}", "ssl_mode": "verify-full", "max_open_conn": "9"}
    assert expected.items() <= dict(settings["database"]).items()
    assert rendered["files"][URL] == {"group": "grafana", "mode": "0640", "when": True}
    assert re.fullmatch(
        r"postgres://grafana_app_a:\w{32}@postgresql\.north\.example\.org:5000/grafana"
        r"\?binary_parameters=yes&connect_timeout=10\n",
        rendered["url"],
    )
    assert "10.0.1.61" in str(rendered["sources"])
