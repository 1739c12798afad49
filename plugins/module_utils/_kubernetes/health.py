# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cluster health checks: `collect` probes over the network, as a client would, and `find_problems` evaluates."""

from __future__ import annotations

import random
import socket
import struct
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from .._host.wait import until
from . import approve
from . import client as kube
from . import serving as kube_serving
from .client import Client, Object

#: Conditions under which a node cannot run pods normally (kubernetes.io, Node Status, "Conditions").
_PRESSURES = ("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
_SLICES = "/apis/discovery.k8s.io/v1/namespaces/kube-system/endpointslices"
_METRICS = "/apis/metrics.k8s.io/v1beta1/nodes"
#: DNS query timeout in seconds, and the number of attempts, because UDP may drop a query.
_DNS_TIMEOUT, _DNS_ATTEMPTS = 2.0, 3
#: Seconds to wait for a new node's first metrics: a few 15 s scrape intervals of metrics-server.
_METRICS_TIMEOUT = 60.0


@dataclass(frozen=True)
class ProbeResults:
    """The results of one check. Strings are errors, empty on success; metrics: the nodes that have metrics."""

    nodes: Sequence[Object] = ()
    serving: kube_serving.ProbeResults = field(default_factory=kube_serving.ProbeResults)
    pending: Mapping[str, str] = field(default_factory=dict)
    waiting: Sequence[str] = ()
    servers: Mapping[str, str] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)
    metrics: Sequence[str] | str = ()


def find_problems(declared: Iterable[str], reading: ProbeResults, *, metrics: bool) -> list[str]:
    """Return a message for each problem; empty if the cluster is healthy.

    declared: the node names; metrics: whether every node must have metrics.
    """
    problems = [f"{url} is not ready: {reason}" for url, reason in reading.servers.items() if reason]
    nodes = {node["metadata"]["name"]: node for node in reading.nodes}
    problems += [f"{name} is not in the cluster" for name in declared if name not in nodes]
    problems += [f"{name} is in the cluster but not in the inventory" for name in sorted(set(nodes) - set(declared))]
    for name, node in nodes.items():
        problems += [f"{name} {reason}" for reason in _node_problems(node)]
    problems += [
        f"{name}: the kubelet has no valid certificate: {reason}" for name, reason in reading.serving.untrusted.items()
    ]
    problems += [
        f"{name}: the kubelet does not respond: {reason}" for name, reason in reading.serving.unreachable.items()
    ]
    problems += [f"{name} is waiting for its CSR to be approved" for name in reading.waiting]
    problems += [f"CSR {name} is pending: {reason}" for name, reason in reading.pending.items()]
    problems += [f"DNS lookup at {address} failed: {reason}" for address, reason in reading.names.items() if reason]
    if metrics and isinstance(reading.metrics, str):
        problems.append(f"metrics are unavailable: {reading.metrics}")
    elif metrics:
        problems += [f"{name} has no metrics" for name in nodes if name not in reading.metrics]
    return problems


def _node_problems(node: Mapping[str, Any]) -> list[str]:
    conditions = kube.conditions(node)
    reason = kube.not_ready_reason(node)
    problems = [f"is not ready: {reason}"] if reason else []
    pressures = [conditions[entry] for entry in _PRESSURES if conditions.get(entry, {}).get("status") == "True"]
    problems += [f"has {entry['type']}: {entry.get('message', '')}" for entry in pressures]
    return problems + (["is cordoned and accepts no new pods"] if (node.get("spec") or {}).get("unschedulable") else [])


