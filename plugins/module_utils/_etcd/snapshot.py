# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a snapshot of an etcd cluster into a directory. The `restic` backup runs this script on a member.

The role installs this file on the members, so it must need only the standard library and etcd's own tools.
The ETCDCTL_* variables hold the connection settings. Only the leader takes a snapshot.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

NOT_MY_TURN = 75  # signals to `restic` that another member takes the backup
SNAPSHOT = "snapshot.db"
ACCESS = "access.json"


def is_leader(status: Mapping[str, Any]) -> bool:
    """Return whether a member is the leader according to its own `etcdctl endpoint status`."""
    return bool(status.get("leader")) and status["leader"] == status["header"]["member_id"]


def run_command(*argv: str) -> Any:
    """Run a command and return its output, decoded if JSON was requested."""
    result = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600, check=False)
    if result.returncode:
        output = result.stderr.strip() or result.stdout.strip()
        raise SystemExit(f"{' '.join(argv)}: exit status {result.returncode}: {output[-1000:]}")
    return json.loads(result.stdout) if "json" in argv else result.stdout


def main() -> int:
    """Write the snapshot and the credentials for it, because a restored cluster has the users from snapshot time.

    Files listed before the directory are included. They are keys without which the snapshot cannot be read.
    """
    *extra_files, last = sys.argv[1:]
    directory = Path(last)
    status = run_command("etcdctl", "endpoint", "status", "-w", "json")[0]["Status"]
    if not is_leader(status):
        return NOT_MY_TURN
    os.umask(0o077)
    run_command("etcdctl", "snapshot", "save", str(directory / SNAPSHOT))
    snapshot_status = run_command("etcdutl", "snapshot", "status", "-w", "json", str(directory / SNAPSHOT))
    for file in extra_files:
        shutil.copyfile(file, directory / Path(file).name)
    user, _, password = os.environ.get("ETCDCTL_USER", "").partition(":")
    (directory / ACCESS).write_text(json.dumps({"user": user, "password": password}), encoding="utf-8")
    statistics = {
        "version": status["version"],
        "revision": snapshot_status["revision"],
        "keys": snapshot_status["totalKey"],
        "bytes": snapshot_status["totalSize"],
        "hash": snapshot_status["hash"],
    }
    print(json.dumps(statistics))
    return 0


if __name__ == "__main__":
    sys.exit(main())
