# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script that `restic` runs on a member to write a Redis backup into a directory.

The role installs this file on the members, so it must use only the standard library and the Redis tools. Only the
primary takes the backup; the other members skip it. In a Redis Cluster, the primary of slot 0 backs up all shards, so
a backup either is complete or fails.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

EXIT_SKIPPED = 75  # the exit status that `restic` reads as "another member takes the backup"
SNAPSHOT = "dump.rdb"
SLOTS = 16384
SYNC_TIMEOUT = 10  # seconds for a replica to reach the offset that its primary had when the backup started
CLI = Path(__file__).resolve().parent / "cli"  # redis-cli as the administrator, also installed by the role


def run(*argv: str) -> str:
    """Run a command and return its output. Exits with its error output if it fails."""
    result = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=1800, check=False)
    if result.returncode:
        output = result.stderr.strip() or result.stdout.strip()
        raise SystemExit(f"{' '.join(argv)}: exit status {result.returncode}: {output[-1000:]}")
    return result.stdout


def parse_fields(output: str) -> dict[str, str]:
    """Parse the output of INFO or CLUSTER INFO."""
    return dict(line.split(":", 1) for line in output.split() if ":" in line)


def parse_version(output: str) -> str:
    """Parse the server version from the output of INFO. Valkey's redis_version is a constant."""
    fields = parse_fields(output)
    return f"valkey {fields['valkey_version']}" if "valkey_version" in fields else fields.get("redis_version", "")


def start_bgsave() -> bool:
    """Start BGSAVE. Returns False if another child process is running, such as an automatic save."""
    try:
        run(str(CLI), "BGSAVE")
    except SystemExit as refusal:
        if "in progress" in str(refusal) or "child process" in str(refusal):
            return False
        raise
    return True


def file_signature(file: Path) -> tuple[int, int]:
    """Return the inode and mtime, which distinguish a file from an earlier one with the same name."""
    try:
        facts = file.stat()
    except FileNotFoundError:
        return 0, 0
    return facts.st_ino, facts.st_mtime_ns


def save_snapshot() -> Path:
    """Make the server save a new snapshot, and return its path. The status of earlier saves is ignored.

    Avoids `redis-cli --rdb`, which the Sentinels would register as a replica and monitor forever.
    """
    settings = run(str(CLI), "CONFIG", "GET", "dir", "dbfilename").split()
    config = dict(zip(settings[::2], settings[1::2]))
    file, deadline = Path(config["dir"], config["dbfilename"]), time.monotonic() + 1800
    before, started = (0, 0), False
    while True:
        if parse_fields(run(str(CLI), "INFO", "persistence"))["rdb_bgsave_in_progress"] == "0":
            if started:
                break
            before = file_signature(file)
            started = start_bgsave()
        if time.monotonic() > deadline:
            raise SystemExit("the server has not written its snapshot after 30 minutes; check its journal")
        time.sleep(0.3)
    if file_signature(file) == before:
        raise SystemExit("the server could not write its snapshot; check its journal")
    return file


def verify_snapshot(file: Path) -> int:
    """Verify a snapshot and count its keys in all databases, including expired ones. Raises SystemExit if corrupt."""
    return parse_key_count(run("redis-check-rdb", str(file)))


def parse_key_count(output: str) -> int:
    """Parse the number of keys from the output of redis-check-rdb."""
    return next(int(line.split()[1]) for line in output.splitlines() if line.endswith(" keys read"))


def parse_shards(reply: Iterable[Any]) -> list[dict[str, Any]]:
    """Parse the JSON output of CLUSTER SHARDS into the shards that have slots, sorted by first slot.

    Each has `slots`, the address (`primary`) and `id` of its primary, and the addresses of its online `replicas`.
    Raises SystemExit if a slot has no online primary.
    """
    shard_list = []
    for shard in reply:
        numbers = shard["slots"]
        nodes = [node for node in shard["nodes"] if node["health"] == "online"]
        primaries = [node for node in nodes if node["role"] == "master"]
        if numbers and primaries:
            shard_list.append(
                {
                    "slots": sorted(zip(numbers[::2], numbers[1::2])),
                    "primary": node_address(primaries[0]),
                    "id": primaries[0]["id"],
                    "replicas": sorted(node_address(node) for node in nodes if node["role"] != "master"),
                }
            )
    shard_list.sort(key=lambda shard: shard["slots"])
    problem = coverage_problem([pair for shard in shard_list for pair in shard["slots"]])
    if problem:
        raise SystemExit(f"{problem}; refusing to take an incomplete backup")
    return shard_list


