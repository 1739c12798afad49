# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.sessions import (
    Session,
    describe,
    parse_activity,
    parse_clients,
)

# As psql 17 and PgBouncer 1.24 print them.
ACTIVITY = "usename,addr,application_name\napp_a,10.77.3.101,orders\nreplicator,10.77.2.11,data-b1\n,10.77.1.11,\n"
CLIENTS = """type,user,database,replication,state,addr,port,application_name,link
C,app_a,app,none,active,10.77.3.101,40000,orders,
C,app_a,app,none,idle,10.77.3.101,40001,orders,
C,pgbouncer,pgbouncer,none,active,unix,6432,psql,
"""


def test_sessions_are_parsed_from_pg_stat_activity_and_show_clients() -> None:
    assert parse_activity(ACTIVITY) == [
        Session("app_a", "10.77.3.101", "orders", "server"),
        Session("replicator", "10.77.2.11", "data-b1", "server"),
    ]
    assert [session.user for session in parse_clients(CLIENTS)] == ["app_a", "app_a"]
    pooler = "usename,addr,application_name\npgbouncer_b,,\n"
    assert parse_activity(pooler) == []
    assert parse_activity(pooler, local=True) == [Session("pgbouncer_b", "here", "", "server")]


def test_session_summary_counts_the_connections_of_the_users_by_source() -> None:
    sessions = parse_clients(CLIENTS)[:2] + parse_activity(ACTIVITY)[1:]
    assert describe(sessions, ["app_a", "replicator"]) == [
        "app_a with 2 connection(s) from 10.77.3.101 (orders) to the pooler",
        "replicator with 1 connection(s) from 10.77.2.11 (data-b1) to the server",
    ]
    assert describe(sessions, ["app_b"]) == []
