# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore steps on one member, with a fake Patroni and a fake clock."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import restore as rules
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import restore_steps as steps

LEADER = {"name": "a1", "role": "leader", "state": "running", "timeline": 2}


@pytest.mark.parametrize(
    ("state", "message", "reinitializations"),
    [
        pytest.param("stopped", r"^b1 is not replicating: .*'stopped'.*\nthe log$", 1, id="stuck"),
        pytest.param("creating replica", r"^b1 is not replicating after 600 s$", 0, id="busy until the timeout"),
    ],
)
def test_replica_that_does_not_rejoin_is_reported_by_name(
    monkeypatch: pytest.MonkeyPatch, state: str, message: str, reinitializations: int
) -> None:
    sleeps: list[float] = []
    reinitialized: list[object] = []
    monkeypatch.setattr(steps, "time", SimpleNamespace(monotonic=lambda: sum(sleeps), sleep=sleeps.append))
    monkeypatch.setattr(steps, "inspect_member", lambda _: rules.MemberState("b1", "cluster", "77", (1, 5), free=0))
    monkeypatch.setattr(steps.host_lock, "release", lambda _: None)
    monkeypatch.setattr(steps, "cluster_members", lambda _: [LEADER, {"name": "b1", "role": "replica", "state": state}])
    monkeypatch.setattr(steps, "reinitialize", reinitialized.append)
    monkeypatch.setattr(steps, "last_log_lines", lambda _: "the log")
    with pytest.raises(Failed, match=message):
        steps.rejoin({"guard": {"name": "b1"}, "system": "77", "timeout": 600})
    assert len(reinitialized) == reinitializations
