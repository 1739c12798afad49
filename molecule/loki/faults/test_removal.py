# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Running and dead members can be removed from the ring, and a dead member does not block the others' readiness."""

from __future__ import annotations

import secrets

import pytest

from molecule.loki.conftest import LokiLogs
from tests.runs import assert_succeeded
from tests.waiting import eventually


@pytest.mark.parametrize("dead", [False, True])
def test_a_member_is_removed_and_added_again(loki: LokiLogs, dead: bool) -> None:
    survivor, leaving, mark = loki.members[0], loki.members[-1], secrets.token_hex(6)
    loki.write_log(survivor, f"mark {mark}", "-t", "shop")
    eventually(lambda: loki.search(mark), 30, "the record has arrived")
    try:
        if dead:
            loki.lab.run(leaving, "systemctl kill -s KILL loki; systemctl stop loki", timeout=120)
            eventually(
                lambda: "UNHEALTHY" in loki.get(survivor, "/ring"), 120, "the ring reports the dead member", pause=5
            )
            loki.lab.run(survivor, "systemctl restart loki", timeout=150)
            eventually(lambda: loki.get(survivor, "/ready") == "ready", 90, "the restarted survivor is ready")
        assert_succeeded(loki.lab.make("remove", f"HOST={leaving}", "SERVICE=loki"))
        assert f"<td>{leaving}</td>" not in loki.get(survivor, "/ring")
        assert f"<td>{survivor}</td>" in loki.get(survivor, "/ring")
        eventually(lambda: loki.search(mark, survivor), 30, "the record is still searchable")
    finally:
        assert_succeeded(loki.lab.make("site", "ARGS=--tags loki"))
    assert_succeeded(loki.lab.make("verify", "ARGS=--tags loki,collector"))
