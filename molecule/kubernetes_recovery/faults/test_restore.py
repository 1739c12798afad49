# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores from a backup: in place, interrupted, over corrupt data and onto new hosts."""

from __future__ import annotations

import time

import pytest

from molecule.kubernetes.conftest import CONTROL, SITE, TAGS, WORKERS, Cluster
from tests.integration.conftest import ROOT
from tests.lab.running import ANSIBLE_MODULES
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually

DATA = "/var/lib/kubernetes/etcd"


def test_restore_recovers_deleted_objects_and_drops_newer_ones(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.kubectl("delete namespace kept late --ignore-not-found --wait")
    cluster.kubectl("create namespace kept")
    cluster.kubectl("-n kept create secret generic word --from-literal=word=xyzzy")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    cluster.kubectl("-n kept delete secret word")
    cluster.kubectl("create namespace late")
    # Simulate a dedicated disk: a mount point cannot be renamed.
    lab.run(CONTROL[0], f"mountpoint -q {DATA} || mount --bind {DATA} {DATA}")
    started = time.monotonic()
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    print(f"the restore took {time.monotonic() - started:.0f} s")
    encoded = cluster.get_json("-n kept secret word")["data"]["word"]
    assert encoded == "eHl6enk="
    assert "late" not in {namespace["metadata"]["name"] for namespace in cluster.get_json("namespaces")["items"]}
    # Controllers and watches work: the Deployment creates pods, and the pods are scheduled.
    cluster.kubectl("-n kube-system rollout restart deployment coredns")
    cluster.kubectl("-n kube-system rollout status deployment coredns --timeout=180s")
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_deploy_starts_nothing_during_an_unfinished_restore(cluster: Cluster) -> None:
    lab = cluster.lab
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    lab.play_and_kill(ROOT / "playbooks/restore.yml", "--tags", "kubernetes", when="Swap the data of all etcd members")
    modules = f"pgrep -f {ANSIBLE_MODULES}"
    eventually(lambda: not lab.run(CONTROL[0], modules, check=False), 200, "the running module exits")
    for parts in (TAGS, ("--tags", "kubernetes")):
        refused = lab.play(SITE, *parts)
        assert refused.returncode != 0
        assert "a restore of kubernetes, started at" in " ".join(refused.stdout.split())
        assert not lab.run(CONTROL[0], "pgrep -x kube-apiserver", check=False)
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_restore_works_when_all_etcd_members_have_corrupt_data(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("kept")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    for host in CONTROL:
        corrupt = f"head -c 65536 /dev/urandom > {DATA}/member/snap/db"
        lab.run(
            host, f"systemctl stop kubelet.service; pkill -KILL -x etcd; {corrupt}; systemctl start kubelet.service"
        )
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert cluster.get_json("namespace kept")["status"]["phase"] == "Active"
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_restore_to_new_hosts_when_all_control_plane_nodes_are_lost(cluster: Cluster) -> None:
    lab = cluster.lab
    cluster.reset_namespace("kept")
    cluster.kubectl("-n kept create secret generic word --from-literal=word=xyzzy")
    assert_succeeded(lab.make("backup", "SERVICE=kubernetes"))
    before = {host: lab.run(host, "pgrep -x flanneld") for host in WORKERS}
    for host in CONTROL:
        lab.renew(host)
    refused = lab.play(SITE)
    assert refused.returncode != 0
    output = " ".join(refused.stdout.split())
    assert "have backups of a previous kubernetes cluster" in output
    assert "holdfast restore kubernetes" in output
    assert_succeeded(lab.make("restore", "SERVICE=kubernetes"))
    assert cluster.get_json("-n kept secret word")["data"]["word"] == "eHl6enk="
    assert_succeeded(lab.play(SITE))
    assert {host: lab.run(host, "pgrep -x flanneld") for host in WORKERS} == before, "pods on workers were restarted"
    assert_unchanged(lab.play(SITE, *TAGS))
    assert_succeeded(lab.play(ROOT / "playbooks/verify.yml"))
