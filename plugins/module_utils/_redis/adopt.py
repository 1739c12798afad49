# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adoption of an existing Redis server: its data seeds the first primary of a new cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from pathlib import Path

from .._cluster import preflight
from .._host.as_owner import as_owner
from .._host.run import Failed, run
from . import data, snapshot, state
from .client import parse_info

#: The Debian package's configuration. The managed server uses the same package with a different configuration.
CONFIGURATION = Path("/etc/redis/redis.conf")


class Server:
    """The address and data location of the existing server, from its configuration file."""

    def __init__(self, config: Mapping[str, str]) -> None:
        """Read the server's settings, using the Redis defaults for missing ones."""
        port, directory = config.get("port", "6379"), Path(config.get("dir", "/var/lib/redis"))
        self.target = ["-s", config.get("unixsocket", "")] if port == "0" else ["-h", "127.0.0.1", "-p", port]
        self.password = config.get("requirepass", "")
        self.snapshot = directory / config.get("dbfilename", "dump.rdb")
        self.aof_dir = directory / config.get("appenddirname", "appendonlydir")

    def call(self, *command: str) -> str:
        """Run a command and return its output. Raises Failed."""
        env = {"REDISCLI_AUTH": self.password} if self.password else {}
        output = run(["redis-cli", *self.target, *command], env=env, timeout=60).out
        if output.startswith(("ERR ", "NOAUTH", "NOPERM", "(error)")):
            raise Failed(f"the server rejected {command[0]}: {output.strip()}")
        return output


def parse_size(text: str) -> int:
    """Convert a Redis size, such as 512mb, to bytes."""
    return int(state.normalize(text) or 0)


def adoption_problems(facts: Mapping[str, str], memory: int) -> list[str]:
    """Return the reasons why the data cannot be adopted.

    facts: the server's INFO fields. memory: the new server's memory limit in bytes, or 0 for no limit.
    """
    problems = []
    if facts["role"] != "master":
        problems.append(f"it is a replica of {facts.get('master_host', 'another server')}: adopt that server instead")
    if facts.get("cluster_enabled") == "1":
        problems.append("it is a Redis Cluster node and holds only part of the data")
    if memory and int(facts["used_memory"]) > memory:
        problems.append(
            f"it has {int(facts['used_memory']) // 2**20} MiB of data, and the new server would evict everything above "
            f"{memory // 2**20} MiB: raise redis_maxmemory"
        )
    return problems


def save_and_stop(server: Server, unit: str, memory: int, place: Path) -> None:
    """Save all data of the running server, then stop it. Raises Failed, leaving the server running."""

    def check_server() -> Collection[str]:
        return adoption_problems(parse_info(server.call("INFO", "everything")), memory)

    def check_save() -> Collection[str]:
        server.call("SAVE")  # if saving fails now, it would also fail at shutdown
        return preflight.check_free_space(place, 2 * server.snapshot.stat().st_size + 2**26)

    preflight.require("adoption of the Redis server", check_server)
    preflight.require("adoption of the Redis server", check_save)
    server.call("CONFIG", "SET", "save", "3600 1")  # with a save point, Redis saves its last changes at shutdown
    run(["systemctl", "stop", unit], timeout=1800)


def is_snapshot_stale(server: Server) -> bool:
    """Return whether a stopped server has data that is missing from its snapshot."""
    if not server.snapshot.exists():
        return True
    aof_mtimes = [file.stat().st_mtime for file in server.aof_dir.glob("*.aof")]
    return max(aof_mtimes, default=0) > server.snapshot.stat().st_mtime


def import_snapshot(server: Server, place: Path) -> int:
    """Copy the stopped server's snapshot to the new server, and return the number of keys. Raises Failed."""
    if is_snapshot_stale(server):
        raise Failed(
            f"{server.snapshot} does not contain all of the server's data: start the server with its previous "
            "configuration, or make it save a snapshot (`redis-cli save`), then rerun"
        )
    count = snapshot.parse_key_count(run(["redis-check-rdb", str(server.snapshot)], user="redis").out)
    temporary = place / f"{data.SNAPSHOT}.adopted"
    argv = ["cp", "--reflink=auto", "--", str(server.snapshot), str(temporary)]
    run(argv, user="redis", timeout=3600)
    with as_owner(place):
        temporary.rename(place / data.SNAPSHOT)  # from this point, the member has data
    return count
