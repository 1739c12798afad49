# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's RabbitMQ node. Each queue has its own leader; the cluster has none."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._status.report import Report
from .client import client


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Run a local health check, because listing the nodes would wait for those that are down. Raises Failed."""
    alarm = client({**guard["access"], "members": guard["members"]}).health_check(guard["name"], "local-alarms")
    return Report(problems=[alarm] if alarm else [])
