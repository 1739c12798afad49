# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the health of an etcd cluster. `read` queries every member, and `find_problems` evaluates the result."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from .._host.run import Failed
from .client import Client, Member, Status, status_or_error


@dataclass(frozen=True)
class Reading:
    """The member list, each endpoint's status or error, the alarms, and whether access without a password works."""

    members: Sequence[Member] = ()
    answers: Mapping[str, Status | str] = field(default_factory=dict)
    alarms: Sequence[str] = ()
    open_door: bool = False
    error: str = ""


def find_problems(expected: Mapping[str, str], reading: Reading, *, quota: int, behind: int = 1000) -> list[str]:
    """Return the cluster's problems.

    expected maps the names of the declared members to their client URLs. quota is the maximum database size in bytes.
    behind is the number of log entries by which a member may lag behind the others.
    """
    if reading.error:
        return [f"cannot read the cluster state: {reading.error}"]
    problems = []
    known = {member.name: member for member in reading.members}
    for name, url in expected.items():
        response = reading.answers.get(url)
        if name not in known:
            problems.append(f"{name} is not a member of the cluster")
        elif known[name].learner:
            problems.append(f"{name} is still a learner")
        if not isinstance(response, Status):
            problems.append(f"{name} is not responding: {response}")
    problems.extend(
        f"{name or '(not started)'} is a member but is not declared" for name in known if name not in expected
    )
    by_name = {name: reading.answers.get(url) for name, url in expected.items()}
    statuses = {name: response for name, response in by_name.items() if isinstance(response, Status)}
    leaders = {status.leader for status in statuses.values()}
    if "0" in leaders:
        problems.append("members report no leader")
    if len(leaders - {"0"}) > 1:
        problems.append(f"members follow different leaders: {', '.join(sorted(leaders))}")
    highest_index = max((status.raft_index for status in statuses.values()), default=0)
    for name, status in statuses.items():
        if highest_index - status.raft_index > behind:
            problems.append(f"{name} lags by {highest_index - status.raft_index} log entries")
        if status.db_bytes > 0.8 * quota:
            problems.append(f"the database of {name} uses {status.db_bytes} of {quota} bytes")
        unused = status.db_bytes - status.db_bytes_used
        if status.db_bytes > 64 * 1024 * 1024 and unused > 0.6 * status.db_bytes:
            problems.append(
                f"{unused} of {status.db_bytes} bytes in the database of {name} are unused: "
                "the maintenance timer reclaims them within an hour"
            )
        problems.extend(f"{name} reports: {error}" for error in status.errors)
    problems.extend(f"alarm {alarm}" for alarm in reading.alarms)
    if reading.open_door:
        problems.append("a client without a password was accepted: authentication is disabled")
    return problems


def read(clients: Mapping[str, Client], anonymous: Client | None) -> Reading:
    """Query every member for its status, and one member for the rest.

    anonymous is a client without user and password. It is None if a certificate is enough, as in Kubernetes' etcd.
    """
    answers = {url: status_or_error(client) for url, client in clients.items()}
    reachable = [client for url, client in clients.items() if isinstance(answers[url], Status)]
    if not reachable:
        return Reading(error="; ".join(str(response) for response in answers.values()))
    try:
        members, alarms = reachable[0].members(), reachable[0].alarms()
    except Failed as error:
        return Reading(answers=answers, error=str(error))
    return Reading(members, answers, alarms, anonymous is not None and _has_access(anonymous))


def _has_access(anonymous: Client) -> bool:
    try:
        anonymous.post("auth/user/list")
    except Failed:
        return False
    return True
