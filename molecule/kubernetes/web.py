# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web server on each node, and HTTP requests from its pods."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from molecule.kubernetes.conftest import Cluster

# CoreDNS also serves HTTP, so it provides a web server from an image that every node has.
LABELS = {"app": "web"}


def coredns_image(cluster: Cluster) -> str:
    """Return the CoreDNS image."""
    deployment = cluster.get_json("-n kube-system deployment coredns")
    return str(deployment["spec"]["template"]["spec"]["containers"][0]["image"])


def manifests(image: str, namespace: str) -> list[dict[str, Any]]:
    """Return manifests for a pod on each node and a Service in front of the pods."""
    metadata = {"name": "web", "namespace": namespace}
    container = {
        "name": "web",
        "image": image,
        "args": ["-conf", "/etc/web/Corefile"],
        "readinessProbe": {"httpGet": {"path": "/health", "port": 8080}},
        "resources": {"requests": {"cpu": "5m", "memory": "20Mi"}},
        "volumeMounts": [{"name": "config", "mountPath": "/etc/web"}],
    }
    pod = {
        "terminationGracePeriodSeconds": 1,
        "tolerations": [{"operator": "Exists"}],
        "containers": [container],
        "volumes": [{"name": "config", "configMap": {"name": "web"}}],
    }
    template = {"metadata": {"labels": LABELS}, "spec": pod}
    daemon_set = {"selector": {"matchLabels": LABELS}, "template": template}
    ports = [
        {"name": f"port{number}", "port": number, "targetPort": 8080, "nodePort": 30000 + number} for number in (80, 81)
    ]
    service = {"type": "NodePort", "selector": LABELS, "ports": ports}
    return [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}},
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": metadata,
            "data": {"Corefile": ".:1053 {\n    whoami\n    health :8080\n}\n"},
        },
        {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": metadata, "spec": daemon_set},
        {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": service},
    ]


@contextmanager
def web_servers(cluster: Cluster, namespace: str) -> Iterator[dict[str, Any]]:
    """Run the web servers and yield their pods by node name."""
    manifest = {"apiVersion": "v1", "kind": "List", "items": manifests(coredns_image(cluster), namespace)}
    cluster.kubectl("apply -f -", json.dumps(manifest))
    try:
        cluster.kubectl(f"-n {namespace} rollout status daemonset/web --timeout=180s")
        pods = cluster.get_json(f"-n {namespace} pods")["items"]
        yield {pod["spec"]["nodeName"]: pod for pod in pods}
    finally:
        cluster.kubectl(f"delete namespace {namespace}")


# Fetches URLs, resolving names through the cluster DNS, and prints each response or error.
FETCH_SCRIPT = """
import json, socket, struct, sys, urllib.request
server, urls = json.load(sys.stdin)
def resolve(host):
    labels = b"".join(bytes([len(label)]) + label.encode() for label in host.split("."))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock:
        sock.settimeout(5)
        question = struct.pack(">6H", 7, 256, 1, 0, 0, 0) + labels + bytes(1) + struct.pack(">2H", 1, 1)
        sock.sendto(question, (server, 53))
        return socket.inet_ntoa(sock.recv(4096)[-4:])
def fetch(url):
    host, _, rest = url.partition("://")[2].partition("/")
    name, _, port = host.partition(":")
    if name.endswith(".local"):
        name = resolve(name)
    try:
        return urllib.request.urlopen("http://%s:%s/%s" % (name, port or 80, rest), timeout=5).read().decode()
    except OSError as error:
        return "%s: %s" % (url, error)
print(json.dumps([fetch(url) for url in urls]))
"""


def fetch_from_pod(cluster: Cluster, pod: Any, urls: list[str]) -> list[str]:
    """Fetch URLs from inside a pod and return the responses."""
    server = cluster.get_json("-n kube-system service kube-dns")["spec"]["clusterIP"]
    return list(cluster.in_pod(pod["spec"]["nodeName"], pod["metadata"]["uid"], FETCH_SCRIPT, [server, urls]))