def collect(
    client: Client,
    identities: Mapping[str, Iterable[str]],
    servers: Sequence[str],
    dns: Mapping[str, str],
    *,
    metrics: bool,
) -> ProbeResults:
    """Probe the cluster. Raises Failed if the API cannot be queried at all.

    identities: names and addresses by node; servers: API server URLs; dns: the `address` of the cluster DNS and a
    `name` that it must resolve; metrics: whether to check node metrics.
    """
    nodes = list(client.items("/api/v1/nodes"))
    waiting, pending = approve.approve(client.request_unless_stale, identities, check=True)
    slices = client.items(_SLICES, labelSelector="kubernetes.io/service-name=kube-dns")
    endpoints = [endpoint for endpoint_slice in slices for endpoint in endpoint_slice.get("endpoints") or ()]
    ready = [endpoint for endpoint in endpoints if (endpoint.get("conditions") or {}).get("ready", True)]
    replicas = sorted({address for endpoint in ready for address in endpoint["addresses"]})
    return ProbeResults(
        nodes,
        kube_serving.probe_kubelets(nodes, client.access.ca),
        pending,
        waiting,
        _probe_all(servers, lambda url: probe_api_server(client, url)),
        # Also query each replica directly, which tests the pod network across nodes and zones.
        _probe_all([dns["address"], *replicas], lambda address: probe_dns(address, dns["name"])),
        _nodes_with_metrics(client, [node["metadata"]["name"] for node in nodes if not _node_problems(node)])
        if metrics
        else (),
    )


def _probe_all(targets: Sequence[str], function: Callable[[str], str]) -> dict[str, str]:
    return dict(zip(targets, kube.map_concurrently(function, targets, workers=32)))


def _nodes_with_metrics(client: Client, expected: Sequence[str]) -> list[str] | str:
    """Return the nodes that have metrics, or the API error. Waits because a new node's metrics take a while."""
    result: list[str] | str = []

    def poll() -> str:
        nonlocal result
        try:
            result = [item["metadata"]["name"] for item in client.items(_METRICS)]
        except Failed as failure:
            result = str(failure)
            return result
        return "" if set(expected) <= set(result) else "some nodes have no metrics"

    until(poll, _METRICS_TIMEOUT, pause=2)
    return result


def probe_api_server(client: Client, url: str) -> str:
    """Probe one API server directly and return why it is not ready; empty if it is."""
    try:
        status, _, body = rest.Transport(lambda: kube.tls_context(client.access)).send(url, "/readyz")
    except (rest.UnreachableError, rest.TlsError) as error:
        return str(error).removeprefix(f"{url}: ")
    return "" if status == HTTPStatus.OK else body.decode(errors="replace").strip()[:300] or f"HTTP {status}"


def probe_dns(address: str, name: str) -> str:
    """Return why a DNS server cannot resolve a name to an IPv4 address; empty if it can."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    reason = ""
    for _ in range(_DNS_ATTEMPTS):
        query_id = random.randrange(1 << 16)  # noqa: S311 - only matches responses to queries, not used for security
        try:
            with socket.socket(family, socket.SOCK_DGRAM) as sock:
                sock.settimeout(_DNS_TIMEOUT)
                sock.connect((address, 53))
                sock.send(build_dns_query(query_id, name))
                reason = dns_response_error(sock.recv(4096), query_id)
        except OSError as error:
            reason = str(error)
        if not reason:
            return ""
    return reason


def build_dns_query(number: int, name: str) -> bytes:
    """Build a DNS query (RFC 1035, 4.1): recursion desired, type A, class IN."""
    labels = b"".join(bytes([len(label)]) + label.encode("ascii") for label in name.rstrip(".").split("."))
    return struct.pack(">6H", number, 0x0100, 1, 0, 0, 0) + labels + b"\0" + struct.pack(">2H", 1, 1)


def dns_response_error(response: bytes, number: int) -> str:
    """Return what is wrong with a DNS response; empty if it matches the query and has an answer."""
    if len(response) < 12:
        return "the response is truncated"
    (response_id, flags, _, answer_count, _, _) = struct.unpack(">6H", response[:12])
    if response_id != number or not flags & 0x8000:
        return "the response does not match the query"
    code = flags & 0x000F
    if code:
        return f"the server returned {'NXDOMAIN (no such name)' if code == 3 else f'error {code}'}"
    return "" if answer_count else "the response contains no address"
