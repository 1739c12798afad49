# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sync entities to a database-backed Kong, with sequential Admin API requests over one connection."""

from __future__ import annotations

import json
from collections.abc import Iterable
from http import HTTPStatus
from typing import Any

from .._bundle.diff import mask
from .._cluster.rest import Client, FailedError, UnreachableError
from .._host.run import Failed
from .._host.wait import REAL, Clock
from .._reconcile.run import converge_within
from .dbless import is_stale_worker_error
from .planner import KINDS, Plan, Step, plan, tag_steps

#: Request timeout in seconds. The database may be busy with another request, or failing over.
TIMEOUT = 30
#: Seconds until a change has propagated to all members. Each member polls the database once per second, and then
#: rebuilds its router.
PROPAGATION_DELAY = 3


class KeepAliveClient(Client):
    """A client that reuses its connection. All requests that it sends are idempotent."""

    timeout = TIMEOUT
    keep_alive = True
    idempotent = True


def fetch_entities(client: Client, kinds: Iterable[str] = tuple(KINDS)) -> dict[str, list[dict[str, Any]]]:
    """Fetch the entities of the specified kinds, grouped by kind. Raises UnreachableError or FailedError."""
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
            if error.status == HTTPStatus.NOT_FOUND and not entities:
                return []
            raise
        entities += page["data"]
        next_page = page.get("next") or ""
    return entities


def execute_steps(client: Client, steps: Iterable[Step], clock: Clock = REAL) -> None:
    """Execute the steps. Raises UnreachableError, or FailedError with the name of the entity."""
    for step in steps:
        if step.wait:
            clock.sleep(PROPAGATION_DELAY)
        try:
            client.request(client.urls[0], step.path, method=step.method, body=step.body)
        except FailedError as error:
            if step.method == "DELETE" and error.status == HTTPStatus.NOT_FOUND:
                continue  # an earlier attempt deleted it, and its response was lost
            raise FailedError(f"{step.name}: {error}", error.status) from error


def sync(client: Client, text: bytes, seconds: float, clock: Clock = REAL) -> Plan:
    """Sync Kong to a declarative configuration, and return the plan that was applied.

    seconds: how long the database may be unavailable. Raises Failed, with any credentials in Kong's error masked.
    """
    document = json.loads(text)

    def send(planned: Plan) -> None:
        execute_steps(client, planned.steps, clock)
        written = {step.kind for step in planned.steps if step.body is not None}
        execute_steps(client, tag_steps(planned, fetch_entities(client, written)) if written else ())

    try:
        first = converge_within(seconds, lambda: plan(document, fetch_entities(client)), send, _is_transient, clock)
    except (UnreachableError, FailedError) as error:
        raise Failed(mask(str(error), [text])) from None
    if first.steps:
        clock.sleep(PROPAGATION_DELAY)
    return first


def _is_transient(error: Exception) -> bool:
    if isinstance(error, FailedError):
        return error.status >= HTTPStatus.INTERNAL_SERVER_ERROR or is_stale_worker_error(error)
    return isinstance(error, UnreachableError)
