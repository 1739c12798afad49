# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Print a node's readiness and container restart counts as metrics, because the kubelet does not export them.

Runs standalone on nodes, so it imports nothing from the collection. Arguments: the node name and a kubeconfig.
"""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

READY = "holdfast_kubernetes_node_ready"
RESTARTS = "holdfast_kubernetes_restarts_total"


def is_ready(node: Mapping[str, Any]) -> bool:
    """Return whether a Node object has the condition Ready."""
    return any(
        condition["type"] == "Ready" and condition["status"] == "True"
        for condition in node["status"].get("conditions", ())
    )


def restart_samples(pods: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    """Yield a restart count sample for each container of the pods, including init containers."""
    for pod in pods:
        labels = f'namespace="{pod["metadata"]["namespace"]}",pod="{pod["metadata"]["name"]}"'
        for kind in ("initContainerStatuses", "containerStatuses"):
            for status in pod["status"].get(kind, ()):
                yield f'{RESTARTS}{{{labels},container="{status["name"]}"}} {status["restartCount"]}'


def kubectl_get(path: str, kubeconfig: str) -> Any:
    """Query the API through kubectl. Raises CalledProcessError or ValueError."""
    argv = ["kubectl", "--kubeconfig", kubeconfig, "--request-timeout=20s", "get", "--raw", path]
    return json.loads(subprocess.run(argv, capture_output=True, text=True, check=True).stdout)


def main(name: str, kubeconfig: str) -> int:
    """Print the metrics. A node that cannot reach an API server counts as not ready, whatever its Node status."""
    lines, node_ready = [], False
    try:
        node_ready = is_ready(kubectl_get(f"/api/v1/nodes/{name}", kubeconfig))
        lines = list(
            restart_samples(kubectl_get(f"/api/v1/pods?fieldSelector=spec.nodeName%3D{name}", kubeconfig)["items"])
        )
    except subprocess.CalledProcessError as error:
        print(f"cannot query the API for node {name}: {error.stderr.strip()[-500:]}", file=sys.stderr)
    print(f"# HELP {READY} Whether the node is ready to run pods.\n# TYPE {READY} gauge\n{READY} {int(node_ready)}")
    print("\n".join([f"# HELP {RESTARTS} Restarts of each container.", f"# TYPE {RESTARTS} counter", *lines]))
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
