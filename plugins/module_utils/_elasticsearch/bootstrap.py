# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect and bootstrap an Elasticsearch cluster.

A member that starts without data never bootstraps on its own: it waits to join a master. Whether a cluster exists is
determined by querying the members, not from a marker file.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from pathlib import Path

from .._cluster.data_loss import Loss
from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from .client import Client, View, serving, views

#: Passes the initial master nodes to the next start only. The unit then deletes the file.
ENVIRONMENT = Path("/var/lib/holdfast/elasticsearch/first-start")


def detect_cluster(found: Mapping[str, View | str]) -> bool | str:
    """Return whether the members' views show a cluster with a master, or a message if that is still unknown."""
    if serving(found):
        return True
    unreachable = {name: view for name, view in found.items() if isinstance(view, str)}
    waiting = sorted(name for name, view in found.items() if isinstance(view, View) and not view.never_joined)
    if not unreachable and not waiting:
        return False
    reasons = [f"{', '.join(waiting)} cannot elect a master without a quorum"] if waiting else []
    if unreachable:
        names, errors = ", ".join(sorted(unreachable)), "; ".join(unreachable.values())
        reasons.append(f"{names} may hold the cluster's data but is unreachable: {errors}")
    return (
        f"no Elasticsearch member has a master: {', and '.join(reasons)}. Start all members. To bootstrap a new "
        "cluster, include all its members in one run (without --limit)"
    )


def cluster_exists(client: Client, seconds: float) -> bool:
    """Whether a cluster exists. Raises Failed if that is still unknown after the timeout."""
    status: bool | str = ""

    def poll() -> str:
        nonlocal status
        status = detect_cluster(views(client))
        return status if isinstance(status, str) else ""

    if reason := until(poll, seconds, 1):
        raise Failed(reason)
    return bool(status)


def previous_clusters(directories: Sequence[str]) -> list[Loss]:
    """Describe the previous clusters that have snapshots in shared file system repositories.

    Other repository types cannot be read until a cluster exists.
    """
    losses = []
    for directory in map(Path, directories):
        latest = directory / "index.latest"  # the repository generation, as an 8-byte integer
        if latest.exists():
            generation = int.from_bytes(latest.read_bytes(), "big")
            message = (
                f"{directory} contains snapshots of a previous elasticsearch cluster. To restore it, run: holdfast "
                "restore elasticsearch (or the restore playbook with the tag elasticsearch). A new cluster would "
                "start empty and leave the old snapshots in place"
            )
            losses.append(Loss(f"elasticsearch/{directory.name}-{generation}", message))
    return losses


def bootstrap_cluster(unit: str, initial_masters: Sequence[str]) -> None:
    """Restart this member to bootstrap a cluster once a majority of the initial masters connect. Raises Failed."""
    ENVIRONMENT.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(ENVIRONMENT, f"HOLDFAST_FIRST_START=-Ecluster.initial_master_nodes={','.join(initial_masters)}\n")
    try:
        run(["systemctl", "restart", "--", unit])
    finally:
        with contextlib.suppress(OSError):
            ENVIRONMENT.unlink()


def wait_for_master(client: Client, name: str, seconds: float) -> None:
    """Wait until a member has a master. Raises Failed."""

    def poll() -> str:
        view = views(client)[name]
        if isinstance(view, str):
            return view
        return "" if view.master else f"{name} has not discovered a master"

    if reason := until(poll, seconds, 1):
        raise Failed(
            f"{name} has not joined a cluster after {seconds:g} s: {reason}; see /var/log/elasticsearch on that host"
        )
