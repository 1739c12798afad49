# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of Grafana, as a site gets them."""

from __future__ import annotations

import configparser
import json
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.roles import shown, site
from tests.unit.roles.test_alerts import promtool

pytestmark = pytest.mark.ansible

__all__ = ["promtool"]
SERVICES = ("alertmanager", "backup_store", "etcd", "postgresql", "prometheus", "rabbitmq", "redis", "grafana")
SOURCES = "etc/grafana/provisioning/datasources/holdfast.yml"
QUERIES = "etc/holdfast/grafana/queries.yml"


def test_the_files(tmp_path: Path, promtool: str) -> None:
    shows = {name: f"{name}.j2" for name in ("etc/grafana/grafana.ini", SOURCES, QUERIES)}
    shows |= {"files": "{{ __grafana_files }}"}
    more = {"auth.ldap": {"enabled": True}, "server": {"enable_gzip": True}}
    found = shown(tmp_path, "grafana", site(*SERVICES), shows, grafana_settings=more)

    settings = configparser.ConfigParser(interpolation=None)
    settings.read_string(found["etc/grafana/grafana.ini"])
    assert settings["auth.ldap"]["enabled"] == settings["server"]["enable_gzip"] == "true"
    assert settings["server"]["protocol"] == "https"
    assert settings["security"]["admin_password"] == "$__file{/etc/holdfast/grafana/password}"

    sources = yaml.safe_load(found[SOURCES])["datasources"]
    assert [one["url"] for one in sources] == [f"https://10.0.{number}.11:9090" for number in (1, 2, 3)]
    assert [one["isDefault"] for one in sources] == [True, False, False]
    secret = sources[0]["secureJsonData"]["basicAuthPassword"]
    assert len(secret) == 32

    files = found["files"]
    readable = {path: one for path, one in files.items() if one.get("mode", "0644") == "0644"}
    assert secret not in json.dumps(readable)
    home = settings["dashboards"]["default_home_dashboard_path"]
    names = {Path(path).stem for path in files if path.startswith(str(Path(home).parent))}
    assert names == {"site", "node_exporter", *SERVICES} - {"grafana"}
    assert json.loads(files[home]["content"])["uid"] == "holdfast-site"

    rules = tmp_path / "queries.yml"
    rules.write_text(found[QUERIES], encoding="utf-8")
    subprocess.run([promtool, "check", "rules", rules], capture_output=True, check=True)
    rules.write_text(found[QUERIES].replace("sum by (job) (", "sum by job ("), encoding="utf-8")
    done = subprocess.run([promtool, "check", "rules", rules], capture_output=True, text=True, check=False)
    assert done.returncode and "Members that do not answer" not in done.stdout
