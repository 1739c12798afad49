# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a server or an agent from a Consul cluster. A server that restarts never leaves: that would cost a vote."""

from __future__ import annotations

import contextlib

from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import Client, Refused, Unsure, path
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import Reading
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until


def check(name: str, reading: Reading) -> None:
    """Raise Failed when the servers that stay could not go on by themselves, or the one that leaves still runs."""
    if reading.error:
        raise Failed(f"{name} stays: {reading.error}")
    rest = [server for server in reading.servers.values() if server.name != name and server.voter]
    dead = [server.name for server in rest if server.unfit]
    if not rest:
        raise Failed(f"{name} is the only server; without it there is no cluster")
    if len(rest) - len(dead) < len(rest) // 2 + 1:
        raise Failed(
            f"{name} stays: of the {len(rest)} servers without it, {', '.join(dead)} is not healthy, and "
            f"{len(rest) // 2 + 1} have to be. Bring these back first"
        )


def leave(client: Client, name: str, seconds: float = 60, clock: Clock = REAL) -> bool:
    """Let the others forget a server that does not run any more. Returns whether they knew it."""
    ids = {one["ID"] for one in client.health().get("Servers") or () if one["Name"] == name}

    def gossips() -> bool:
        return name in {one["Name"] for one in client.get(path("agent/members"))}

    def votes() -> list[str]:
        """Its ids in the log, where it has no name once gossip has forgotten it."""
        servers = client.get(path("operator/raft/configuration"))["Servers"]
        return [one["ID"] for one in servers if one["Node"] == name or one["ID"] in ids]

    def look() -> str:
        # One that has gone meanwhile, or that is still taken for a living one, is refused.
        with contextlib.suppress(Refused, Unsure):
            if gossips():
                client.write("PUT", path("agent/force-leave", name), prune="")
            for peer in votes():
                client.write("DELETE", path("operator/raft/peer"), id=peer)
        told = [one["Name"] for one in client.health().get("Servers") or ()]
        return f"the others still know {name}" if gossips() or votes() or name in told else ""

    if not (ids or gossips() or votes()):
        return False
    if reason := until(look, seconds, 1, clock):
        raise Failed(f"{reason}. Does it still run? Stop it, and run this again")
    return True


def remove_agent(client: Client, name: str, seconds: float, *, check_only: bool = False, clock: Clock = REAL) -> bool:
    """Remove a stopped agent from the gossip pool and the catalog. Returns whether it was known; a server is not."""

    def members() -> dict[str, str]:
        return {one["Name"]: one["Tags"].get("role", "") for one in client.get(path("agent/members"))}

    def look() -> str:
        with contextlib.suppress(Refused, Unsure):  # the result is read back below
            if name in members():
                client.write("PUT", path("agent/force-leave", name), prune="")
            client.write("PUT", path("catalog/deregister"), {"Node": name})
        clock.sleep(2)  # an agent that still runs objects within this time
        known = name in members() or client.get(path("catalog/node", name))
        return f"Consul still lists {name}" if known else ""

    if members().get(name) != "node":
        return False
    if not check_only and (reason := until(look, seconds, 1, clock)):
        raise Failed(f"{reason}. If its agent still runs, stop it and run this again")
    return True
