# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab's cluster as the Kubernetes client sees it, and the Prometheus that scrapes it."""

from __future__ import annotations

import json
import shlex
from typing import Any

import yaml
from kubernetes import client, config

from tests.lab.running import ROOT, RunningLab


class Cluster:
    """control: a control plane node. prometheus: a Prometheus server."""

    def __init__(self, lab: RunningLab, control: str, prometheus: str) -> None:
        self.lab, self.control, self.prometheus = lab, control, prometheus
        settings = yaml.safe_load(lab.run(control, "cat /etc/kubernetes/admin.conf"))
        settings["clusters"][0]["cluster"]["server"] = f"https://{lab.address(control)}:6443"
        configuration = client.Configuration()
        config.load_kube_config_from_dict(settings, client_configuration=configuration)
        configuration.proxy = None
        self.api = client.ApiClient(configuration)
        self.core = client.CoreV1Api(self.api)

    def pods(self, namespace: str) -> list[Any]:
        return [pod for pod in self.core.list_namespaced_pod(namespace).items if not pod.metadata.deletion_timestamp]

    def query(self, expression: str) -> list[dict[str, str]]:
        """Return the labels of each series in the site's Prometheus."""
        url = f"https://{self.lab.address(self.prometheus)}:9090"
        command = f"promtool query instant -o json --http.config.file=/etc/holdfast/prometheus/client.yml {url}"
        return [
            one["metric"] for one in json.loads(self.lab.run(self.prometheus, f"{command} {shlex.quote(expression)}"))
        ]

    def deploy(self, tags: str, *options: str, **variables: object) -> Any:
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", tags, "-e", json.dumps(variables), *options)
