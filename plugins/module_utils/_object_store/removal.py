# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a stopped or dead member: take its master out of the quorum, and replace its replicas."""

from __future__ import annotations

from .._host.run import Failed
from .._host.wait import until
from . import cluster, shell

#: Seconds for the leader to notice that a volume server is gone.
SETTLE_TIMEOUT = 90


def refusals(view: cluster.View, name: str) -> list[str]:
    """Return the reasons why the other members cannot take over from this one yet."""
    reasons = [problem for other in view.members if other != name for problem in view.problems(other)]
    if not {"master", "volume"} <= view.members[name].errors.keys():
        reasons.append(f"{name} is still running")
    return reasons


def _unreplicated(view: cluster.View) -> list[str]:
    return [cluster.describe_unreplicated(name, ids) for name in view.members if (ids := view.unreplicated(name))]


def remove(access: cluster.Access, name: str, timeout: float, *, check: bool) -> list[str]:
    """Remove a member, and return the steps. timeout: seconds for copying its volumes. Raises Failed."""
    if not check and (reasons := until(lambda: refusals(cluster.read(access), name), SETTLE_TIMEOUT, 1)):
        raise Failed(f"{name} cannot be removed now: {'; '.join(reasons)}")
    others = access.without(name)
    master, volume = access.address(name, "master"), access.address(name, "volume")
    view, steps = cluster.read(others), []
    if master in view.strangers:
        steps.append(f"remove the master {master}")
        if not check:
            shell.execute(others, f"cluster.raft.remove -id {master}")
    if _unreplicated(view):
        steps.append("replicate the volumes")
    if check:
        return steps
    if until(lambda: [volume] if volume in cluster.read(others).strangers else [], SETTLE_TIMEOUT, 1):
        raise Failed(f"the leader still lists the volume server {volume}; check that {name} is off, and rerun")
    if _unreplicated(view):
        # The command also succeeds if it could not copy a volume.
        output = shell.execute(others, "lock", "volume.fix.replication -apply", "unlock", timeout=timeout)
        if problems := _unreplicated(cluster.read(others)):
            raise Failed(f"{'; '.join(problems)}; fix the cause and rerun: {output[-1000:]}")
    return steps
