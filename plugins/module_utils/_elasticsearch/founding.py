# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How an Elasticsearch cluster begins, and how a run sees whether there is one.

A member that starts without data founds nothing: it waits until a master lets it in. Whether there is a cluster is
asked of the members themselves; no file tells.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import Loss
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import (
    Client,
    View,
    serving,
    views,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

#: Names the founders to the next start alone: the unit removes it.
ENVIRONMENT = Path("/var/lib/holdfast/elasticsearch/first-start")


def judge(found: Mapping[str, View | str]) -> bool | str:
    """Whether there is a cluster with a master, from what each member says; a text when that can't be told yet."""
    if serving(found):
        return True
    silent = {name: view for name, view in found.items() if isinstance(view, str)}
    waiting = sorted(name for name, view in found.items() if isinstance(view, View) and not view.alone)
    if not silent and not waiting:
        return False
    reasons = [f"{', '.join(waiting)} can't choose a master, for too few of them run"] if waiting else []
    if silent:
        names, said = ", ".join(sorted(silent)), "; ".join(silent.values())
        reasons.append(f"{names} may have the cluster's data, but gives no answer: {said}")
    return (
        f"no Elasticsearch member has a master: {', and '.join(reasons)}. Start them all. A new cluster is formed by "
        "all its members in one run (without --limit)"
    )


def formed(client: Client, seconds: float, clock: Clock = REAL) -> bool:
    """Whether there is a cluster. Raises Failed when it can't be told within seconds."""
    found: bool | str = ""

    def look() -> str:
        nonlocal found
        found = judge(views(client))
        return found if isinstance(found, str) else ""

    if reason := until(look, seconds, 1, clock):
        raise Failed(reason)
    return bool(found)


def older(directories: Sequence[str]) -> list[Loss]:
    """Describe the older clusters of which shared directories hold snapshots. Other repositories can't be asked before
    there is a cluster."""
    losses = []
    for directory in map(Path, directories):
        newest = directory / "index.latest"  # the number of its newest list of snapshots, in eight bytes
        if newest.exists():
            number = int.from_bytes(newest.read_bytes(), "big")
            what = (
                f"{directory} holds copies of an older elasticsearch. To have it back, restore it: holdfast restore "
                "elasticsearch (or the playbook restore with the tag elasticsearch). A new one would "
                "begin empty; it leaves the old copies where they are"
            )
            losses.append(Loss(f"elasticsearch/{directory.name}-{number}", what))
    return losses


def found(unit: str, founders: Sequence[str]) -> None:
    """Start this member anew as one of those that found a cluster, once most of them see each other. Raises Failed."""
    ENVIRONMENT.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(ENVIRONMENT, f"HOLDFAST_FIRST_START=-Ecluster.initial_master_nodes={','.join(founders)}\n")
    try:
        run(["systemctl", "restart", "--", unit])
    finally:
        with contextlib.suppress(OSError):
            ENVIRONMENT.unlink()


def joined(client: Client, name: str, seconds: float, clock: Clock = REAL) -> None:
    """Wait until a member has a master. Raises Failed."""

    def look() -> str:
        view = views(client)[name]
        if isinstance(view, str):
            return view
        return "" if view.master else f"{name} hears of no master"

    if reason := until(look, seconds, 1, clock):
        raise Failed(f"{name} is in no cluster after {seconds:g} s: {reason}; see /var/log/elasticsearch there")
