# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that kubelets serve a certificate signed by the cluster CA, and wait until they do."""

from __future__ import annotations

import json
import socket
import ssl
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from .._host.wait import REAL, Clock
from . import approve
from .approve import Requester
from .client import Client, map_concurrently

#: The declared names and addresses of each node, installed on control plane nodes.
DECLARED_NODES = Path("/etc/holdfast/kubernetes/nodes.json")

#: Timeout in seconds for a TLS handshake with a kubelet, and the number of concurrent probes.
_HANDSHAKE_TIMEOUT, _CONCURRENCY = 3.0, 32


@dataclass(frozen=True)
class ProbeResults:
    """Kubelet probe results by node. untrusted: certificate problems; unreachable: why a kubelet is unreachable."""

    untrusted: Mapping[str, str] = field(default_factory=dict)
    unreachable: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class ApprovalResult:
    """The nodes whose CSRs were approved, the reason for each pending CSR, and the last probe results."""

    approved: list[str]
    pending: dict[str, str]
    probes: ProbeResults


def approve_and_wait(
    send: Requester,
    probe: Callable[[], ProbeResults],
    identities: Mapping[str, Iterable[str]],
    seconds: float,
    *,
    check: bool = False,
    clock: Clock = REAL,
) -> ApprovalResult:
    """Approve valid CSRs until every reachable kubelet has a trusted certificate, or the timeout expires.

    Kubelets request a certificate within seconds of starting. Unreachable kubelets are not waited for.
    """
    approved: set[str] = set()
    deadline = clock.now() + seconds
    while True:
        new, pending = approve.approve(send, identities, check=check)
        approved.update(new)
        results = probe()
        if check or not results.untrusted or clock.now() >= deadline:
            return ApprovalResult(sorted(approved), pending, results)
        clock.sleep(1)


def require_certificates(client: Client, authorities: str, names: Iterable[str], seconds: float) -> None:
    """Approve serving CSRs until all these kubelets serve a certificate signed by one of these CAs (PEM).

    Runs on a control plane node and uses its list of declared nodes. Raises Failed, also for unreachable kubelets.
    """
    paths = [f"/api/v1/nodes/{name}" for name in names]
    declared = json.loads(DECLARED_NODES.read_text(encoding="utf-8"))

    def probe_all() -> ProbeResults:
        results = probe_kubelets([node for path in paths if (node := client.get(path))], authorities)
        return ProbeResults({**results.untrusted, **results.unreachable})

    result = approve_and_wait(client.request_unless_stale, probe_all, declared, seconds)
    if result.probes.untrusted:
        reasons = [f"{name}: {reason}" for name, reason in sorted(result.probes.untrusted.items())]
        pending = [f"CSR {name} is pending: {reason}" for name, reason in result.pending.items()]
        raise Failed(f"kubelets do not serve a trusted certificate after {seconds:g} s: {'; '.join(reasons + pending)}")


def endpoint(node: Mapping[str, Any]) -> tuple[str, int] | None:
    """Return the address and port at which clients reach a node's kubelet; None if not reported yet."""
    status = node.get("status") or {}
    addresses = [entry["address"] for entry in status.get("addresses", ()) if entry["type"] == "InternalIP"]
    port = ((status.get("daemonEndpoints") or {}).get("kubeletEndpoint") or {}).get("Port", 10250)
    return (addresses[0], port) if addresses else None


def probe_kubelets(nodes: Iterable[Mapping[str, Any]], ca: str) -> ProbeResults:
    """Probe the kubelets of these Node objects. ca: the CA bundle in PEM."""
    context = rest.tls_context(ca_pem=ca)
    endpoints = {node["metadata"]["name"]: endpoint(node) for node in nodes}
    results = map_concurrently(lambda place: _probe_kubelet(place, context), endpoints.values(), _CONCURRENCY)
    untrusted = {name: reason for name, (reachable, reason) in zip(endpoints, results) if reachable and reason}
    unreachable = {name: reason for name, (reachable, reason) in zip(endpoints, results) if not reachable}
    return ProbeResults(untrusted, unreachable)


def _probe_kubelet(place: tuple[str, int] | None, context: ssl.SSLContext) -> tuple[bool, str]:
    """Return whether a kubelet is reachable, and why its certificate is not trusted."""
    if place is None:
        return False, "the node has not reported its address yet"
    try:
        with socket.create_connection(place, timeout=_HANDSHAKE_TIMEOUT) as connection:
            try:
                with context.wrap_socket(connection, server_hostname=place[0]):
                    return True, ""
            except ssl.SSLCertVerificationError as error:
                return True, error.verify_message
            except OSError:  # a kubelet without a certificate aborts the handshake
                return True, "no certificate has been issued yet"
    except OSError as error:
        return False, str(error)
