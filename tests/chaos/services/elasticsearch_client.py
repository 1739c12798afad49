# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch writer that uses only the standard library. Two members must store the document of each number.

Runs on a site host next to tests/chaos/writer.py, with settings from services/elasticsearch.py.
"""

from __future__ import annotations

import base64
import http.client
import json
import math
import random
import ssl
import time
from http import HTTPStatus
from pathlib import Path
from typing import Any

#: Statuses that guarantee that nothing was written: authentication or authorization failed.
REFUSALS = (HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


class RefusedError(Exception):
    """The member rejected the request."""


class Client:
    """A connection to any of the members.

    settings: hosts, port, ca, timeout, index and credentials. credentials is a user and password or an API key, either
    inline or as the path of a file that is reread for each connection. lifetime (minimum and maximum seconds) makes the
    client reconnect after a random time, like a connection pool. reads makes it read back each document, and searches
    makes it search instead of writing.
    """

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.open()

    def open(self) -> None:
        """Connect to the first member that responds."""
        source = self.settings["credentials"]
        credentials = json.loads(Path(source).read_text(encoding="utf-8")) if isinstance(source, str) else source
        if "encoded" in credentials:
            login = f"ApiKey {credentials['encoded']}"
        else:
            login = "Basic " + base64.b64encode(f"{credentials['user']}:{credentials['password']}".encode()).decode()
        self.headers = {"Authorization": login, "Content-Type": "application/json"}
        lifetime = self.settings.get("lifetime")
        self.until = time.monotonic() + random.uniform(*lifetime) if lifetime else math.inf  # noqa: S311
        tls = ssl.create_default_context(cafile=self.settings["ca"])
        reasons = []
        for host in random.sample(self.settings["hosts"], len(self.settings["hosts"])):
            self.connection = http.client.HTTPSConnection(
                host, self.settings["port"], timeout=self.settings["timeout"], context=tls
            )
            try:
                # A busy member may drop a connection that looks established, so wait for a response.
                self.connection.request("HEAD", f"/{self.settings['index']}", headers=self.headers)
                self.connection.getresponse().read()
            except (OSError, http.client.HTTPException) as error:
                reasons.append(f"{host}: {error}")
                self.close()
            else:
                return
        raise OSError("; ".join(reasons))

    def write(self, number: int) -> None:
        """Index one number and return once two members have it. A duplicate is an error."""
        if time.monotonic() > self.until:
            self.close()
            self.open()
        if self.settings.get("searches"):
            self.search()
            return
        seconds = self.settings["timeout"]
        endpoint = f"/{self.settings['index']}/_create/{number}?wait_for_active_shards=2&timeout={seconds}s"
        self.connection.request("PUT", endpoint, json.dumps({"number": number}), self.headers)
        response = self.connection.getresponse()
        body = response.read().decode(errors="replace")
        if response.status in REFUSALS:
            raise RefusedError(f"{response.status}: {body[:300]}")
        if response.status != HTTPStatus.CREATED or json.loads(body)["_shards"]["successful"] < 2:  # noqa: PLR2004
            raise OSError(f"{response.status}: {body[:300]}")
        if self.settings.get("reads"):
            self.connection.request("GET", f"/{self.settings['index']}/_doc/{number}", headers=self.headers)
            response = self.connection.getresponse()
            body = response.read().decode(errors="replace")
            if response.status != HTTPStatus.OK:
                raise OSError(f"{response.status}: {body[:300]}")

    def search(self) -> None:
        """Search all documents and return once all shards have responded."""
        endpoint = f"/{self.settings['index']}/_search?size=1&allow_partial_search_results=false"
        self.connection.request("GET", endpoint, headers=self.headers)
        response = self.connection.getresponse()
        body = response.read().decode(errors="replace")
        if response.status != HTTPStatus.OK:
            raise OSError(f"{response.status}: {body[:300]}")

    def refused(self, error: Exception) -> bool:
        """Whether the document was definitely not stored."""
        return isinstance(error, RefusedError)

    def close(self) -> None:
        """Close the connection."""
        self.connection.close()
