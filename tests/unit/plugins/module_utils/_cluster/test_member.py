# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A single member: the steps that its systemd units need, and its readiness probe."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.member import (
    Ready,
    Unit,
    parse_units,
    plan,
    probe,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

UP = Unit("etcd.service", "loaded", "active", "enabled", "notify")
DOWN = replace(UP, active="inactive")
NEW = Unit("etcd.service", "not-found", "inactive", "")
JOB = Unit("backup.service", "loaded", "inactive", "static", "oneshot")


@pytest.mark.parametrize(
    ("unit", "runs"),
    [
        (UP, True),
        (replace(UP, active="activating"), True),
        (replace(UP, active="reloading"), True),
        (replace(UP, active="deactivating"), False),
        (replace(UP, active="failed"), False),
        (DOWN, False),
        (NEW, False),
        (JOB, True),
        (replace(JOB, active="failed"), False),
        (replace(JOB, remains="yes"), False),
        (replace(JOB, remains="yes", active="active"), True),
    ],
)
def test_unit_counts_as_running_if_active_or_a_finished_oneshot(unit: Unit, runs: bool) -> None:
    assert unit.is_running is runs


@pytest.mark.parametrize(
    ("units", "effects", "steps"),
    [
        ([], {}, []),
        ([UP], {}, []),
        ([UP], {"etcd.service": "none"}, []),
        ([UP], {"etcd.service": "reload"}, ["reload etcd.service"]),
        ([UP], {"etcd.service": "restart"}, ["restart etcd.service"]),
        pytest.param(
            [NEW], {"etcd.service": "restart"}, ["enable etcd.service", "start etcd.service"], id="fresh host"
        ),
        pytest.param([DOWN], {"etcd.service": "reload"}, ["start etcd.service"], id="start satisfies any effect"),
        ([replace(UP, active="failed")], {}, ["start etcd.service"]),
        ([replace(UP, enabled="disabled")], {}, ["enable etcd.service"]),
        (
            [replace(UP, enabled="disabled")],
            {"etcd.service": "restart"},
            ["enable etcd.service", "restart etcd.service"],
        ),
        *[([replace(UP, enabled=state)], {}, []) for state in ("static", "indirect", "generated", "alias")],
        pytest.param(
            [replace(DOWN, load="masked", enabled="masked")],
            {},
            ["start etcd.service"],
            id="masked: systemd reports the reason",
        ),
        pytest.param(
            [UP],
            {"systemd-sysctl.service": "restart"},
            ["restart systemd-sysctl.service"],
            id="unit of another service",
        ),
        ([UP], {"systemd-sysctl.service": "none"}, []),
        (
            [replace(DOWN, name="b"), replace(DOWN, name="a")],
            {"c": "reload", "a": "restart"},
            ["start b", "start a", "reload c"],
        ),
        ([JOB], {}, []),
        ([JOB], {"backup.service": "restart"}, ["restart backup.service"]),
    ],
)
def test_plan_derives_steps_from_unit_states_and_effects(
    units: list[Unit], effects: dict[str, str], steps: list[str]
) -> None:
    assert [f"{step.verb} {step.unit}" for step in plan(units, effects)] == steps


@pytest.mark.parametrize("effects", [{"a": "stop"}, {"a": ""}, {"b": "reload", "a": "Restart"}])
def test_unknown_effect_is_rejected(effects: dict[str, str]) -> None:
    with pytest.raises(Failed, match=r"'a': .* - an effect must be one of none, reload, restart"):
        plan([UP], effects)


SYSTEMCTL_OUTPUT = """Type=notify
RemainAfterExit=no
LoadState=loaded
ActiveState=active
UnitFileState=enabled
NeedDaemonReload=yes

Type=simple
RemainAfterExit=no
LoadState=not-found
ActiveState=inactive
UnitFileState=
NeedDaemonReload=no
"""


@pytest.mark.parametrize(
    ("names", "output", "units"),
    [
        (
            ["etcd.service", "none.service"],
            SYSTEMCTL_OUTPUT,
            [replace(UP, stale="yes"), Unit("none.service", "not-found", "inactive", "", "simple")],
        ),
        pytest.param(["a"], "ActiveState=a=b\n", [Unit("a", "", "a=b", "")], id="splits at the first = only"),
        pytest.param(["a"], "", [Unit("a", "", "", "")], id="empty output"),
        ([], "", []),
    ],
)
def test_systemctl_show_output_is_parsed_into_units(names: list[str], output: str, units: list[Unit]) -> None:
    assert parse_units(names, output) == units


