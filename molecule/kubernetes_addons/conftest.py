# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons as their users see them."""

from __future__ import annotations

import base64
import shlex
from typing import Any

import pytest
from kubernetes import client

from molecule.vault.conftest import Vault
from tests.kubernetes_site import Cluster
from tests.lab.running import RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually

#: The workload that mounts a volume at /data, by namespace.
WORKLOADS = {"notes": "statefulset/notes", "uploads": "deployment/uploads"}


class Site(Cluster):
    def __init__(self, lab: RunningLab) -> None:
        super().__init__(lab, "control-a1", "watch-c1")
        self.holdfast, self.custom = Holdfast(lab), client.CustomObjectsApi(self.api)
        self.ca = lab.run("watch-c1", "cat /etc/holdfast/ca.crt")

    def create(self, api: str, kind: str, namespace: str, name: str, spec: dict[str, Any]) -> None:
        body = {"apiVersion": api, "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.custom.create_namespaced_custom_object(*api.split("/"), namespace, f"{kind.lower()}s", body)

    def objects(self, api: str, namespace: str, plural: str) -> list[dict[str, Any]]:
        return list(self.custom.list_namespaced_custom_object(*api.split("/"), namespace, plural)["items"])

    def secret(self, namespace: str, name: str) -> dict[str, bytes]:
        """Return a Secret's data, or nothing if it does not exist."""
        found = self.core.list_namespaced_secret(namespace, field_selector=f"metadata.name={name}").items
        return {key: base64.b64decode(value) for one in found for key, value in (one.data or {}).items()}

    def certificate(self, name: str) -> dict[str, bytes]:
        """Ask cert-manager for a certificate, and return its Secret."""
        issuer = {"kind": "ClusterIssuer", "name": "site"}
        spec = {"secretName": name, "dnsNames": [f"{name}.apps.addons.internal"], "issuerRef": issuer}
        self.create("cert-manager.io/v1", "Certificate", "notes", name, spec)
        return dict(eventually(lambda: self.secret("notes", name), 120, f"the certificate {name} is issued"))

    def external_secret(self, namespace: str, name: str, path: str) -> None:
        store = {"kind": "ClusterSecretStore", "name": "site"}
        spec = {"secretStoreRef": store, "refreshInterval": "5s", "dataFrom": [{"extract": {"key": path}}]}
        self.create("external-secrets.io/v1", "ExternalSecret", namespace, name, spec)

    def shell(self, namespace: str, script: str) -> str:
        """Run a script in /data of a namespace's application, once that is ready."""
        kubectl = f"kubectl --kubeconfig /etc/kubernetes/admin.conf -n {namespace}"
        eventually(lambda: [pod.status.phase for pod in self.pods(namespace)] == ["Running"], 180, "the pod runs")
        command = shlex.quote(f"cd /data; {script}")
        return self.lab.run(self.control, f"{kubectl} exec {WORKLOADS[namespace]} -- sh -ec {command}")

    def files(self) -> dict[str, str]:
        """Return the owner, mode and checksum of the files in each application's volume."""
        return {name: self.shell(name, "stat -c '%n %u %a' *; sha256sum *") for name in WORKLOADS}


@pytest.fixture(scope="session")
def site(lab: RunningLab) -> Site:
    return Site(lab)


@pytest.fixture(scope="session")
def secrets_engine(site: Site, tmp_path_factory: pytest.TempPathFactory) -> Any:
    (ca := tmp_path_factory.mktemp("vault") / "ca.crt").write_text(site.ca)
    return (
        Vault(site.lab, ca)
        .log_in("holdfast-admin", site.lab.secret("vault/admin"), "holdfast", "data-a1")
        .secrets.kv.v2
    )
