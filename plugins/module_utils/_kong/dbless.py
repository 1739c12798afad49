# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong in DB-less mode: it loads a single configuration, identified by the MD5 hash of its text."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping
from http import HTTPStatus
from typing import Any
from urllib.parse import quote

from .._bundle.diff import mask
from .._cluster.rest import Client, FailedError, ResponseLostError, UnreachableError
from .._host.run import Failed
from .._host.wait import REAL, Clock, until

#: The status that Kong returns while it loads another configuration.
BUSY = HTTPStatus.TOO_MANY_REQUESTS
#: Errors from an old worker that is still shutting down after a switch to or from DB-less mode.
_STALE_WORKER_ERRORS = ("when Kong is configured to not use a database", "when not using a database")


def is_stale_worker_error(error: Exception) -> bool:
    """Return whether the error comes from a worker that still runs with the previous settings."""
    return any(message in str(error) for message in _STALE_WORKER_ERRORS)


def config_hash(text: bytes) -> str:
    """Return the hash by which Kong identifies a configuration."""
    return hashlib.md5(text, usedforsecurity=False).hexdigest()


def loaded_hash(client: Client, seconds: float = 0, clock: Clock = REAL) -> str:
    """Return the hash of the loaded configuration, which is all zeros if none is loaded.

    seconds: how long to wait for the Admin API to accept connections. Raises UnreachableError or FailedError.
    """
    deadline = clock.now() + seconds
    while True:
        try:
            return str(client.request(client.urls[0], "/status").get("configuration_hash"))
        except UnreachableError:
            if clock.now() >= deadline:
                raise
            clock.sleep(1)


def load(client: Client, text: bytes, seconds: float, clock: Clock = REAL) -> None:
    """Load a configuration into Kong, which applies it atomically.

    Raises UnreachableError, or Failed with any credentials in Kong's error masked.
    """
    deadline = clock.now() + seconds
    body = {"config": text.decode()}
    while True:
        try:
            client.request(client.urls[0], "/config?check_hash=1", method="POST", body=body, timeout=seconds)
        except FailedError as error:
            if error.status == HTTPStatus.NOT_MODIFIED:
                return
            if (error.status != BUSY and not is_stale_worker_error(error)) or clock.now() >= deadline:
                raise Failed(mask(str(error), [text])) from None
            clock.sleep(1)
        except ResponseLostError as error:
            _wait_until_loaded(client, text, str(error), deadline - clock.now(), clock)
            return
        else:
            return


def _wait_until_loaded(client: Client, text: bytes, why: str, seconds: float, clock: Clock) -> None:
    """Wait for a configuration to load after the response was lost. Raises Failed if it does not load."""

    def load_problem() -> str:
        try:
            return "" if loaded_hash(client) == config_hash(text) else why
        except (UnreachableError, FailedError) as error:
            return str(error)

    if reason := until(load_problem, max(seconds, 10), 1, clock):
        raise Failed(f"the configuration was not loaded: {reason}")


def unhealthy_upstreams(client: Client, text: bytes) -> Iterator[str]:
    """Yield the names of the upstreams that have no healthy target. Raises UnreachableError or FailedError."""
    upstreams: list[Mapping[str, Any]] = json.loads(text).get("upstreams", [])
    for name in (str(upstream["name"]) for upstream in upstreams):
        path = f"/upstreams/{quote(name, safe='')}/health?balancer_health=1"
        # The response has no data if no worker could apply the configuration.
        health = client.request(client.urls[0], path).get("data") or {}
        if health.get("health") != "HEALTHY":
            yield name
