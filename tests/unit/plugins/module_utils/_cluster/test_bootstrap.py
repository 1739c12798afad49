# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When empty hosts must not bootstrap an empty cluster, and when a new cluster needs an initial backup."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import Settings, StoredBackup
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.bootstrap import (
    needs_initial_backup,
    previous_cluster_losses,
)
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.data_loss import unconfirmed

SETTINGS = Settings("etcd", "north-etcd", ["true"], {"a": "sftp:a:", "b": "sftp:b:"}, "/p", "/s", 3600, {"hourly": 24})
BACKUPS = [StoredBackup("b", "cccccccc33", 5002.0), StoredBackup("b", "aaaaaaaa11", 1000.0)]


@pytest.mark.parametrize(
    ("backups", "names"),
    [
        pytest.param({"a": [], "b": []}, [], id="new site"),
        pytest.param({"a": [], "b": BACKUPS}, ["etcd/cccccccc"], id="one backup store was replaced"),
        pytest.param(
            {"a": [StoredBackup("a", "bbbbbbbb22", 5000.0)], "b": BACKUPS},
            ["etcd/cccccccc"],
            id="both backup stores have backups",
        ),
        pytest.param({"a": "no route to host", "b": []}, ["etcd/a"], id="unreachable backup store may have backups"),
        pytest.param(
            {"a": "no route", "b": BACKUPS},
            ["etcd/cccccccc", "etcd/a"],
            id="backups and unreachable backup store are both reported",
        ),
    ],
)
def test_previous_cluster_backups_require_data_loss_confirmation(
    backups: dict[str, list[StoredBackup] | str], names: list[str]
) -> None:
    losses = previous_cluster_losses(SETTINGS, backups)
    assert [loss.name for loss in losses] == names
    assert unconfirmed(losses, names) == []


def test_refusal_names_restore_and_data_loss_confirmation() -> None:
    (message,) = unconfirmed(previous_cluster_losses(SETTINGS, {"a": [], "b": BACKUPS}), ["etcd/aaaaaaaa"])
    assert "backups of a previous etcd cluster (latest: 1970-01-01T01:23:22Z in b)" in message
    assert "holdfast restore etcd" in message
    assert "site_confirm_data_loss=etcd/cccccccc" in message


@pytest.mark.parametrize(
    ("backups", "confirmed", "needs_backup"),
    [
        pytest.param({"a": [], "b": []}, [], True, id="new site"),
        pytest.param({"a": [], "b": BACKUPS}, [], True, id="new backup store"),
        pytest.param({"a": "no route", "b": BACKUPS}, [], True, id="unreachable backup store"),
        pytest.param({"a": BACKUPS, "b": BACKUPS}, [], False, id="joining member"),
        pytest.param(
            {"a": BACKUPS, "b": BACKUPS}, ["etcd/cccccccc"], True, id="replaces a cluster whose loss was confirmed"
        ),
        pytest.param({"a": BACKUPS, "b": BACKUPS}, ["etcd/aaaaaaaa"], False, id="newer backup already exists"),
    ],
)
def test_initial_backup_is_needed_if_backups_are_missing_or_abandoned(
    backups: dict[str, list[StoredBackup] | str], confirmed: list[str], *, needs_backup: bool
) -> None:
    assert needs_initial_backup(SETTINGS, backups, confirmed) is needs_backup
