# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a snapshot to a running cluster.

A snapshot brings back the key shares and the logins from when it was taken. The site keeps all of its earlier shares,
each with the recovery login of that time.
"""

from __future__ import annotations

import uuid
from contextlib import suppress
from pathlib import Path

from .._cluster.members import OutcomeUnknown
from .._host.run import Failed
from . import cluster, membership
from .client import Access, Server
from .model import OWN_MOUNT

#: Written just before a restore. Once its value is gone, the snapshot has been restored.
MARKER = f"{OWN_MOUNT}/restore"
TRANSFER_TIMEOUT = 1800


def save(admin: Server, file: Path) -> None:
    """Save a snapshot of the current state to a file that only root can read. Raises Failed."""
    content = admin.send("GET", "sys/storage/raft/snapshot", seconds=TRANSFER_TIMEOUT)
    file.touch(mode=0o600)
    file.write_bytes(content)


def load(access: Access, admin: Server, snapshot: Path, seconds: float) -> Server:
    """Restore the snapshot, unseal the members, and return a client of the restored cluster. Raises Failed.

    The request is sent only once, even if its response is lost.
    """
    marker = {"id": str(uuid.uuid4())}
    admin.call("POST", MARKER, marker)
    with suppress(OutcomeUnknown):
        admin.send("POST", "sys/storage/raft/snapshot-force", snapshot.read_bytes(), TRANSFER_TIMEOUT)

    def restored() -> Server:
        for name in access.members:  # with other key shares, each member seals itself when it has loaded the snapshot
            membership.unseal_if_needed(access.server(name), access.key_sets)
        client = cluster.active(access).log_in(access.logins)
        if client.read(MARKER) == marker:
            raise Failed("the cluster still has its old state")
        position = cluster.query(client).applied
        for name, member in cluster.query_all(access).items():
            if not member.error and (member.problem or member.applied < position):
                raise Failed(f"{name} {member.problem or 'has not loaded the snapshot yet'}")
        return client

    try:
        return cluster.retry(restored, seconds, final=())
    except Failed as error:
        raise Failed(f"the restore has not completed after {seconds:g} s: {error}") from error
