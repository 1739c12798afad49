# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Joining a Redis cluster: a host's membership status, and the initial files of Redis and Sentinel.

Redis and Sentinel each rewrite their own configuration file, so it is written only once. Managed settings are in the
bundle's files, which are read later and take precedence.
"""

from __future__ import annotations

import hashlib
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._host import durable
from .._host.as_owner import as_owner, make_directory
from .._host.login import Refused
from .._host.run import Failed
from .._host.wait import until
from . import cluster, data
from .client import Access, Client, Unreachable, parse_info, split_address
from .cluster import ClusterView

MEMBER = "member"  # has data, which determines its role
JOINABLE = "joinable"  # has no data, and there is a live primary
UNFORMED = "unformed"  # has no data, and no member responds

_STRING: dict[str, Any] = {"type": "str", "required": True}
_PATH: dict[str, Any] = {"type": "path", "required": True}
_STRINGS: dict[str, Any] = {"type": "list", "elements": "str", "default": []}
#: Options of every module that manages a member, documented in the `redis.member` doc fragment.
OPTIONS: dict[str, Any] = {
    **cluster.OPTIONS,
    "name": _STRING,
    "here": {"type": "dict", "required": True, "options": {"server": _STRING, "sentinel": _STRING}},
    "directories": {"type": "dict", "required": True, "options": {"server": _PATH, "sentinel": _PATH}},
    "users": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "name": _STRING,
            "passwords": {"type": "list", "elements": "str", "required": True, "no_log": True},
            "commands": _STRINGS,
            "keys": {**_STRINGS, "no_log": False},
            "channels": _STRINGS,
            "discovery": _STRINGS,
        },
    },
    "watch": {
        "type": "dict",
        "required": True,
        "options": {
            "quorum": {"type": "int", "required": True},
            "down_after": {"type": "int", "required": True},
            "failover_timeout": {"type": "int", "required": True},
            "user": _STRING,
            "password": {**_STRING, "no_log": True},
        },
    },
}

#: Seconds that a server may take to write all of its data to disk.
REWRITE_TIMEOUT = 1800

SERVER, SENTINEL, USERS = "server.conf", "sentinel.conf", "users.acl"
#: Marks a first start that is allowed but has not succeeded yet. A server without data does not start without it.
FIRST_START = "first-start"


def membership_status(reading: ClusterView, name: str, *, has_data: bool) -> str:
    """Return the host's status: MEMBER, JOINABLE or UNFORMED. Raises Failed if it must wait for a primary."""
    if has_data:
        return MEMBER
    if cluster.live_primary(reading):
        return JOINABLE
    reachable = [other.name for other in reading.members.values() if not other.error and other.name != name]
    if reachable:
        reported = reading.name_of(cluster.reported_primary(reading)) or "none"
        raise Failed(
            f"{name} has no data and cannot join: {', '.join(reachable)} responded, but there is no primary (the "
            f"Sentinels report: {reported}). Wait until a member becomes the primary, then rerun"
        )
    return UNFORMED


def shard_membership_status(*, has_data: bool, answered: bool) -> str:
    """Return the host's status in a Redis Cluster. answered: whether any member responded."""
    return MEMBER if has_data else JOINABLE if answered else UNFORMED


def initial_primary(reading: ClusterView, watched: str = "") -> str:
    """Return the primary of a new or restored cluster: the one that a Sentinel already reports, or the first member.

    watched: the primary in this host's Sentinel file, used when no Sentinel is running.
    """
    reported = cluster.reported_primary(reading) or watched
    addresses = [member.address for _, member in sorted(reading.members.items())]
    return reported if reported in addresses else addresses[0]


def monitored_primary(file: Path, name: str) -> str:
    """Return the primary's address from a Sentinel's configuration file, or an empty string."""
    try:
        text = file.read_text(encoding="utf-8")
    except OSError:
        return ""
    match = re.search(rf"^sentinel monitor {re.escape(name)} (\S+) (\d+) ", text, re.MULTILINE)
    return cluster.join_address(match[1], match[2]) if match else ""


