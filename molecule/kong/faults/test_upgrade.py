# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling package upgrades under client load."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from molecule.kong.conftest import Gate
from tests.asking import asked
from tests.integration import newer_packages
from tests.runs import good, unchanged

pytestmark = pytest.mark.full


@pytest.fixture(autouse=True, scope="module")
def _no_leftovers(gate: Gate) -> Iterator[None]:
    yield
    newer_packages.withdraw(gate.lab, gate.hosts)


def installed(gate: Gate) -> dict[str, str]:
    """Return the installed Kong version of each host."""
    return {
        host: packages["kong"] for host, packages in newer_packages.versions(gate.lab, gate.hosts, ["kong"]).items()
    }


def test_members_are_upgraded_in_turn_and_no_request_fails(gate: Gate) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "1")
    for host in gate.hosts:
        gate.lab.run(host, "apt-get -q update", timeout=180)  # check mode uses the host's cached package lists
    before, key = installed(gate), gate.key()
    assert f"would upgrade {len(gate.hosts)} members" in good(gate.play("upgrade", "--check"))
    assert installed(gate) == before
    with asked(gate.hosts, lambda _: gate.anywhere(key)) as statuses:
        good(gate.play("upgrade"))
    assert set(statuses) == {200}, statuses
    assert all(version.endswith("+lab1") for version in installed(gate).values())
    rerun = gate.play("upgrade")
    assert "nothing is newer: no member was touched" in good(rerun)
    unchanged(rerun)


def test_nobody_stops_while_another_member_is_down(gate: Gate) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "2")
    before, down = installed(gate), gate.hosts[-1]
    gate.lab.run(down, "systemctl stop kong")
    result = gate.play("upgrade")
    assert result.returncode != 0
    assert f"{gate.hosts[0]} may not stop now: {down} does not serve" in result.stdout, result.stdout[-3000:]
    assert installed(gate) == before
    good(gate.play("site"))
    good(gate.play("upgrade"))
    assert all(version.endswith("+lab2") for version in installed(gate).values())
