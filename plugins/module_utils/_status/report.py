# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status report of one member."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Report:
    """One member's own view.

    role: in the product's own term. leader: None where the service has no leader. sharded: several leaders are normal.
    position: in the replication log. lags: of other members by name, as seen by the leader. Both are in `lag_unit`.
    outage: why clients cannot use the service, although this member is serving.
    """

    serving: bool = True
    problems: Sequence[str] = ()
    role: str = ""
    leader: bool | None = None
    sharded: bool = False
    position: int | None = None
    lags: Mapping[str, int] = field(default_factory=dict)
    lag_unit: str = ""
    alerts: Sequence[Mapping[str, Any]] | None = None
    outage: str = ""


def down(reason: object) -> Report:
    """Return the report for a member that is down."""
    return Report(serving=False, problems=[str(reason)])
