# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's etcd member."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import create_client
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the member's Raft state. Raises Failed."""
    status = create_client(guard["access"], [guard["members"][guard["name"]]]).status()
    is_leader = status.leader == status.id
    return Report(
        serving=status.leader != "0",
        problems=["no leader"] if status.leader == "0" else list(status.errors),
        role="leader" if is_leader else "learner" if status.learner else "follower",
        leader=is_leader,
        position=status.raft_index,
        lag_unit="entries",
    )
