# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bootstrap a Consul cluster: start all servers together once, then bootstrap ACLs with the site's management token.

A server that starts without data does not bootstrap; it waits for a leader to add it. To detect an existing cluster,
each server is queried for the Raft peers in its own data.
"""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from pathlib import Path

from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from . import client as consul
from . import cluster
from .client import Client, Unreachable, path
from .cluster import Access

#: The ID of the global-management policy (agent/structs/acl.go).
MANAGEMENT_POLICY_ID = "00000000-0000-0000-0000-000000000001"
#: Extra arguments for the next start only; the unit deletes the file. systemd reads it as root, so it is outside the
#: directories that the service can write to.
ENVIRONMENT = Path("/var/lib/holdfast/consul/first-start.env")


def detect_cluster(found: Mapping[str, Sequence[str] | str]) -> bool | str:
    """Return whether a cluster exists, based on each member's peers, or an error message if that is not known yet."""
    if any(peers and not isinstance(peers, str) for peers in found.values()):
        return True
    unreachable = {name: peers for name, peers in found.items() if isinstance(peers, str)}
    if not unreachable:
        return False
    return (
        f"no reachable Consul server belongs to a cluster, and {', '.join(sorted(unreachable))} may have cluster data "
        f"but is unreachable: {'; '.join(unreachable.values())}. Start it. Bootstrapping a new cluster needs all "
        "servers in one run (without --limit)"
    )


def cluster_exists(access: Access, seconds: float) -> bool:
    """Return whether a cluster exists, and wait for its leader if so. Raises Failed if this cannot be determined."""
    exists: bool | str = ""

    def poll() -> str:
        nonlocal exists
        statuses = {name: cluster.query_server(url, access) for name, url in access.members.items()}
        exists = detect_cluster({name: one if isinstance(one, str) else one.peers for name, one in statuses.items()})
        return exists if isinstance(exists, str) else ""

    if reason := until(poll, seconds, 1):
        raise Failed(reason)
    if exists:
        wait_for_leader(access, seconds)
    return bool(exists)


def wait_for_leader(access: Access, seconds: float) -> None:
    """Wait until the cluster has a leader. Raises Failed on timeout."""

    def poll() -> str:
        try:
            with Client(list(access.members.values()), ca=access.ca, timeout=cluster.QUERY_TIMEOUT) as client:
                return "" if client.get(path("status/leader")) else "no server is the leader"
        except Failed as error:
            return str(error)

    if reason := until(poll, seconds, 0.5):
        raise Failed(
            f"Consul has no leader after {seconds:g} s: {reason}. Start a majority of the servers to reach quorum"
        )


def bootstrap_cluster(unit: str, size: int) -> None:
    """Start this server with `-bootstrap-expect`, so that the cluster bootstraps once `size` servers see each other.

    Consul first checks whether one of the other servers already belongs to a cluster, and joins that cluster if so.
    """
    ENVIRONMENT.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(ENVIRONMENT, f"CONSUL_FIRST_START=-bootstrap-expect={size}\n")
    run(["systemctl", "restart", "--", unit])


def authenticate(client: Client, tokens: Sequence[str]) -> bool:
    """Authenticate with one of the site's tokens. If ACLs are not bootstrapped yet, bootstrap them with the first one.

    Returns whether ACLs were bootstrapped. Raises Failed if the cluster accepts only other tokens.
    """

    def attempt() -> str:
        try:
            return "" if cluster.select_token(client, tokens) else consul.ACL_NOT_FOUND
        except (consul.Refused, Unreachable) as error:  # a newly elected leader is still loading its data
            return str(error)

    reason = until(lambda: "" if (problem := attempt()) == consul.ACL_NOT_FOUND else problem, 30, 0.5)
    if reason:
        raise Failed(reason)
    if client.token:
        return False
    refusal = _bootstrap_acls(client, tokens[0])
    # A server that has just joined has not replicated the tokens yet.
    if reason := until(attempt, 15, 0.5):
        raise Failed(refusal or f"Consul rejects the management token after ACL bootstrap: {reason}")
    return not refusal


def create_management_token(client: Client, secret: str) -> None:
    """Create the site's management token. Raises Failed."""
    body = {"SecretID": secret, "Description": "holdfast-management", "Policies": [{"ID": MANAGEMENT_POLICY_ID}]}
    client.write("PUT", path("acl/token"), body)


def _bootstrap_acls(client: Client, token: str) -> str:
    """Bootstrap the ACL system with the token. Return an error message if it is already bootstrapped.

    Up to version 1.14, Consul generates its own bootstrap token, which is used once to create ours.
    """
    try:
        initial = client.write("PUT", path("acl/bootstrap"), {"BootstrapSecret": token})
    except consul.Refused as refusal:
        if "no longer allowed" not in str(refusal):
            raise
        return (
            "the ACL system is already bootstrapped, and not with the site's secret consul/management: it was set up "
            "outside Holdfast, or a run was killed during ACL bootstrap. Import the active token (holdfast secrets "
            "import), or reset the ACL bootstrap: see 'lost management token' in docs/services/consul.md. "
            f"Consul reported: {refusal}"
        )
    if initial["SecretID"] == token:
        return ""
    client.token = initial["SecretID"]
    with contextlib.suppress(consul.UnknownOutcome):  # the result is read back below
        create_management_token(client, token)
    if cluster.select_token(client, [token]):
        client.write("DELETE", path("acl/token", initial["AccessorID"]))
    return ""
