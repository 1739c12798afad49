# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore drill, and operations while the first control plane node is down."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from contextlib import contextmanager

from molecule.kubernetes.conftest import CONTROL, WORKERS, Cluster
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded
from tests.waiting import eventually


def decrypted_secrets(output: str) -> int:
    """Return the number of Secrets that a drill reports."""
    found = re.search(r"secrets: (\d+)", " ".join(output.split()))
    assert found, output[-3000:]
    return int(found[1])


def live_secrets(cluster: Cluster) -> set[str]:
    """Return each Secret as namespace/name, once the two-minute token of `kubeadm init` has expired."""

    def secrets() -> list[dict]:
        return list(cluster.get_json("secrets --all-namespaces")["items"])

    eventually(
        lambda: not any("expiration" in secret.get("data", {}) for secret in secrets()), 180, "the token has expired"
    )
    return {"{namespace}/{name}".format(**secret["metadata"]) for secret in secrets()}


@contextmanager
def first_node_down(cluster: Cluster) -> Iterator[None]:
    def is_ready(host: str) -> bool:
        query = f"--server https://{cluster.lab.address(host)}:6443 get --raw /readyz"
        return cluster.kubectl(query, host=host, check=False) == "ok"

    cluster.lab.stop(CONTROL[0])
    try:
        eventually(lambda: all(map(is_ready, CONTROL[1:])), 60, "the other API servers are ready")
        yield
    finally:
        cluster.lab.start(CONTROL[0])
        eventually(lambda: is_ready(CONTROL[0]), 180, "the restarted API server is ready")


def test_a_drill_reads_the_backup_and_changes_nothing(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("drilled")
    cluster.kubectl("-n drilled create secret generic before --from-literal=word=xyzzy")
    backed_up = live_secrets(cluster)
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    cluster.kubectl("-n drilled create secret generic after --from-literal=word=plugh")
    servers = "pgrep -x kube-apiserver; pgrep -x etcd"
    before = {host: lab.run(host, servers) for host in CONTROL}

    started = time.monotonic()
    assert decrypted_secrets(assert_succeeded(lab.make("drill", "SERVICE=kubernetes"))) == len(backed_up)
    print(f"the drill took {time.monotonic() - started:.0f} s")

    assert live_secrets(cluster) == backed_up | {"drilled/after"}
    assert "drill-" not in cluster.kubectl("-n default get configmaps -o name")
    assert {host: lab.run(host, servers) for host in CONTROL} == before
    for host in CONTROL:
        assert not lab.run(host, "find /var/lib/holdfast -maxdepth 3 -name '*drill*'"), host


def test_backup_drill_and_drain_work_while_the_first_node_is_down(cluster: Cluster) -> None:
    def run(playbook: str, *options: str) -> str:
        result = cluster.lab.play(ROOT / f"playbooks/{playbook}.yml", *options)
        assert result.returncode == 4, result.stdout[-3000:]
        return result.stdout

    def is_cordoned() -> bool:
        return bool(cluster.kubectl(f"get node {WORKERS[0]} -o jsonpath={{.spec.unschedulable}}", host=CONTROL[1]))

    cluster.reset_namespace("drilled")
    for name in ("first", "second", "third"):  # no earlier backup has as many
        cluster.kubectl(f"-n drilled create secret generic {name} --from-literal=word=xyzzy")
    expected = len(live_secrets(cluster))
    with first_node_down(cluster):
        run("backup", "--tags", "kubernetes")
        assert decrypted_secrets(run("drill", "--tags", "kubernetes")) == expected
        run("drain", "-e", f"drain_host={WORKERS[0]}")
        assert is_cordoned()
        run("drain", "-e", f"drain_host={WORKERS[0]}", "-e", "drain_state=released")
        assert not is_cordoned()
