# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detection of Redis connections that were opened before a cutoff time, from CLIENT LIST."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timezone
from typing import Any

from .._cluster.drain import Drain, Poll
from .._host.run import Failed
from .client import Access, parse_fields
from .cluster import access_from_params

#: Tolerance in seconds for clock skew, and for connection ages, which Redis reports as integers.
TOLERANCE = 1


def parse_timestamp(value: str) -> float:
    """Convert an ISO 8601 time in UTC to a Unix timestamp. Raises Failed."""
    try:
        parsed = datetime.fromisoformat(value.replace("Z", "+00:00"))
    except ValueError:
        raise Failed(f"'{value}' is not a valid time; use the format 2026-11-21T10:00:00Z") from None
    return (parsed if parsed.tzinfo else parsed.replace(tzinfo=timezone.utc)).timestamp()


def old_connections(text: str, now: float, since: Mapping[str, float]) -> list[str]:
    """Describe the connections opened before their user's cutoff. text: CLIENT LIST output. now: the server's time."""
    connections = []
    for line in text.splitlines():
        client = parse_fields(line, " ")
        user = client.get("user", "")
        if user in since and int(client.get("age", 0)) > now - since[user] + TOLERANCE:
            name = f" ({client['name']})" if client.get("name") else ""
            connections.append(f"{user} from {client.get('addr', '?')}{name}")
    return connections


def list_old_connections(members: Mapping[str, str], access: Access, since: Mapping[str, float]) -> list[str]:
    """List the old connections on all members. Raises Failed if a member is unreachable: its clients are unknown."""
    connections = []
    for name, address in members.items():
        with access.client(address) as client:
            (now, _), text = client.call_all([("TIME",), ("CLIENT", "LIST")])
        connections += [f"{connection} on {name}" for connection in old_connections(text, int(now), since)]
    return connections


def _watch(params: Mapping[str, Any], _timeout: int) -> Poll:
    since = {user: parse_timestamp(cutoff) for user, cutoff in params["since"].items()}
    return lambda: list_old_connections(params["members"], access_from_params(params), since)


DRAIN = Drain(("members", "ca", "user", "passwords", "since"), _watch)
