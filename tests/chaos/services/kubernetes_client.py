# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write client for the Kubernetes API: creates a ConfigMap for each number through the node-local load balancer.

Runs on a site host alongside tests/chaos/writer.py. Its settings come from services/kubernetes.py.
"""

from __future__ import annotations

import http.client
import json
import ssl
from typing import Any

CREATED = 201


class ApiStatusError(Exception):
    """The API returned a status other than 201 Created."""

    def __init__(self, status: int, text: str) -> None:
        super().__init__(f"{status}: {text[:200]}")
        self.status = status


class Client:
    """A connection to the API. settings: host, port, ca (a file), token, namespace, timeout, run."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.connection = http.client.HTTPSConnection(
            settings["host"],
            settings["port"],
            timeout=settings["timeout"],
            context=ssl.create_default_context(cafile=settings["ca"]),
        )
        self.connection.connect()

    def write(self, number: int) -> None:
        """Create the ConfigMap for a number. The write is acknowledged once etcd has stored it."""
        run, namespace = self.settings["run"], self.settings["namespace"]
        body = {"metadata": {"name": f"{run}-{number}", "labels": {"run": run}}, "data": {"number": str(number)}}
        headers = {"Authorization": f"Bearer {self.settings['token']}", "Content-Type": "application/json"}
        path = f"/api/v1/namespaces/{namespace}/configmaps"
        self.connection.request("POST", path, json.dumps(body), headers)
        response = self.connection.getresponse()
        text = response.read().decode(errors="replace")
        if response.status != CREATED:
            raise ApiStatusError(response.status, text)

    def refused(self, error: Exception) -> bool:
        """Return whether the API definitely rejected the write before it reached etcd (4xx, except 408 and 409)."""
        return isinstance(error, ApiStatusError) and 400 <= error.status < 500 and error.status not in (408, 409)

    def close(self) -> None:
        """Close the connection without raising."""
        self.connection.close()
