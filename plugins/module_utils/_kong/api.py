# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong's Admin API where its database is behind it: many requests, one after the other, by one connection."""

from __future__ import annotations

import http.client
import json
import ssl
from collections.abc import Iterable
from typing import Any
from urllib.parse import urlsplit

from ansible_collections.holdfast.platform.plugins.module_utils._bundle.diff import mask
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import (
    AbsentError,
    Client,
    FailedError,
    LostError,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong.loaded import former
from ansible_collections.holdfast.platform.plugins.module_utils._kong.stored import KINDS, Plan, Step, marks, plan

#: Seconds for a request. The database may be at work on another one, or have a new leader.
TIMEOUT = 30
#: Seconds after which every member has heard of a change: each asks the database once a second, and then makes its
#: routes anew.
HEARD = 3


class Steady(Client):
    """Keeps its connection. Every request of ours can be sent twice."""

    _connection: http.client.HTTPSConnection | None = None

    def request(
        self, url: str, path: str, *, method: str = "GET", body: object = None, timeout: float = TIMEOUT
    ) -> Any:
        """Send one request, and return the decoded answer. Raises as its base does."""
        old = self._connection
        try:
            return self._send(url, path, method, body, timeout)
        except LostError:
            if old is None:
                raise
        return self._send(url, path, method, body, timeout)  # Kong closes a connection after some requests

    def _send(self, url: str, path: str, method: str, body: object, timeout: float) -> Any:
        data = None if body is None else json.dumps(body).encode()
        headers = {**self._headers, **({} if data is None else {"Content-Type": "application/json"})}
        try:
            if self._connection is None:
                connection = http.client.HTTPSConnection(
                    str(urlsplit(url).hostname), urlsplit(url).port, timeout=timeout, context=self._context()
                )
                connection.connect()
                self._connection = connection
        except ssl.SSLError as error:
            raise FailedError(f"{url}: TLS: {error}") from error
        except OSError as error:
            raise AbsentError(f"{url}: {error}") from error
        try:
            self._connection.request(method, path, data, headers)
            answer = self._connection.getresponse()
            text = answer.read()
        except (OSError, http.client.HTTPException) as error:
            self._connection.close()
            self._connection = None
            raise LostError(f"{url}: {error or 'timed out'}") from error
        if answer.status >= http.HTTPStatus.BAD_REQUEST:
            reason = self.explain(answer.status, text.decode(errors="replace").strip(), method)
            raise FailedError(f"{url}: {reason}", answer.status)
        return json.loads(text or b"null")


def held(client: Client, kinds: Iterable[str] = tuple(KINDS)) -> dict[str, list[dict[str, Any]]]:
    """Return the entities of some kinds, by kind. Raises AbsentError or FailedError."""
    found: dict[str, list[dict[str, Any]]] = {}
    for kind in KINDS:
        if kind == "targets" and kind in kinds:
            upstreams = found.get("upstreams") or _all(client, "/upstreams")
            found[kind] = [one for up in upstreams for one in _all(client, f"/upstreams/{up['id']}/targets")]
        elif kind in kinds:
            found[kind] = _all(client, f"/{KINDS[kind].path}")
    return found


def _all(client: Client, path: str) -> list[dict[str, Any]]:
    """Return all pages of a list; none of a kind whose plugin this Kong does not have."""
    entities: list[dict[str, Any]] = []
    following = f"{path}?size=1000"
    while following:
        try:
            page = client.request(client.urls[0], following)
        except FailedError as error:
            if error.status == http.HTTPStatus.NOT_FOUND and not entities:
                return []
            raise
        entities += page["data"]
        following = page.get("next") or ""
    return entities


def take(client: Client, steps: Iterable[Step], clock: Clock = REAL) -> None:
    """Carry steps out. Raises AbsentError or FailedError, which names the entity."""
    for step in steps:
        if step.wait:
            clock.sleep(HEARD)
        try:
            client.request(client.urls[0], step.path, method=step.method, body=step.body)
        except FailedError as error:
            if step.method == "DELETE" and error.status == http.HTTPStatus.NOT_FOUND:
                continue  # an earlier attempt deleted it, and its response was lost
            raise FailedError(f"{step.name}: {error}", error.status) from error


def bring(client: Client, text: bytes, seconds: float, clock: Clock = REAL) -> Plan:
    """Let Kong have what a text declares, and return what was done.

    seconds: for which the database may be away. Raises Failed, without the credentials that Kong may have quoted.
    """
    end, document, first = clock.now() + seconds, json.loads(text), None
    while True:
        try:
            made = plan(document, held(client))
            first = first or made
            take(client, made.steps, clock)
            written = {step.kind for step in made.steps if step.body is not None}
            take(client, marks(made, held(client, written)) if written else ())
        except (AbsentError, FailedError) as error:
            refused = isinstance(error, FailedError) and error.status < http.HTTPStatus.INTERNAL_SERVER_ERROR
            if (refused and not former(error)) or clock.now() >= end:
                raise Failed(mask(str(error), [text])) from None
            clock.sleep(1)
        else:
            if first.steps:
                clock.sleep(HEARD)
            return first