def has_data(data: Path) -> bool:
    """Return whether the server has ever written to this directory."""
    return any((data / name).exists() for name in ("appendonlydir", "dump.rdb"))


@dataclass(frozen=True)
class Monitor:
    """The monitoring settings of a Sentinel.

    name: this member's name. Times are in milliseconds. user, password: its credentials for the servers and the other
    Sentinels.
    """

    cluster: str
    name: str
    quorum: int
    down_after: int
    failover_timeout: int
    user: str
    password: str = field(repr=False)

    @property
    def settings(self) -> dict[str, str]:
        """The options for SENTINEL SET."""
        return {
            "quorum": str(self.quorum),
            "down-after-milliseconds": str(self.down_after),
            "failover-timeout": str(self.failover_timeout),
            "parallel-syncs": "1",
            "auth-user": self.user,
            "auth-pass": self.password,
        }

    @property
    def global_settings(self) -> dict[str, str]:
        """The options for SENTINEL CONFIG SET."""
        return {"sentinel-user": self.user, "sentinel-pass": self.password}

    @property
    def identity(self) -> str:
        """A stable ID, so that a Sentinel that lost its file rejoins with the same ID and is not counted twice."""
        return hashlib.sha1(f"{self.cluster} {self.name}".encode()).hexdigest()  # noqa: S324 - not used for security


def monitor_from_params(given: Mapping[str, Any]) -> Monitor:
    """Build this host's Sentinel settings from module parameters."""
    return Monitor(given["cluster"], given["name"], **given["watch"])


def server_file(primary: str, own: str) -> str:
    """Render a server's initial configuration. primary, own: the addresses of the primary and of this member."""
    text = "# Redis writes this file itself. What a run of the site decides is in /etc/redis, and is read after it.\n"
    host, port = split_address(primary)
    return text if primary == own else f"{text}replicaof {host} {port}\n"


def sentinel_file(watch: Monitor, primary: str) -> str:
    """Render a Sentinel's initial configuration."""
    host, port = split_address(primary)
    lines = [
        "# The Sentinel writes this file itself. What a run of the site decides is set through its interface.",
        f"sentinel myid {watch.identity}",
        f"sentinel monitor {watch.cluster} {host} {port} {watch.quorum}",
        *(f"sentinel {key} {watch.cluster} {value}" for key, value in watch.settings.items() if key != "quorum"),
        *(f"sentinel {key} {value}" for key, value in watch.global_settings.items()),
    ]
    return "\n".join(lines) + "\n"


def read_sentinel_credentials(text: str, watch: Monitor) -> dict[str, str]:
    """Read the users and passwords from a Sentinel's configuration file, because it does not report them."""
    options: dict[str, str] = {}
    for line in text.splitlines():
        words = shlex.split(line, comments=True) if line.startswith("sentinel ") else []
        if len(words) == 4 and words[2] == watch.cluster:
            options[words[1]] = words[3]
        elif len(words) == 3:
            options[words[1]] = words[2]
    return {key: options.get(key, "") for key in ("auth-user", "auth-pass", "sentinel-user", "sentinel-pass")}


def login_state(access: Access, address: str, *, runs: bool) -> str:
    """Return `down` if the local server or Sentinel is stopped, `no` if it rejects every password, otherwise `yes`.

    A running process that does not respond is busy, and its files must not be overwritten.
    """
    if not runs:
        return "down"
    try:
        access.call(address, "PING")
    except Refused:
        return "no"
    except Failed:
        pass
    return "yes"


def switch_persistence(access: Access, address: str, config: Mapping[str, str]) -> bool:
    """Make a running server persist its data in the format that its next start loads, before any restart.

    config: the settings of that start. Returns whether the format changed. Raises Failed.
    """
    try:
        with access.client(address) as client:
            return _switch_persistence(client, appends=data.is_aof_enabled(config))
    except Unreachable:
        return False  # the server is too busy to respond; the next start converts its last snapshot


