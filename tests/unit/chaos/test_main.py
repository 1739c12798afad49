# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pytest

from tests.chaos import __main__ as command
from tests.chaos.services import load
from tests.chaos.services.postgresql import PostgreSQL


def test_seed_determines_fault_order_and_random_choices() -> None:
    names = list(PostgreSQL.faults)
    assert command.order(names, 7) == command.order(reversed(names), 7)
    assert sorted(command.order(names, 7)) == sorted(names)
    assert len({tuple(command.order(names, seed)) for seed in range(5)}) > 1
    assert command.choices("zone-kill", 7).random() == command.choices("zone-kill", 7).random()
    assert command.choices("zone-kill", 7).random() != command.choices("zone-cut", 7).random()


@pytest.mark.parametrize(
    ("argv", "message"),
    [
        (["--service", "redisqueue"], "SERVICE=redisqueue is unknown; known: consul, elasticsearch, kong"),
        (["--service", "postgresql", "--fault", "flood"], "FAULT=flood is unknown; known: zone-kill"),
    ],
)
def test_unknown_service_or_fault_is_rejected_with_the_valid_names(
    argv: list[str], message: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(command, "running", lambda: None)
    assert command.main(argv) == 2
    assert message in capsys.readouterr().err


def test_every_postgresql_fault_has_a_description() -> None:
    assert load("postgresql", None).name == "postgresql"
    assert all(fault.what for fault in PostgreSQL.faults.values())
