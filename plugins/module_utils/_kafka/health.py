# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a whole cluster."""

from __future__ import annotations

from collections.abc import Sequence

from .._host.run import Failed
from .._host.wait import until
from . import cluster
from .client import Client

START_TIMEOUT = 180


def problems(view: cluster.View, members: Sequence[str]) -> list[str]:
    """Return why these members are not in sync, or without any, what is wrong with the whole cluster."""
    if members:
        return [problem for name in members for problem in view.missing(name)]
    found = [problem for name in view.servers for problem in view.missing(name)]
    known = {server.id for server in view.servers.values()}
    used = {*view.voters, *(node for partition in view.partitions for node in partition.replicas)}
    found += [
        f"node {node} is in the cluster but not in the inventory; put it back and remove it" for node in used - known
    ]
    return list(dict.fromkeys(found))


def require(client: Client, members: Sequence[str], seconds: float) -> None:
    """Wait until the cluster has no problems. Raises Failed."""

    def not_started() -> list[str]:
        view = cluster.read(client, partitions=False)
        return [name for name in members if view.down(name) or view.error]

    # Fetching the replicas may take hours, but a start does not.
    if names := until(not_started, min(seconds, START_TIMEOUT), 2):
        found = problems(cluster.read(client), names)
        raise Failed(f"{'; '.join(dict.fromkeys(found))}. Read `journalctl -u kafka` on {', '.join(names)}")
    if found := until(lambda: problems(cluster.read(client), members), seconds, 2):
        raise Failed("; ".join(found))