def _switch_persistence(client: Client, *, appends: bool) -> bool:
    facts = parse_info(client.call("INFO", "persistence"))
    changes = (facts["aof_enabled"] == "1") != appends
    if changes and appends:
        client.call("CONFIG", "SET", "appendonly", "yes")
    elif changes:
        client.pipeline([("BGSAVE", "SCHEDULE")])  # rejected if a snapshot is already in progress, which is fine

    def rewrite_problem() -> str:
        current = parse_info(client.call("INFO", "persistence"))
        if current.get("aof_rewrites_consecutive_failures") not in (
            "0",
            facts.get("aof_rewrites_consecutive_failures"),
        ):
            raise Failed(f"redis {client.server} could not write its append-only file; check its journal")
        busy = current["aof_rewrite_in_progress"] != "0" or current["aof_rewrite_scheduled"] != "0"
        return f"redis {client.server} has not written its append-only file after {REWRITE_TIMEOUT} s" if busy else ""

    initial_rewrite = changes or facts.get("aof_base_size") == "0"  # or an earlier run was interrupted while waiting
    reason = until(rewrite_problem, REWRITE_TIMEOUT) if appends and initial_rewrite else ""
    if reason:
        raise Failed(reason)
    return changes


@dataclass(frozen=True)
class Process:
    """This host's server or Sentinel. acl: the text of its ACL file. state: the result of `login_state`."""

    directory: Path
    acl: str
    state: str


def initial_files(
    status: str, reading: ClusterView, processes: Mapping[str, Process], own: str, watch: Monitor, *, primary: str = ""
) -> dict[Path, str]:
    """Return the files to write, with their content.

    status: this host's membership status. own: its address. processes: its `server` and `sentinel`; a Redis Cluster
    node has only a server, which starts standalone and is assigned to a shard later. primary: the primary of a cluster
    that is being bootstrapped. Raises Failed if the Sentinel needs a file and the primary is unknown.
    """
    files: dict[Path, str] = {}
    if status == UNFORMED and not primary:
        return files
    leader = primary or cluster.live_primary(reading)
    server = processes["server"]
    if status != MEMBER or not (server.directory / SERVER).exists():
        files[server.directory / SERVER] = server_file(leader or own, own)
        files[server.directory / FIRST_START] = ""
    elif server.state == "down" and leader not in ("", own):
        files[server.directory / SERVER] = server_file(leader, own)  # the primary may have changed while it was stopped
    if sentinel := processes.get("sentinel"):
        # After a bootstrap or restore, the primary that the Sentinel monitored before is obsolete.
        reinitialize = status == UNFORMED and sentinel.state == "down"
        file = sentinel.directory / SENTINEL
        if not file.exists() or (reinitialize and monitored_primary(file, watch.cluster) != leader):
            if not leader:
                raise Failed(
                    f"{watch.name}: its Sentinel configuration is missing, and there is no primary to monitor; rerun"
                )
            files[file] = sentinel_file(watch, leader)
    for process in processes.values():
        # A running process maintains its own ACL file, so write it only if the process is down or rejects all logins.
        if process.state != "yes" or not (process.directory / USERS).exists():
            files[process.directory / USERS] = process.acl
    return files


def write_files(files: Mapping[Path, str], owner: str) -> None:
    """Atomically write files that only their owner can read. Raises Failed.

    The server's configuration is last, because it cannot start without it.
    """
    for path, text in sorted(files.items(), key=lambda item: item[0].name == SERVER):
        try:
            make_directory(path.parent, owner)
            with as_owner(path.parent):
                durable.write(path, text, 0o600)
        except (OSError, KeyError) as error:
            raise Failed(f"{path}: cannot be written: {error}") from error
