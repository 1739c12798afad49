# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choosing the server to adopt, and the conditions that block adoption."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import adopt

LISTING = """\
15 main 5432 down             postgres /var/lib/postgresql/15/main /var/log/postgresql/postgresql-15-main.log
17 main 5433 online           postgres /srv/shop data/17 /var/log/postgresql/postgresql-17-main.log
17 copy 5434 online,recovery  postgres /var/lib/postgresql/17/copy <unknown>
"""
FACTS: dict[str, Any] = {
    "superuser": "postgres",
    "follows": False,
    "followers": [],
    "slots": [],
    "spaces": [],
    "prepared": 0,
    "md5": [],
    "settings": {"port": "5433", "ssl_cert_file": "/etc/ssl/x.pem", "log_timezone": "Etc/UTC", "TimeZone": "Etc/UTC"},
}


def test_parse_reads_status_data_directory_and_unit() -> None:
    old, shop, copy = adopt.parse(LISTING)
    assert (old.runs, shop.runs, copy.runs) == (False, True, True)
    assert shop.data == Path("/srv/shop data/17")
    assert shop.unit == "postgresql@17-main.service"


def test_choose_picks_the_running_server_or_the_only_server() -> None:
    old, shop = adopt.parse(LISTING)[:2]
    assert adopt.select_server([old, shop], "17") == shop
    assert adopt.select_server([old], "15") == old


@pytest.mark.parametrize(
    ("lines", "version", "reason"),
    [
        ((), "17", "no PostgreSQL server to adopt"),
        ((1, 2), "17", r"multiple PostgreSQL servers on this host \(17/main, 17/copy\)"),
        ((0,), "17", "postgresql_version: '15'"),
    ],
)
def test_choose_refuses_no_server_several_servers_or_wrong_version(
    lines: tuple[int, ...], version: str, reason: str
) -> None:
    servers = adopt.parse(LISTING)
    with pytest.raises(Failed, match=reason):
        adopt.select_server([servers[line] for line in lines], version)


def test_server_with_package_defaults_can_be_adopted() -> None:
    assert adopt.adoption_blockers(FACTS, {}) == []
    assert adopt.warnings(FACTS) == []


@pytest.mark.parametrize(
    ("facts", "reason"),
    [
        ({"follows": True}, "it is a replica of another server"),
        ({"superuser": "admin"}, "its bootstrap superuser is admin"),
        ({"spaces": ["fast"]}, "it has tablespaces (fast)"),
        ({"prepared": 2}, "2 prepared transaction"),
        (
            {"settings": {"shared_preload_libraries": "timescaledb, pg_stat_statements"}},
            "it preloads pg_stat_statements, timescaledb. Declare this for the site: postgresql_parameters: "
            "{shared_preload_libraries: 'pg_stat_statements,pgaudit,timescaledb'}",
        ),
    ],
)
def test_adoption_blockers_are_reported(facts: dict[str, Any], reason: str) -> None:
    (reported,) = adopt.adoption_blockers({**FACTS, **facts}, {"shared_preload_libraries": "pgaudit"})
    assert reason in reported


def test_locales_and_extensions_missing_on_members_are_reported() -> None:
    facts = {"locales": ["C", "de_DE.UTF-8", "sr_RS.UTF-8@latin"], "extensions": ["plpgsql", "vector"]}
    old = ["C", "C.utf8", "de_DE.utf8", "sr_RS.utf8@latin", "plpgsql", "vector"]
    members = {"a1": old, "b1": ["C", "plpgsql", "vector", "sr_RS.utf8@latin"], "c1": ["C", "plpgsql"]}
    (reported,) = adopt.missing_dependencies(facts, "a1", members)
    assert "(b1: de_DE.utf8; c1: de_DE.utf8, sr_RS.utf8@latin, vector)" in reported
    assert adopt.missing_dependencies(facts, "a1", {"a1": old, "b1": old}) == []
    assert adopt.missing_dependencies(facts, "a1", {"a1": [], "b1": []}) == []  # check mode


def test_settings_are_carried_over_unless_the_site_declares_them() -> None:
    settings = {**FACTS["settings"], "work_mem": "64MB", "max_connections": "500", "TimeZone": "Europe/Berlin"}
    kept = adopt.inherited_settings({**settings, "app.motto": "it's"}, {"MAX_CONNECTIONS": 200})
    assert kept == {"work_mem": "64MB", "TimeZone": "Europe/Berlin", "app.motto": "it's"}
    assert adopt.configuration(kept).splitlines()[1:] == [
        "TimeZone = 'Europe/Berlin'",
        "app.motto = 'it''s'",
        "work_mem = '64MB'",
    ]


def test_warnings_list_replicas_slots_and_md5_roles() -> None:
    reported = adopt.warnings({**FACTS, "followers": ["10.0.0.7"], "slots": ["wal2json"], "md5": ["shop", "web"]})
    assert [line.partition(": ")[2] for line in reported] == ["10.0.0.7", "wal2json", "shop, web"]
