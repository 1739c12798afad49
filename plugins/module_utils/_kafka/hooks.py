# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Kafka brings to the shared operations: its guard, a member's status, and a login check."""

from __future__ import annotations

from contextlib import closing

from .._cluster import rest
from .._cluster.hooks import Hooks, Options
from .._host.login import Login
from .._status.report import Report
from . import cluster, installation, role, scram
from .client import Client
from .connection import Connection


class Adapter:
    """See guard.Adapter."""

    units = frozenset({installation.UNIT})
    leaders = False

    def __init__(self, options: Options) -> None:
        self.client = Client(options)

    def load(self) -> cluster.View:
        """Read the cluster."""
        return cluster.read(self.client)

    def switch_over(self, name: str, successor: str) -> None:
        """Do nothing: there is never a successor."""

    def overdue(self, name: str) -> dict[str, str]:  # noqa: ARG002 - always this host
        """Return the unit if it still runs the release from before an upgrade."""
        return {installation.UNIT: "restart"} if installation.runs_other_release() else {}


def report(guard: Options, _service: str) -> Report:
    """Report this member's part in the quorum and in its partitions."""
    name, adapter = guard["name"], Adapter(guard)
    view = adapter.load()
    site = role.UNSET if view.error else role.read(adapter.client).name
    leader = view.is_leader(name)
    part = "active controller" if leader else "voter" if view.servers[name].id in view.voters else "broker"
    short = [one for one in view.partitions if one.unavailable]
    return Report(
        serving=not view.down(name),
        problems=view.missing(name) + (["this site is fenced, and takes no records"] if site == role.FENCED else []),
        role=f"standby {part}" if site == role.STANDBY else part,
        leader=leader,
        outage=view.error or (f"too few in-sync replicas to write to {cluster.listed(short)}" if short else ""),
    )


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Check that a broker accepts a password."""
    with closing(Connection((host, login.port), rest.tls_context(login.ca), 10, login.name)) as connection:
        scram.log_in(connection, user, password)


HOOKS = Hooks(guards={"kafka": Adapter}, statuses={"kafka": report}, logins={"kafka": log_in})
