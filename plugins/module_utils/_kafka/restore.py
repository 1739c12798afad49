# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add what a backup has and the cluster lacks. Nothing that exists changes, except the offsets of named groups."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from .._reconcile.plan import Change
from . import acls, backup, offsets
from .client import Client
from .topics import Topics
from .users import Users

#: UNKNOWN_MEMBER_ID, which a group with members returns to anyone else.
_HAS_MEMBERS = 25
TIMEOUT = 120
Data = Mapping[str, Any]


def load(directory: Path) -> dict[str, Any]:
    """Read a downloaded backup. Raises Failed."""
    data: dict[str, Any] = json.loads((directory / backup.FILE).read_bytes())
    if data["format"] != 1:
        raise Failed(f"the backup has format {data['format']}: a newer version of Holdfast wrote it")
    return data


def missing(saved: Data, live: Data, declared: Mapping[str, Collection[str]]) -> dict[str, Any]:
    """Return the part of a backup to restore.

    declared: the `topics` and `users` for which the inventory decides, and the `groups` to rewind. Raises Failed.
    """
    for group in sorted({*declared["groups"]} - saved["groups"].keys()):
        raise Failed(f"kafka_restore_groups ({group}): the backup has no offsets of this group")
    users, existing = {*saved["declared_users"], *declared["users"]}, {tuple(acl) for acl in live["acls"]}
    # In a topic that was created again, an old offset would skip new records.
    same = {name for name, topic in saved["topics"].items() if topic["id"] == live["topics"].get(name, {}).get("id")}
    groups = {}
    for group, rows in saved["groups"].items():
        kept = set() if group in declared["groups"] else {tuple(row[:2]) for row in live["groups"].get(group, ())}
        groups[group] = [row for row in rows if row[0] in same and tuple(row[:2]) not in kept]
    return {
        "topics": {
            name: topic
            for name, topic in saved["topics"].items()
            if name not in live["topics"] and name not in declared["topics"]
        },
        "acls": [
            acl for acl in saved["acls"] if acl[0].removeprefix("User:") not in users and tuple(acl) not in existing
        ],
        "quotas": {
            user: one for user, one in saved["quotas"].items() if user not in users and user not in live["quotas"]
        },
        "groups": {group: rows for group, rows in groups.items() if rows},
    }


def _commit(client: Client, group: str, rows: list[Any]) -> bool:
    """Return whether the group took the offsets. A coordinator may still be starting, and a repeat does no harm."""
    errors: set[int] = set()

    def attempt() -> str:
        nonlocal errors
        errors = offsets.commit(client, group, {(topic, index): offset for topic, index, offset in rows})
        return ", ".join(map(str, errors - {_HAS_MEMBERS}))

    if codes := until(attempt, TIMEOUT, 1):
        raise Failed(f"group {group}: error {codes}")
    return not errors


def apply(client: Client, part: Data) -> list[str]:
    """Write a part of a backup, and return the groups that were skipped because they have members. Raises Failed."""
    Topics(client, ()).write([Change(("topic", name), name, body, None) for name, body in part["topics"].items()])
    acls.create(client, (acls.Acl(*acl) for acl in part["acls"]))
    for user, quota in part["quotas"].items():
        Users(client, {}).write_quota(Change(("quota", user), user, quota, None))

    def invisible() -> list[str]:
        live = backup.export(client)
        kinds = {"acls": ({*map(tuple, part["acls"])}, {*map(tuple, live["acls"])})}
        kinds |= {kind: ({*part[kind]}, {*live[kind]}) for kind in ("topics", "quotas")}
        return [kind for kind, (wanted, found) in kinds.items() if wanted - found]

    if late := until(invisible, TIMEOUT, 1):
        raise Failed(f"the cluster does not show the restored {' and '.join(late)}")
    return [group for group, rows in part["groups"].items() if not _commit(client, group, rows)]
