# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operation record and the decisions of a major upgrade and its rollback. This module does no I/O.

Every member stores the record. Its number and phase only ever increase, so the highest record is the current one.
See docs/decisions/0037-postgresql-major-upgrade.md.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._cluster import data_loss
from .._host.run import Failed

_FROM_JOIN = ("join", "converge", "finish")
_FROM_START = ("start", *_FROM_JOIN)
#: The phases in order, each with the steps that remain.
REMAINING: Mapping[str, tuple[str, ...]] = {
    "stopping": ("begin", "stop", "convert", "switch", *_FROM_START),
    "converting": ("begin", "stop", "convert", "switch", *_FROM_START),  # the primary is known to have every commit
    "converted": ("begin", "stop", "switch", *_FROM_START),
    "starting": ("begin", *_FROM_START),  # clients may have written to the new version
    "serving": ("begin", *_FROM_JOIN),
    "finished": ("finish",),
    "canceling": ("begin", *_FROM_START),  # the rollback from `stopping`: data and etcd are untouched
    "reverting": ("begin", "stop", "switch", *_FROM_START),
    "restarting": ("begin", *_FROM_START),
    "reverted": ("begin", *_FROM_JOIN),
    "rolled back": ("finish",),
}
PHASES = tuple(REMAINING)
MANUAL = "docs/operations/postgresql-upgrade.md"


@dataclass(frozen=True)
class Operation:
    """The operation record.

    number: counts the cluster's upgrades. started: a UTC time that is valid in a file name. primary: the member whose
    data is converted. old, new: major versions. opened: whether the new version may have accepted writes.
    """

    number: int
    started: str
    primary: str
    old: int
    new: int
    old_system: str
    new_system: str = ""
    phase: str = "stopping"
    opened: bool = False

    @property
    def rank(self) -> tuple[int, int]:
        """The sort key: later records are greater."""
        return self.number, PHASES.index(self.phase)

    @property
    def is_rollback(self) -> bool:
        """Whether the cluster is returning, or has returned, to the old version."""
        return PHASES.index(self.phase) > PHASES.index("finished")

    @property
    def is_complete(self) -> bool:
        """Whether the upgrade or the rollback has finished."""
        return self.phase in ("finished", "rolled back")

    @property
    def version(self) -> int:
        """The major version that the cluster ends up with."""
        return self.old if self.is_rollback else self.new

    @property
    def system(self) -> str:
        """The system identifier that the cluster ends up with."""
        return self.old_system if self.is_rollback else self.new_system

    @property
    def advice(self) -> str:
        """The error message for other operations."""
        rollback = f"set postgresql_version: {self.old} and run `holdfast upgrade postgresql --rollback`"
        if self.is_rollback:
            return f"the rollback from PostgreSQL {self.new} to {self.old} is unfinished. To resume it, {rollback}"
        return (
            f"the upgrade from PostgreSQL {self.old} to {self.new} is unfinished. To resume it, run "
            f"`holdfast upgrade postgresql --to {self.new}`. To roll back, {rollback}"
        )


@dataclass(frozen=True)
class Member:
    """The local state of one member.

    data, kept: {major version: system identifier} of its data directories, and of those kept for rollback.
    marked: whether it refuses other operations. stopped: whether Patroni is stopped and masked.
    state, position: the old data's cluster state, and the timeline and LSN of its last checkpoint, from pg_controldata.
    """

    name: str
    data: Mapping[str, str] = field(default_factory=dict)
    kept: Mapping[str, str] = field(default_factory=dict)
    operation: Operation | None = None
    marked: bool = False
    restoring: bool = False
    stopped: bool = False
    state: str = ""
    position: Sequence[int] = (0, 0)


@dataclass(frozen=True)
class Request:
    """What the operator asked for. `version` is postgresql_version; `to` is 0 for a rollback."""

    version: int
    to: int = 0
    rollback: bool = False
    confirmed: Collection[str] = ()


@dataclass(frozen=True)
class Plan:
    """The operation and its remaining steps. Both are empty if there is nothing to do."""

    operation: Operation | None = None
    steps: tuple[str, ...] = ()


def load_member(data: Mapping[str, Any]) -> Member:
    """Deserialize a member's state."""
    return Member(**{**data, "operation": Operation(**data["operation"]) if data["operation"] else None})


