# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Defragment an etcd cluster one member at a time, then disarm a NOSPACE alarm.

The role installs this file on the members and a timer runs it, so it must need only the standard library and etcdctl.
The ETCDCTL_* variables hold the connection settings. Only the leader acts, on behalf of all members.
A member serves no requests while it defragments (https://etcd.io/docs/v3.5/op-guide/maintenance/).
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

MIN_DB_SIZE = 64 * 1024 * 1024  # bytes; defragmenting a smaller database is not worth the pause
MAX_UNUSED_RATIO = 0.5  # unused fraction of the database file
MAX_QUOTA_RATIO = 0.8  # fraction of the quota


class MaintenanceError(Exception):
    """Maintenance is aborted; the message has the reason."""


@dataclass(frozen=True)
class Member:
    """The status of one member, with numeric IDs and sizes in bytes. error is set if the member did not respond."""

    endpoint: str
    id: int = 0
    leader: int = 0
    size: int = 0
    used: int = 0
    revision: int = 0
    learner: bool = False
    error: str = ""


def is_fragmented(member: Member) -> bool:
    """Return whether the member's database has enough unused space to justify a pause."""
    return member.size > MIN_DB_SIZE and member.size - member.used > MAX_UNUSED_RATIO * member.size


def defragmentation_order(members: Sequence[Member], *, alarm: bool) -> list[Member]:
    """Return the members to defragment, with the leader last: the fragmented ones, or all of them after an alarm.

    Raises MaintenanceError unless every member responds and is a voter, because each one is briefly unavailable.
    """
    selected = [member for member in members if alarm or is_fragmented(member)]
    if selected:
        unreachable = [f"{member.endpoint} ({member.error})" for member in members if member.error]
        if unreachable:
            raise MaintenanceError(
                f"a member is not responding, so no other member can be paused: {', '.join(unreachable)}"
            )
        joining = [member.endpoint for member in members if member.learner]
        if joining:
            raise MaintenanceError(f"a member is joining, so no other member can be paused: {', '.join(joining)}")
    return sorted(selected, key=lambda member: (member.id == member.leader, member.endpoint))


def still_full(members: Sequence[Member], quota: int) -> list[str]:
    """Describe the members that are still too full to disarm the alarm."""
    return [
        f"{member.endpoint} uses {member.used} of {quota} bytes"
        for member in members
        if member.error or member.size > MAX_QUOTA_RATIO * quota
    ]


def ctl(*arguments: str, endpoint: str = "") -> Any:
    """Run etcdctl, optionally against one endpoint. Returns its output, decoded if JSON was requested."""
    argv = ["etcdctl", *arguments]
    # etcdctl rejects an option if the matching environment variable is also set.
    env = {**os.environ, **({"ETCDCTL_ENDPOINTS": endpoint} if endpoint else {})}
    result = subprocess.run(argv, env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if result.returncode:
        raise MaintenanceError(f"{' '.join(argv)}: {result.stderr.strip()[-500:]}")
    return json.loads(result.stdout) if "json" in arguments else result.stdout


def parse(endpoint: str, status: Mapping[str, Any]) -> Member:
    """Create a member from its `endpoint status`."""
    return Member(
        endpoint,
        id=status["header"]["member_id"],
        leader=status.get("leader", 0),
        size=status.get("dbSize", 0),
        used=status.get("dbSizeInUse", 0),
        revision=status["header"].get("revision", 0),
        learner=bool(status.get("isLearner", False)),
    )


def read_members() -> list[Member]:
    """Query every member of the cluster."""
    members = []
    for entry in ctl("member", "list", "-w", "json")["members"]:
        urls = entry.get("clientURLs") or []
        if not urls:
            members.append(Member(entry.get("name") or entry["peerURLs"][0], error="it never started"))
            continue
        try:
            status = ctl("endpoint", "status", "-w", "json", endpoint=urls[0])[0]["Status"]
        except (MaintenanceError, IndexError, KeyError) as error:
            members.append(Member(urls[0], error=str(error)))
        else:
            members.append(parse(urls[0], status))
    return members


def defragment(member: Member) -> None:
    """Defragment one member, and wait until it serves requests again."""
    ctl("defrag", endpoint=member.endpoint)
    deadline = time.monotonic() + 60
    while True:
        try:
            ctl("endpoint", "status", endpoint=member.endpoint)  # the health check fails while an alarm is active
        except MaintenanceError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.5)
        else:
            return


def compact(revision: int) -> None:
    """Compact the history before a revision. An interrupted run may already have done so."""
    try:
        ctl("compact", "--physical", str(revision))
    except MaintenanceError as refusal:
        if "has been compacted" not in str(refusal):
            raise


def disarm(members: Sequence[Member], quota: int) -> None:
    """Disarm the alarm if there is enough free space."""
    full = still_full(members, quota)
    if full:
        raise MaintenanceError(
            f"the NOSPACE alarm remains active: {'; '.join(full)}. Delete keys and rerun the maintenance"
        )
    ctl("alarm", "disarm")
    print("the NOSPACE alarm was disarmed")


def main() -> int:
    """Run the maintenance once. The exit status is 1 if a required step could not be completed."""
    quota = int(sys.argv[1])
    try:
        own = parse("", ctl("endpoint", "status", "-w", "json")[0]["Status"])
        if not own.leader or own.id != own.leader:
            print("skipped: the leader runs the maintenance")
            return 0
        alarm = "NOSPACE" in ctl("alarm", "list")
        members = read_members()
        selected = defragmentation_order(members, alarm=alarm)
        if alarm:  # compaction shrinks the database, and writes matter more than old revisions
            compact(own.revision)
        for member in selected:
            defragment(member)
            print(f"{member.endpoint}: defragmented, previous size {member.size} bytes with {member.used} in use")
        if alarm:
            disarm(read_members(), quota)
    except MaintenanceError as error:
        print(f"etcd maintenance failed: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
