# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd guard: checks voters, quorum, learners and alarms."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._host.run import Failed
from .client import Client, Member, OutcomeUnknown, Status, create_client, status_or_error

#: Maximum number of log entries by which a member may lag behind the most advanced one.
MAX_LAG = 1000


@dataclass(frozen=True)
class State:
    """The member list, each member's status or error by name, and the active alarms.

    error is set if the cluster as a whole did not respond. A renamed host runs under its old name until it restarts,
    so members are identified by the ID in their status.
    """

    members: Sequence[Member] = ()
    answers: Mapping[str, Status | str] = field(default_factory=dict)
    alarms: Sequence[str] = ()
    error: str = ""

    def _statuses(self) -> dict[str, Status]:
        return {name: response for name, response in self.answers.items() if isinstance(response, Status)}

    def _id(self, name: str) -> str:
        """Return the member ID of a host, or an empty string if it has none."""
        response = self.answers.get(name)
        if isinstance(response, Status):
            return response.id
        return next((member.id for member in self.members if member.name == name), "")

    def _highest_index(self) -> int:
        return max((status.raft_index for status in self._statuses().values()), default=0)

    def down(self, name: str) -> bool:
        """Return whether the member did not report a status."""
        return not isinstance(self.answers.get(name), Status)

    def is_leader(self, name: str) -> bool:
        """Return whether the member reports itself as the leader."""
        response = self.answers.get(name)
        return isinstance(response, Status) and response.leader == response.id

    def _voter_problem(self, member: Member) -> str:
        """Return why a member is not a healthy voter, or an empty string if it is one."""
        name = member.name or "(not started)"
        matching = (status for status in self._statuses().values() if status.id == member.id)
        response = next(matching, self.answers.get(member.name))
        if member.learner:
            return f"{name} is a learner, and not a voter yet"
        if not isinstance(response, Status) or response.id != member.id:
            return f"{name} is down: {response if isinstance(response, str) else 'it was never started'}"
        if response.leader == "0":
            return f"{name} has no leader"
        if self._highest_index() - response.raft_index > MAX_LAG:
            return f"{name} lags by {self._highest_index() - response.raft_index} log entries"
        return ""

    def reasons(self, name: str) -> list[str]:
        """Return the reasons why the member cannot be stopped now.

        The only member of a single-member cluster can be stopped, because waiting would gain nothing.
        """
        if self.down(name):
            return []
        if self.error:
            return [f"cannot read the etcd cluster state: {self.error}"]
        own = self._id(name)
        problems = [reason for member in self.members if member.id != own and (reason := self._voter_problem(member))]
        problems += [f"{name} is a learner" for member in self.members if member.id == own and member.learner]
        leaders = {status.leader for status in self._statuses().values()} - {"0"}
        if len(leaders) > 1:
            problems.append(f"members follow different leaders: {', '.join(sorted(leaders))}")
        problems.extend(f"alarm {alarm}" for alarm in self.alarms)
        voters = [member for member in self.members if not member.learner]
        remaining = sum(1 for member in voters if member.id != own and not self._voter_problem(member))
        quorum = len(voters) // 2 + 1
        if len(voters) > 1 and remaining < quorum:
            problems.append(f"{remaining} of {len(voters)} voters would remain healthy, but the quorum is {quorum}")
        return problems

    def successor(self, name: str) -> str:
        """Return the healthy voter with the most recent log, under its name in the cluster."""
        index = {status.id: status.raft_index for status in self._statuses().values()}
        candidates = [
            member for member in self.members if member.id != self._id(name) and not self._voter_problem(member)
        ]
        best = max(
            sorted(candidates, key=lambda member: member.name), key=lambda member: index[member.id], default=None
        )
        return best.name if best else ""

    def missing(self, name: str, before: State) -> list[str]:  # noqa: ARG002 - the interface
        """Return why the member is not a healthy voter, or why the cluster has no leader."""
        if self.error:
            return [self.error]
        own = [member for member in self.members if member.id == self._id(name)]
        if not own:
            return [f"{name} is not a member of the cluster"]
        return [reason for reason in [self._voter_problem(own[0])] if reason]


class Adapter:
    """Queries every member. urls maps their names to client URLs."""

    units = frozenset(("etcd.service",))
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Store the connection settings of the `guard` option."""
        self.options, self.urls = options, dict(options["members"])

    def _connect(self, urls: Sequence[str]) -> Client:
        return create_client(self.options["access"], urls)

    def load(self) -> State:
        """Load the member list, the alarms and each member's status."""
        answers = {name: status_or_error(self._connect([url])) for name, url in self.urls.items()}
        reachable = [self.urls[name] for name, response in answers.items() if isinstance(response, Status)]
        if not reachable:
            return State(answers=answers, error="; ".join(str(response) for response in answers.values()))
        client = self._connect(reachable)
        try:
            members, alarms = client.members(), client.alarms()
        except Failed as error:
            return State(answers=answers, error=str(error))
        by_url = {url: answers[name] for name, url in self.urls.items()}
        for member in members:
            if member.name and member.name not in answers:
                known = next((by_url[url] for url in member.client_urls if url in by_url), None)
                answers[member.name] = known or status_or_error(self._connect(member.client_urls))
        return State(members, answers, alarms)

    def switch_over(self, name: str, successor: str) -> None:
        """Transfer the leadership from the member `name` to `successor`."""
        client = self._connect([self.urls[name]])
        target = next((member.id for member in client.members() if member.name == successor), "")
        with contextlib.suppress(OutcomeUnknown):  # the caller checks the leader afterwards in any case
            client.post("maintenance/transfer-leadership", {"targetID": target})
