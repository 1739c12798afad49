# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node and pod metrics, collected through a fake kubectl that prints API responses."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import metrics

POD: dict[str, Any] = {
    "metadata": {"namespace": "shop", "name": "web-1"},
    "status": {
        "initContainerStatuses": [{"name": "schema", "restartCount": 0}],
        "containerStatuses": [{"name": "web", "restartCount": 7, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}],
    },
}
PENDING = {"metadata": {"namespace": "shop", "name": "web-2"}, "status": {"phase": "Pending"}}


def node(*conditions: tuple[str, str]) -> dict[str, Any]:
    return {"status": {"conditions": [{"type": kind, "status": status} for kind, status in conditions]}}


@pytest.mark.parametrize(
    ("conditions", "expected"),
    [
        ((("MemoryPressure", "False"), ("Ready", "True")), 1),
        ((("MemoryPressure", "True"), ("Ready", "False")), 0),
        ((("Ready", "Unknown"),), 0),
        ((), 0),
    ],
)
def test_node_readiness_and_container_restarts_are_printed(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    conditions: tuple[tuple[str, str], ...],
    expected: int,
) -> None:
    (tmp_path / "node").write_text(json.dumps(node(*conditions)), encoding="utf-8")
    (tmp_path / "pods").write_text(json.dumps({"items": [POD, PENDING]}), encoding="utf-8")
    kubectl = tmp_path / "kubectl"
    kubectl.write_text(f'#!/bin/sh\ncase "$*" in *nodes/n1) cat {tmp_path}/node;; *) cat {tmp_path}/pods;; esac\n')
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert metrics.main("n1", "kubelet.conf") == 0
    printed = [line for line in capsys.readouterr().out.splitlines() if not line.startswith("#")]
    assert printed == [
        f"holdfast_kubernetes_node_ready {expected}",
        'holdfast_kubernetes_restarts_total{namespace="shop",pod="web-1",container="schema"} 0',
        'holdfast_kubernetes_restarts_total{namespace="shop",pod="web-1",container="web"} 7',
    ]


def test_node_is_reported_not_ready_when_the_api_is_unreachable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    kubectl = tmp_path / "kubectl"
    kubectl.write_text("#!/bin/sh\necho refused >&2\nexit 1\n")
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert metrics.main("n1", "kubelet.conf") == 0
    output = capsys.readouterr()
    assert "holdfast_kubernetes_node_ready 0\n" in output.out
    assert output.err == "cannot query the API for node n1: refused\n"
