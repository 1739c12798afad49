# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The RabbitMQ drill, with intact and damaged backups."""

from __future__ import annotations

import pytest

from molecule.rabbitmq.conftest import MEMBERS, Cluster
from tests.drills import Drills


@pytest.fixture
def drills(rabbitmq: Cluster) -> Drills:
    return Drills(rabbitmq.lab, "rabbitmq", "rabbitmq-server")


def test_drill_imports_the_definitions_and_changes_nothing(rabbitmq: Cluster, drills: Drills) -> None:
    rabbitmq.api(MEMBERS[0], "/queues/app/drilled", "PUT", {"durable": True})
    try:
        rabbitmq.send("drilled", "waiting")
        before = rabbitmq.api(MEMBERS[0], "/definitions")
        drills.back_up()
        assert drills.passes()["queues"] == len(before["queues"])
        assert rabbitmq.consume("drilled") == ["waiting"]
        assert len(rabbitmq.api(MEMBERS[0], "/nodes")) == len(MEMBERS)
        assert "holdfast-drill" not in str(rabbitmq.api(MEMBERS[0], "/definitions"))
    finally:
        rabbitmq.api(MEMBERS[0], "/queues/app/drilled", "DELETE")


def test_truncated_definitions_fail_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="truncate -s -20 definitions.json"):
        assert "failed the drill" in drills.fails()


def test_definitions_that_cannot_be_imported_fail_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="sed -i s/fanout/uninstalled/ definitions.json"):
        assert "uninstalled" in drills.fails()