def node_address(node: dict[str, Any]) -> str:
    """Return the `host:port` of a node in CLUSTER SHARDS."""
    port = node.get("tls-port") or node["port"]
    return f"[{node['ip']}]:{port}" if ":" in node["ip"] else f"{node['ip']}:{port}"


def coverage_problem(pairs: Sequence[Sequence[int]]) -> str:
    """Check that the ranges cover every slot exactly once. Returns the problem, or an empty string."""
    end = 0
    for first, last in sorted((pair[0], pair[1]) for pair in pairs):
        if first > end:
            return f"no reachable primary serves slots {end}-{first - 1}"
        if first < end or last < first:
            return f"slot {first} is assigned twice"
        end = last + 1
    return "" if end == SLOTS else f"no reachable primary serves slots {end}-{SLOTS - 1}"


def cli_for(address: str) -> list[str]:
    """Return the redis-cli command for another member. The last host and port arguments take precedence."""
    host, _, port = address.rpartition(":")
    return [str(CLI), "-h", host.strip("[]"), "-p", port]


def replication(address: str) -> dict[str, str]:
    """Return the fields of a member's INFO replication."""
    return parse_fields(run(*cli_for(address), "INFO", "replication"))


def choose_source(shard: dict[str, Any]) -> str:
    """Choose the member to back up: a replica that reaches the primary's current offset, otherwise the primary."""
    target_offset = int(replication(shard["primary"])["master_repl_offset"])
    deadline = time.monotonic() + SYNC_TIMEOUT
    while shard["replicas"] and time.monotonic() < deadline:
        for replica in shard["replicas"]:
            facts = replication(replica)
            if facts.get("master_link_status") == "up" and int(facts.get("slave_repl_offset", 0)) >= target_offset:
                return str(replica)
        time.sleep(0.2)
    return str(shard["primary"])


def topology() -> list[dict[str, Any]]:
    """Return this member's view of the shards. Raises SystemExit if slots are uncovered or migrating."""
    shard_list = parse_shards(json.loads(run(str(CLI), "--json", "CLUSTER", "SHARDS")))
    for shard in shard_list:
        own = [line for line in run(*cli_for(shard["primary"]), "CLUSTER", "NODES").splitlines() if "myself" in line]
        if "[" in "".join(own).partition(" connected")[2]:
            raise SystemExit(f"slots of {shard['primary']} are migrating; backups resume when the migration finishes")
    return shard_list


def back_up_shards(place: Path) -> dict[str, Any] | None:
    """Fetch every shard's data through replication. Returns a summary, or None if another member takes the backup.

    Shards are backed up one at a time: each is consistent, but the backup is not a single point in time.
    """
    shard_list = topology()
    if shard_list[0]["id"] != run(str(CLI), "CLUSTER", "MYID").strip():
        return None
    cluster_info = parse_fields(run(str(CLI), "CLUSTER", "INFO"))
    for shard in shard_list:
        address, file = choose_source(shard), f"slots-{shard['slots'][0][0]:05}.rdb"
        run(*cli_for(address), "--rdb", str(place / file))
        shard.update(source=address, file=file, keys=verify_snapshot(place / file))
        shard["bytes"] = (place / file).stat().st_size
    if [shard["slots"] for shard in topology()] != [shard["slots"] for shard in shard_list]:
        raise SystemExit("slots migrated during the backup; the next run will retry")
    return {
        "keys": sum(shard["keys"] for shard in shard_list),
        "bytes": sum(shard["bytes"] for shard in shard_list),
        "epoch": int(cluster_info["cluster_current_epoch"]),
        "shards": shard_list,
    }


def back_up_primary(place: Path) -> dict[str, Any] | None:
    """Back up a new snapshot of the single primary. Returns a summary, or None if another member takes the backup."""
    if run(str(CLI), "ROLE").split()[:1] != ["master"]:
        return None
    file = place / SNAPSHOT
    # The path comes from the server, so read it as the server's user: it must not expose files that user cannot read.
    with file.open("wb") as target:
        run_as: dict[str, Any] = {"user": "redis", "group": "redis", "extra_groups": []}
        subprocess.run(["cat", "--", str(save_snapshot())], stdout=target, check=True, **run_as)
    return {"keys": verify_snapshot(file), "bytes": file.stat().st_size}


def main() -> int:
    """Write and verify the backup, and print its summary."""
    os.umask(0o077)
    clustered = "cluster_enabled:1" in run(str(CLI), "INFO", "cluster")
    summary = (back_up_shards if clustered else back_up_primary)(Path(sys.argv[1]))
    if summary is None:
        return EXIT_SKIPPED
    print(json.dumps({"version": parse_version(run(str(CLI), "INFO", "server")), **summary}))
    return 0


if __name__ == "__main__":
    sys.exit(main())
