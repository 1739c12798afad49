# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a Consul cluster gets the state of a copy: all of it at once, on servers that run.

The copy has the tokens and the sessions of its time. One of those tokens, which lies beside it, lets today's in.
Sessions go, with the locks that they hold, for nobody knows them any more.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Sequence
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._consul import cluster
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import (
    Client,
    Refused,
    Unreachable,
    Unsure,
    path,
)
from ansible_collections.holdfast.platform.plugins.module_utils._consul.founding import MANAGEMENT
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

#: A key that is written just before a restore. The restore has happened when its value is gone.
MARKER = "holdfast/restore"


def access(file: Path) -> str:
    """The token that came with the copy. Raises Failed."""
    try:
        return str(json.loads(file.read_text(encoding="utf-8"))["token"])
    except (OSError, ValueError, KeyError) as error:
        raise Failed(f"{file} does not say how one gets into the restored cluster: {error}") from error


def keep(client: Client, file: Path, clock: Clock = REAL) -> None:
    """Write what the cluster holds now into a file of root's alone."""
    found = b""

    def look() -> str:
        nonlocal found
        try:
            found = client.get(path("snapshot"))
        except Unreachable as error:  # not between a change of the servers and the next write (hashicorp/raft)
            return str(error)
        return ""

    if reason := until(look, 60, 1, clock):
        raise Failed(f"what the cluster holds now can't be kept: {reason}")
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    file.touch(mode=0o600)
    file.write_bytes(found)


def restore(client: Client, snapshot: Path, today: str, then: str, seconds: float, *, clock: Clock = REAL) -> None:
    """Restore the snapshot, and confirm that the cluster has it and accepts today's management token.

    then: the token that came with the snapshot. The request is sent once, also if its answer is lost. Raises Failed.
    """
    marker, unsure = str(uuid.uuid4()), ""
    client.write("PUT", path("kv", MARKER), json.dumps(marker).encode())
    try:
        client.write("PUT", path("snapshot"), snapshot.read_bytes())
    except Unsure as error:
        unsure = f": {error}"

    def look() -> str:
        admit(client, today, then, seconds, clock)
        try:
            return "it has its previous state" if client.get(path("kv", MARKER), raw="") == marker else ""
        except (Refused, Unreachable) as error:  # it is loading the snapshot
            return str(error)

    if reason := until(look, seconds, 0.5, clock):
        raise Failed(f"Consul did not restore the snapshot, {reason}{unsure}")


def admit(client: Client, today: str, then: str, seconds: float, clock: Clock = REAL) -> None:
    """Make the cluster accept today's management token, with the snapshot's token if necessary. Raises Failed."""

    def attempt() -> str:
        try:
            if not cluster.admitted(client, [today, then]):
                return "it accepts neither that nor the token of the backup"
            if client.token != today:
                body = {"SecretID": today, "Description": "holdfast-management", "Policies": [{"ID": MANAGEMENT}]}
                client.write("PUT", path("acl/token"), body)
            return "" if cluster.admitted(client, [today]) else "it is refused"
        except (Refused, Unreachable, Unsure) as error:  # it is loading the snapshot
            return str(error)

    if reason := until(attempt, seconds, 0.5, clock):
        raise Failed(f"the cluster does not accept today's management token: {reason}")


def count(client: Client) -> dict[str, int]:
    """Count the keys and services that the cluster has."""
    keys = client.get(path("kv/"), absent=(), keys="")
    return {"keys": len(keys), "services": len(client.get(path("catalog/services")))}


def end_sessions(client: Client) -> int:
    """Destroy all sessions, and return their number."""
    sessions: Sequence[dict[str, str]] = client.get(path("session/list")) or ()
    for session in sessions:
        client.write("PUT", path("session/destroy", session["ID"]))
    return len(sessions)


def renew(client: Client, seconds: float = 60, clock: Clock = REAL) -> None:
    """Take hosts out of the catalogue that have lost their data since the copy was made.

    They have another id now, and Consul lets nobody register beside an old entry of the same name that it holds for
    healthy. Each comes back within a minute, with what it offers.
    """

    def attempt() -> str:
        try:
            now = {member["Name"]: member["Tags"]["id"] for member in client.get(path("agent/members"))}
            for node in client.get(path("catalog/nodes")):
                if now.get(node["Node"], node["ID"]) != node["ID"]:
                    client.write("PUT", path("catalog/deregister"), {"Node": node["Node"]})
        except (Refused, Unreachable, Unsure) as error:  # another server has to lead first
            return str(error)
        return ""

    if reason := until(attempt, seconds, 1, clock):
        raise Failed(f"old entries of hosts are left in the restored catalogue: {reason}")
