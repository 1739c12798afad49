# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients can connect through PgBouncer as soon as the server recovers from an outage."""

from __future__ import annotations

import time

import pytest

from tests.chaos.services.postgresql import DATA, PostgreSQL
from tests.integration.conftest import RunningLab
from tests.integration.postgresql_client import Psql
from tests.waiting import eventually

PATRONI = "patronictl -c /etc/patroni/config.yml"


@pytest.mark.full
def test_first_client_after_an_outage_can_connect(lab: RunningLab, psql: Psql) -> None:
    service = PostgreSQL(lab)
    first = service.leader()
    host = next(name for name in service.members if name != first)

    def query() -> str:
        result = psql("SELECT 'in'", host=f"{host}.lab.internal", port=6432)
        return str(result.stdout + result.stderr).strip()

    assert query() == "in"
    lab.run(first, f"{PATRONI} pause --wait")
    try:
        lab.run(host, f"kill -9 $(head -n 1 {DATA}/postmaster.pid)")
        query()
        assert "server login has been failing" in query()
        time.sleep(32)  # until the queued client times out (query_wait_timeout), because it would trigger a retry
    finally:
        lab.run(first, f"{PATRONI} resume --wait")
    eventually(lambda: not service.sync_problem(), 120, "the member is healthy again")
    assert query() == "in"
