# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Handling of Kong's responses when a declarative configuration is loaded."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.rest import (
    FailedError,
    ResponseLostError,
    UnreachableError,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._kong import dbless

CONFIG = b'{"consumers":[{"keyauth_credentials":[{"key":\n"open-sesame"\n}]}]}'


class Kong:
    """Returns the given responses in order, and counts the POST requests."""

    urls = ("https://127.0.0.1:8444",)

    def __init__(self, *responses: Any, after: str = "0" * 32) -> None:
        self.responses, self.after, self.posts = list(responses), after, 0

    def request(self, _: str, path: str, *, method: str = "GET", **__: Any) -> Any:
        if method == "GET":
            assert path == "/status"
            return {"configuration_hash": self.after}
        self.posts += 1
        response = self.responses.pop(0)
        if isinstance(response, Exception):
            raise response
        return response


def fake_clock() -> Clock:
    now = [0.0]
    return Clock(lambda: now[0], lambda seconds: now.__setitem__(0, now[0] + seconds))


def load(kong: Kong) -> None:
    dbless.load(kong, CONFIG, 30, fake_clock())


def test_read_waits_until_the_admin_api_listens() -> None:
    clock = fake_clock()

    class Starting(Kong):
        def request(self, *arguments: Any, **options: Any) -> Any:
            if clock.now() < 5:
                raise UnreachableError("connection refused")
            return super().request(*arguments, **options)

    with pytest.raises(UnreachableError):
        dbless.loaded_hash(Starting(), 2, clock)
    assert dbless.loaded_hash(Starting(), 30, clock) == "0" * 32


@pytest.mark.parametrize(
    "responses",
    [[{}], [FailedError("same", 304)], [FailedError("busy", 429), FailedError("busy", 429), {}]],
)
def test_load_accepts_success_or_304_and_retries_on_429(responses: list[Any]) -> None:
    kong = Kong(*responses)
    load(kong)
    assert kong.posts == len(responses)


def test_rejected_configuration_is_reported_with_credentials_masked() -> None:
    message = "HTTP 400: entity with key set to 'open-sesame' already declared"
    with pytest.raises(Failed, match=r"HTTP 400: entity with key set to '\*+' already declared"):
        load(Kong(FailedError(message, 400)))


def test_lost_response_is_resolved_by_config_hash_without_a_retry() -> None:
    kong = Kong(ResponseLostError("timed out"), after=dbless.config_hash(CONFIG))
    load(kong)
    assert kong.posts == 1
    with pytest.raises(Failed, match="the configuration was not loaded: timed out"):
        load(Kong(ResponseLostError("timed out")))


def test_load_times_out_when_kong_stays_busy() -> None:
    kong = Kong(*[FailedError("HTTP 429: busy", 429)] * 99)
    with pytest.raises(Failed, match="busy"):
        load(kong)
    assert 1 < kong.posts < 40


def test_upstreams_not_reported_healthy_are_listed() -> None:
    class KongWithUpstreams(Kong):
        def request(self, _: str, path: str, **__: Any) -> Any:
            return {
                "/upstreams/a/health?balancer_health=1": {"data": {"health": "HEALTHY"}},
                "/upstreams/b/health?balancer_health=1": {"data": {"health": "UNHEALTHY"}},
                "/upstreams/c/health?balancer_health=1": {"next": None},
            }[path]

    text = b'{"upstreams": [{"name": "a"}, {"name": "b"}, {"name": "c"}]}'
    assert list(dbless.unhealthy_upstreams(KongWithUpstreams(), text)) == ["b", "c"]
