# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real Helm and a real API server. No controller runs, so a Deployment never becomes ready."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from kubernetes import client, config

from ansible_collections.holdfast.platform.plugins.module_utils._helm.cli import Helm
from ansible_collections.holdfast.platform.plugins.module_utils._helm.model import Release
from ansible_collections.holdfast.platform.plugins.module_utils._helm.releases import Outcome, Releases
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.client import connect
from ansible_collections.holdfast.platform.plugins.plugin_utils._helm import declarations
from tests.integration.api_server import api_server
from tests.integration.kubernetes.conftest import Cluster
from tests.lab import kubernetes_apps
from tests.lab.running import BIN_DIRECTORY, ROOT

#: A ConfigMap from the values, and any other objects that they list.
TEMPLATE = """apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }} }
data:
  text: {{ required "text is required" .Values.text | toJson }}
  random: {{ randAlpha 8 }}
{{- range .Values.more }}
---
{{ toJson . }}
{{- end }}
"""


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with api_server(tmp_path_factory.mktemp("helm") / "cluster") as running, pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", f"{kubernetes_apps.helm().parent}:{running.binaries}:{os.environ['PATH']}")
        patch.setenv("KUBECONFIG", str(running.kubeconfig))
        yield running


@dataclass
class Site:
    """An inventory directory with the chart `web`, and a namespace of its own."""

    cluster: Cluster
    directory: Path
    namespace: str

    def __post_init__(self) -> None:
        self.api = config.new_client_from_config(str(self.cluster.kubeconfig))
        self.core = client.CoreV1Api(self.api)
        self.write("web/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n")
        self.write("web/values.yaml", "text: default\n")
        self.write("web/templates/web.yaml", TEMPLATE)

    def write(self, name: str, text: str) -> None:
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_text(text, encoding="utf-8")

    def web(self, values: Any = None, **settings: Any) -> dict[str, Any]:
        return {"chart": "web", "namespace": self.namespace, "values": values or {}, **settings}

    def run(self, *, check: bool = False, confirm: tuple[str, ...] = (), ca: str = "", **releases: Any) -> Outcome:
        site = declarations.Site(self.directory, self.directory / "cache", "", lambda _: True, lambda *_: {})
        declared = [Release(**release) for release in declarations.payload(releases, {}, site)]
        kubeconfig = str(self.cluster.kubeconfig)
        with tempfile.TemporaryDirectory() as home:
            run = Releases(connect(kubeconfig), Helm(kubeconfig, Path(home), ca), confirm)
            run.run(declared, check=check, prune=True)
        return run.outcome

    def actions(self, **arguments: Any) -> dict[str, str]:
        return {name.partition("/")[2]: action for name, action in self.run(**arguments).actions.items()}

    def text(self, name: str = "web") -> str:
        return str(self.core.read_namespaced_config_map(name, self.namespace).data["text"])

    def helm(self, *arguments: str) -> str:
        argv = ["helm", "--namespace", self.namespace, *arguments]
        return subprocess.run(argv, cwd=self.directory, capture_output=True, text=True, check=True).stdout

    def history(self, name: str = "web") -> list[str]:
        secrets = self.core.list_namespaced_secret(self.namespace, label_selector=f"owner=helm,name={name}").items
        return [one.metadata.labels["status"] for one in sorted(secrets, key=lambda one: one.metadata.name)]

    def play(
        self, tasks: list[Any], *options: str, services: tuple[str, ...] = (), **variables: Any
    ) -> subprocess.Popen[str]:
        """Start a playbook on this machine, with the site's secrets in the directory."""
        self.write("password", "for tests only")
        settings = {
            "ansible_connection": "local",
            "ansible_python_interpreter": str(BIN_DIRECTORY / "python"),
            "site_directory": str(self.directory),
            "secrets_dir": str(self.directory / "secrets"),
            "secrets_vault_password_file": str(self.directory / "password"),
        }
        (self.directory / "password").chmod(0o600)
        groups = {name: {"hosts": {"control": {}}} for name in services}
        self.write("hosts.json", json.dumps({"all": {"hosts": {"control": settings | variables}, "children": groups}}))
        self.write("play.yml", json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
        environment = {
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
            "ANSIBLE_PIPELINING": "1",
            "ANSIBLE_STDOUT_CALLBACK": "default",  # tests read its recap, and `make` selects another callback
        }
        return subprocess.Popen(
            [BIN_DIRECTORY / "ansible-playbook", "-i", "hosts.json", "play.yml", *options],
            cwd=self.directory,
            env=os.environ | environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def task(self, **releases: Any) -> dict[str, Any]:
        return {"holdfast.platform.helm_releases": {"releases": releases, "kubeconfig": str(self.cluster.kubeconfig)}}


@pytest.fixture
def site(cluster: Cluster, tmp_path: Path) -> Iterator[Site]:
    yield Site(cluster, tmp_path, f"test-{os.urandom(4).hex()}")
    cluster.kubectl("delete", "secrets", "--all-namespaces", "--selector=owner=helm", "--wait=false")


def deployment(replicas: Any = 1, **pod: Any) -> dict[str, Any]:
    labels = {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": "web"}], **pod}}
    spec = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}


def definition(group: str, *fields: str) -> dict[str, Any]:
    schema = {"type": "object", "properties": {field: {"type": "string"} for field in fields}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"widgets.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": "Widget", "plural": "widgets"},
            "versions": [version],
        },
    }
