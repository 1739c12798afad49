# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Container runtimes other than runc, on a node with running pods."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest

from molecule.kubernetes.conftest import WORKERS, Cluster
from molecule.kubernetes.web import coredns_image
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded, assert_unchanged

NODE = WORKERS[1]
RUN = (ROOT / "playbooks/site.yml", "--tags", "kubernetes_node", "--limit", NODE)
#: Mimics GPU toolkits: a wrapper around runc, and a configuration file that registers it.
INSTALL_CUSTOM_RUNTIME = """
printf '#!/bin/sh\\ntouch /run/theirs-ran\\nexec runc "$@"\\n' | install /dev/stdin /usr/local/bin/theirs
install -D -m 644 /dev/stdin /etc/containerd/conf.d/theirs.toml <<END
version = 3
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.theirs]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "/usr/local/bin/theirs", SystemdCgroup = true}
END
systemctl restart containerd
"""


@pytest.fixture(autouse=True)
def tidy(cluster: Cluster) -> Iterator[None]:
    yield
    cluster.kubectl("delete pod/tried runtimeclass/theirs --ignore-not-found")
    cluster.lab.run(NODE, "rm -f /etc/containerd/conf.d/theirs.toml /usr/local/bin/theirs /run/theirs-ran")
    assert_succeeded(cluster.lab.play(*RUN))


def start_pod(cluster: Cluster, **spec: Any) -> None:
    container = {"name": "names", "image": coredns_image(cluster), "args": ["-dns.port", "1055"]}
    spec |= {"nodeName": NODE, "terminationGracePeriodSeconds": 1, "containers": [container]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tried"}, "spec": spec}
    cluster.kubectl("apply -f -", json.dumps(pod))
    ready = cluster.kubectl("wait pod tried --for=condition=Ready --timeout=120s", check=False)
    assert ready, cluster.kubectl("events --for pod/tried")


def test_crun_maps_pod_root_to_an_unprivileged_host_user(cluster: Cluster) -> None:
    lab, crun = cluster.lab, ("-e", "kubernetes_node_runtime=crun")
    # The lab masks two files in /proc, and a user namespace can mount proc only if an unmasked mount exists.
    lab.run(NODE, "mountpoint -q /run/proc || mount --mkdir -t proc proc /run/proc")
    before = lab.run(NODE, "pgrep -x 'flanneld|kube-proxy'")
    assert_succeeded(lab.play(*RUN, *crun, "--check"))
    assert_succeeded(lab.play(*RUN, *crun))
    start_pod(cluster, hostUsers=False)
    inside, outside, _ = lab.run(NODE, "cat /proc/$(pgrep -f 'dns.port [1]055')/uid_map").split()
    assert (inside, int(outside) >= 65536) == ("0", True)
    assert lab.run(NODE, "pgrep -x 'flanneld|kube-proxy'") == before
    assert_unchanged(lab.play(*RUN, *crun))
    assert_unchanged(lab.play(*RUN, *crun, "--check"))


def test_a_custom_runtime_survives_a_deployment_and_starts_pods(cluster: Cluster) -> None:
    cluster.lab.run(NODE, INSTALL_CUSTOM_RUNTIME)
    assert_unchanged(cluster.lab.play(*RUN))
    runtime_class = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "theirs"}}
    cluster.kubectl("apply -f -", json.dumps({**runtime_class, "handler": "theirs"}))
    start_pod(cluster, runtimeClassName="theirs")
    assert cluster.lab.run(NODE, "ls /run/theirs-ran") == "/run/theirs-ran\n"
