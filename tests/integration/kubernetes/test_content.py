# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role kubernetes_content declares is taken by a real API server, and nothing is different a second time."""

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


def figures_are_given_for_the_token(cluster: Cluster) -> None:
    """By the API server itself, and by kubelets, which ask it who shows a token and what they may."""
    token = str(EVERYTHING["kubernetes_content_metrics_tokens"][0])
    context = ssl.create_default_context(cafile=str(cluster.directory / "ca.crt"))
    shows = cluster.directory / "prometheus.pem"  # of the site's CA, which the cluster does not know
    shows.write_bytes(b"".join(Authority().issue("prometheus")))
    context.load_cert_chain(shows)

    def status(path: str, shown: str) -> int:
        request = urllib.request.Request(  # noqa: S310 - the API server of these tests
            f"https://127.0.0.1:{cluster.port}{path}", headers={"Authorization": f"Bearer {shown}"}
        )
        try:
            with urllib.request.urlopen(request, context=context) as answer:  # noqa: S310
                return int(answer.status)
        except urllib.error.HTTPError as error:
            return error.code

    assert status("/metrics", token) == 200
    assert status("/metrics", f"{token[:-1]}x") == 401
    assert status("/api/v1/namespaces/kube-system/secrets", token) == 403

    panels = (ROOT / "roles/kubernetes/meta/dashboard.yml").read_text(encoding="utf-8")
    given = cluster.kubectl("get", "--raw", "/metrics").stdout
    assert [name for name in set(re.findall(r"apiserver_\w+", panels)) if f"\n{name}{{" not in given] == []

    def reviewed(kind: str, group: str, spec: dict[str, object]) -> dict[str, Any]:
        review = {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, "spec": spec}
        said = cluster.kubectl("create", "-o", "json", "-f", "-", stdin=json.dumps(review)).stdout
        found: dict[str, Any] = json.loads(said)["status"]
        return found

    user = reviewed("TokenReview", "authentication", {"token": token})["user"]
    wish = {"user": user["username"], "groups": user["groups"]}
    for subresource, allowed in (("metrics", True), ("proxy", False)):
        asked = {"resource": "nodes", "subresource": subresource, "verb": "get", "name": "application-a1"}
        answer = reviewed("SubjectAccessReview", "authorization", {**wish, "resourceAttributes": asked})
        assert answer["allowed"] == allowed, subresource


def test_content_is_taken_and_stays(cluster: Cluster, client: kube.Client, tmp_path: Path) -> None:
    """All that a site can declare, then the defaults, which take away what they don't have."""
    (tmp_path / "all").mkdir()
    found = rendered(tmp_path / "all", EVERYTHING)
    apply = Apply(client, "holdfast-base", "kube-system")
    assert len(apply.run(found["objects"], check=False).created) == len(found["objects"])
    again = apply.run(found["objects"], check=True)
    assert not again.changed, again.diff
    figures_are_given_for_the_token(cluster)
    for name, declared in nodes.parse(found["nodes"]).items():
        with pytest.raises(nodes.Absent):
            nodes.reconcile(client, name, declared, check=False)
    assert len(found["nodes"]) == len(HOSTS)
    (tmp_path / "defaults").mkdir()
    defaults = apply.run(rendered(tmp_path / "defaults", {})["objects"], check=False)
    assert "StorageClass.storage.k8s.io shared-filesystem" in defaults.pruned
    assert "DaemonSet.apps kube-system/kube-proxy" in defaults.configured
    assert cluster.live("-n", "kube-system", "service", "kube-dns")["spec"]["clusterIP"] == "10.96.0.10"
