# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags that a restore drill starts its servers with, and the objects that it reports as missing."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client, drill

FLAGS = {
    "--advertise-address": "10.78.1.11",
    "--etcd-servers": "https://127.0.0.1:2379",
    "--service-account-issuer": "https://kubernetes.default.svc",
    "--verbose": "",
}


def test_drill_servers_listen_on_loopback_isolated_from_the_cluster() -> None:
    flags = drill.api_flags(FLAGS, Path("/drill"))
    assert flags["--etcd-servers"] == "https://127.0.0.1:23790"
    assert flags["--bind-address"] == "127.0.0.1"
    assert flags["--endpoint-reconciler-type"] == "none"
    assert flags["--audit-log-path"] == "/drill/audit.log"
    live_flags = {
        "--cert-file": "/server.crt",
        "--peer-cert-file": "/peer.crt",
        "--initial-cluster": "a=b",
        "--data-dir": "/x",
    }
    etcd = drill.etcd_flags(live_flags, Path("/drill/etcd"), "drill")
    assert etcd["--cert-file"] == "/server.crt"
    assert etcd["--peer-cert-file"] == "/peer.crt"
    assert etcd["--data-dir"] == "/drill/etcd"
    assert "--initial-cluster" not in etcd
    assert all("127.0.0.1" in value for flag, value in etcd.items() if flag.endswith("urls"))


def metadata(name: str, created: str) -> dict[str, Any]:
    return {"name": name, "namespace": "shop", "creationTimestamp": created}


@pytest.mark.parametrize(
    ("live", "missing"),
    [
        ({"1": metadata("kept", "2026-11-22T08:00:00Z")}, []),
        ({"2": metadata("old", "2026-11-22T08:00:00Z")}, ["secrets shop/old"]),
        ({"2": metadata("new", "2026-11-22T09:00:00Z")}, []),
        ({"2": metadata("meanwhile", "2026-11-22T08:29:58Z")}, []),
    ],
)
def test_objects_older_than_the_backup_must_be_in_the_backup(live: dict[str, Any], missing: list[str]) -> None:
    backup_time = client.parse_timestamp("2026-11-22T08:30:00Z")
    assert drill.missing_objects({"/api/v1/secrets": live}, {"/api/v1/secrets": {"1": {}}}, backup_time) == missing


def test_drill_statistics_count_objects_and_round_durations() -> None:
    stored: dict[str, dict[str, object]] = {
        "/api/v1/secrets": {"1": {}, "2": {}},
        "/api/v1/pods": {"3": {}},
        "/api/v1/nodes": {},
    }
    assert drill.statistics(stored, 1.26, 2.0) == {
        "objects": 3, "secrets": 2, "kinds": 2, "recover_seconds": 1.3, "verify_seconds": 2.0,
    }  # fmt: skip
