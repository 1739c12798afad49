# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module for each service, under its current and its released names."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import pytest

from tests.unit.plugins.action.test_deprecated_arguments import play
from tests.unit.plugins.conftest import Serve

pytestmark = pytest.mark.ansible

#: Prints what psql would, for the server and then for the pooler.
RUNUSER = """#!/bin/sh
case "$*" in
*pg_stat_activity*) printf 'usename,addr,application_name\\nshop_a,10.0.0.7,till\\n' ;;
*) echo user,database,addr ;;
esac
"""
RABBITMQ = [{"user": "shop_a", "name": "till"}, {"user": "shop_b", "name": "web"}]
CLIENT = {"remote_address": "10.0.0.7:4000", "local_address": "10.0.0.1:9200", "opened_time_millis": 5000}
ELASTICSEARCH = {"nodes": {"id": {"name": "db1", "http": {"clients": [CLIENT]}}}}


def task(module: str, arguments: dict[str, Any], expected: str, **keywords: Any) -> dict[str, Any]:
    return {f"holdfast.platform.{module}": arguments, "register": "r", "failed_when": f"not ({expected})", **keywords}


def test_remaining_connections_are_reported(tmp_path: Path, serve: Serve, certificate: Path) -> None:
    answers = {"/api/connections": RABBITMQ, "/_nodes/stats/http": ELASTICSEARCH}
    server = serve({path: (200, json.dumps(body).encode()) for path, body in answers.items()})
    (tmp_path / "runuser").write_text(RUNUSER, encoding="utf-8")
    (tmp_path / "runuser").chmod(0o755)
    login = {"ca": str(certificate), "user": "admin", "timeout": 0}
    api = login | {"members": {"db1": server.url}, "password": "sesame"}
    redis = login | {"members": {}, "passwords": ["sesame"], "sentinels": {}, "cluster": "main", "topology": "cluster"}
    tasks = [
        task(
            "rabbitmq_clients",
            {"users": ["shop_a"]},
            "'still connected after 0 s: shop_a: till.' in r.msg",
            module_defaults={"holdfast.platform.rabbitmq_clients": api | {"name": "db1", "nodes": {}}},
        ),
        task(
            "elasticsearch_clients",
            api | {"hosts": ["10.0.0.7"], "since": 6, "timeout": 600},
            "r.connections == ['10.0.0.7:4000 at db1 (no name)'] and 'msg' not in r",
            check_mode=True,
        ),
        task(
            "drain_connections",
            api | {"service": "elasticsearch", "hosts": ["10.0.0.7"], "hosts_since": 4, "timeout": 1},
            "r.connections == [] and r.seconds >= 1",
        ),
        task("redis_clients", redis | {"since": {"shop": "2026-11-21T10:00:00Z"}}, "r.connections == []"),
        task("redis_clients", redis | {"since": {"shop": "noon"}}, "'is not a valid time' in r.msg"),
        task(
            "postgresql_sessions",
            {"roles": ["shop_a"]},
            "'still logged in on this member after 0 s: shop_a with 1 connection(s) from 10.0.0.7' in r.msg",
            check_mode=True,
        ),
        task("postgresql_sessions", {"roles": ["shop_b"], "quiet": 1}, "1 <= r.seconds < 600"),
        task("drain_connections", {"service": "postgresql"}, "'missing: users' in r.msg"),
    ]
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    run = play(tmp_path, json.dumps([{"block": tasks, "environment": environment}]))
    assert run.returncode == 0, run.stdout + run.stderr
