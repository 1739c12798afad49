# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Consul brings to the shared operations: its guard, the status of this host's server, and a login check."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._status.report import Report, down
from . import cluster
from .client import Client
from .guard import Adapter


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the server for its leader and, on the leader, for the autopilot health of the others. Raises Failed."""
    access, url = Adapter(guard).access, guard["members"][guard["name"]]
    status = cluster.query_server(url, access)
    if isinstance(status, str):
        return down(status)
    if not status.leader:
        return Report(serving=False, problems=["no leader"], leader=False)
    if status.leader.rpartition(":")[0] != urlsplit(url).hostname:
        return Report(role="follower", leader=False)
    with access.client([url]) as client:
        servers = [cluster.Server.of(entry) for entry in client.health().get("Servers") or ()]
    highest_index = max((server.index for server in servers), default=0)
    lags = {server.name: highest_index - server.index for server in servers if server.alive and not server.leader}
    return Report(role="leader", leader=True, lags=lags, lag_unit="entries")


def check_token(login: Login, host: str, user: str, password: str) -> None:  # noqa: ARG001 - a token has no user
    """Check that a server accepts the token."""
    with Client([login.url(host)], ca=login.ca, token=password) as client:
        if refusal := client.token_refusal():
            raise Refused(refusal)


HOOKS = Hooks(guards={"consul": Adapter}, statuses={"consul": report}, logins={"consul": check_token})