@pytest.mark.parametrize(
    ("output", "forgotten"),
    [
        ("UnitFileState=static\nType=exec\nWantedBy=\nTriggeredBy=\n", True),
        ("UnitFileState=static\nType=exec\nTriggeredBy=a.timer\n", False),
        ("UnitFileState=static\nType=exec\nRequiredBy=b.service\n", False),
        ("UnitFileState=static\nType=oneshot\n", False),
        ("UnitFileState=enabled\nType=exec\n", False),
        ("UnitFileState=\nType=\n", False),
    ],
)
def test_static_unit_that_nothing_starts_at_boot_is_detected(output: str, forgotten: bool) -> None:
    assert parse_units(["a.service"], output)[0].lacks_autostart is forgotten


def test_post_start_check_reports_only_stopped_units_with_their_log(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(member, "last_log_lines", lambda unit: f"log of {unit}")
    member.require_running([UP, JOB])
    with pytest.raises(Failed) as failure:
        member.require_running([DOWN, JOB])
    assert str(failure.value) == "etcd.service was started but is not running: log of etcd.service"


class Handler(BaseHTTPRequestHandler):
    """Responds with the status code in the path. `/garbage` returns invalid HTTP."""

    def do_GET(self) -> None:
        """Send the response."""
        if self.path == "/garbage":
            self.wfile.write(b"garbage\r\n\r\n")
            return
        if self.path == "/login":
            authorized = self.headers["Authorization"] == "Basic YWRtaW46Z2g6ZWlt"  # admin, gh:eim
            self.send_response(200 if authorized else 401)
            self.end_headers()
            return
        self.send_response(self.server.later.pop() if self.path == "/later" else int(self.path[1:]))
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


@pytest.fixture
def server() -> Iterator[ThreadingHTTPServer]:
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as running:
        threading.Thread(target=running.serve_forever, args=(0.01,), daemon=True).start()
        yield running
        running.shutdown()


def address(server: ThreadingHTTPServer) -> str:
    """Return the server's base URL."""
    return f"http://127.0.0.1:{server.server_address[1]}"


@pytest.mark.parametrize(
    ("path", "statuses", "reason"),
    [
        ("/200", (200,), ""),
        ("/503", (200,), "status 503"),
        ("/503", (200, 503), ""),
        ("/200", (204,), "status 200"),
        ("/garbage", (200,), "garbage"),
    ],
)
def test_probe_accepts_only_the_expected_status_codes(
    server: ThreadingHTTPServer, monkeypatch: pytest.MonkeyPatch, path: str, statuses: tuple[int, ...], reason: str
) -> None:
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:9")
    url = address(server) + path
    result = probe(Ready(url, statuses=statuses))
    assert (reason in result and result.startswith(f"{url}: ")) if reason else result == ""


@pytest.mark.parametrize(
    ("login", "reason"),
    [({"user": "admin", "password": "gh:eim"}, ""), ({"user": "admin"}, "status 401"), ({}, "status 401")],
)
def test_probe_sends_basic_auth_credentials(server: ThreadingHTTPServer, login: dict[str, str], reason: str) -> None:
    result = probe(Ready(f"{address(server)}/login", **login))
    assert result.endswith(reason) if reason else result == ""


def test_probe_reports_connection_refused_and_timeout() -> None:
    with socket.socket() as unresponsive:
        unresponsive.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{unresponsive.getsockname()[1]}/"
        assert "refused" in probe(Ready(url))
        unresponsive.listen()
        assert "timed out" in probe(Ready(url), timeout=0.1)


@pytest.mark.parametrize(
    ("ready", "reason"),
    [
        (Ready("nonsense"), "unknown url type"),
        (Ready("https://127.0.0.1:1/", ca="/nowhere/ca.crt"), "does not exist"),
        (Ready("https://127.0.0.1:1/", certificate="/nowhere/etcd.crt"), "does not exist"),
        (Ready("https://127.0.0.1:1/"), "refused"),
    ],
)
def test_probe_reports_bad_url_missing_tls_file_or_closed_port(ready: Ready, reason: str) -> None:
    assert reason in probe(ready)


@pytest.mark.parametrize(
    ("verb", "unit", "guarded"),
    [
        ("restart", "etcd.service", True),
        ("stop", "etcd.service", True),
        ("reload", "etcd.service", False),
        ("start", "etcd.service", False),
        ("restart", "holdfast-backup-etcd.timer", False),
        ("stop", "holdfast-backup-etcd.timer", True),
    ],
)
def test_only_steps_that_interrupt_a_service_need_the_guard(verb: str, unit: str, guarded: bool) -> None:
    assert member.interrupted_units([member.Step(verb, unit)]) == ({unit} if guarded else set())
