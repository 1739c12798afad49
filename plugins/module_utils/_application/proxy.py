# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HAProxy in front of an application's slots on this host.

Its route is one variable, `stable:canary:percent:until`, so that a change is atomic and needs no reload. The canary's
share ends at the Unix time `until`, even if the controller is gone. A configuration file restores it at each start.
"""

from __future__ import annotations

import csv
import re
import socket
from dataclasses import dataclass
from pathlib import Path

from .._host import durable
from .._host.run import Failed


@dataclass(frozen=True)
class Route:
    """Where requests go: to the slot `stable`, and a percentage to the slot `canary`."""

    stable: str = ""
    canary: str = "none"
    percent: int = 0
    until: int = 0

    def __str__(self) -> str:
        return f"{self.stable}:{self.canary}:{self.percent}:{self.until}"

    @classmethod
    def find(cls, text: str) -> Route:
        """Return the route in a text, or an empty one."""
        match = re.search(r"(\w+):(\w+):(\d+):(\d+)", text)
        return cls(match[1], match[2], int(match[3]), int(match[4])) if match else cls()


class Proxy:
    """One application's proxy. All methods raise Failed if it does not respond."""

    def __init__(self, master: str, file: Path) -> None:
        self.master, self.file = master, file

    def _send(self, command: str) -> str:
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.settimeout(20)
                connection.connect(self.master)
                connection.sendall(f"{command}\n".encode())
                connection.shutdown(socket.SHUT_WR)
                with connection.makefile(encoding="utf-8", errors="replace") as response:
                    return response.read()
        except OSError as error:
            raise Failed(f"the application's proxy does not respond at {self.master}: {error}") from error

    def route(self) -> Route:
        """Return the stored route."""
        return Route.find(self.file.read_text(encoding="utf-8")) if self.file.exists() else Route()

    def live_route(self) -> Route:
        """Return the route that the proxy uses."""
        return Route.find(self._send("@1 get var proc.route"))

    def set_route(self, route: Route) -> None:
        """Store and apply a route."""
        durable.write(self.file, f"global\n  set-var proc.route str({route})\n")
        response = self._send(f"experimental-mode on; @1 set var proc.route str({route})")  # HAProxy 2.6 requires it
        if self.live_route() != route:
            raise Failed(f"the application's proxy did not accept the route {route}: {response.strip()}")

    def _statistics(self) -> dict[tuple[str, str], dict[str, str]]:
        rows = csv.DictReader(self._send("@1 show stat").removeprefix("# ").splitlines())
        return {(row["pxname"], row["svname"]): row for row in rows}

    def mark_up(self, slot: str) -> None:
        """Let a slot take requests without waiting for the next health check."""
        self._send(f"@1 set server {slot}/app health up")

    def clear_statistics(self) -> None:
        """Reset the counters, including the average response times."""
        self._send("@1 clear counters all")

    def responses(self) -> tuple[int, int]:
        """Return how many responses the stable version has given, and how many of them had a 5xx status."""
        row = self._statistics()["stable", "BACKEND"]
        return sum(int(value or 0) for key, value in row.items() if key.startswith("hrsp_")), int(row["hrsp_5xx"])

    def busy(self, slot: str) -> str:
        """Return why a slot may still get or have requests, or an empty string."""
        if re.search(r"# old workers\n\d", self._send("show proc")):
            return "a process from before a reload still has connections"
        requests = sum(int(row["scur"]) for (_, server), row in self._statistics().items() if server == slot)
        return f"{requests} requests are in progress" if requests else ""
