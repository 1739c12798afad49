# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drivers that look for the leader accept a member after its promotion."""

from __future__ import annotations

from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually


def test_a_pool_from_before_the_promotion_reports_a_writable_server(lab: RunningLab) -> None:
    service, (user, password) = PostgreSQL(lab), lab.credential("postgresql/app_rw")
    leader = service.leader()
    standby = next(member for member in service.members if member != leader)

    def in_recovery(required: str) -> str:
        target = f"host={lab.address(standby)} port=6432 dbname=app user={user} target_session_attrs={required}"
        command = f"read -r PGPASSWORD; export PGPASSWORD; psql -XAtq '{target}' -c 'SELECT pg_is_in_recovery()'"
        return lab.run(standby, command, f"{password}\n").strip()

    assert in_recovery("standby") == "t"
    Holdfast(lab)("switchover", "postgresql", "--to", standby, "--yes")
    eventually(lambda: in_recovery("read-write") == "f", 10, "libpq accepts the new leader")
