# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import logging
import sys
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import Any

import pytest

from tests import roles

LAUNCHER = "postgresql/files/usr/local/lib/holdfast/patroni"


class Config:
    def _validate_and_adjust_timeouts(self, config: dict[str, int]) -> None:
        config["ttl"] = max(20, config["ttl"])


def error_text(data: Any, status_code: int | None = None) -> Any:
    """Return the error that Patroni extracts from an etcd response."""
    return data.get("error") if isinstance(data, dict) else data


class FakeRestApiServer:
    def __init__(self, roots: Path | None) -> None:
        self._RestApiServer__ssl_options = {} if roots is None else {"cafile": str(roots)}

        self.reload_config({})
        self._RestApiServer__protocol = "https"
        self.served = self.get_certificate_serial_number()

    def get_certificate_serial_number(self) -> str:
        return "0A"

    def reload_local_certificate(self) -> None:
        self.new = self._RestApiServer__protocol == "https" and self.get_certificate_serial_number()

    def reload_config(self, _: dict[str, str]) -> None:
        """Like Patroni 4.0, do not check for a new certificate."""
        self.served = getattr(self, "new", None) or ""


class EtcdError(Exception):
    pass


class EtcdClient:
    def _handle_server_response(self, response: str) -> str:
        if response != "fine":
            raise EtcdError(response)
        return response


@pytest.fixture
def launcher(monkeypatch: pytest.MonkeyPatch) -> Any:
    """The launcher, loaded with stubs for the parts of Patroni that it patches."""
    parts: dict[str, dict[str, Any]] = {
        "patroni": {},
        "patroni.postgresql": {"STOP_POLLING_INTERVAL": 1},
        "patroni.ha": {},
        "patroni.dcs": {},
        "patroni.dcs.etcd3": {
            "_raise_for_data": error_text,
            "Etcd3ClientError": EtcdError,
            "Etcd3Client": type("Etcd3Client", (EtcdClient,), dict(vars(EtcdClient))),
        },
        "patroni.api": {"RestApiServer": type("RestApiServer", (FakeRestApiServer,), dict(vars(FakeRestApiServer)))},
        "patroni.__main__": {"main": None},
        "patroni.config": {"Config": type("Config", (Config,), dict(vars(Config)))},
    }
    for name, content in parts.items():
        module = ModuleType(name)
        vars(module).update(content)
        monkeypatch.setitem(sys.modules, name, module)
        if "." in name:
            parent, _, child = name.rpartition(".")
            setattr(sys.modules[parent], child, module)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    return roles.load_script(LAUNCHER)


@pytest.mark.parametrize(
    ("timeouts", "ttl"),
    [
        ({"ttl": 12, "loop_wait": 2, "retry_timeout": 5}, 12),
        ({"ttl": 11, "loop_wait": 2, "retry_timeout": 5}, 20),
        ({"ttl": 9, "loop_wait": 1, "retry_timeout": 3}, 20),
        ({"ttl": 30, "loop_wait": 10, "retry_timeout": 10}, 30),
    ],
)
def test_short_ttl_is_accepted_only_if_it_satisfies_the_lease_rule(
    launcher: Any, timeouts: dict[str, int], ttl: int
) -> None:
    launcher.Config()._validate_and_adjust_timeouts(timeouts)
    assert timeouts["ttl"] == ttl


class Ha:
    """A replica that sees a new leader after `locked` polls, and that leader's promotion after `promoted` polls."""

    def __init__(self, clock: Any, locked: float = 0, promoted: float = 0) -> None:
        self.clock, self.locked, self.promoted, self.polls = clock, locked, promoted, 0
        self.dcs = self

    def get_cluster(self) -> Any:
        self.polls += 1
        if self.locked == -1:
            raise OSError("the store does not answer")
        name = "data-b1" if self.polls > self.locked else ""
        return SimpleNamespace(leader=SimpleNamespace(name=name, member=name))

    def fetch_node_status(self, _: str) -> Any:
        return SimpleNamespace(in_recovery=self.polls <= self.promoted)

    def process_unhealthy_cluster(self) -> None:
        self.clock.sleep(2)

    def process_sync_replication(self) -> None:
        self.clock.sleep(2)


