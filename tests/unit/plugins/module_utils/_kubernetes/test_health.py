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
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.serving import ProbeResults as Look


def node(name: str, unschedulable: bool = False, **conditions: str) -> dict[str, Any]:
    reported = {"Ready": "True", "DiskPressure": "False", **conditions}
    listed = [{"type": kind, "status": status, "message": f"{kind} it is"} for kind, status in reported.items()]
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
        (replace(HEALTHY, nodes=[*HEALTHY.nodes, node("n3")]), "n3 is in the cluster, and nobody declared it"),
        (replace(HEALTHY, nodes=[node("n1", Ready="Unknown"), node("n2")]), "n1 is not ready: Ready it is"),
        (replace(HEALTHY, nodes=[{"metadata": {"name": "n1"}}, node("n2")]), "n1 is not ready: it has not said why"),
        (
            replace(HEALTHY, nodes=[node("n1", DiskPressure="True"), node("n2")]),
            "n1 has DiskPressure: DiskPressure it is",
        ),
        (replace(HEALTHY, nodes=[node("n1", unschedulable=True), node("n2")]), "n1 takes no new pods: it is cordoned"),
        (replace(HEALTHY, serving=Look(lacking={"n1": "x"})), "n1: its kubelet has no certificate: x"),
        (replace(HEALTHY, serving=Look(silent={"n1": "x"})), "n1: its kubelet does not answer: x"),
        (replace(HEALTHY, waiting=["n1"]), "n1 waits for its certificate's approval"),
        (replace(HEALTHY, undecided={"csr-1": "x"}), "the request csr-1 is undecided: x"),
        (replace(HEALTHY, servers={"https://10.0.1.11:6443": "x"}), "https://10.0.1.11:6443 is not ready: x"),
        (
            replace(HEALTHY, names={"10.96.0.10": "timed out"}),
            "the name server at 10.96.0.10 does not answer: timed out",
        ),
        (replace(HEALTHY, metrics="x"), "there are no metrics: x"),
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
        (header(number=8), "its answer is to something else"),
        (header(flags=0x0100), "its answer is to something else"),
        (header(flags=0x8183), "it says that there is no such name"),
        (header(flags=0x8182), "it says error 2"),
        (header(answers=0), "it knows no address"),
        (b"\0\7", "its answer is cut off"),
    ],
)
def test_dns_response_errors_are_described(response: bytes, reported: str) -> None:
    assert health.dns_response_error(response, 7) == reported
