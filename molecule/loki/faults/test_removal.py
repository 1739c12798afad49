# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Running and dead members can be removed from the ring, and a dead member does not block the others' readiness."""

from __future__ import annotations

import secrets

import pytest

from molecule.loki.conftest import Lines
from tests.runs import good
from tests.waiting import eventually


@pytest.mark.parametrize("dead", [False, True])
def test_a_member_is_removed_and_added_again(said: Lines, dead: bool) -> None:
    survivor, leaving, mark = said.members[0], said.members[-1], secrets.token_hex(6)
    said.say(survivor, f"mark {mark}", "-t", "shop")
    eventually(lambda: said.found(mark), 30, "the record has arrived")
    try:
        if dead:
            said.lab.run(leaving, "systemctl kill -s KILL loki; systemctl stop loki", timeout=120)
            eventually(
                lambda: "UNHEALTHY" in said.ask(survivor, "/ring"), 120, "the ring reports the dead member", pause=5
            )
            said.lab.run(survivor, "systemctl restart loki", timeout=150)
            eventually(lambda: said.ask(survivor, "/ready") == "ready", 90, "the restarted survivor is ready")
        good(said.lab.make("remove", f"HOST={leaving}", "SERVICE=loki"))
        assert f"<td>{leaving}</td>" not in said.ask(survivor, "/ring")
        assert f"<td>{survivor}</td>" in said.ask(survivor, "/ring")
        eventually(lambda: said.found(mark, survivor), 30, "the record is still searchable")
    finally:
        good(said.lab.make("site", "ARGS=--tags loki"))
    good(said.lab.make("verify", "ARGS=--tags loki,collector"))
