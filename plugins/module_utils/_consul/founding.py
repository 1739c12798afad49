# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a Consul cluster begins: its servers together, once, and its first token from the site's secrets.

A server that runs without data founds nothing: it waits to be let in by a leader. Whether there is a cluster is asked
of the servers themselves, who say what their data know of others.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._consul import client as consul
from ansible_collections.holdfast.platform.plugins.module_utils._consul import cluster
from ansible_collections.holdfast.platform.plugins.module_utils._consul.client import Client, Unreachable, path
from ansible_collections.holdfast.platform.plugins.module_utils._consul.cluster import Access
from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

#: The policy that allows everything (agent/structs/acl.go).
MANAGEMENT = "00000000-0000-0000-0000-000000000001"
#: What the next start is told besides; the unit removes it, so that no later one is. systemd reads it for root, so it
#: does not lie where the service writes.
ENVIRONMENT = Path("/var/lib/holdfast/consul/first-start.env")


def judge(found: Mapping[str, Sequence[str] | str]) -> bool | str:
    """Whether there is a cluster, from what each member knows; a text when that can't be told yet."""
    if any(known and not isinstance(known, str) for known in found.values()):
        return True
    silent = {name: known for name, known in found.items() if isinstance(known, str)}
    if not silent:
        return False
    return (
        f"no Consul server knows of a cluster, and {', '.join(sorted(silent))} may have its data, but does not answer: "
        f"{'; '.join(silent.values())}. Start it. A new cluster is formed by all its members in one run "
        "(without --limit)"
    )


def _peers(answer: cluster.Answer | str) -> Sequence[str] | str:
    return answer if isinstance(answer, str) else answer.peers


def formed(members: Mapping[str, str], access: Access, seconds: float, clock: Clock = REAL) -> bool:
    """Whether there is a cluster; with a leader, when there is one. Raises Failed when it can't be told."""
    found: bool | str = ""

    def look() -> str:
        nonlocal found
        found = judge({name: _peers(cluster.ask(url, access)) for name, url in members.items()})
        return found if isinstance(found, str) else ""

    if reason := until(look, seconds, 1, clock):
        raise Failed(reason)
    if found:
        wait(members, access, seconds, clock)
    return bool(found)


def wait(members: Mapping[str, str], access: Access, seconds: float, clock: Clock = REAL) -> None:
    """Wait until somebody leads. Raises Failed after seconds."""

    def look() -> str:
        try:
            with Client(list(members.values()), ca=access.ca, timeout=cluster.PATIENCE) as client:
                return "" if client.get(path("status/leader")) else "no server leads"
        except Failed as error:
            return str(error)

    if reason := until(look, seconds, 0.5, clock):
        raise Failed(
            f"Consul has no leader after {seconds:g} s: {reason}. It needs a majority of its servers: start them"
        )


def found(unit: str, size: int) -> None:
    """Start this server as one of `size` that form a cluster as soon as all of them see each other.

    Consul itself asks the others first whether one of them has a cluster already, and joins that.
    """
    ENVIRONMENT.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(ENVIRONMENT, f"CONSUL_FIRST_START=-bootstrap-expect={size}\n")
    run(["systemctl", "restart", "--", unit])


def enter(client: Client, tokens: Sequence[str], clock: Clock = REAL) -> bool:
    """Get in with one of the site's tokens; the first becomes the cluster's own when that has none yet.

    Returns whether it had none. Raises Failed when the cluster has others.
    """

    def attempt() -> str:
        try:
            return "" if cluster.admitted(client, tokens) else consul.UNKNOWN
        except (consul.Refused, Unreachable) as error:  # a leader that has just been chosen reads its data first
            return str(error)

    reason = until(lambda: "" if (said := attempt()) == consul.UNKNOWN else said, 30, 0.5, clock)
    if reason:
        raise Failed(reason)
    if client.token:
        return False
    refusal = _bootstrap(client, tokens[0])
    # A server that has just joined does not know the tokens of its cluster yet.
    if reason := until(attempt, 15, 0.5, clock):
        raise Failed(refusal or f"Consul does not take the token that it was given as its first: {reason}")
    return not refusal


def _bootstrap(client: Client, token: str) -> str:
    """Let the cluster have its first token; why it did not take one, when it has others.

    Up to version 1.14 it draws one itself, which is used once, for ours.
    """
    try:
        first = client.write("PUT", path("acl/bootstrap"), {"BootstrapSecret": token})
    except consul.Refused as refusal:
        if "no longer allowed" not in str(refusal):
            raise
        return (
            "this Consul has its first token already, and it is none of the site's secret consul/management: somebody "
            "else has set it up, or a run was killed just then. Import the token that is in force (holdfast "
            f"secrets import), or let Consul forget it: docs/services/consul.md, No way in. It says: {refusal}"
        )
    if first["SecretID"] == token:
        return ""
    client.token = first["SecretID"]
    with contextlib.suppress(consul.Unsure):  # whether ours is there is looked at in any case
        body = {"SecretID": token, "Description": "holdfast-management", "Policies": [{"ID": MANAGEMENT}]}
        client.write("PUT", path("acl/token"), body)
    if cluster.admitted(client, [token]):
        client.write("DELETE", path("acl/token", first["AccessorID"]))
    return ""
