# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release's secrets can be rotated, and its backups restored."""

from __future__ import annotations

import json

from tests.chaos.services.postgresql import PostgreSQL
from tests.chaos.services.redis import Redis
from tests.integration.conftest import RunningLab
from tests.released import state_file
from tests.runs import assert_succeeded


def test_secret_of_the_release_rotates(lab: RunningLab) -> None:
    before = lab.credential("postgresql/app_rw")
    assert_succeeded(lab.make("rotate", "SECRET=postgresql/app_rw"))
    assert lab.credential("postgresql/app_rw") != before


def test_postgresql_and_redis_backups_of_the_release_restore(lab: RunningLab) -> None:
    backup_time = json.loads(state_file(lab).read_text(encoding="utf-8"))["backup_time"]
    for service in ("postgresql", "redis"):
        assert_succeeded(lab.make("restore", f"SERVICE={service}", f"TO={backup_time}"))
    database, cache = PostgreSQL(lab), Redis(lab)
    assert database.sql(database.leader(), "SELECT count(*) FROM released") == "1000"
    assert database.sql(database.leader(), "SELECT to_regclass('later') IS NULL") == "t"
    assert cache.cli(cache.leader(), "get kept") == "released"
    assert_succeeded(lab.make("verify"))
