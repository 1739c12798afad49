# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Consul drill, with intact and damaged backups."""

from __future__ import annotations

import pytest

from molecule.consul.conftest import MEMBERS, Consul
from tests.drills import Drills


@pytest.fixture
def drills(consul: Consul) -> Drills:
    return Drills(consul.lab, "consul", "consul")


def test_drill_finds_the_keys_of_the_backup_and_changes_nothing(consul: Consul, drills: Drills) -> None:
    consul.api("kv/drilled/?recurse", "DELETE")
    consul.api("kv/drilled/before", "PUT", 1)
    backed_up = consul.api("kv/?keys")
    drills.back_up()
    consul.api("kv/drilled/after", "PUT", 2)
    assert drills.passes()["keys"] == len(backed_up)
    assert set(consul.api("kv/?keys")) == {*backed_up, "drilled/after"}
    assert sorted(consul.peers()) == list(MEMBERS)
    assert "holdfast-drill" not in consul.cli("members")


def test_truncated_snapshot_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="truncate -s -200 consul.snap"):
        assert "failed the drill: consul snapshot inspect" in drills.fails()


def test_snapshot_that_lacks_keys_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(keys=10**7):
        assert f"keys, but the backup has {10**7}" in drills.fails()
