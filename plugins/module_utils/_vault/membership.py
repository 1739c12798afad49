# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unseal a member, add it to its cluster, or remove it.

Members have no `retry_join`: an empty one joins only here, after its former Raft peer has been removed.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from .._cluster.members import OutcomeUnknown, Refused
from .._host.run import Failed
from .._host.wait import until
from . import cluster
from .client import Access, Server
from .cluster import SHAMIR, Member

#: Seconds for the last key share, which loads the data or completes a join.
UNSEAL_TIMEOUT = 90
#: Exists from just before the initialization until Holdfast has its own login. Holds Vault's response, once it arrived.
PENDING = Path("/var/lib/holdfast/vault/initialization.json")


def waits_for_keys(member: Member) -> bool:
    """Return whether only key shares can unseal a member."""
    return member.initialized and member.sealed and member.seal == SHAMIR


def unseal(server: Server, key_sets: Sequence[str]) -> None:
    """Submit each set of key shares until one is accepted. Raises Failed."""
    reason = "the site has none"
    for key_set in key_sets:
        try:
            server.call("PUT", "sys/unseal", {"reset": True})
            for share in key_set.split():
                if not server.call("PUT", "sys/unseal", {"key": share}, UNSEAL_TIMEOUT).get("progress"):
                    return  # a joining member stays sealed until it has received the data
        except Refused as error:
            if not cluster.query(server).sealed:  # another run was faster
                return
            reason = str(error)
    raise Failed(f"no set of key shares in the secret vault/key_shares unseals {server.url}: {reason}")


def unseal_if_needed(server: Server, key_sets: Sequence[str]) -> None:
    """Unseal a member that waits for key shares. Raises Failed."""
    if waits_for_keys(cluster.query(server)):
        unseal(server, key_sets)


def peer_names(admin: Server) -> list[str]:
    """Return the names in the Raft configuration. Raises Failed."""
    return [peer["node_id"] for peer in admin.call("GET", "sys/storage/raft/configuration")["config"]["servers"]]


def remove_peer(access: Access, name: str, seconds: float) -> bool:
    """Remove a Raft peer, and return whether there was one. Raises Failed."""
    admin = cluster.connect(access, seconds)
    if name not in peer_names(admin):
        return False
    with suppress(OutcomeUnknown):
        admin.call("POST", "sys/storage/raft/remove-peer", {"server_id": name})
    if until(lambda: name if name in peer_names(cluster.connect(access, seconds)) else "", seconds, 1):
        raise Failed(f"{name} is still a Raft peer after {seconds:g} s")
    return True


def join(access: Access, name: str, seconds: float) -> None:
    """Add an empty member to the cluster, and unseal it. Raises Failed."""
    remove_peer(access, name, seconds)  # with an empty log, the old peer could vote twice in a term
    server = access.server(name)

    def request() -> None:
        if not cluster.query(server).initialized:
            ca = Path(access.ca).read_text(encoding="ascii")
            body = {"leader_api_addr": cluster.active(access).url, "leader_ca_cert": ca}
            server.call("POST", "sys/storage/raft/join", body, UNSEAL_TIMEOUT)

    cluster.retry(request, seconds)
    unseal_if_needed(server, access.key_sets)


def wait_for_voter(access: Access, name: str, seconds: float) -> None:
    """Wait until a member is a healthy voter. Raises Failed."""
    if reason := until(lambda: cluster.read(access).problem(name), seconds, 1):
        raise Failed(f"not ready after {seconds:g} s: {reason}")
