# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a server or an agent from a Consul cluster. A restarting server never leaves, so it remains a voter."""

from __future__ import annotations

import contextlib
import time

from .._host.run import Failed
from .._host.wait import until
from .client import Client, Refused, UnknownOutcome, path
from .cluster import ClusterView


def check_removable(name: str, view: ClusterView) -> None:
    """Raise Failed if the cluster state is unknown, or if the remaining servers would not have quorum."""
    if view.error:
        raise Failed(f"{name} was not removed: {view.error}")
    remaining = [server for server in view.servers.values() if server.name != name and server.voter]
    unhealthy = [server.name for server in remaining if server.health_problem]
    if not remaining:
        raise Failed(f"{name} is the only server; removing it would destroy the cluster")
    if len(remaining) - len(unhealthy) < len(remaining) // 2 + 1:
        raise Failed(
            f"{name} was not removed: of the {len(remaining)} remaining servers, {', '.join(unhealthy)} is not "
            f"healthy, and quorum needs {len(remaining) // 2 + 1}. Recover the unhealthy servers first"
        )


def remove_server(client: Client, name: str, seconds: float) -> bool:
    """Remove a stopped server from the gossip pool and the Raft configuration. Returns whether it was a member."""
    ids = {entry["ID"] for entry in client.health().get("Servers") or () if entry["Name"] == name}

    def in_gossip_pool() -> bool:
        return name in {entry["Name"] for entry in client.get(path("agent/members"))}

    def raft_peer_ids() -> list[str]:
        """Return the server's Raft peer IDs. A peer loses its name after it leaves the gossip pool."""
        servers = client.get(path("operator/raft/configuration"))["Servers"]
        return [entry["ID"] for entry in servers if entry["Node"] == name or entry["ID"] in ids]

    def attempt() -> str:
        # Consul refuses to remove a server that is already gone or that it still considers alive.
        with contextlib.suppress(Refused, UnknownOutcome):
            if in_gossip_pool():
                client.write("PUT", path("agent/force-leave", name), prune="")
            for peer in raft_peer_ids():
                client.write("DELETE", path("operator/raft/peer"), id=peer)
        reported = [entry["Name"] for entry in client.health().get("Servers") or ()]
        return f"the other servers still list {name}" if in_gossip_pool() or raft_peer_ids() or name in reported else ""

    if not (ids or in_gossip_pool() or raft_peer_ids()):
        return False
    if reason := until(attempt, seconds, 1):
        raise Failed(f"{reason}. If it is still running, stop it and rerun")
    return True


def remove_agent(client: Client, name: str, seconds: float, *, check_only: bool) -> bool:
    """Remove a stopped agent from the gossip pool and the catalog. Returns whether it was listed; skips servers."""

    def members() -> dict[str, str]:
        return {entry["Name"]: entry["Tags"].get("role", "") for entry in client.get(path("agent/members"))}

    def attempt() -> str:
        with contextlib.suppress(Refused, UnknownOutcome):  # the result is read back below
            if name in members():
                client.write("PUT", path("agent/force-leave", name), prune="")
            client.write("PUT", path("catalog/deregister"), {"Node": name})
        time.sleep(2)  # an agent that is still running rejoins within this time
        listed = name in members() or client.get(path("catalog/node", name))
        return f"Consul still lists {name}" if listed else ""

    if members().get(name) != "node":
        return False
    if not check_only and (reason := until(attempt, seconds, 1)):
        raise Failed(f"{reason}. If its agent is still running, stop it and rerun")
    return True
