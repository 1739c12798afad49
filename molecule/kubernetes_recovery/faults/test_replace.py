# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Control plane nodes that are replaced by empty hosts."""

from __future__ import annotations

import json
import time

import pytest

from molecule.kubernetes.conftest import CONTROL, ETCDCTL, KUBECTL, SITE, TAGS, Cluster
from tests.integration.conftest import RunningLab
from tests.runs import assert_succeeded, assert_unchanged
from tests.waiting import eventually


def member_ids(lab: RunningLab) -> dict[str, str]:
    """Return the etcd member IDs by name."""
    listed = json.loads(lab.run(CONTROL[1], f"{ETCDCTL} member list -w json"))["members"]
    return {member.get("name", ""): str(member["ID"]) for member in listed}


@pytest.mark.full
def test_the_first_control_plane_node_is_replaced_by_an_empty_host(cluster: Cluster) -> None:
    lab = cluster.lab
    before = member_ids(lab)
    started = time.monotonic()
    lab.renew(CONTROL[0])
    assert_succeeded(lab.play(SITE))
    print(
        f"the first control plane node was replaced in {time.monotonic() - started:.0f} s, including a full deployment"
    )
    after = member_ids(lab)
    assert after.keys() == before.keys()
    assert {name for name in after if after[name] != before[name]} == {CONTROL[0]}
    assert lab.run(CONTROL[0], f"{KUBECTL} --server https://{lab.address(CONTROL[0])}:6443 get --raw /readyz") == "ok"
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
@pytest.mark.parametrize("after", [2.0, 8.0])
def test_an_interrupted_join_resumes(cluster: Cluster, after: float) -> None:
    lab = cluster.lab
    lab.renew(CONTROL[2])
    lab.play_and_kill(SITE, when="Join the cluster", after=after)
    assert_succeeded(lab.play(SITE))
    assert set(member_ids(lab)) == set(CONTROL)
    ready = f"{KUBECTL} --server https://{lab.address(CONTROL[2])}:6443 get --raw /readyz"
    eventually(lambda: lab.run(CONTROL[2], ready, check=False) == "ok", 60, "the API server that joined is ready")
    assert_unchanged(lab.play(SITE, *TAGS))


@pytest.mark.full
def test_the_survivor_recovers_from_quorum_loss_and_other_nodes_join(cluster: Cluster) -> None:
    lab = cluster.lab
    restore = ("restore", "SERVICE=kubernetes", f"TO={CONTROL[0]}")
    refused = lab.make(*restore)
    assert refused.returncode != 0
    assert "etcd has a leader, so it has not lost quorum" in refused.stdout
    cluster.reset_namespace("newest")
    for host in CONTROL[1:]:
        lab.renew(host)
    # Simulate an operator who restarts the survivor before trying anything else.
    lab.run(CONTROL[0], "pkill -KILL -x etcd; systemctl restart kubelet.service")
    assert_succeeded(lab.make(*restore))
    assert cluster.get_json("namespace newest")["status"]["phase"] == "Active"
    assert_succeeded(lab.play(SITE))
    assert set(member_ids(lab)) == set(CONTROL)
    assert_unchanged(lab.play(SITE, *TAGS))
