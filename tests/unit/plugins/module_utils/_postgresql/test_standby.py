# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A deployment that turns the lease off ends only when the fencing service has followed."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import fence, standby
from tests.unit.plugins.module_utils._postgresql.test_failover_plan import NORTH, member, site

WITHOUT_LEASE = replace(NORTH, lease=0)


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setattr(fence, "LEASE", tmp_path / "lease")
    monkeypatch.setattr(standby, "FENCE_TIMEOUT", 0)

    def await_fencing(name, role, claim, expiry):
        fence.LEASE.write_text(f"{expiry:.3f}\n")
        own = SimpleNamespace(name=name, observe=lambda: site(member("m1", role, claim=claim)))
        return standby.await_fencing(SimpleNamespace(own=own), {})

    return await_fencing


def test_a_lease_that_still_expires_fails_the_deployment(run) -> None:
    with pytest.raises(Failed, match="still depends on a lease"):
        run("north", "primary", WITHOUT_LEASE, 500)


@pytest.mark.parametrize(
    ("name", "role", "claim", "expiry"),
    [
        pytest.param("north", "primary", WITHOUT_LEASE, float("inf"), id="dropped"),
        pytest.param("north", "primary", NORTH, 500, id="the lease stays on"),
        pytest.param("south", "standby_leader", WITHOUT_LEASE, 0, id="a standby"),
    ],
)
def test_nothing_else_waits(run, name, role, claim, expiry) -> None:
    assert run(name, role, claim, expiry) == {"changed": False, "standby": name == "south"}