@pytest.mark.parametrize(
    ("cluster", "seconds"),
    [
        ({}, 0),
        ({"locked": 2}, 0.4),
        ({"locked": 2, "promoted": 4}, 0.8),
        ({"locked": 100}, 2),
        ({"locked": -1}, 2),
    ],
)
def test_replica_stops_waiting_once_the_new_leader_is_promoted(
    launcher: Any, monkeypatch: pytest.MonkeyPatch, cluster: dict[str, float], seconds: float
) -> None:
    now = [0.0]

    def sleep(length: float) -> None:
        now[0] += length

    monkeypatch.setattr(launcher, "time", SimpleNamespace(sleep=sleep, monotonic=lambda: now[0], time=lambda: 7.0))
    ha = Ha(sys.modules["patroni.ha"].time, **cluster)
    ha.process_unhealthy_cluster()
    assert now[0] == pytest.approx(seconds)
    ha.process_sync_replication()
    assert now[0] == pytest.approx(seconds + 2), "Patroni's other sleeps are unchanged"
    assert ha.clock.time() == 7.0


def test_server_shutdown_is_polled_more_than_once_a_second(launcher: Any) -> None:
    assert sys.modules["patroni.postgresql"].STOP_POLLING_INTERVAL == launcher.OFTEN < 1


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ({"code": 3, "message": "the revision is old"}, "the revision is old"),
        ({"error": "no leader", "message": "other", "code": 14}, "no leader"),
        ({"error": {"grpc_code": 5, "message": "canceled"}}, {"grpc_code": 5, "message": "canceled"}),
        ("no JSON", "no JSON"),
    ],
)
def test_etcd_error_is_read_from_the_error_or_message_field(launcher: Any, body: Any, expected: Any) -> None:
    assert launcher.etcd3._raise_for_data(body, 400) == expected


def test_changed_ca_bundle_counts_as_a_certificate_change(launcher: Any, tmp_path: Path) -> None:
    roots = tmp_path / "ca.crt"
    server = launcher.api.RestApiServer(roots)
    assert server.get_certificate_serial_number() == "0A"  # missing
    seen = set()
    for text in ("old", "old\nnew", "old\nnew", "new"):
        roots.write_text(text)
        seen.add(server.get_certificate_serial_number())
    assert len(seen) == 3
    assert launcher.api.RestApiServer(None).get_certificate_serial_number() == "0A"


def test_tls_change_is_applied_when_the_config_changes_at_the_same_time(launcher: Any, tmp_path: Path) -> None:
    roots = tmp_path / "ca.crt"
    roots.write_text("old")
    server = launcher.api.RestApiServer(roots)
    before = server.served
    roots.write_text("new")
    server.reload_config({"listen": "elsewhere"})
    assert server.served not in ("", before)


def test_response_of_a_stopping_etcd_member_is_a_connection_error(launcher: Any) -> None:
    client = launcher.etcd3.Etcd3Client()
    assert client._handle_server_response("fine") == "fine"
    for error_text in (
        "malformed header: missing HTTP content-type",
        "server closed the stream without sending trailers",
    ):
        with pytest.raises(ConnectionError, match=error_text):
            client._handle_server_response(f"<Unknown error: '{error_text}', code: 2>")
    with pytest.raises(EtcdError, match="lease not found"):
        client._handle_server_response("lease not found")


def test_auth_tokens_are_not_logged(launcher: Any, caplog: pytest.LogCaptureFixture) -> None:
    """Patroni 4.0 and 4.1 log these messages in `handle_auth_errors` (patroni/dcs/etcd3.py)."""
    logger = logging.getLogger("patroni.dcs.etcd3")
    logger.error("Invalid auth token: %s", "eyJhbGciOi.secret")
    logger.error("retry = %s", 2)
    assert caplog.messages == ["Invalid auth token", "retry = 2"]
