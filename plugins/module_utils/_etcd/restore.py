# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a cluster from a snapshot, in steps that can each be rerun.

The data is prepared next to the running member, then swapped in. The first start accepts no remote clients, so that
stale state in the snapshot (leases, passwords) is fixed before any client reads it.
Source of the procedure: https://etcd.io/docs/v3.5/op-guide/recovery/
"""

from __future__ import annotations

import base64
import contextlib
import fnmatch
import json
import os
import secrets
import shutil
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._cluster.preflight import check_free_space, require
from .._host.as_owner import as_owner, make_directory
from .._host.run import Failed, run
from .._host.wait import until
from .auth import ROOT, range_end
from .client import INVALID_ARGUMENT, Client, OutcomeUnknown, Refused, encode_field, revoke_lease
from .member import start_first_time

#: etcd's subdirectory in the data directory. The data directory itself is never moved: it may be a mount point, or
#: contain the data of another service's member.
MEMBER = "member"

# Exceeds any revision that clients have seen since the snapshot, so the revision never decreases for them.
REVISION_BUMP = 1000000000


@dataclass(frozen=True)
class Plan:
    """The member to restore: its name, all peer URLs by name, the new cluster token and the final data directory."""

    name: str
    members: Mapping[str, str]
    token: str
    data: Path

    @property
    def prepared(self) -> Path:
        """The staging directory for the restored data."""
        return self.data / "restored"

    @property
    def aside(self) -> Path:
        """The directory that keeps the previous data."""
        return self.data / f"before-{self.token.rpartition('-')[2]}"


def arguments(plan: Plan, snapshot: Path) -> list[str]:
    """Return the etcdutl command that creates the member's data from a snapshot."""
    return [
        "etcdutl", "snapshot", "restore", str(snapshot),
        "--data-dir", str(plan.prepared),
        "--name", plan.name,
        "--initial-cluster", ",".join(f"{name}={url}" for name, url in sorted(plan.members.items())),
        "--initial-advertise-peer-urls", plan.members[plan.name],
        "--initial-cluster-token", plan.token,
        "--bump-revision", str(REVISION_BUMP),
        "--mark-compacted",
    ]  # fmt: skip


def preflight_problems(plan: Plan, snapshot: Path) -> list[str]:
    """Return the reasons why the restored data would not fit or could not replace the current data."""
    reasons = check_free_space(
        plan.data, 2 * snapshot.stat().st_size + 200 * 1024 * 1024
    )  # the database and the first WAL files
    if os.path.ismount(plan.data / MEMBER):
        reasons.append(f"{plan.data / MEMBER} is a mount point and cannot be moved: mount that disk at {plan.data}")
    return reasons


def prepare(plan: Plan, snapshot: Path, owner: str, *checks: Callable[[], Iterable[str]]) -> None:
    """Create the restored data next to the current data, on the same disk, while the member keeps running.

    checks: additional preflight checks, see `preflight.require`. If Failed is raised, nothing has changed.
    """
    require("the restore", lambda: preflight_problems(plan, snapshot), *checks)
    make_directory(plan.data, owner)
    with as_owner(plan.data):
        shutil.rmtree(plan.prepared, ignore_errors=True)
    with snapshot.open("rb") as file:
        # The snapshot's directory belongs to root, so the service user can only read it through a file descriptor.
        shutil.chown(snapshot, owner)
        run(arguments(plan, Path(f"/dev/fd/{file.fileno()}")), user=owner, files=[file.fileno()])


def exchange(plan: Plan) -> None:
    """Move the previous data aside and the restored data into place. Resumes after an interruption."""
    old, new = plan.data / MEMBER, plan.prepared / MEMBER
    with as_owner(plan.data):
        if new.exists():
            if old.exists():
                move_aside(old, plan.aside)
            new.rename(old)
            plan.prepared.rmdir()


