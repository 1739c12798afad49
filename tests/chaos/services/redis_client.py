# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis writer, which uses TLS and only the standard library.

It discovers the primary through the Sentinels, or the primaries of a Redis Cluster through any node.

Runs on a host of the site, next to tests/chaos/writer.py. Its settings come from services/redis.py.
"""

from __future__ import annotations

import json
import math
import random
import socket
import ssl
import time
from pathlib import Path
from typing import Any

#: Errors that mean a write was not applied: the server is a replica, has no replica, is loading, or rejects the login.
REFUSALS = (
    "MOVED",
    "CLUSTERDOWN",
    "READONLY",
    "NOREPLICAS",
    "LOADING",
    "MASTERDOWN",
    "WRONGPASS",
    "NOAUTH",
    "NOPERM",
    "OOM",
)


class RefusedError(Exception):
    """The server rejected the command."""


#: In a Redis Cluster, writes are spread over this many keys, so that every shard receives some.
KEYS = 24


class Client:
    """A connection to the primary that the Sentinels report, or to each primary of a Redis Cluster.

    settings: sentinels (addresses), sentinel_port and cluster, or shards (member addresses) and port; name (which the
    certificates must match), ca, timeout, run, and credentials: the user and password, or a file with both that is
    reread for each connection. With lifetime (minimum and maximum seconds), the client reconnects after a random time
    in that range, like a connection pool.
    """

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings, self.run = settings, settings["run"]
        self.tls = ssl.create_default_context(cafile=settings["ca"])
        self.places: dict[str, tuple[str, int]] = {}
        self.open()

    def open(self) -> None:
        """Discover the primary and connect. In a Redis Cluster, connect to any node and follow its redirections."""
        self.links: dict[tuple[str, int], tuple[ssl.SSLSocket, Any]] = {}
        source = self.settings["credentials"]
        self.credentials = json.loads(Path(source).read_text(encoding="utf-8")) if isinstance(source, str) else source
        lifetime = self.settings.get("lifetime")
        self.until = time.monotonic() + random.uniform(*lifetime) if lifetime else math.inf  # noqa: S311
        if "shards" not in self.settings:
            self.connect(*self.discover())
            return
        for host in random.sample(self.settings["shards"], len(self.settings["shards"])):
            try:
                self.connect(host, self.settings["port"])
            except (OSError, RefusedError) as error:
                reason = error
            else:
                return
        raise OSError(str(reason))

    def discover(self) -> tuple[str, int]:
        """Query the Sentinels in turn for the primary's address."""
        reasons = []
        for host in self.settings["sentinels"]:
            try:
                self.connect(host, self.settings["sentinel_port"])
                try:
                    address = self.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", self.settings["cluster"])
                finally:
                    self.close()
                return address[0].decode(), int(address[1])
            except (OSError, RefusedError) as error:
                reasons.append(f"{host}: {error}")
        raise OSError("; ".join(reasons))

    def connect(self, host: str, port: int) -> None:
        """Connect and authenticate, or reuse an existing connection."""
        if (host, port) in self.links:
            self.stream, self.file = self.links[host, port]
            return
        tcp_socket = socket.create_connection((host, port), self.settings["timeout"])
        self.stream = self.tls.wrap_socket(tcp_socket, server_hostname=self.settings["name"])
        self.file = self.stream.makefile("rb")
        self.links[host, port] = self.stream, self.file
        self.call("AUTH", self.credentials["user"], self.credentials["password"])

    def call(self, *words: str) -> Any:
        """Send a command and return its reply."""
        parts = [word.encode() for word in words]
        self.stream.sendall(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p) for p in parts))
        return self.reply()

    def reply(self) -> Any:
        """Read one reply. Raises RefusedError for an error reply, and OSError if there is no reply."""
        line = self.file.readline()
        if not line.endswith(b"\r\n"):
            raise OSError("the server closed the connection")
        kind, rest = line[:1], line[1:-2]
        if kind == b"-":
            raise RefusedError(rest.decode(errors="replace"))
        if kind == b"$":
            return self.file.read(int(rest) + 2)[:-2] if int(rest) >= 0 else None
        if kind == b"*":
            return [self.reply() for _ in range(int(rest))]
        return rest

    def write(self, number: int) -> None:
        """Write one number, and return when the primary has acknowledged it."""
        if time.monotonic() > self.until:
            self.close()
            self.open()
        if "shards" not in self.settings:
            self.call("RPUSH", f"app:chaos:{self.run}", str(number))
            return
        key = f"app:chaos:{self.run}:{number % KEYS}"
        for _ in range(5):
            try:
                if key in self.places:
                    self.connect(*self.places[key])
                self.call("RPUSH", key, str(number))
            except RefusedError as error:
                if not str(error).startswith("MOVED "):
                    raise
                host, port = str(error).split()[2].rsplit(":", 1)
                self.places[key] = host, int(port)
            else:
                return
        raise RefusedError("MOVED too many times")

    def refused(self, error: Exception) -> bool:
        """Return whether the write was definitely not applied."""
        return isinstance(error, RefusedError) and str(error).startswith(REFUSALS)

    def close(self) -> None:
        """Close the connections."""
        for stream, file in self.links.values():
            file.close()
            stream.close()
        self.links = {}