def plan(request: Request, members: Sequence[Member], declared: Collection[str], leader: str, now: str) -> Plan:
    """Plan a new upgrade, a rollback, or the rest of either. `leader` is empty if none runs. Raises Failed."""
    if bool(request.to) == request.rollback:
        raise Failed("postgresql_upgrade_to and postgresql_upgrade_rollback: specify exactly one of them")
    if absent := sorted({*declared} - {member.name for member in members}):
        raise Failed(f"a major upgrade needs every member, but this run lacks {', '.join(absent)}; omit --limit")
    if restoring := [member.name for member in members if member.restoring]:
        raise Failed(f"a restore is unfinished on {', '.join(restoring)}; complete or abort it first")
    records = [member.operation for member in members if member.operation]
    latest = max(records, key=lambda record: record.rank, default=None)
    pending = latest is not None and (not latest.is_complete or any(member.marked for member in members))

    if request.rollback:
        if latest is None:
            raise Failed("there is no major upgrade to roll back")
        if latest.is_rollback and not pending:
            return Plan()
        operation = _roll_back(request, latest, members)
    elif latest and pending:
        operation = _resume(request, latest, leader)
    else:
        return _new_upgrade(request, members, leader, latest.number + 1 if latest else 1, now)
    steps = REMAINING[operation.phase]
    if "start" in steps and operation.primary not in declared:
        raise Failed(f"{operation.primary} has the data to continue with, but is no longer a member; see {MANUAL}")
    return Plan(operation, steps)


def _require_version(request: Request, version: int) -> None:
    if request.version != version:
        raise Failed(
            f"postgresql_version is {request.version}: set postgresql_version: {version} in the inventory, list that "
            "version's extensions in postgresql_packages, and rerun"
        )


def _new_upgrade(request: Request, members: Sequence[Member], leader: str, number: int, now: str) -> Plan:
    clusters = {cluster for member in members for cluster in member.data.items()}
    if len(clusters) != 1 or not all(member.data for member in members):
        found = "; ".join(f"{member.name}: {', '.join(member.data) or 'none'}" for member in members)
        raise Failed(f"every member must have one data directory, of the same cluster, but the versions are {found}")
    ((version, system),) = clusters
    if request.to < int(version):
        raise Failed(f"the cluster runs PostgreSQL {version} and cannot be downgraded; see --rollback in {MANUAL}")
    _require_version(request, request.to)
    if request.to == int(version):
        return Plan()
    if leader not in (member.name for member in members):
        raise Failed("no member is a running leader; see `holdfast status postgresql`")
    return Plan(Operation(number, now, leader, int(version), request.to, system), ("check", *REMAINING["stopping"]))


def _resume(request: Request, operation: Operation, leader: str) -> Operation:
    if operation.is_rollback or request.to != operation.new:
        raise Failed(operation.advice)
    _require_version(request, operation.new)
    if operation.phase == "stopping" and leader not in ("", operation.primary):
        raise Failed(_failed_over(operation))
    return operation


def _failed_over(operation: Operation) -> str:
    return (
        f"{operation.primary} is no longer the leader, so it may lack commits. Set postgresql_version: "
        f"{operation.old}, run `holdfast upgrade postgresql --rollback`, and then start the upgrade again"
    )


def _roll_back(request: Request, operation: Operation, members: Sequence[Member]) -> Operation:
    _require_version(request, operation.old)
    if not operation.is_rollback:
        operation = replace(operation, phase="canceling" if operation.phase == "stopping" else "reverting")
    if operation.phase != "reverting":
        return operation
    old = str(operation.old)
    primary = next((member for member in members if member.name == operation.primary), Member(operation.primary))
    if operation.old_system not in (primary.data.get(old), primary.kept.get(old)):
        raise Failed(f"cannot roll back: the data of PostgreSQL {old} is no longer on {primary.name}; see {MANUAL}")
    loss = data_loss.Loss(
        f"postgresql/{operation.new_system}",
        f"PostgreSQL {operation.new} has been open to clients, and a rollback discards everything written to it",
    )
    if operation.opened and (reasons := data_loss.unconfirmed([loss], request.confirmed)):
        raise Failed(reasons[0])
    return operation


def current(given: Operation, stored: Operation | None) -> Operation:
    """Return the later of a run's record and a member's. Raises Failed if another run has overtaken this one."""
    if stored is None or stored.number < given.number:
        return given
    reversed_since = stored.is_rollback and not given.is_rollback
    opened_since = given.is_rollback and stored.opened and not given.opened
    converted_since = given.phase == "canceling" and stored.phase not in ("stopping", "canceling")
    if stored.started != given.started or reversed_since or opened_since or converted_since:
        raise Failed("another run has changed the state of the upgrade; review `holdfast evidence`, then rerun")
    return max(stored, given, key=lambda record: record.rank)


def require_stopped(members: Sequence[Member], declared: Collection[str]) -> None:
    """Raise Failed unless every member has reported that it is stopped."""
    if others := sorted({*declared} - {member.name for member in members if member.stopped}):
        raise Failed(f"Patroni may still be running on {', '.join(others)}; rerun the command")


def require_latest_data(operation: Operation, members: Sequence[Member]) -> None:
    """Raise Failed unless the stopped members' control files prove that the primary was the last leader."""
    standby = ("shut down in recovery", "in archive recovery")
    primary = next(member for member in members if member.name == operation.primary)
    rivals = [
        member
        for member in members
        if member is not primary and (member.state not in standby or tuple(member.position) > tuple(primary.position))
    ]
    if rivals or primary.state in ("", *standby):
        raise Failed(_failed_over(operation))