def move_aside(data: Path, place: Path) -> None:
    """Move a member's data into a sibling directory, which must not contain member data yet."""
    if (place / data.name).exists():
        raise Failed(f"both {place / data.name} and {data} exist: check their contents")
    place.mkdir(mode=0o700, exist_ok=True)
    data.rename(place / data.name)


def swap(plan: Plan, unit: str, listen: str) -> None:
    """Stop the member, swap its data, and start it for local clients only.

    Resumes after an interruption. listen is the client URL for the first start.
    """
    run(["systemctl", "stop", "--", unit])
    exchange(plan)
    start_first_time(unit, plan.data, f"ETCD_LISTEN_CLIENT_URLS={listen}\n")


def obsolete(keys: Iterable[str], patterns: Iterable[str]) -> list[str]:
    """Return the keys that match one of the shell patterns. A pattern must match the entire key."""
    globs = list(patterns)
    return [key for key in keys if any(fnmatch.fnmatchcase(key, pattern) for pattern in globs)]


def first_authenticated(clients: Sequence[Client]) -> Client:
    """Return the first client that can log in: with the snapshot's password, or the current one if already set."""
    for client in clients:
        try:
            client.post("auth/user/list")
        except Refused as refusal:
            if refusal.code != INVALID_ARGUMENT:
                raise
            continue
        return client
    raise Failed("the restored cluster accepts neither the password from the backup nor the current password")


def clear_stale_state(client: Client, *, user: str, password: str, forget: Sequence[str]) -> dict[str, Any]:
    """Clear the snapshot's stale state, and return the number of revoked leases and the deleted keys.

    Revokes every lease with its keys (leader and presence keys), deletes the keys that match `forget`, and lets the
    current administrator log in instead of the snapshot's.
    """
    leases = client.post("lease/leases").get("leases", [])
    for lease in leases:
        revoke_lease(client, lease["ID"])
    deleted: list[str] = []
    for prefix in sorted({pattern.partition("*")[0] for pattern in forget}):
        response = client.post(
            "kv/range", {"key": encode_field(prefix), "range_end": encode_field(range_end(prefix)), "keys_only": True}
        )
        keys = [base64.b64decode(entry["key"]).decode(errors="replace") for entry in response.get("kvs", ())]
        deleted += obsolete(keys, [pattern for pattern in forget if pattern.partition("*")[0] == prefix])
    for key in sorted(set(deleted)):
        client.post("kv/deleterange", {"key": encode_field(key)})
    if client.user and (client.user, client.password) != (user, password):
        if client.user != user and user not in client.post("auth/user/list").get("users", []):
            with contextlib.suppress(OutcomeUnknown):  # if the user was not created, the next request fails
                client.post("auth/user/add", {"name": user, "password": secrets.token_urlsafe(32)})
            client.post("auth/user/grant", {"user": user, "role": ROOT})
        client.post("auth/user/changepw", {"name": user, "password": password})
        if client.user != user:
            client.post("auth/user/changepw", {"name": client.user, "password": secrets.token_urlsafe(32)})
    return {"leases": len(leases), "forgotten": sorted(set(deleted))}


def read_credentials(path: Path) -> dict[str, str]:
    """Read the user and password stored with the backup. Raises Failed."""
    try:
        credentials = json.loads(path.read_text(encoding="utf-8"))
        return {"user": credentials["user"], "password": credentials["password"]}
    except (OSError, ValueError, KeyError) as error:
        raise Failed(f"cannot read the credentials for the restored cluster from {path}: {error}") from error


def wait(client: Client, seconds: float) -> None:
    """Wait until the member serves linearizable reads, which need a leader. Raises Failed after `seconds`."""

    def probe() -> str:
        try:
            client.members()
        except Failed as error:
            return str(error)
        return ""

    reason = until(probe, seconds)
    if reason:
        raise Failed(f"the restored cluster has no leader after {seconds:g} s: {reason}")
