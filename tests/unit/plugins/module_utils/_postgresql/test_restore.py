# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore operation: which member is restored, how a restore resumes, and what blocks it."""

from __future__ import annotations

import json
from dataclasses import asdict, replace
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import pgbackrest_choice as choice
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import restore as rules

BACKUP = choice.Backup("A", 1, "full", 90, 100, 1_000_000, 1, damaged=False, system="77")
CATALOG = choice.Catalog((choice.Repository(1, "", {"77": "000000010000000000000005"}),), (BACKUP,))
NAMES = ("a1", "b1", "c1")
FREE_BYTES = 10_000_000_000


def member_status(name: str, data: str = "cluster", position: tuple[int, int] = (1, 5)) -> rules.MemberState:
    return rules.MemberState(name, data, "77", position, free=FREE_BYTES)


def in_progress(phase: str = rules.FETCH) -> rules.Operation:
    return rules.Operation("b1", choice.Target("xid", "9"), BACKUP, keep=False, phase=phase)


ALL = tuple(member_status(name) for name in NAMES)


@pytest.mark.parametrize(
    ("statuses", "leader", "placement"),
    [
        (ALL, "a1", ("b1", False)),
        (ALL, "b1", ("a1", False)),
        ((member_status("a1"), member_status("b1", position=(2, 1)), member_status("c1")), None, ("a1", False)),
        ((member_status("a1", position=(1, 9)), member_status("b1"), member_status("c1")), None, ("b1", False)),
        ((member_status("a1", "none"), member_status("b1", "none")), None, ("a1", False)),
        ((member_status("a1", "partial"), member_status("b1")), None, ("a1", False)),
        ((member_status("a1"),), "a1", ("a1", True)),
        ((member_status("a1"),), None, ("a1", True)),
        ((member_status("a1", "none"),), None, ("a1", False)),
    ],
)
def test_member_with_the_newest_data_is_preserved_for_rollback(
    statuses: tuple[rules.MemberState, ...], leader: str | None, placement: tuple[str, bool]
) -> None:
    assert rules.select_member(statuses, leader) == placement


def test_new_restore_selects_a_backup_and_a_member() -> None:
    operation = rules.plan(ALL, NAMES, "a1", choice.Target(), CATALOG)
    assert (operation.host, operation.backup, operation.phase, operation.keep) == ("b1", BACKUP, "fetch", False)
    assert operation.newest_wal == {"1": "000000010000000000000005"}


@pytest.mark.parametrize("phase", rules.PHASES)
def test_rerun_resumes_an_interrupted_restore_in_the_same_phase(phase: str) -> None:
    statuses = (ALL[0], replace(ALL[1], operation=in_progress(phase)), ALL[2])
    assert rules.plan(statuses, NAMES, None, choice.Target("xid", "9"), choice.Catalog()).phase == phase


@pytest.mark.parametrize(
    ("phase", "advice"), [("reached", "postgresql_restore_abandon"), ("committed", "with the same target$")]
)
def test_different_target_is_refused_while_a_restore_is_in_progress(phase: str, advice: str) -> None:
    statuses = (ALL[0], replace(ALL[1], operation=in_progress(phase)), ALL[2])
    with pytest.raises(Failed, match=f"xid 9 is in progress on b1 .*{advice}"):
        rules.plan(statuses, NAMES, None, choice.Target(), CATALOG)


@pytest.mark.parametrize(
    ("statuses", "reason"),
    [
        (ALL[:2], "c1 cannot be reached"),
        (tuple(replace(member, free=100) for member in ALL), "b1: the backup needs 0.0 GB more"),
        (
            (replace(ALL[0], operation=in_progress()), replace(ALL[1], operation=in_progress()), ALL[2]),
            "more than one restore",
        ),
    ],
)
def test_unreachable_member_full_disk_or_two_restores_block_the_plan(
    statuses: tuple[rules.MemberState, ...], reason: str
) -> None:
    with pytest.raises(Failed, match=reason):
        rules.plan(statuses, NAMES, "a1", choice.Target(), CATALOG)


def test_mount_point_blocks_a_restore_only_if_old_data_must_be_kept() -> None:
    statuses = tuple(replace(member, mounted=True) for member in ALL)
    assert rules.plan(statuses, NAMES, "a1", choice.Target(), CATALOG).host == "b1"
    with pytest.raises(Failed, match="a1: the data directory is a mount point"):
        rules.plan(statuses[:1], NAMES[:1], "a1", choice.Target(), CATALOG)


@pytest.mark.parametrize(
    ("status", "must_remove"),
    [
        (member_status("a1"), False),
        (member_status("a1", "none"), False),
        (member_status("a1", "partial"), True),
        (replace(member_status("a1"), system="78"), True),
    ],
)
def test_partial_data_and_data_of_another_cluster_must_be_removed(status: rules.MemberState, must_remove: bool) -> None:
    assert rules.has_unusable_data(status, "77") is must_remove


def test_operation_record_round_trips_and_invalid_record_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "below/operation.json"
    assert rules.read(path) is None
    operation = in_progress().after(rules.RECOVER, fetch=1.26)
    rules.write(path, operation)
    assert rules.read(path) == operation
    assert operation.seconds == {"fetch": 1.3}
    path.write_text("{}", encoding="utf-8")
    with pytest.raises(Failed, match="cannot read the restore record"):
        rules.read(path)


def test_member_status_survives_a_json_round_trip() -> None:
    status = replace(member_status("a1"), operation=in_progress())
    assert rules.load_member_state(json.loads(json.dumps(asdict(status)))) == status


@pytest.mark.parametrize(
    ("other", "keep", "expected"), [("cluster", False, True), ("none", True, True), ("none", False, False)]
)
def test_rollback_on_empty_hosts_starts_no_empty_cluster(other, keep, expected) -> None:
    restored = rules.MemberState("b1", "cluster", operation=rules.Operation("b1", choice.Target(), BACKUP, keep))
    assert rules.had_data([member_status("a1", other), restored]) is expected
