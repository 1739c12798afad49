# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consul write client. It writes one key per number through any server that has a leader, using the standard library.

Runs on a host of the site, next to tests/chaos/writer.py. Its settings come from services/consul.py.
"""

from __future__ import annotations

import http.client
import random
import ssl
from typing import Any

#: Errors that guarantee that a write was not applied: there is no leader, or the token was rejected.
REFUSALS = ("No cluster leader", "ACL not found", "Permission denied")


class RefusedError(Exception):
    """The server rejected the request."""


class Client:
    """A connection to one server. settings: hosts, port, ca, timeout, token, and run."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        tls = ssl.create_default_context(cafile=settings["ca"])
        reasons = []
        for host in random.sample(settings["hosts"], len(settings["hosts"])):
            self.connection = http.client.HTTPSConnection(
                host, settings["port"], timeout=settings["timeout"], context=tls
            )
            try:
                if self.call("GET", "/v1/status/leader") != '""':
                    return
                reasons.append(f"{host} has no leader")
            except (OSError, http.client.HTTPException, RefusedError) as error:
                reasons.append(f"{host}: {error}")
            self.close()
        raise OSError("; ".join(reasons))

    def call(self, method: str, path: str, body: str | None = None) -> str:
        """Send one request and return the response body. Raises RefusedError for an error status."""
        self.connection.request(method, path, body, {"X-Consul-Token": self.settings["token"]})
        response = self.connection.getresponse()
        content = response.read().decode(errors="replace").strip()
        if response.status != http.client.OK:
            raise RefusedError(content)
        return content

    def write(self, number: int) -> None:
        """Write one number, and return when Consul has acknowledged it. An existing key is an error."""
        content = self.call("PUT", f"/v1/kv/chaos/{self.settings['run']}/{number}?cas=0", str(number))
        if content != "true":
            raise OSError(f"number {number} already exists: {content}")

    def refused(self, error: Exception) -> bool:
        """Return whether the error guarantees that the key was not written."""
        return isinstance(error, RefusedError) and any(reason in str(error) for reason in REFUSALS)

    def close(self) -> None:
        """Close the connection."""
        self.connection.close()
