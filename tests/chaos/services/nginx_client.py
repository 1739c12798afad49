# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client for an edge proxy. It sends one request per number on a new connection, using only the standard library.

Like a browser, it tries the next address if a connection fails. A request is never sent twice.
It runs on a host of the site, next to tests/chaos/writer.py, with settings from services/nginx.py.
"""

from __future__ import annotations

import http.client
import random
import socket
import ssl
from typing import Any


class RefusedError(OSError):
    """The request got no response, or a status other than 200."""


class Client:
    """A client for one host name. settings: hosts, port, name, ca, path (containing NUMBER), authorization, timeout."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.tls = ssl.create_default_context(cafile=settings["ca"])

    def connect(self) -> http.client.HTTPConnection:
        """Connect to a reachable host. Raises RefusedError if there is none."""
        name, reasons = self.settings["name"], []
        for host in random.sample(self.settings["hosts"], len(self.settings["hosts"])):
            try:
                plain = socket.create_connection((host, self.settings["port"]), timeout=self.settings["timeout"])
                connection = http.client.HTTPConnection(name)
                connection.sock = self.tls.wrap_socket(plain, server_hostname=name)
            except OSError as error:
                reasons.append(f"{host}: {error}")
            else:
                return connection
        raise RefusedError("; ".join(reasons))

    def write(self, number: int) -> None:
        """Send one request. Any status other than 200 is a failure."""
        connection = self.connect()
        try:
            path = self.settings["path"].replace("NUMBER", str(number))
            connection.request("GET", path, headers={"Authorization": self.settings["authorization"]})
            response = connection.getresponse()
            body = response.read()
            if response.status != http.client.OK:
                raise RefusedError(f"{response.status} {response.reason}: {body[:200]!r}")
        finally:
            connection.close()

    def refused(self, error: Exception) -> bool:
        """Return whether the request is definitely not logged as successful. A request that timed out may be."""
        return isinstance(error, RefusedError)

    def close(self) -> None:
        """Do nothing, because no connection stays open between requests."""
