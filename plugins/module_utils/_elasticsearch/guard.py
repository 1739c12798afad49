# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""May this Elasticsearch member stop now?

It may when every shard that it holds has a copy elsewhere, and no copy is on its way. While it is away no lost copy is
made anew: the others would copy all that it holds, for a restart of a minute.

An index that is configured without replicas does not count. It is unavailable while its member restarts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.guard import Passing
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.client import ALL, Client, View, serving
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.plan import ALLOCATION, NARROW
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

#: Seconds in which a member has to be back, and in which somebody has to take the order to make copies again.
BACK, WIDEN = 300, 60
#: Where all shards are listed.
SHARDS = "/_cat/shards?format=json&h=index,shard,prirep,state,node"


@dataclass(frozen=True)
class Shard:
    """One copy of a part of an index, on a member or (empty) on none; state as Elasticsearch calls it."""

    index: str
    number: str
    state: str
    member: str = ""
    primary: bool = False

    @property
    def works(self) -> bool:
        """Whether it answers."""
        return self.state in ("STARTED", "RELOCATING")


def read_shards(said: Sequence[Mapping[str, Any]]) -> list[Shard]:
    """Read the columns SHARDS. A shard that moves is on `from -> to ...`."""
    return [
        Shard(one["index"], one["shard"], one["state"], (one["node"] or "").split(" ")[0], one["prirep"] == "p")
        for one in said
    ]


def _some(indices: set[str]) -> str:
    return ", ".join(sorted(indices)[:5]) + (f" and {len(indices) - 5} more" if len(indices) > 5 else "")


@dataclass(frozen=True)
class State:
    """One look: what each member says, all shards, and why these could not be read."""

    views: Mapping[str, View | str]
    shards: Sequence[Shard] = ()
    error: str = field(default="")

    def _unfit(self, name: str) -> str:
        view = self.views[name]
        if isinstance(view, str):
            return f"{name} does not answer: {view}"
        if not view.master:
            return f"{name} hears of no master"
        missing = sorted(set(self.views) - view.nodes)
        return f"{name} does not see {', '.join(missing)}" if missing else ""

    def down(self, name: str) -> bool:
        """Tell whether the member is in no cluster: it neither answers, nor do others see it."""
        view = self.views[name]
        if isinstance(view, View):
            return view.alone
        return not any(name in other.nodes for other in self.views.values() if isinstance(other, View))

    def leads(self, name: str) -> bool:
        """Tell whether the member is the master."""
        return any(isinstance(view, View) and view.master == name for view in self.views.values())

    def successor(self, name: str) -> str:  # noqa: ARG002 - the interface
        """Name nobody: a master that stops is replaced within a second, by whom the others choose."""
        return ""

    def copies(self) -> Counter[tuple[str, str]]:
        """Count the copies that answer, by shard."""
        return Counter((shard.index, shard.number) for shard in self.shards if shard.works)

    def reasons(self, name: str) -> list[str]:
        """Say why the member may not stop now. A cluster of one may: nobody else could take over."""
        if self.down(name) or len(self.views) == 1:
            return []
        found = [reason for other in self.views if other != name and (reason := self._unfit(other))]
        if self.error:
            return [*found, self.error]
        copies = self.copies()
        moving = {shard.index for shard in self.shards if shard.state in ("INITIALIZING", "RELOCATING")}
        # A replica is listed even while it is unassigned.
        replicated = {shard.index for shard in self.shards if not shard.primary}
        alone = replicated & {
            shard.index
            for shard in self.shards
            if shard.member == name and shard.works and copies[shard.index, shard.number] == 1
        }
        found += [Passing(f"copies are on their way: {_some(moving)}")] if moving else []
        return found + ([f"nobody else has a copy of {_some(alone)}"] if alone else [])

    def missing(self, name: str, before: State | None) -> list[str]:
        """Say what the member still lacks: it has to be seen, and every shard to have as many copies as before."""
        found = [reason for reason in map(self._unfit, self.views) if reason]
        if found or self.error:
            return [*found, *filter(None, [self.error])]
        now, then = self.copies(), before.copies() if before else Counter()
        known = {(shard.index, shard.number) for shard in self.shards}
        lacking = {shard[0] for shard, count in then.items() if shard in known and now[shard] < count}
        return [f"{name} has not caught up with {_some(lacking)}"] if lacking else []


class Adapter:
    """Reaches every member."""

    units = frozenset(("elasticsearch.service",))
    leaders = False

    def __init__(self, client: Client, clock: Clock = REAL) -> None:
        """Keep how to reach the members."""
        self.client, self.clock = client, clock

    def load(self) -> State:
        """Ask all."""
        views = elasticsearch.views(self.client)
        living = serving(views)
        if not living:
            return State(views, error="no member has a master")
        try:
            said = self.client.ask(living[0], SHARDS, seconds=ALL)
        except Failed as error:
            return State(views, error=str(error))
        return State(views, read_shards(said))

    def hand_over(self, name: str, successor: str) -> None:
        """Do nothing: see State.successor."""

    @contextmanager
    def away(self, name: str, *, returns: bool) -> Iterator[None]:
        """Let no lost copy be made anew while the member is away, and let them again whatever happens meanwhile."""
        if not returns or len(self.client.members) == 1:
            yield
            return
        try:
            self.prepare(name)
            yield
            until(lambda: self.load()._unfit(name), BACK, 1, self.clock)  # noqa: SLF001
        finally:
            self.resume()

    def prepare(self, name: str) -> None:
        """Stop the allocation of replicas, and flush."""
        if others := [member for member in self.client.members if member != name]:
            self._tell(others, NARROW)
            with suppress(Failed):  # it only makes the return quicker
                self._try(others, lambda member: self.client.ask(member, "/_flush", method="POST", seconds=ALL))

    def resume(self) -> None:
        """Allow the allocation of replicas again."""
        if reason := until(self._widened, WIDEN, 1, self.clock):
            raise Failed(f"{reason}. Lost copies are not made anew until {ALLOCATION} is all again: run the site again")

    def _widened(self) -> str:
        try:
            self._tell(list(self.client.members), None)
        except Failed as error:
            return str(error)
        return ""

    def _tell(self, members: Sequence[str], value: str | None) -> None:
        body = {"persistent": {ALLOCATION: value}}
        self._try(members, lambda member: self.client.ask(member, "/_cluster/settings", method="PUT", body=body))

    def _try(self, members: Sequence[str], act: Callable[[str], object]) -> None:
        """Let the first member do it that can. Raises Failed with what each said."""
        said = []
        for member in members:
            try:
                act(member)
            except Failed as error:
                said.append(str(error))
            else:
                return
        raise Failed("; ".join(said))


def made(given: Mapping[str, Any]) -> Adapter:
    """Make it out of the option `guard`."""
    access = given["access"]
    return Adapter(Client(given["members"], access["ca"], access["user"], access["password"]))


GUARDS = {"elasticsearch": made}
