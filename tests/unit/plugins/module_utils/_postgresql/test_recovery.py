# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A standalone server in recovery: its settings, and the diagnosis when recovery ends."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import pgbackrest_choice as choice
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import recovery

PLACE = recovery.Instance("/bin", "/data", "drill", "lab", archive=False)
CONTROL = recovery.parse_controldata("max_connections setting:              150\nmax_worker_processes setting: 8\n")


def test_settings_isolate_the_server_and_cover_backup_and_current_limits() -> None:
    settings = recovery.settings(PLACE, CONTROL, {"max_connections": 200, "work_mem": "4MB"}, "/access")
    assert settings["max_connections"] == "200"
    assert settings["max_worker_processes"] == "8"
    assert {settings[name] for name in ("listen_addresses", "primary_conninfo", "synchronous_standby_names")} == {""}
    assert (settings["archive_mode"], settings["archive_command"]) == ("off", "/bin/false")
    assert "work_mem" not in settings


@pytest.mark.parametrize(
    ("running", "names"),
    [
        ({"max_connections": "150", "max_worker_processes": "8"}, []),
        ({"max_connections": "200", "max_worker_processes": "7"}, ["max_worker_processes"]),
        ({"max_connections": "149", "max_worker_processes": "9"}, ["max_connections"]),
    ],
)
def test_outgrown_lists_settings_lower_than_the_wal_requires(running: dict[str, str], names: list[str]) -> None:
    assert recovery.insufficient_settings(CONTROL, running) == names


@pytest.mark.parametrize(
    ("log", "target", "reason"),
    [
        (
            "FATAL:  recovery ended before configured recovery target was reached",
            choice.Target("time", "2026-11-21 11:00:00.000000+0000"),
            "the archived WAL ends before time",
        ),
        (
            "FATAL:  recovery ended before configured recovery target was reached",
            choice.Target("name", "x"),
            "name x was not found in the WAL",
        ),
        ("LOG: a\nFATAL:  could not locate required checkpoint record", choice.Target(), "could not locate required"),
        ("", choice.Target(), "the server logged nothing"),
    ],
)
def test_judge_explains_why_recovery_ended(log: str, target: choice.Target, reason: str) -> None:
    assert reason in recovery.explain_failure(log, target)


@pytest.mark.parametrize(
    ("newest", "timeline", "expected"),
    [
        pytest.param("00000001000000000000000E", 0, "", id="all WAL replayed"),
        pytest.param("00000001000000000000000F", 0, "the next segment is missing", id="a later segment"),
        pytest.param("00000002000000000000000E", 0, "have WAL up to 00000002", id="a later timeline in one store"),
        pytest.param("00000002000000000000000E", 1, "", id="the requested timeline"),
        pytest.param("", 0, "", id="no WAL at all"),
    ],
)
def test_gap_in_the_wal_is_not_mistaken_for_the_end_of_the_wal(newest: str, timeline: int, expected: str) -> None:
    backup = choice.Backup("A", 1, "full", 1, 2, 3, 1, damaged=False, system="77")
    reached = recovery.RecoveryPosition("", "0/F000000", 1, "recovered")
    repositories = [
        choice.Repository(1, "", {"77": "00000001000000000000000E"}),
        choice.Repository(2, "", {"77": newest} if newest else {}),
    ]
    message = recovery.check_wal_complete(reached, repositories, backup, timeline)
    assert expected in message
    assert bool(message) is bool(expected)


def test_restore_command_fetches_wal_from_every_repository() -> None:
    """The restore_command that pgBackRest writes itself names the repository of the backup."""
    command = recovery.settings(PLACE, CONTROL, {}, "/access")["restore_command"]
    assert command.startswith("pgbackrest ")
    assert "--repo=" not in command
    assert command.endswith('--stanza=lab --pg1-path=/data --archive-get-queue-max=512MiB archive-get %f "%p"')
