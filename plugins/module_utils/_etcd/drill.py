# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test an etcd backup on a temporary cluster of one member."""

from __future__ import annotations

import json
from typing import Any

from .._backup.drill import Trial
from .._host.run import Failed, run
from . import restore
from .snapshot import ACCESS, SNAPSHOT

#: The member writes one database of the snapshot's size.
DISK_FACTOR = 1
#: Bytes of memory beyond the size of the database, which bounds its index.
BASE_MEMORY = 128 * 2**20
_KEY = "holdfast/drill"


def check_revision(restored: int, recorded: int) -> None:
    """Raise Failed unless the member has every write that the manifest recorded. A restore adds to the revision."""
    if restored - restore.REVISION_BUMP < recorded:
        raise Failed(f"the snapshot ends at revision {restored - restore.REVISION_BUMP}, but should have {recorded}")


def check(trial: Trial) -> dict[str, int]:
    """Restore the snapshot, log in with its credentials, read all keys and write one. Raises Failed."""
    plan = restore.Plan("drill", {"drill": "http://localhost:2380"}, "drill", trial.sandbox.directory)
    restored = run(restore.arguments(plan, trial.backup / SNAPSHOT), timeout=trial.timeout, check=False)
    if restored.status:
        causes = [line for line in restored.err.splitlines() if line.startswith(("Error:", "panic:"))]
        raise Failed(f"etcdutl snapshot restore: {' '.join(causes) or restored.err[-500:]}")
    access = restore.read_credentials(trial.backup / ACCESS)
    login = {"ETCDCTL_USER": f"{access['user']}:{access['password']}"} if access["user"] else {}

    def etcdctl(*words: str, output: str = "json") -> Any:
        argv = ["etcdctl", f"--command-timeout={trial.timeout:.0f}s", "-w", output, *words]
        text = run(argv, env=login, timeout=trial.timeout).out
        return json.loads(text) if output == "json" else text

    def probe() -> None:
        run(["etcdctl", "--dial-timeout=1s", "--command-timeout=2s", "endpoint", "status"], env=login)

    size = int(trial.statistics["bytes"])
    # The default quota would refuse the test write to a database of more than 2 GiB.
    server = ["etcd", "--name=drill", f"--data-dir={plan.prepared}", f"--quota-backend-bytes={size + 2**30}"]
    server += ["--log-level=warn"]
    with trial.sandbox.server(server, probe, memory=BASE_MEMORY + size, seconds=trial.timeout), trial.verifying():
        keys = etcdctl("get", "", "--from-key", "--keys-only", "--limit=1")
        check_revision(keys["header"]["revision"], trial.statistics["revision"])
        etcdctl("endpoint", "hashkv")  # reads every revision of every key
        etcdctl("put", _KEY, "written")
        if etcdctl("get", _KEY, "--print-value-only", output="simple").strip() != "written":
            raise Failed("the restored member did not return a key that was written to it")
    return {"keys": keys.get("count", 0), "revision": trial.statistics["revision"]}
