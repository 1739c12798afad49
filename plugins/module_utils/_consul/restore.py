# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a Consul snapshot atomically, on running servers.

A snapshot contains the tokens and sessions from when it was taken. One of those tokens is stored next to it and is used
to recreate the current management token. Restored sessions have no owners, so they are destroyed, releasing any locks.
"""

from __future__ import annotations

import json
import uuid
from pathlib import Path

from .._host.run import Failed
from .._host.wait import until
from . import cluster
from .bootstrap import create_management_token
from .client import Client, Refused, UnknownOutcome, Unreachable, path

#: A key that is written just before a restore. Once its value is gone, the snapshot has been restored.
MARKER = "holdfast/restore"


def read_backup_token(file: Path) -> str:
    """Return the token that is stored with the backup. Raises Failed."""
    try:
        return str(json.loads(file.read_text(encoding="utf-8"))["token"])
    except (OSError, ValueError, KeyError) as error:
        raise Failed(f"cannot read the token for the restored cluster from {file}: {error}") from error


def save_current_state(client: Client, file: Path) -> None:
    """Save a snapshot of the current state to a file that only root can read."""
    content = b""

    def poll() -> str:
        nonlocal content
        try:
            content = client.get(path("snapshot"))
        except Unreachable as error:  # no snapshots between a membership change and the next write (hashicorp/raft)
            return str(error)
        return ""

    if reason := until(poll, 60, 1):
        raise Failed(f"cannot save a snapshot of the current cluster state: {reason}")
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    file.touch(mode=0o600)
    file.write_bytes(content)


def restore(client: Client, snapshot: Path, current_token: str, backup_token: str, seconds: float) -> None:
    """Restore the snapshot, and confirm that the cluster has loaded it and accepts the current management token.

    current_token: the current management token. backup_token: the token stored with the backup. The request is sent
    only once, even if its response is lost. Raises Failed.
    """
    marker, lost_response = str(uuid.uuid4()), ""
    client.write("PUT", path("kv", MARKER), json.dumps(marker).encode())
    try:
        client.write("PUT", path("snapshot"), snapshot.read_bytes())
    except UnknownOutcome as error:
        lost_response = f": {error}"

    def poll() -> str:
        ensure_management_token(client, current_token, backup_token, seconds)
        try:
            return "the cluster still has its old state" if client.get(path("kv", MARKER), raw="") == marker else ""
        except (Refused, Unreachable) as error:  # Consul is loading the snapshot
            return str(error)

    if reason := until(poll, seconds, 0.5):
        raise Failed(f"Consul did not restore the snapshot: {reason}{lost_response}")


def ensure_management_token(client: Client, current_token: str, backup_token: str, seconds: float) -> None:
    """Make the cluster accept the current management token, using the backup's token if necessary. Raises Failed."""

    def attempt() -> str:
        try:
            if not cluster.select_token(client, [current_token, backup_token]):
                return "it also rejects the backup's token"
            if client.token != current_token:
                create_management_token(client, current_token)
            return "" if cluster.select_token(client, [current_token]) else "the token is rejected"
        except Failed as error:  # Consul is loading the snapshot
            return str(error)

    if reason := until(attempt, seconds, 0.5):
        raise Failed(f"the cluster does not accept the current management token: {reason}")


def count(client: Client) -> dict[str, int]:
    """Count the keys and services in the cluster."""
    keys = client.get(path("kv/"), absent=(), keys="")
    return {"keys": len(keys), "services": len(client.get(path("catalog/services")))}


def destroy_sessions(client: Client) -> int:
    """Destroy all sessions, and return their number."""
    sessions = client.get(path("session/list")) or ()
    for session in sessions:
        client.write("PUT", path("session/destroy", session["ID"]))
    return len(sessions)


def deregister_stale_nodes(client: Client) -> None:
    """Deregister the nodes that have lost their data since the backup was taken.

    Such a node has a new ID, and Consul rejects its registration while an old entry with the same name appears healthy.
    Each node registers again within a minute, with its services.
    """

    def attempt() -> str:
        try:
            node_ids = {member["Name"]: member["Tags"]["id"] for member in client.get(path("agent/members"))}
            for node in client.get(path("catalog/nodes")):
                if node_ids.get(node["Node"], node["ID"]) != node["ID"]:
                    client.write("PUT", path("catalog/deregister"), {"Node": node["Node"]})
        except Failed as error:  # a leader election is in progress
            return str(error)
        return ""

    if reason := until(attempt, 60, 1):
        raise Failed(f"stale nodes remain in the restored catalog: {reason}")
