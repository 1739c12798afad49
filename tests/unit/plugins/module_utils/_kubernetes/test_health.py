# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kubernetes cluster health problems derived from one reading, and the DNS queries and responses of the check."""

from __future__ import annotations

import struct
from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import health
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.health import ProbeResults
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.serving import (
    ProbeResults as KubeletResults,
)


def node(name: str, unschedulable: bool = False, **conditions: str) -> dict[str, Any]:
    reported = {"Ready": "True", "DiskPressure": "False", **conditions}
    listed = [{"type": kind, "status": status, "message": f"{kind} message"} for kind, status in reported.items()]
    return {
        "metadata": {"name": name},
        "spec": {"unschedulable": True} if unschedulable else {},
        "status": {"conditions": listed},
    }


HEALTHY = ProbeResults(
    nodes=[node("n1"), node("n2")],
    servers={"https://10.0.1.11:6443": ""},
    names={"10.96.0.10": "", "10.244.1.2": ""},
    metrics=["n1", "n2"],
)


def test_healthy_cluster_has_no_problems() -> None:
    assert health.find_problems(["n1", "n2"], HEALTHY, metrics=True) == []


@pytest.mark.parametrize(
    ("reading", "problem"),
    [
        (replace(HEALTHY, nodes=[node("n1")]), "n2 is not in the cluster"),
        (replace(HEALTHY, nodes=[*HEALTHY.nodes, node("n3")]), "n3 is in the cluster but not in the inventory"),
        (replace(HEALTHY, nodes=[node("n1", Ready="Unknown"), node("n2")]), "n1 is not ready: Ready message"),
        (replace(HEALTHY, nodes=[{"metadata": {"name": "n1"}}, node("n2")]), "n1 is not ready: no reason reported"),
        (
            replace(HEALTHY, nodes=[node("n1", DiskPressure="True"), node("n2")]),
            "n1 has DiskPressure: DiskPressure message",
        ),
        (
            replace(HEALTHY, nodes=[node("n1", unschedulable=True), node("n2")]),
            "n1 is cordoned and accepts no new pods",
        ),
        (
            replace(HEALTHY, serving=KubeletResults(untrusted={"n1": "x"})),
            "n1: the kubelet has no valid certificate: x",
        ),
        (replace(HEALTHY, serving=KubeletResults(unreachable={"n1": "x"})), "n1: the kubelet does not respond: x"),
        (replace(HEALTHY, waiting=["n1"]), "n1 is waiting for its CSR to be approved"),
        (replace(HEALTHY, pending={"csr-1": "x"}), "CSR csr-1 is pending: x"),
        (replace(HEALTHY, servers={"https://10.0.1.11:6443": "x"}), "https://10.0.1.11:6443 is not ready: x"),
        (
            replace(HEALTHY, names={"10.96.0.10": "timed out"}),
            "DNS lookup at 10.96.0.10 failed: timed out",
        ),
        (replace(HEALTHY, metrics="x"), "metrics are unavailable: x"),
        (replace(HEALTHY, metrics=["n1"]), "n2 has no metrics"),
    ],
)
def test_each_cluster_problem_is_reported(reading: ProbeResults, problem: str) -> None:
    problems = health.find_problems(["n1", "n2"], reading, metrics=True)
    assert problem in problems
    assert len(problems) <= 2


def test_missing_metrics_are_ignored_when_not_enabled() -> None:
    assert health.find_problems(["n1", "n2"], replace(HEALTHY, metrics="x"), metrics=False) == []


def test_dns_query_is_encoded_per_rfc_1035() -> None:
    assert health.build_dns_query(0x1234, "a.bc.") == bytes.fromhex(
        "1234 0100 0001 0000 0000 0000 0161 026263 00 0001 0001"
    )


def header(number: int = 7, flags: int = 0x8180, answers: int = 1) -> bytes:
    return struct.pack(">6H", number, flags, 1, answers, 0, 0) + b"..."


@pytest.mark.parametrize(
    ("response", "reported"),
    [
        (header(), ""),
        (header(number=8), "the response does not match the query"),
        (header(flags=0x0100), "the response does not match the query"),
        (header(flags=0x8183), "the server returned NXDOMAIN (no such name)"),
        (header(flags=0x8182), "the server returned error 2"),
        (header(answers=0), "the response contains no address"),
        (b"\0\7", "the response is truncated"),
    ],
)
def test_dns_response_errors_are_described(response: bytes, reported: str) -> None:
    assert health.dns_response_error(response, 7) == reported
