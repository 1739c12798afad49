# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether an Elasticsearch member can stop safely.

A member can stop if each of its shards has a copy elsewhere and no shard is initializing or relocating. Replica
allocation is disabled while it is down, so that the others do not rebuild all its shards during a one-minute restart.

An index that is configured without replicas does not count. It is unavailable while its member restarts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any

from .._cluster.guard import TransientReason
from .._host.run import Failed
from .._host.wait import until
from . import client as elasticsearch
from .client import CLUSTER_TIMEOUT, View, serving
from .plan import ALLOCATION, PRIMARIES_ONLY

#: Timeouts in seconds for a member to rejoin, and for re-enabling shard allocation.
REJOIN_TIMEOUT, ALLOCATION_TIMEOUT = 300, 60
#: Endpoint that lists all shards.
SHARDS = "/_cat/shards?format=json&h=index,shard,prirep,state,node"


@dataclass(frozen=True)
class Shard:
    """One shard copy, with its Elasticsearch state and its member (empty if unassigned)."""

    index: str
    number: str
    state: str
    member: str = ""
    primary: bool = False

    @property
    def is_active(self) -> bool:
        """Whether the shard serves requests."""
        return self.state in ("STARTED", "RELOCATING")


def parse_shards(rows: Sequence[Mapping[str, Any]]) -> list[Shard]:
    """Parse the response of SHARDS. The node of a relocating shard has the form `from -> to ...`."""
    return [
        Shard(row["index"], row["shard"], row["state"], (row["node"] or "").split(" ")[0], row["prirep"] == "p")
        for row in rows
    ]


def abbreviate(indices: Collection[str]) -> str:
    """List the first few indices in alphabetical order, for a message."""
    return ", ".join(sorted(indices)[:5]) + (f" and {len(indices) - 5} more" if len(indices) > 5 else "")


@dataclass(frozen=True)
class State:
    """The observed cluster state: each member's view, all shards, and any error from listing the shards."""

    views: Mapping[str, View | str]
    shards: Sequence[Shard] = ()
    error: str = ""

    def _member_problem(self, name: str) -> str:
        view = self.views[name]
        if isinstance(view, str):
            return f"{name} is unreachable: {view}"
        if not view.master:
            return f"{name} has not discovered a master"
        missing = sorted(set(self.views) - view.nodes)
        return f"{name} does not see {', '.join(missing)}" if missing else ""

    def down(self, name: str) -> bool:
        """Whether the member has never joined a cluster, or is unreachable and not seen by any other member."""
        view = self.views[name]
        if isinstance(view, View):
            return view.never_joined
        return not any(name in other.nodes for other in self.views.values() if isinstance(other, View))

    def is_leader(self, name: str) -> bool:
        """Whether the member is the master."""
        return any(isinstance(view, View) and view.master == name for view in self.views.values())

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Return no successor, because the others elect a new master within a second."""
        return ""

    def copies(self) -> Counter[tuple[str, str]]:
        """Count the active copies of each shard."""
        return Counter((shard.index, shard.number) for shard in self.shards if shard.is_active)

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member cannot stop now. A single-node cluster can always stop."""
        if self.down(name) or len(self.views) == 1:
            return []
        problems = [reason for other in self.views if other != name and (reason := self._member_problem(other))]
        if self.error:
            return [*problems, self.error]
        copies = self.copies()
        moving = {shard.index for shard in self.shards if shard.state in ("INITIALIZING", "RELOCATING")}
        # A replica is listed even while it is unassigned.
        replicated = {shard.index for shard in self.shards if not shard.primary}
        unprotected = replicated & {
            shard.index
            for shard in self.shards
            if shard.member == name and shard.is_active and copies[shard.index, shard.number] == 1
        }
        if moving:
            problems.append(TransientReason(f"shards are initializing or relocating: {abbreviate(moving)}"))
        if unprotected:
            problems.append(f"no other member has an active shard copy of {abbreviate(unprotected)}")
        return problems

    def missing(self, name: str, before: State | None) -> list[str]:
        """Return why the member is not in sync: it must rejoin, and each shard must have as many copies as before."""
        problems = [reason for reason in map(self._member_problem, self.views) if reason]
        if problems or self.error:
            return [*problems, *filter(None, [self.error])]
        current, previous = self.copies(), before.copies() if before else Counter()
        known = {(shard.index, shard.number) for shard in self.shards}
        behind = {shard[0] for shard, count in previous.items() if shard in known and current[shard] < count}
        return [f"{name} has not caught up with {abbreviate(behind)}"] if behind else []


class Adapter:
    """The guard adapter for an Elasticsearch cluster."""

    units = frozenset(("elasticsearch.service",))
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Create the client from the `guard` option."""
        self.client = elasticsearch.create_client({**options["access"], "members": options["members"]})

    def load(self) -> State:
        """Query all members for the cluster state."""
        views = elasticsearch.views(self.client)
        available = serving(views)
        if not available:
            return State(views, error="no member has a master")
        try:
            rows = self.client.request_member(available[0], SHARDS, seconds=CLUSTER_TIMEOUT)
        except Failed as error:
            return State(views, error=str(error))
        return State(views, parse_shards(rows))

    def switch_over(self, name: str, successor: str) -> None:
        """Do nothing: see State.successor."""

    @contextmanager
    def away(self, name: str, *, returns: bool) -> Iterator[None]:
        """Disable replica allocation while the member is down, and always re-enable it afterwards."""
        if not returns or len(self.client.members) == 1:
            yield
            return
        try:
            self.prepare(name)
            yield
            until(lambda: self.load()._member_problem(name), REJOIN_TIMEOUT, 1)  # noqa: SLF001
        finally:
            self.resume()

    def prepare(self, name: str) -> None:
        """Stop the allocation of replicas, and flush."""
        if others := [member for member in self.client.members if member != name]:
            self._set_allocation(others, PRIMARIES_ONLY)
            with suppress(Failed):  # the flush only speeds up recovery
                self._request_any(others, "/_flush", method="POST", seconds=CLUSTER_TIMEOUT)

    def resume(self) -> None:
        """Allow the allocation of replicas again."""
        if reason := until(self._enable_allocation, ALLOCATION_TIMEOUT, 1):
            raise Failed(
                f"{reason}. Missing replicas are not allocated until {ALLOCATION} is reset to all: "
                "rerun `holdfast deploy`"
            )

    def _enable_allocation(self) -> str:
        try:
            self._set_allocation(list(self.client.members), None)
        except Failed as error:
            return str(error)
        return ""

    def _set_allocation(self, members: Sequence[str], value: str | None) -> None:
        self._request_any(members, "/_cluster/settings", method="PUT", body={"persistent": {ALLOCATION: value}})

    def _request_any(self, members: Sequence[str], endpoint: str, **request: Any) -> None:
        """Try the request on each member until it succeeds. Raises Failed with all errors."""
        errors = []
        for member in members:
            try:
                self.client.request_member(member, endpoint, **request)
            except Failed as error:
                errors.append(str(error))
            else:
                return
        raise Failed("; ".join(errors))
