# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loki's ingester ring: read its state and remove a member.

Only this ring keeps a dead member indefinitely. The distributor, compactor and scheduler rings drop it automatically.
"""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from .._cluster import rest
from .._host.run import Failed
from .._host.wait import REAL, Clock, until

#: Seconds until the ring must show a dead member as UNHEALTHY. Loki's heartbeat timeout is one minute.
HEARTBEAT = 90
_SHUTDOWN = "/ingester/shutdown?flush=true&terminate=false"


class Ring:
    """The ring as reported by the remaining members. `members` maps inventory names to base URLs."""

    def __init__(self, given: Mapping[str, Any], clock: Clock = REAL) -> None:
        """Initialize from the module's options. Raises Failed if no member would remain."""
        self.members: Mapping[str, str] = given["members"]
        self.leaving: str = given["name"] or ""
        self.clock = clock
        urls = [url for name, url in self.members.items() if name != self.leaving]
        if not urls:
            raise Failed(f"refusing to remove {self.leaving}: it is the only member. Add another one first")
        self.client = rest.Client(urls, ca_path=given["ca"], client_cert=given["certificate"], client_key=given["key"])

    def _read(self) -> tuple[str, dict[str, str]]:
        try:
            url, page = self.client.first("/ring", retry_for=10)
        except rest.UnavailableError as error:
            raise Failed(f"cannot read the ring: {error}") from error
        return url, {entry["id"]: entry["state"] for entry in page["shards"] or ()}

    def states(self) -> dict[str, str]:
        """Return the state of each entry: ACTIVE, JOINING, LEAVING, UNHEALTHY and so on. Raises Failed."""
        return self._read()[1]

    def problems(self) -> list[str]:
        """Describe the entries that are not active. Raises Failed."""
        return [
            f"{name} is {state} in the ring. Start it, or remove it with the playbook holdfast.platform.remove"
            for name, state in self.states().items()
            if state != "ACTIVE"
        ]

    def remove(self, timeout: float, *, check: bool = False) -> bool:
        """Remove the leaving member, and return whether it was in the ring. Raises Failed.

        A running member flushes its logs and then unregisters itself, within timeout seconds. A dead one is forgotten.
        """
        name, states = self.leaving, self.states()
        if name not in states:
            if name not in self.members:
                known = ", ".join(sorted({*states, *self.members}))
                raise Failed(f"neither the inventory nor the ring has a member {name}. Members: {known}")
            return False
        running = self._is_running()
        down = [other for other in self.members if other != name and states.get(other) != "ACTIVE"]
        if running and states[name] == "ACTIVE" and down:
            raise Failed(f"refusing to remove {name} while other members are not active: {', '.join(down)}")
        if check:
            return True
        if running:
            self._flush(timeout)
        else:
            self._forget()
        return True

    def _state(self) -> str:
        return self.states().get(self.leaving, "")

    def _is_running(self) -> bool:
        if self.leaving not in self.members:
            return False
        try:
            self.client.request(self.members[self.leaving], "/ring")
        except (rest.UnreachableError, rest.FailedError):
            return False
        return True

    def _flush(self, timeout: float) -> None:
        # Trust the ring, not the response: Loki unregisters after the flush, and rejects a second request.
        error_suffix = self._post(self.members[self.leaving], _SHUTDOWN)
        if until(self._state, timeout, 1, self.clock):
            raise Failed(
                f"{self.leaving} has not flushed its logs and left the ring within {timeout:g} s{error_suffix}. "
                "Check that it can write to loki_storage, then rerun"
            )

    def _forget(self) -> None:
        if until(lambda: "" if (state := self._state()) == "UNHEALTHY" else state, HEARTBEAT, 1, self.clock):
            raise Failed(f"{self.leaving} still sends heartbeats and would rejoin the ring. Stop Loki there first")
        error_suffix = self._post(self._read()[0], f"/ring?{urlencode({'forget': self.leaving})}")
        if until(self._state, 30, 1, self.clock):
            raise Failed(f"the ring still lists {self.leaving}{error_suffix}")

    def _post(self, url: str, path: str) -> str:
        """Send a request once, and return its error as a suffix for a message."""
        try:
            self.client.request(url, path, method="POST", timeout=30)
        except (rest.UnreachableError, rest.FailedError) as error:
            # The ring page confirms an action with a redirect to itself.
            return "" if isinstance(error, rest.FailedError) and error.status == HTTPStatus.FOUND else f" ({error})"
        return ""
