# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sync entities to a database-backed Kong, with sequential Admin API requests over one connection."""

from __future__ import annotations

import http.client
import json
import ssl
from collections.abc import Iterable
from typing import Any
from urllib.parse import urlsplit

from ansible_collections.holdfast.platform.plugins.module_utils._bundle.diff import mask
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import (
    Client,
    FailedError,
    ResponseLostError,
    UnreachableError,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong.dbless import is_stale_worker_error
from ansible_collections.holdfast.platform.plugins.module_utils._kong.planner import KINDS, Plan, Step, plan, tag_steps

#: Request timeout in seconds. The database may be busy with another request, or failing over.
TIMEOUT = 30
#: Seconds until a change has propagated to all members. Each member polls the database once per second, and then
#: rebuilds its router.
PROPAGATION_DELAY = 3


class KeepAliveClient(Client):
    """A client that reuses its connection. All requests that it sends are idempotent."""

    _connection: http.client.HTTPSConnection | None = None

    def request(
        self, url: str, path: str, *, method: str = "GET", body: object = None, timeout: float = TIMEOUT
    ) -> Any:
        """Send one request and return the decoded response. Raises the same errors as the base class."""
        previous = self._connection
        try:
            return self._send(url, path, method, body, timeout)
        except ResponseLostError:
            if previous is None:
                raise
        return self._send(url, path, method, body, timeout)  # Kong limits the number of requests per connection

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
            raise UnreachableError(f"{url}: {error}") from error
        try:
            self._connection.request(method, path, data, headers)
            response = self._connection.getresponse()
            text = response.read()
        except (OSError, http.client.HTTPException) as error:
            self._connection.close()
            self._connection = None
            raise ResponseLostError(f"{url}: {str(error) or 'timed out'}") from error
        if response.status >= http.HTTPStatus.BAD_REQUEST:
            reason = self.explain(response.status, text.decode(errors="replace").strip(), method)
            raise FailedError(f"{url}: {reason}", response.status)
        return json.loads(text or b"null")


def fetch_entities(client: Client, kinds: Iterable[str] = tuple(KINDS)) -> dict[str, list[dict[str, Any]]]:
    """Fetch the entities of the specified kinds, grouped by kind. Raises AbsentError or FailedError."""
    entities: dict[str, list[dict[str, Any]]] = {}
    for kind in KINDS:
        if kind == "targets" and kind in kinds:
            upstreams = entities.get("upstreams") or _fetch_all_pages(client, "/upstreams")
            entities[kind] = [
                target
                for upstream in upstreams
                for target in _fetch_all_pages(client, f"/upstreams/{upstream['id']}/targets")
            ]
        elif kind in kinds:
            entities[kind] = _fetch_all_pages(client, f"/{KINDS[kind].path}")
    return entities


def _fetch_all_pages(client: Client, path: str) -> list[dict[str, Any]]:
    """Fetch all pages of a list. The result is empty if Kong does not have the plugin that provides the kind."""
    entities: list[dict[str, Any]] = []
    next_page = f"{path}?size=1000"
    while next_page:
        try:
            page = client.request(client.urls[0], next_page)
        except FailedError as error:
            if error.status == http.HTTPStatus.NOT_FOUND and not entities:
                return []
            raise
        entities += page["data"]
        next_page = page.get("next") or ""
    return entities


def execute_steps(client: Client, steps: Iterable[Step], clock: Clock = REAL) -> None:
    """Execute the steps. Raises AbsentError, or FailedError with the name of the entity."""
    for step in steps:
        if step.wait:
            clock.sleep(PROPAGATION_DELAY)
        try:
            client.request(client.urls[0], step.path, method=step.method, body=step.body)
        except FailedError as error:
            if step.method == "DELETE" and error.status == http.HTTPStatus.NOT_FOUND:
                continue  # an earlier attempt deleted it, and its response was lost
            raise FailedError(f"{step.name}: {error}", error.status) from error


def sync(client: Client, text: bytes, seconds: float, clock: Clock = REAL) -> Plan:
    """Sync Kong to a declarative configuration, and return the plan that was applied.

    seconds: how long the database may be unavailable. Raises Failed, with any credentials in Kong's error masked.
    """
    deadline, document, first_plan = clock.now() + seconds, json.loads(text), None
    while True:
        try:
            current_plan = plan(document, fetch_entities(client))
            first_plan = first_plan or current_plan
            execute_steps(client, current_plan.steps, clock)
            written = {step.kind for step in current_plan.steps if step.body is not None}
            execute_steps(client, tag_steps(current_plan, fetch_entities(client, written)) if written else ())
        except (UnreachableError, FailedError) as error:
            rejected = isinstance(error, FailedError) and error.status < http.HTTPStatus.INTERNAL_SERVER_ERROR
            if (rejected and not is_stale_worker_error(error)) or clock.now() >= deadline:
                raise Failed(mask(str(error), [text])) from None
            clock.sleep(1)
        else:
            if first_plan.steps:
                clock.sleep(PROPAGATION_DELAY)
            return first_plan
