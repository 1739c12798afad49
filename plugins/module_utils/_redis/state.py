# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runtime configuration of a server and its Sentinel: settings that need no restart, and monitoring options.

Users are handled in `users`. A server is configured with CONFIG SET. Each Sentinel is configured separately with
SENTINEL SET, because Sentinels do not propagate their settings.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._host.run import Failed
from . import cluster
from .client import Argument, Client, Error, parse_pairs, split_address
from .member import Monitor, read_sentinel_credentials
from .users import Plan

#: Size units, as defined in redis.conf.
UNITS = {"b": 1, "k": 1000, "kb": 1024, "m": 1000**2, "mb": 1024**2, "g": 1000**3, "gb": 1024**3}
#: The expansion of the alias A in notify-keyspace-events.
EVENTS = "g$lshzxetd"
SECRET = ("masterauth", "tls-key-file-pass", "auth-pass", "sentinel-pass")


def normalize(value: Any) -> str:
    """Normalize a setting to the format of CONFIG GET: sizes in bytes, booleans as yes and no."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    text = str(value)
    if text.lower() in ("yes", "no"):
        return text.lower()
    match = re.fullmatch(r"(\d+)([kmg]?b|[kmg])", text.lower())
    return str(int(match[1]) * UNITS[match[2]]) if match else text


def parse_buffer_limits(text: str) -> dict[str, tuple[str, ...]]:
    """Parse output buffer limits by client class. The server reports every class, including those not set."""
    words = [normalize(word) for word in text.lower().replace("slave", "replica").split()]
    return {words[start]: tuple(words[start + 1 : start + 4]) for start in range(0, len(words), 4)}


def is_equivalent(key: str, wanted: str, live: str) -> bool:
    """Return whether two normalized values are equivalent to the server."""
    if key == "notify-keyspace-events":
        return set(wanted.replace("A", EVENTS)) == set(live.replace("A", EVENTS))
    if key == "client-output-buffer-limit":
        return parse_buffer_limits(wanted).items() <= parse_buffer_limits(live).items()
    return wanted == live


def _describe(key: str, old: str | None, new: str) -> str:
    return f"{key} changed" if key in SECRET else f"{key}: {old!r} -> {new!r}"


def plan_settings(wanted: Mapping[str, Any], live: Mapping[str, str]) -> Plan:
    """Plan the CONFIG SET command. live: the result of CONFIG GET. Raises Failed for an unknown setting."""
    unknown = sorted(set(wanted) - set(live))
    if unknown:
        raise Failed(f"redis_settings: this Redis version has no setting {', '.join(unknown)}")
    changed = {
        key: normalize(value) for key, value in wanted.items() if not is_equivalent(key, normalize(value), live[key])
    }
    if not changed:
        return Plan()
    descriptions = [_describe(key, live[key], value) for key, value in changed.items()]
    return Plan([("CONFIG", "SET", *(word for pair in changed.items() for word in pair))], descriptions)


def plan_monitoring(watch: Monitor, reported: Mapping[str, str] | None, file: Mapping[str, str], primary: str) -> Plan:
    """Plan the commands for a Sentinel.

    reported: its SENTINEL MASTER reply, or None if it does not monitor the cluster.
    file: the users and passwords in its configuration file. primary: the live primary's address. Raises Failed if it
    must start monitoring and there is no primary.
    """
    commands: list[Sequence[Argument]] = []
    descriptions: list[str] = []
    if reported is None:
        if not primary:
            raise Failed(
                f"the Sentinel of {watch.name} is not monitoring the cluster, and there is no primary to monitor"
            )
        host, port = split_address(primary)
        commands.append(("SENTINEL", "MONITOR", watch.cluster, host, port, watch.quorum))
        descriptions.append(f"started monitoring {watch.cluster}")
    current = {**file, **(reported or {})}
    for command, settings in ((("SET", watch.cluster), watch.settings), (("CONFIG", "SET"), watch.global_settings)):
        for key, value in settings.items():
            if current.get(key) != value:
                commands.append(("SENTINEL", *command, key, value))
                descriptions.append(_describe(key, current.get(key), value))
    return Plan(commands, descriptions)


def diff_monitoring(client: Client, watch: Monitor, file: Path, reading: cluster.ClusterView) -> Plan:
    """Query a running Sentinel, read its configuration file, and plan its changes."""
    reply = client.pipeline([("SENTINEL", "MASTER", watch.cluster)])[0]
    reported = None if isinstance(reply, Error) else parse_pairs(reply)
    try:
        credentials = read_sentinel_credentials(file.read_text(encoding="utf-8"), watch)
    except OSError as error:
        raise Failed(f"{file}: {error.strerror}; the Sentinel writes this file itself and must be running") from error
    return plan_monitoring(watch, reported, credentials, cluster.live_primary(reading))


def readiness_problem(reading: cluster.ClusterView, name: str) -> str:
    """Return why a member is not in service yet or its Sentinel reports an error, or an empty string."""
    try:
        leader = cluster.live_primary(reading)
    except Failed as error:
        return str(error)
    if not leader:
        return "there is no primary"
    reason = cluster.member_problem(reading, reading.members[name], leader)
    if reason:
        return reason
    sentinel = reading.sentinels[name]
    return f"the Sentinel of {name}: {sentinel.error}" if sentinel.error else ""
