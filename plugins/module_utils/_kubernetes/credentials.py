# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that give a namespace's pods access to one of the site's services."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from .client import Client, Object


def secret(entry: Mapping[str, Any], ca: str) -> Object:
    """Return an entry's Secret. ca: the site's trusted roots."""
    data = {name: base64.b64encode(text.encode()).decode() for name, text in {**entry["data"], "ca.crt": ca}.items()}
    metadata = {"name": entry["name"], "namespace": entry["namespace"]}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}


def policies(client: Client, entry: Mapping[str, Any]) -> list[Object]:
    """Return the policy that opens the service, if the namespace denies traffic. Elsewhere, it would isolate pods."""
    path = f"/apis/networking.k8s.io/v1/namespaces/{entry['namespace']}/networkpolicies/deny"
    if not entry["addresses"] or not client.get(path):
        return []
    rule = {
        "to": [{"ipBlock": {"cidr": f"{address}/32"}} for address in entry["addresses"]],
        "ports": [{"protocol": "TCP", "port": port} for port in entry["ports"]],
    }
    metadata = {"name": f"credentials-{entry['name']}", "namespace": entry["namespace"]}
    spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [rule]}
    return [{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": spec}]
