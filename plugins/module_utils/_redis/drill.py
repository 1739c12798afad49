# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test a Redis backup on a temporary server. The shards of a Redis Cluster are loaded one after another."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._backup.drill import Trial
from .._host.run import Failed, run
from . import data
from .restore import key_count_problem
from .snapshot import SNAPSHOT, coverage_problem

#: The server loads the downloaded files in place.
DISK_FACTOR = 0
#: Bytes of memory beyond what the data took in the live server.
BASE_MEMORY = 64 * 2**20
#: The live server's settings without which a snapshot may not load.
_INHERITED = ("databases", "loadmodule")


def expected_keys(statistics: Mapping[str, Any]) -> dict[str, int]:
    """Return the number of keys in each file of a backup. Raises Failed if the shards do not cover all slots."""
    if "shards" not in statistics:
        return {SNAPSHOT: statistics["keys"]}
    if problem := coverage_problem([pair for shard in statistics["shards"] for pair in shard["slots"]]):
        raise Failed(f"it is incomplete: {problem}")
    return {shard["file"]: shard["keys"] for shard in statistics["shards"]}


def used_memory(output: str) -> int:
    """Return the bytes that the server used when it wrote a snapshot, from the output of redis-check-rdb."""
    match = re.search(r"used-mem = '(\d+)'", output)
    if not match:
        raise Failed("the snapshot does not record how much memory it needs")
    return int(match[1])


def _call(*words: str) -> str:
    return run(["redis-cli", "-e", *words]).out.strip()


def check(trial: Trial) -> dict[str, int]:
    """Load each snapshot with deep integrity checks, count its keys and write one. Raises Failed."""
    files, live = expected_keys(trial.statistics), data.read_settings()
    inherited = [word for name in _INHERITED if name in live for word in (f"--{name}", *live[name].split())]
    for file, keys in files.items():
        checked = run(["redis-check-rdb", str(trial.backup / file)], timeout=trial.timeout, check=False)
        if checked.status:
            cause = checked.out.rpartition("ERROR DETECTED ---")[2] + checked.err
            raise Failed(f"redis-check-rdb rejects {file}: {' '.join(cause.split())[:300]}")
        memory = used_memory(checked.out)
        server = ["redis-server", "--dir", str(trial.backup), "--dbfilename", file, "--save", ""]
        server += ["--sanitize-dump-payload", "yes", "--loglevel", "warning", *inherited]
        # Unlike INFO, DBSIZE fails while the server is loading.
        running = trial.sandbox.server(
            server, lambda: _call("DBSIZE"), memory=BASE_MEMORY + memory, seconds=trial.timeout
        )
        with running, trial.verifying():
            if problem := key_count_problem(_call("INFO", "persistence"), keys):
                raise Failed(f"{file}: {problem}")
            _call("SET", "holdfast:drill", "written")
            if _call("GET", "holdfast:drill") != "written":
                raise Failed(f"{file}: the restored server did not return a key that was written to it")
    return {"keys": sum(files.values()), "shards": len(files)}
