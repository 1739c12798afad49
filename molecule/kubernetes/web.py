# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web server on each node, and what its pod gets when it asks others."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from molecule.kubernetes.conftest import Cluster

# CoreDNS answers HTTP as well: a web server on every node, of an image that every node has.
LABELS = {"app": "web"}


def coredns(cluster: Cluster) -> str:
    """The image of the name servers."""
    deployment = cluster.live("-n kube-system deployment coredns")
    return str(deployment["spec"]["template"]["spec"]["containers"][0]["image"])


def manifests(image: str, namespace: str) -> list[dict[str, Any]]:
    """A pod on each node, and a service for them."""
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
    daemons = {"selector": {"matchLabels": LABELS}, "template": template}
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
        {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": metadata, "spec": daemons},
        {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": service},
    ]


@contextmanager
def servers(cluster: Cluster, namespace: str) -> Iterator[dict[str, Any]]:
    """The pod of each node, by the node's name."""
    listed = {"apiVersion": "v1", "kind": "List", "items": manifests(coredns(cluster), namespace)}
    cluster.kubectl("apply -f -", json.dumps(listed))
    try:
        cluster.kubectl(f"-n {namespace} rollout status daemonset/web --timeout=180s")
        found = cluster.live(f"-n {namespace} pods")["items"]
        yield {pod["spec"]["nodeName"]: pod for pod in found}
    finally:
        cluster.kubectl(f"delete namespace {namespace}")


# Asks URLs, names resolved by the cluster's name server; prints what each answered, or why it did not.
ASK = """
import json, socket, struct, sys, urllib.request
server, urls = json.load(sys.stdin)
def resolve(host):
    labels = b"".join(bytes([len(one)]) + one.encode() for one in host.split("."))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asking:
        asking.settimeout(5)
        question = struct.pack(">6H", 7, 256, 1, 0, 0, 0) + labels + bytes(1) + struct.pack(">2H", 1, 1)
        asking.sendto(question, (server, 53))
        return socket.inet_ntoa(asking.recv(4096)[-4:])
def ask(url):
    host, _, rest = url.partition("://")[2].partition("/")
    name, _, port = host.partition(":")
    if name.endswith(".local"):
        name = resolve(name)
    try:
        return urllib.request.urlopen("http://%s:%s/%s" % (name, port or 80, rest), timeout=5).read().decode()
    except OSError as error:
        return "%s: %s" % (url, error)
print(json.dumps([ask(url) for url in urls]))
"""


def answers(cluster: Cluster, pod: Any, urls: list[str]) -> list[str]:
    """What a pod gets from these URLs."""
    server = cluster.live("-n kube-system service kube-dns")["spec"]["clusterIP"]
    return list(cluster.in_pod(pod["spec"]["nodeName"], pod["metadata"]["uid"], ASK, [server, urls]))
