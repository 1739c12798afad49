# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Join a pair of sites, and fail over. A rerun resumes either."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping
from typing import Any

from .._backup.restic import format_time
from .._cluster.data_loss import Loss, unconfirmed
from .._host.run import Failed
from .._host.wait import until
from . import cluster, offsets, progress, role
from .client import Client, require
from .role import ACTIVE, FENCED, STANDBY, UNSET, Role

#: Seconds to wait for the offsets of consumer groups, which MirrorMaker may never be able to translate.
GROUPS_TIMEOUT = 45
MAX_LAG = 300


class Pair:
    """This site's cluster, and that of the option `peer`. All methods may raise Failed."""

    def __init__(self, guard: Mapping[str, Any], peer: Mapping[str, Any]) -> None:
        self.local, self.remote, self.other = Client(guard, 30), Client(peer, 10), peer["name"]
        cluster.wait(self.local, 60, partitions=False)
        self.own, self.peer = role.read(self.local), role.find(self.remote)

    def join(self, confirmed: Collection[str], *, declared_standby: bool, check: bool) -> bool:
        """Give a new cluster its role, or make one that was replaced the standby. Returns whether it did."""
        own = self.own if check else role.yield_to(self.local, self.own, self.peer)
        peer = self.peer or Role()
        if own.name != UNSET and not (peer.name == ACTIVE and peer.generation > own.generation):
            return own != self.own
        has_records = any(progress.ends(self.local).values())
        # An empty cluster never takes over by itself: the other site may have the only records.
        follows = peer.name == ACTIVE or declared_standby or (peer.name != UNSET and not has_records)
        if follows and has_records:
            identity = self.local.call("Metadata", Topics=[])["ClusterId"]
            what = f"to become the standby of {self.other}, this site deletes its topics and their records"
            for refusal in unconfirmed([Loss(f"kafka/diverged-{own.generation}-{identity[:8]}", what)], confirmed):
                raise Failed(refusal)
        if not check:
            if follows:
                self._empty(own)
            role.write(self.local, Role(STANDBY if follows else ACTIVE, peer.generation))
        return True

    def _empty(self, own: Role) -> None:
        """MirrorMaker replicates each topic from its start, so a record that stayed would be there twice."""

        def topics() -> list[str]:
            return [one["Name"] for one in self.local.call("Metadata")["Topics"] if not one["Name"].startswith("__")]

        if (names := topics()) and own.name == UNSET:
            role.write(self.local, Role(FENCED))
        for batch in (names[start : start + 100] for start in range(0, len(names), 100)):
            require(self.local.call("DeleteTopics", Topics=[{"Name": name} for name in batch])["Responses"], batch)
        if left := until(topics, 60):
            raise Failed(f"{', '.join(left[:3])} still exist; rerun the deployment")

    def problem(self) -> str:
        """Return why the two roles are not those of a working pair, or an empty string."""
        if self.own.name in (FENCED, UNSET):
            return f"this site's role is {self.own.name}; deploy it, or rerun an interrupted failover"
        if not self.peer:
            return f"no broker of {self.other} responds"
        if self.own.generation != self.peer.generation or self.peer.name == UNSET:
            older = "this site" if self.own.generation < self.peer.generation else self.other
            return f"{older} does not follow; deploy it"
        if {self.own.name, self.peer.name} != {ACTIVE, STANDBY}:
            return f"this site is {self.own.name}, and {self.other} is {self.peer.name}; fail over to the right one"
        return ""

    def lag(self, synced: float) -> str:
        """Return a problem if this site is a standby that is far behind. synced: see mirror.synced."""
        late = self.own.name == STANDBY and time.time() - synced > MAX_LAG
        return f"{self._age(synced)}; read `journalctl -u holdfast-kafka-mirror`" if late else ""

    def _age(self, synced: float) -> str:
        if not synced:
            return f"this site has never had all records of {self.other}"
        return (
            f"this site has the records of {self.other} up to {format_time(synced)} ({time.time() - synced:.0f} s ago)"
        )

    def _require_promotable(self, *, planned: bool, fenced: bool) -> None:
        if self.own.name == UNSET:
            raise Failed("this site has no role yet; deploy it first")
        if self.own.name == ACTIVE and not (self.peer and self.peer.generation > self.own.generation):
            return
        if not self.peer and planned:
            raise Failed(f"no broker of {self.other} responds, so a planned failover is impossible")
        if self.peer and self.peer.name == UNSET:
            raise Failed(f"{self.other} has no role, so it could not be fenced; deploy it first")
        if not self.peer and self.own.name == FENCED and not fenced:
            raise Failed(f"this site is fenced, and {self.other} may be active; if it is off, rerun with --fenced")
        if self.peer and self.peer.generation > self.own.generation:
            raise Failed(f"this site has not followed {self.other} since that was promoted; deploy this site first")

    def plan(self, synced: float, *, planned: bool, fenced: bool) -> list[str]:
        """Return what a failover to this site means."""
        self._require_promotable(planned=planned, fenced=fenced)
        if self.own.name != STANDBY:
            return ["this site is active." if self.own.name == ACTIVE else "this site takes records again."]
        if planned:
            return [f"{self.other} stops taking records, and this site is promoted once it has all of them."]
        lines = [f"{self._age(synced)}; later ones may be lost."]
        isolated = f"if {self.other} is only partitioned, it takes records until it reaches this site again."
        return lines if self.peer or fenced else [*lines, isolated]

    def promote(self, timeout: int, *, planned: bool, fenced: bool) -> list[str]:
        """Make this site the active one, and return notes unless it already was. timeout: seconds to catch up."""
        self._require_promotable(planned=planned, fenced=fenced)
        if self.own.name == ACTIVE and self.peer != self.own:
            return []
        lines, peer = [], self.peer or Role()
        if planned and self.own.name == STANDBY and peer.name in (ACTIVE, FENCED):
            lines = self._catch_up(peer, timeout)
        role.write(self.local, Role(ACTIVE, self.own.generation + 1))
        # Otherwise it fences itself within seconds, or as soon as it can reach this site.
        if peer.name == ACTIVE:
            try:
                role.write(self.remote, Role(FENCED, peer.generation))
            except Failed as error:
                lines.append(f"{self.other} could not be fenced yet: {error}")
        return [*lines, f"deploy {self.other} to make it the standby."]

    def _catch_up(self, peer: Role, timeout: int) -> list[str]:
        tracker = progress.Progress(self.local, self.remote)

        def missing() -> str:
            if first := tracker.missing(wanted := progress.ends(self.remote)):
                return first
            time.sleep(2)  # writes that began before the fence may still finish
            return "" if wanted == progress.ends(self.remote) else "the latest records"

        try:
            role.write(self.remote, Role(FENCED, peer.generation))
            reason = until(missing, timeout, 1)
            reason = reason and f"after {timeout} s, this site still lacks {reason}"
        except Failed as error:
            reason = str(error)
        if reason:
            role.write(self.remote, Role(ACTIVE, peer.generation))
            raise Failed(f"{reason}. {self.other} takes records again")
        groups = offsets.committed(self.remote)

        def incomplete() -> list[str]:
            own = offsets.committed(self.local)
            return sorted(name for name, wanted in groups.items() if wanted.keys() - own.get(name, {}).keys())

        late = until(incomplete, GROUPS_TIMEOUT, 2)
        return (
            [f"these groups lack offsets here, and start at their auto.offset.reset: {', '.join(late)}"] if late else []
        )
