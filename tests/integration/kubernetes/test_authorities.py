# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Publishing new CAs to pods on a real API server, where some pods belong to third-party workload kinds."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import ca_rotation
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from tests.integration.kubernetes.conftest import Cluster

pytestmark = pytest.mark.full  # an API server takes minutes to build


def test_missing_workload_does_not_block_publishing_cas(cluster: Cluster, client: kube.Client) -> None:
    """One owner is a StatefulSet of another API group. The other was deleted, so its pod terminates soon."""
    cluster.kubectl("create", "namespace", "rotation")
    for name, version in (("kruise", "apps.kruise.io/v1beta1"), ("deleted", "apps/v1")):
        owner = {"apiVersion": version, "kind": "StatefulSet", "name": name, "uid": name, "controller": True}
        volume = {"name": "ca", "configMap": {"name": ca_rotation.ROOT_CA_CONFIGMAP}}
        pod: dict[str, Any] = {"apiVersion": "v1", "kind": "Pod"}
        pod["metadata"] = {"name": name, "namespace": "rotation", "ownerReferences": [owner]}
        pod["spec"] = {"containers": [{"name": "web", "image": "web:1"}], "volumes": [volume]}
        cluster.kubectl("create", "-f", "-", stdin=json.dumps(pod))
    assert ca_rotation.publish(client, "", 1, check=False) == ([], ["rotation/kruise"])
