# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client connections, which any RabbitMQ member reports for the whole cluster."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._cluster.drain import Drain, Poll
from .client import BULK_TIMEOUT, client


def _watch(params: Mapping[str, Any], _timeout: int) -> Poll:
    api = client(params)

    def poll() -> list[str]:
        connections = api.request_member(params["name"], "/connections?columns=user,name", seconds=BULK_TIMEOUT)
        return sorted(f"{item['user']}: {item['name']}" for item in connections if item.get("user") in params["users"])

    return poll


DRAIN = Drain(("members", "ca", "user", "password", "name", "users"), _watch, "still connected")
