# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The object store's guard: a member may stop only if the others can serve all of its data without it."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._host.run import run
from . import cluster, shell

UNITS = ("seaweedfs-master.service", "seaweedfs-volume.service", "seaweedfs-filer.service")
BINARY = Path("/usr/local/bin/weed")
#: SeaweedFS serves gRPC this far above a server's HTTP port.
GRPC_OFFSET = 10000


@dataclass(frozen=True)
class State:
    """The cluster state at one point in time."""

    view: cluster.View

    def _working(self, name: str) -> list[str]:
        return [server for server in cluster.SERVERS if server not in self.view.members[name].errors]

    def down(self, name: str) -> bool:
        """Return whether none of the member's servers works."""
        return not self._working(name) and not self.view.members[name].volumes

    def is_leader(self, name: str) -> bool:
        """Return whether the member's master is the leader."""
        return self.view.leader == name

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member may not stop now.

        Only servers that work on this member count, so that a restart can repair a fault that all members have.
        """
        working = self._working(name)
        others = [other for other in self.view.members if other != name]
        reasons = [problem for other in others for problem in self.view.problems(other, working)[:1]]
        if volumes := self.view.unreplicated(name):
            reasons.append(cluster.describe_unreplicated(name, volumes))
        return reasons

    def successor(self, name: str) -> str:
        """Return another member whose servers all work, or an empty string."""
        return next((other for other in self.view.working() if other != name), "")

    def missing(self, name: str, before: State | None) -> list[str]:  # noqa: ARG002 - the interface
        """Return the servers of the member that are not working yet."""
        return self.view.problems(name)


def runs_replaced_binary(pid: int, binary: Path = BINARY) -> bool:
    """Return whether a process runs another file than the installed binary. False if there is no such process."""
    try:
        return not os.path.samefile(f"/proc/{pid}/exe", binary)  # noqa: PTH121 - both are links to follow
    except OSError:
        return False


class Adapter:
    """The guard's connection to the members."""

    units = frozenset(UNITS[:1])
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Store the addresses and the client certificate of the `guard` option."""
        self.access = cluster.Access(options["members"], options["servers"], options["access"])

    def load(self) -> State:
        """Query all members."""
        return State(cluster.read(self.access))

    def switch_over(self, name: str, successor: str) -> None:  # noqa: ARG002 - the interface
        """Transfer the masters' leadership to `successor`."""
        target = self.access.address(successor, "master")
        host, _, port = target.rpartition(":")
        shell.execute(
            self.access, f"cluster.raft.transferLeader -id {target} -address {host}:{int(port) + GRPC_OFFSET}"
        )

    def overdue(self, name: str) -> dict[str, str]:  # noqa: ARG002 - always this host
        """Return the units that still run the binary from before an upgrade."""
        pids = run(["systemctl", "show", "--property=MainPID", "--value", *UNITS]).out.split()
        return {unit: "restart" for unit, pid in zip(UNITS, pids) if runs_replaced_binary(int(pid))}
