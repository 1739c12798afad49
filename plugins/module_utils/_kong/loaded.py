# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a Kong without a database has loaded: one configuration, known by the MD5 sum of its text."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping
from http import HTTPStatus
from typing import Any
from urllib.parse import quote

from ansible_collections.holdfast.platform.plugins.module_utils._bundle.diff import mask
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import (
    AbsentError,
    Client,
    FailedError,
    LostError,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, Clock, until

#: What Kong says while it is at work on another configuration.
BUSY = HTTPStatus.TOO_MANY_REQUESTS
#: What a worker says that has a database, or none, for the moment that it takes to end.
_FORMER = ("when Kong is configured to not use a database", "when not using a database")


def former(error: Exception) -> bool:
    """Tell whether a worker has refused something that goes by the settings of before."""
    return any(words in str(error) for words in _FORMER)


def sum_of(text: bytes) -> str:
    """Return what Kong calls a configuration."""
    return hashlib.md5(text, usedforsecurity=False).hexdigest()


def read(client: Client, seconds: float = 0, clock: Clock = REAL) -> str:
    """Return the sum of what is loaded; all zeros when nothing is.

    seconds: how long to wait for the Admin API to accept connections. Raises AbsentError or FailedError.
    """
    end = clock.now() + seconds
    while True:
        try:
            return str(client.request(client.urls[0], "/status").get("configuration_hash"))
        except AbsentError:
            if clock.now() >= end:
                raise
            clock.sleep(1)


def load(client: Client, text: bytes, seconds: float, clock: Clock = REAL) -> None:
    """Give Kong a configuration, which it takes as a whole or not at all.

    Raises Failed, without the credentials that Kong may have quoted.
    """
    end = clock.now() + seconds
    body = {"config": text.decode()}
    while True:
        try:
            client.request(client.urls[0], "/config?check_hash=1", method="POST", body=body, timeout=seconds)
        except FailedError as error:
            if error.status == HTTPStatus.NOT_MODIFIED:
                return
            if (error.status != BUSY and not former(error)) or clock.now() >= end:
                raise Failed(mask(str(error), [text])) from None
            clock.sleep(1)
        except LostError as error:
            _look(client, text, str(error), end - clock.now(), clock)
            return
        except AbsentError as error:
            raise Failed(str(error)) from error
        else:
            return


def _look(client: Client, text: bytes, why: str, seconds: float, clock: Clock) -> None:
    """Find out what became of a configuration whose answer was lost. Raises Failed when it has not arrived."""

    def missing() -> str:
        try:
            return "" if read(client) == sum_of(text) else why
        except (AbsentError, FailedError) as error:
            return str(error)

    if reason := until(missing, max(seconds, 10), 1, clock):
        raise Failed(f"the configuration has not arrived: {reason}")


def unserved(client: Client, text: bytes) -> Iterator[str]:
    """Name the upstreams of a configuration of whose targets none serves. Raises AbsentError or FailedError."""
    upstreams: list[Mapping[str, Any]] = json.loads(text).get("upstreams", [])
    for name in (str(one["name"]) for one in upstreams):
        path = f"/upstreams/{quote(name, safe='')}/health?balancer_health=1"
        found = (
            client.request(client.urls[0], path).get("data") or {}
        )  # none where no worker could use the configuration
        if found.get("health") != "HEALTHY":
            yield name
