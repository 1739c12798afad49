# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the namespaces that releases and credentials need. They are never deleted."""

from __future__ import annotations

from . import applyset
from . import client as kube
from .client import Client

_ENFORCE = "pod-security.kubernetes.io/enforce"


def ensure(client: Client, name: str, pod_security: str = "") -> None:
    """Create a namespace if it is missing, and set its Pod Security level unless the namespace is declared itself."""
    path, labels = f"/api/v1/namespaces/{name}", {_ENFORCE: pod_security} if pod_security else {}
    live = client.get(path)
    if live is None:
        manifest = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}
        client.request_unless_stale("POST", "/api/v1/namespaces", manifest)
    elif labels and applyset.PART_OF not in live["metadata"]["labels"]:
        client.request("PATCH", path, {"metadata": {"labels": labels}}, kube.MERGE)
