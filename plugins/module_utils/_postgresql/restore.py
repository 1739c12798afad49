# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operation record and the decisions for a resumable restore of a Patroni cluster.

One member is restored while the others keep their data. Only after it reaches the target are the others stopped, the
cluster's keys removed from etcd, and the restored member promoted. Until then, the restore can be rolled back.
"""

from __future__ import annotations

import json
import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

from .._host import durable
from .._host.run import Failed
from . import pgbackrest_choice as choice

#: The phases of an operation, in order. From `committed` onward, rollback is impossible.
FETCH, RECOVER, REACHED, COMMITTED, PROMOTED, STARTING, LEADING = PHASES = (
    "fetch",
    "recover",
    "reached",
    "committed",
    "promoted",
    "starting",
    "leading",
)


@dataclass(frozen=True)
class Operation:
    """The operation record, stored on the restored member. `seconds` holds the duration of each completed part."""

    host: str
    target: choice.Target
    backup: choice.Backup
    keep: bool
    phase: str = FETCH
    started: float = 0.0
    seconds: Mapping[str, float] = field(default_factory=dict)
    reached: Mapping[str, Any] = field(default_factory=dict)
    newest_wal: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_committed(self) -> bool:
        """Whether the restore can no longer be rolled back."""
        return PHASES.index(self.phase) >= PHASES.index(COMMITTED)

    def after(self, phase: str, **seconds: float) -> Operation:
        """Return the operation advanced to `phase`."""
        return replace(self, phase=phase, seconds={**self.seconds, **{k: round(v, 1) for k, v in seconds.items()}})


@dataclass(frozen=True)
class MemberState:
    """The local state of one member.

    data: `none`, `partial` (an interrupted restore) or `cluster`. system: the system identifier. position: timeline
    and LSN of the last checkpoint, for comparison. free, used: in bytes. operation: the record on this member.
    mounted: whether the data directory is a mount point.
    """

    name: str
    data: str
    system: str = ""
    position: tuple[int, int] = (0, 0)
    free: int = 0
    used: int = 0
    masked: bool = False
    operation: Operation | None = None
    mounted: bool = False


def load(data: Mapping[str, Any]) -> Operation:
    """Deserialize an operation. Raises Failed if the data is invalid."""
    try:
        fields = {**data, "target": choice.Target(**data["target"]), "backup": choice.Backup(**data["backup"])}
        return Operation(**fields)
    except (KeyError, TypeError) as error:
        raise Failed(f"cannot read the restore record: {error}") from error


def read(path: Path) -> Operation | None:
    """Return the operation record on this host, or None."""
    try:
        return load(json.loads(path.read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None
    except ValueError as error:
        raise Failed(f"{path}: {error}") from error


def write(path: Path, operation: Operation) -> None:
    """Write the record durably, so that it survives a power loss."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    durable.write(path, json.dumps(asdict(operation)))


def load_member_state(data: Mapping[str, Any]) -> MemberState:
    """Deserialize a member state."""
    operation = data.get("operation")
    return MemberState(
        **{**data, "position": tuple(data["position"]), "operation": load(operation) if operation else None}
    )


def pending(states: Iterable[MemberState]) -> Operation | None:
    """Return the unfinished operation, if any. Raises Failed if there is more than one."""
    operations = [member.operation for member in states if member.operation]
    if len(operations) > 1:
        raise Failed(
            f"more than one restore is in progress, on {' and '.join(one.host for one in operations)}; abort them first"
        )
    return operations[0] if operations else None


def resume(operation: Operation, target: choice.Target) -> Operation:
    """Return the operation to resume. Raises Failed if a different target is requested now."""
    if operation.target != target:
        advice = (
            "it is already promoted: complete it with the same target"
            if operation.is_committed
            else "complete it with the same target, or abort it first (postgresql_restore_abandon=true)"
        )
        raise Failed(
            f"a restore to {operation.target} is in progress on {operation.host} ({operation.phase}), "
            f"but the requested target is {target}; {advice}"
        )
    return operation


def select_member(states: Sequence[MemberState], leader: str | None) -> tuple[str, bool]:
    """Return the member to restore on, and whether its data must be moved aside.

    The member with the latest data is preserved for rollback: the leader or, if there is none, the member with the
    latest checkpoint. Another member is restored, reusing its existing files. Only in a single-member cluster is the
    preserved member itself restored, next to its old data.
    """
    with_data = [member for member in states if member.data == "cluster"]
    preserved = (
        leader or max(with_data, key=lambda member: (member.position, member.name)).name if with_data else leader
    )
    others = sorted(member.name for member in states if member.name != preserved)
    if others:
        return others[0], False
    return states[0].name, bool(with_data)


def check_disk_space(member: MemberState, backup: choice.Backup, keep: bool) -> None:
    """Raise Failed if the backup does not fit on the disk or the old data cannot be moved aside."""
    if keep and member.mounted:
        raise Failed(
            f"{member.name}: the data directory is a mount point and cannot be moved aside: mount that disk at "
            "/var/lib/postgresql, so that the data keeps its path"
        )
    need = int(backup.size * 1.05) - (0 if keep else member.used)
    if need > member.free:
        raise Failed(
            f"{member.name}: the backup needs {need / 1e9:.1f} GB more in the data directory, "
            f"but only {member.free / 1e9:.1f} GB are free"
        )


def plan(
    states: Sequence[MemberState],
    wanted_members: Sequence[str],
    leader: str | None,
    target: choice.Target,
    catalog: choice.Catalog,
    *,
    label: str | None = None,
) -> Operation:
    """Return the operation in progress, or plan a new one. Raises Failed if a precondition is not met."""
    reachable = {member.name for member in states}
    absent = [name for name in wanted_members if name not in reachable]
    if absent:
        raise Failed(
            f"{', '.join(absent)} cannot be reached: a member that returns with its old data while the others are "
            "stopped would become the leader; start it, or remove it from the cluster (holdfast remove)"
        )
    in_progress = pending(states)
    if in_progress:
        return resume(in_progress, target)
    backup = choice.select_backup(target, catalog, label)
    host, keep = select_member(states, leader)
    check_disk_space(next(member for member in states if member.name == host), backup, keep)
    return Operation(
        host, target, backup, keep, started=time.time(), newest_wal=latest_wal_by_repository(catalog, backup)
    )


def latest_wal_by_repository(catalog: choice.Catalog, backup: choice.Backup) -> dict[str, str]:
    """Return the latest WAL segment of the backup's cluster in each readable repository."""
    return {str(one.key): one.newest_wal.get(backup.system, "") for one in catalog.repositories if not one.problem}


def has_unusable_data(member: MemberState, system: str) -> bool:
    """Return whether a member's data must be removed because it is incomplete or from another cluster."""
    return member.data == "partial" or (member.data == "cluster" and member.system != system)


def had_data(states: Iterable[MemberState]) -> bool:
    """Return whether the cluster had data before the unfinished restore, so that a rollback can start it again."""
    return any(member.operation.keep if member.operation else member.data == "cluster" for member in states)
