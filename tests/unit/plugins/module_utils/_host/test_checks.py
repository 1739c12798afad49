# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host health checks: what counts as a problem, and the message for it."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import checks
from ansible_collections.holdfast.platform.plugins.module_utils._host.checks import (
    evaluate_certificate,
    evaluate_settings,
    evaluate_units,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, run

EXPECTED = r"^passwordauthentication no$"


@pytest.mark.parametrize(
    ("script", "outcome"),
    [
        ("echo port 22; echo passwordauthentication no; echo usepam yes", None),
        ("printf 'passwordauthentication no'; echo a warning >&2", None),
        ("echo port 22; echo '  passwordauthentication no'", "0 and printed: port 22 passwordauthentication no"),
        ("true", "0 and printed: nothing"),
        (
            "echo passwordauthentication no; echo no hostkeys >&2; echo at all >&2; exit 255",
            "255 and printed: no hostkeys at all",
        ),
    ],
)
def test_check_fails_on_unmatched_output_or_exit_status(script: str, outcome: str | None) -> None:
    message = f"sshd accepts passwords (`sh -c {script}` exited with {outcome})" if outcome else ""
    assert checks.run_check(["sh", "-c", script], EXPECTED, "sshd accepts passwords") == message


def test_check_fails_on_a_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(checks, "run", lambda argv, **options: run(argv, **options | {"timeout": 0.1}))
    message = "sshd accepts passwords: sleep 9: timed out after 0.1 s"
    assert checks.run_check(["sleep", "9"], EXPECTED, "sshd accepts passwords") == message


def test_long_check_output_is_truncated() -> None:
    assert 300 < len(checks.run_check(["seq", "10000"], EXPECTED, "sshd accepts passwords")) < 400


FAILED = "backup.service loaded failed failed Back up\n\nother.timer loaded failed failed Other\n"


@pytest.mark.parametrize(
    ("names", "states", "failed", "problems"),
    [
        ([], "", "", []),
        (["a", "b"], "active\nactive\n", "", []),
        (["a", "b"], "active\nactivating\n", "", ["b is activating"]),
        (["a", "b"], "inactive\nfailed\n", "", ["a is inactive", "b is failed"]),
        pytest.param(["a", "b"], "active\n", "", ["b is in an unknown state"], id="systemctl printed too few states"),
        pytest.param(["a"], "", "", ["a is in an unknown state"], id="systemctl printed nothing"),
        pytest.param(["a"], "active\n", FAILED, [], id="units of other services"),
        pytest.param(["backup.timer"], "active\n", FAILED, ["backup.service has failed"], id="a timer's service"),
        pytest.param(["backup.service"], "failed\n", FAILED, ["backup.service is failed"], id="reported once"),
    ],
)
def test_inactive_and_failed_units_are_reported(
    names: list[str], states: str, failed: str, problems: list[str]
) -> None:
    assert evaluate_units(names, states, failed) == problems


def test_all_failed_units_are_reported_on_request() -> None:
    problems = ["backup.service has failed", "other.timer has failed"]
    assert evaluate_units(["a"], "active\n", FAILED, any_unit=True) == problems


@pytest.mark.parametrize(
    ("wanted", "problems"),
    [
        ({"net.ipv4.tcp_syncookies": True}, []),
        ({}, []),
        ({"net.ipv4.tcp_syncookies": "1"}, []),
        ({"net.ipv4.tcp_syncookies": 1}, []),
        ({"net.ipv4.tcp_syncookies": "0"}, ["net.ipv4.tcp_syncookies is 1, not 0"]),
        ({"net.ipv4.tcp_rmem": "4096 131072  6291456"}, []),
        (
            {"net.ipv4.tcp_rmem": "4096"},
            ["net.ipv4.tcp_rmem is 4096\t131072\t6291456, not 4096"],
        ),
        ({"kernel.none": "1"}, ["kernel.none is None, not 1"]),
    ],
)
def test_sysctl_values_that_differ_are_reported(wanted: dict[str, object], problems: list[str]) -> None:
    actual = {"net.ipv4.tcp_syncookies": "1\n", "net.ipv4.tcp_rmem": "4096\t131072\t6291456\n"}
    assert evaluate_settings(wanted, actual.get) == problems


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("kernel.ostype", "Linux"),
        ("kernel.ostyp*", "Linux"),
        ("kernel.none", None),
        ("kernel.*.none", None),
        ("kernel", None),
    ],
)
def test_sysctl_is_read_by_key_or_glob(key: str, value: str | None) -> None:
    assert checks.read_setting(key) == value


@pytest.mark.parametrize(
    ("command", "message"),
    [
        ("true", ""),
        ("false", "x (`false` exited with 1 and printed: nothing)"),
        ("holdfast-none", "x: holdfast-none: the command is not installed on this host"),
    ],
)
def test_check_reports_a_command_that_fails_or_is_missing(command: str, message: str) -> None:
    assert checks.run_check([command], "", "x") == message


DATES = "notBefore=Jan  1 00:00:00 2026 GMT\nnotAfter=Apr  1 00:00:00 2026 GMT\n"  # 90 days


@pytest.mark.parametrize(
    ("day", "done", "message"),
    [
        (1, CommandResult(0, DATES, ""), ""),
        (74, CommandResult(0, DATES, ""), ""),
        (76, CommandResult(0, DATES, ""), "x.crt expires on Apr  1 00:00:00 2026 GMT: deploy the site to renew it"),
        (91, CommandResult(0, DATES, ""), "x.crt expired on Apr  1 00:00:00 2026 GMT: deploy the site to renew it"),
        (1, CommandResult(1, "", "Could not find\ncertificate"), "x.crt cannot be read: Could not find certificate"),
    ],
)
def test_expiring_expired_or_unreadable_certificate_is_reported(day: int, done: CommandResult, message: str) -> None:
    now = datetime(2026, 1, 1, tzinfo=UTC) + timedelta(days=day)
    assert evaluate_certificate("x.crt", done, now.timestamp()) == message
