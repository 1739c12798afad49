# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Export the topics, ACLs, quotas and committed offsets, but no records.

The backup timer runs this file, with the path of the member's settings and a directory.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._backup.restic import NOT_MY_TURN
from .._host.run import Failed
from . import acls, cluster, offsets, role
from .client import Client
from .topics import Topics
from .users import Users

FILE = "kafka.json"


def export(client: Client) -> dict[str, Any]:
    """Return the cluster's definitions, as they are stored in a backup. Raises Failed."""
    topics = Topics(client, {topic for topic, _ in offsets.leaders(client)})
    return {
        "format": 1,
        "topics": {name: {**body, "id": topics.ids[name].hex()} for (_, name), body in topics.read()},
        "acls": [list(acl) for acl in sorted(acls.read(client)) if not role.is_own(acl)],
        "quotas": {key[1]: body for key, body in Users(client, {}).read_quotas()},
        "groups": {
            group: sorted([*key, offset] for key, offset in own.items())
            for group, own in offsets.committed(client).items()
        },
    }


def counts(data: Mapping[str, Any]) -> dict[str, int]:
    """Return the number of objects of each kind."""
    return {kind: len(data[kind]) for kind in ("topics", "acls", "quotas", "groups")}


def main(path: str, directory: str) -> int | str:
    """Write the backup if this member is the active controller, and return the exit status."""
    settings = json.loads(Path(path).read_bytes())
    client = Client(settings, 30)
    try:
        if not cluster.wait(client, 10, partitions=False).is_leader(settings["name"]):
            return NOT_MY_TURN
        data = {**export(client), "declared_users": settings["users"]}
    except Failed as error:
        return str(error)
    Path(directory, FILE).write_text(json.dumps(data, indent=1, sort_keys=True), encoding="utf-8")
    sys.stdout.write(json.dumps(counts(data)))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
