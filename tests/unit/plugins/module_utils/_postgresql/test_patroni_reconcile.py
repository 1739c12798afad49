# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconciliation: which requests go to which member, in which order. Responses are recorded from Patroni 4.0.7."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import Clock
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import patroni
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.patroni_reconcile import (
    NotConvergedError,
    reconcile,
)
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.patroni_rest import (
    FailedError,
    ResponseLostError,
    UnavailableError,
    UnreachableError,
)

A, B, C = "https://a:8008", "https://b:8008", "https://c:8008"
CURRENT = {"ttl": 30, "loop_wait": 10, "postgresql": {"parameters": {"max_connections": 100}}}
RAISED = {"ttl": 30, "loop_wait": 10, "postgresql": {"parameters": {"max_connections": 200}}}


class Cluster:
    """A fake cluster with one stored configuration. Each member shows it after a given number of polls."""

    def __init__(self, urls: list[str], config: dict[str, Any] | None, *, down: tuple[str, ...] = ()) -> None:
        self.urls, self.down = urls, down
        self.config = config
        self.seen: dict[str, dict[str, Any] | None] = dict.fromkeys(urls, config)
        self.lag = dict.fromkeys(urls, 0)
        self.pending: dict[str, bool] = {}
        self.before_patch: list[Callable[[], None]] = []
        self.now = 0.0
        self.calls: list[tuple[str, str, str]] = []

    def first(self, path: str, *, retry_for: float = 0) -> tuple[str, Any]:  # noqa: ARG002 - the interface
        for url in self.urls:
            try:
                return url, self.request(url, path)
            except UnreachableError:
                continue
        raise UnavailableError([f"{url}: refused" for url in self.urls], absent=True)

    def request(self, url: str, path: str, *, method: str = "GET", body: object = None) -> Any:
        self.calls.append((method, url, path))
        if url in self.down:
            raise UnreachableError(f"{url}: refused")
        if method == "PATCH":
            if self.before_patch:
                self.before_patch.pop(0)()
            assert isinstance(body, dict)
            self.config = _patch(self.config or {}, body)
            return self.config
        if path == "/config":
            if self.lag[url] <= 0:
                self.seen[url] = self.config
            else:
                self.lag[url] -= 1
            return json.loads(json.dumps(self.seen[url]))
        if path == "/cluster":
            return {"members": [{"name": url[8], "pending_restart": True} for url in self.pending if self.pending[url]]}
        if path == "/patroni":
            restart_pending = self.config == RAISED
            return (
                {"pending_restart": restart_pending, "patroni": {"name": url[8]}}
                if restart_pending
                else {"patroni": {"name": url[8]}}
            )
        raise AssertionError(path)

    def clock(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds

    def reconcile(self, desired: dict[str, Any], *, check: bool = False) -> Any:
        return reconcile(self, desired, check=check, timeout=5, clock=Clock(self.clock, self.sleep))


def _patch(config: dict[str, Any], data: dict[str, Any]) -> dict[str, Any]:
    config = json.loads(json.dumps(config))
    for key, value in data.items():
        if value is None:
            config.pop(key, None)
        elif isinstance(value, dict):
            config[key] = _patch(config.get(key) or {}, value)
        else:
            config[key] = value
    return config


def test_unchanged_configuration_takes_two_requests() -> None:
    cluster = Cluster([A, B], CURRENT)
    cluster.pending = {A: True}
    outcome = cluster.reconcile(CURRENT)
    assert not outcome.plan.changes
    assert outcome.restart_required == ("a",)
    assert cluster.calls == [("GET", A, "/config"), ("GET", A, "/cluster")]


def test_check_mode_writes_nothing() -> None:
    cluster = Cluster([A], CURRENT)
    outcome = cluster.reconcile(RAISED, check=True)
    assert outcome.plan.patch == {"postgresql": {"parameters": {"max_connections": 200}}}
    assert outcome.restart.order == "standbys_first"
    assert cluster.config == CURRENT
    assert all(method == "GET" for method, _, _ in cluster.calls)


def test_one_patch_and_every_live_member_confirms() -> None:
    cluster = Cluster([A, B, C], CURRENT, down=(A,))
    cluster.lag[C] = 6
    outcome = cluster.reconcile(RAISED)
    assert cluster.config == RAISED
    assert [call for call in cluster.calls if call[0] == "PATCH"] == [("PATCH", B, "/config")]
    assert outcome.url == B
    assert outcome.restart_required == ("b", "c")
    assert 3 <= cluster.now < 10, "waits for the slow member, not for the member that is down"


def test_conflict_with_a_concurrent_writer_is_retried() -> None:
    cluster = Cluster([A], CURRENT)

    def concurrent_writer() -> None:
        cluster.config = {**CURRENT, "failsafe_mode": True}
        raise FailedError("HTTP 409", 409)

    cluster.before_patch = [concurrent_writer]
    outcome = cluster.reconcile(RAISED)
    assert cluster.config == RAISED, "the other writer's key is not declared, so it is removed"
    assert outcome.before == {**CURRENT, "failsafe_mode": True}


@pytest.mark.parametrize("written", [True, False])
def test_lost_patch_response_is_verified_without_a_second_patch(written: bool) -> None:
    cluster = Cluster([A, B], CURRENT)

    def lose_response() -> None:
        cluster.config = RAISED if written else CURRENT
        raise ResponseLostError("timed out")

    cluster.before_patch = [lose_response]
    if written:
        assert cluster.reconcile(RAISED).plan.changes
    else:
        with pytest.raises(NotConvergedError, match="did not report the new configuration"):
            cluster.reconcile(RAISED)
    assert [call[0] for call in cluster.calls].count("PATCH") == 1


def test_reconcile_fails_after_three_write_conflicts() -> None:
    cluster = Cluster([A], CURRENT)

    def concurrent_writer() -> None:
        raise FailedError("HTTP 409", 409)

    cluster.before_patch = [concurrent_writer] * 3
    with pytest.raises(FailedError, match="409"):
        cluster.reconcile(RAISED)


def test_wrong_password_fails_at_once() -> None:
    cluster = Cluster([A], CURRENT)

    def refuse() -> None:
        raise FailedError("HTTP 401", 401)

    cluster.before_patch = [refuse]
    with pytest.raises(FailedError, match="401"):
        cluster.reconcile(RAISED)
    assert cluster.config == CURRENT


def test_reconcile_times_out_if_a_member_keeps_the_old_configuration() -> None:
    cluster = Cluster([A, B], CURRENT)
    cluster.lag[B] = 1000
    with pytest.raises(NotConvergedError, match="https://b:8008 did not report the new configuration within 20 s"):
        cluster.reconcile(RAISED)


def test_only_check_mode_succeeds_when_no_member_is_running() -> None:
    cluster = Cluster([A, B], CURRENT, down=(A, B))
    outcome = cluster.reconcile(RAISED, check=True)
    assert (outcome.url, outcome.before, outcome.plan.after) == (None, {}, RAISED)
    with pytest.raises(UnavailableError, match="a:8008: refused; https://b:8008: refused"):
        cluster.reconcile(RAISED)


def test_invalid_configuration_is_rejected_before_any_request() -> None:
    cluster = Cluster([A], CURRENT)
    with pytest.raises(patroni.ConfigError):
        cluster.reconcile({"ttl": 5})
    assert cluster.calls == []


def test_a_member_that_reloads_between_the_two_requests_is_not_an_error() -> None:
    class Reloading(Cluster):
        def request(self, url, path, **options):
            self.down = (A,) if self.calls else ()
            return super().request(url, path, **options)

    cluster = Reloading([A, B], CURRENT)
    cluster.pending = {B: True}
    assert cluster.reconcile(CURRENT).restart_required == ("b",)
