# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP client with one connection and one attempt per request, so that no failure is masked.

Runs on a host of the site, with tests/chaos/writer.py.
"""

from __future__ import annotations

import http.client
from typing import Any
from urllib.parse import urlsplit


class Client:
    """A client of a web server. settings: url, timeout (seconds)."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.url, self.timeout = urlsplit(settings["url"]), settings["timeout"]

    def write(self, number: int) -> None:  # noqa: ARG002 - all requests are the same
        """Send one request; any status other than 200 is a failure."""
        connection = http.client.HTTPConnection(self.url.netloc, timeout=self.timeout)
        try:
            connection.request("GET", self.url.path)
            response = connection.getresponse()
            response.read()
            if response.status != http.client.OK:
                raise ConnectionError(f"{response.status} {response.reason}")
        finally:
            connection.close()

    def refused(self, error: Exception) -> bool:  # noqa: ARG002
        """Return True: requests have no side effects."""
        return True

    def close(self) -> None:
        """Do nothing: no connection stays open between requests."""
