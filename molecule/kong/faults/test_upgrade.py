# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling package upgrades under client load."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from molecule.kong.conftest import Gateway
from tests.http_load import continuous_requests
from tests.integration import newer_packages
from tests.runs import assert_succeeded, assert_unchanged

pytestmark = pytest.mark.full


@pytest.fixture(autouse=True, scope="module")
def _no_leftovers(gate: Gateway) -> Iterator[None]:
    yield
    newer_packages.withdraw(gate.lab, gate.hosts)


def installed_versions(gate: Gateway) -> dict[str, str]:
    """Return the installed Kong version of each host."""
    return {
        host: packages["kong"] for host, packages in newer_packages.versions(gate.lab, gate.hosts, ["kong"]).items()
    }


def test_rolling_upgrade_drops_no_requests(gate: Gateway) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "1")
    for host in gate.hosts:
        gate.lab.run(host, "apt-get -q update", timeout=180)  # check mode uses the host's cached package lists
    before, key = installed_versions(gate), gate.key()
    assert f"would upgrade {len(gate.hosts)} members" in assert_succeeded(gate.play("upgrade", "--check"))
    assert installed_versions(gate) == before
    with continuous_requests(gate.hosts, lambda _: gate.request_with_failover(key)) as statuses:
        assert_succeeded(gate.play("upgrade"))
    print(f"upgrade: responses {dict(statuses)}, failed connections {dict(gate.failed_connections)}")
    assert set(statuses) == {200}, statuses
    assert all(version.endswith("+lab1") for version in installed_versions(gate).values())
    rerun = gate.play("upgrade")
    assert "no newer packages: no member was changed" in assert_succeeded(rerun)
    assert_unchanged(rerun)


def test_upgrade_stops_no_member_while_another_is_down(gate: Gateway) -> None:
    newer_packages.offer(gate.lab, gate.hosts, ["kong"], "2")
    before, down = installed_versions(gate), gate.hosts[-1]
    gate.lab.run(down, "systemctl stop kong")
    result = gate.play("upgrade")
    assert result.returncode != 0
    assert f"{gate.hosts[0]} cannot be stopped now: {down} is not ready" in result.stdout, result.stdout[-3000:]
    assert installed_versions(gate) == before
    assert_succeeded(gate.play("site"))
    assert_succeeded(gate.play("upgrade"))
    assert all(version.endswith("+lab2") for version in installed_versions(gate).values())
