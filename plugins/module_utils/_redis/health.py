# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks for Redis with Sentinel: `find_problems` evaluates its state, and `probe` acts as a client."""

from __future__ import annotations

import time
from collections.abc import Mapping

from .._host.run import Failed
from . import cluster
from .client import Access, Error
from .cluster import ClusterView

#: TTL of the probe key, in seconds.
PROBE_TTL = 60
#: Milliseconds to wait for the probe key to replicate.
REPLICATION_TIMEOUT_MS = 5000
#: The INFO fields that report the status of the last write to disk, and what each one covers.
PERSISTENCE_FIELDS = {
    "aof_last_write_status": "its append-only file",
    "aof_last_bgrewrite_status": "its rewritten append-only file",
    "rdb_last_bgsave_status": "a snapshot",
}


def find_problems(reading: ClusterView) -> list[str]:
    """Return the cluster's problems as messages that name the affected members."""
    try:
        leader = cluster.live_primary(reading)
    except Failed as error:
        return [str(error)]
    problems = [] if leader else ["no member is the primary"]
    for member in reading.members.values():
        reason = cluster.member_problem(reading, member, leader)
        if reason:
            problems.append(reason)
        problems += [
            f"{member.name} could not write {label}: {member.facts[key]}"
            for key, label in PERSISTENCE_FIELDS.items()
            if member.facts.get(key, "ok") != "ok"
        ]
    declared = {member.address for member in reading.members.values()}
    for sentinel in reading.sentinels.values():
        problems += [
            f"the Sentinel of {sentinel.name} {reason}" for reason in _sentinel_problems(reading, sentinel, declared)
        ]
    for member in reading.members.values():
        if member.address == leader:
            undeclared = sorted(set(member.attached) - declared)
            problems += [f"{other} replicates from {member.name} but is not a declared member" for other in undeclared]
    return problems


def _sentinel_problems(reading: ClusterView, sentinel: cluster.Sentinel, declared: set[str]) -> list[str]:
    """Return the problems of one Sentinel."""
    if sentinel.error:
        return [f"is not responding: {sentinel.error}"]
    problems = []
    reported = cluster.reported_primary(reading)
    if sentinel.primary != reported:
        problems.append(
            f"reports {reading.name_of(sentinel.primary)} as the primary, "
            f"but the others report {reading.name_of(reported)}"
        )
    if sentinel.flags != "master":
        problems.append(f"reports the primary's flags as {sentinel.flags}")
    if sentinel.others != len(reading.sentinels) - 1:
        problems.append(
            f"lists {sentinel.others} other Sentinels, but {len(reading.sentinels) - 1} are declared; run "
            "`holdfast remove` for a member that is permanently gone"
        )
    if sentinel.unusable:
        problems.append(f"would be unable to fail over: {sentinel.unusable}")
    undeclared = sorted(set(sentinel.replicas) - declared)
    if undeclared:
        problems.append(f"monitors undeclared replicas: {', '.join(undeclared)}; remove them with `holdfast remove`")
    return problems


def discover(sentinels: Mapping[str, str], name: str, access: Access) -> str:
    """Get the primary's address from the first Sentinel that responds, as a client does. Raises Failed."""
    reasons = []
    for address in sentinels.values():
        try:
            host, port = access.call(address, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", name)
            return cluster.join_address(host, port)
        except (Failed, TypeError) as error:
            reasons.append(str(error))
    raise Failed(f"no Sentinel reports a primary: {'; '.join(reasons)}")


def probe(reading: ClusterView, name: str, address: str, access: Access) -> list[str]:
    """Write a key on the primary, read it from every member, and return the problems.

    name: the member that runs the probe, used in the key name.
    """
    key, value = f"holdfast:verify:{name}", f"{time.time():.6f}"
    replicas = [member for member in reading.members.values() if member.address != address]
    try:
        with access.client(address) as client:
            client.call("SET", key, value, "EX", PROBE_TTL)
            acknowledged = client.call("WAIT", len(replicas), REPLICATION_TIMEOUT_MS)
    except Failed as error:
        return [f"a write through the Sentinels failed: {error}"]
    problems = []
    if acknowledged < len(replicas):
        problems.append(
            f"a write reached {acknowledged} of {len(replicas)} replicas in {REPLICATION_TIMEOUT_MS / 1000:g} s"
        )
    for member in reading.members.values():
        try:
            actual = access.call(member.address, "GET", key)
        except Failed as error:
            problems.append(f"{member.name}: {error}")
            continue
        if actual != value:
            problems.append(f"{member.name} is missing the value written to {reading.name_of(address)}")
    return problems


def check_authentication(addresses: Mapping[str, str], access: Access) -> list[str]:
    """Report the servers and Sentinels that accept unauthenticated clients. addresses: by description."""
    problems = []
    for label, address in addresses.items():
        client = access.client(address)
        try:
            with client:
                reply = client.call_unauthenticated("PING")
        except Failed:
            continue
        if not isinstance(reply, Error):
            problems.append(f"{label} accepts clients without a password")
    return problems
