# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real API server accepts the objects of the kubernetes_content role, and a second run changes nothing."""

from __future__ import annotations

import json
import re
import ssl
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import client as kube
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import nodes
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.apply import Apply
from tests.integration.kubernetes.conftest import Authority, Cluster
from tests.kubernetes_content import EVERYTHING, HOSTS, ROOT, rendered

pytestmark = pytest.mark.full  # an API server takes minutes to build


def assert_token_grants_metrics_access(cluster: Cluster) -> None:
    """The token gives access to API server metrics, and to kubelet metrics: kubelets delegate both auth checks."""
    token = str(EVERYTHING["kubernetes_content_metrics_tokens"][0])
    context = ssl.create_default_context(cafile=str(cluster.directory / "ca.crt"))
    client_certificate = cluster.directory / "prometheus.pem"  # from the site's CA, which the cluster does not trust
    client_certificate.write_bytes(b"".join(Authority().issue("prometheus")))
    context.load_cert_chain(client_certificate)

    def status(path: str, bearer: str) -> int:
        request = urllib.request.Request(  # noqa: S310 - the API server of these tests
            f"https://127.0.0.1:{cluster.port}{path}", headers={"Authorization": f"Bearer {bearer}"}
        )
        try:
            with urllib.request.urlopen(request, context=context) as response:  # noqa: S310
                return int(response.status)
        except urllib.error.HTTPError as error:
            return error.code

    assert status("/metrics", token) == 200
    assert status("/metrics", f"{token[:-1]}x") == 401
    assert status("/api/v1/namespaces/kube-system/secrets", token) == 403

    panels = (ROOT / "roles/kubernetes/meta/dashboard.yml").read_text(encoding="utf-8")
    metrics = cluster.kubectl("get", "--raw", "/metrics").stdout
    assert [name for name in set(re.findall(r"apiserver_\w+", panels)) if f"\n{name}{{" not in metrics] == []

    def submit_review(kind: str, group: str, spec: dict[str, object]) -> dict[str, Any]:
        review = {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, "spec": spec}
        output = cluster.kubectl("create", "-o", "json", "-f", "-", stdin=json.dumps(review)).stdout
        found: dict[str, Any] = json.loads(output)["status"]
        return found

    user = submit_review("TokenReview", "authentication", {"token": token})["user"]
    subject = {"user": user["username"], "groups": user["groups"]}
    for subresource, allowed in (("metrics", True), ("proxy", False)):
        attributes = {"resource": "nodes", "subresource": subresource, "verb": "get", "name": "application-a1"}
        response = submit_review("SubjectAccessReview", "authorization", {**subject, "resourceAttributes": attributes})
        assert response["allowed"] == allowed, subresource


def test_content_is_applied_idempotently_and_pruned_to_the_defaults(
    cluster: Cluster, client: kube.Client, tmp_path: Path
) -> None:
    """Apply everything that a site can declare, then the defaults, which prune the objects they do not include."""
    (tmp_path / "all").mkdir()
    found = rendered(tmp_path / "all", EVERYTHING)
    apply = Apply(client, "holdfast-base", "kube-system")
    assert len(apply.run(found["objects"], check=False).created) == len(found["objects"])
    again = apply.run(found["objects"], check=True)
    assert not again.changed, again.diff
    assert_token_grants_metrics_access(cluster)
    for name, declared in nodes.parse(found["nodes"]).items():
        with pytest.raises(nodes.NodeNotFoundError):
            nodes.reconcile(client, name, declared, check=False)
    assert len(found["nodes"]) == len(HOSTS)
    (tmp_path / "defaults").mkdir()
    defaults = apply.run(rendered(tmp_path / "defaults", {})["objects"], check=False)
    assert "StorageClass.storage.k8s.io shared-filesystem" in defaults.pruned
    assert "DaemonSet.apps kube-system/kube-proxy" in defaults.configured
    assert cluster.get_json("-n", "kube-system", "service", "kube-dns")["spec"]["clusterIP"] == "10.96.0.10"
