# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup stores retain on-demand backups, and recover backups after deletion or file system corruption."""

from __future__ import annotations

import json

from molecule.etcd.conftest import Etcd
from tests.runs import assert_succeeded

STORE, USER = "backup-b1", "backup-etcd"
DATA = f"/srv/holdfast/backup/{USER}/data"
IMAGE = f"/var/lib/holdfast/backup-store/{USER}.img"
SETTINGS_DIR = "/etc/holdfast/backup/etcd"
ACCESS = f"-r sftp:{STORE}:/data -p {SETTINGS_DIR}/passphrase -o sftp.args='-F {SETTINGS_DIR}/ssh_config'"


def backup_ids(etcd: Etcd) -> set[str]:
    """Return the IDs of the backups in one backup store."""
    return {
        snapshot["id"]
        for snapshot in json.loads(etcd.lab.run("data-a1", f"restic {ACCESS} --no-lock snapshots --json"))
    }


def damage(etcd: Etcd, megabytes: int) -> None:
    """Zero the start of the image file that contains the account's backups."""
    overwrite = f"dd if=/dev/zero of={IMAGE} bs=4k count={megabytes * 256 or 1} conv=notrunc status=none"
    etcd.lab.run(STORE, f"systemctl stop holdfast-backup-accounts; umount {DATA} && {overwrite}")


def test_later_backups_do_not_prune_on_demand_backup(etcd: Etcd) -> None:
    assert_succeeded(etcd.play("backup"))
    on_demand = etcd.last_backup()["repositories"][STORE]["id"]
    scheduled = []
    for _ in range(2):
        etcd.lab.run(etcd.leader(), "systemctl start holdfast-backup-etcd")
        scheduled.append(etcd.last_backup()["repositories"][STORE]["id"])
    assert_succeeded(etcd.play("backup"))
    remaining = backup_ids(etcd)
    assert on_demand in remaining
    assert scheduled[1] in remaining


def test_backups_deleted_with_client_key_are_recoverable(etcd: Etcd) -> None:
    before = backup_ids(etcd)
    etcd.lab.run(STORE, f"find {DATA} -type f -exec touch -d '1 hour ago' {{}} +; systemctl start holdfast-backup-kept")
    timestamp = etcd.lab.run(STORE, "date '+%F %T'; sleep 1").strip()
    deletions = "\\n".join(f"-rm /data/{pattern}" for pattern in ("config", "*/*", "*/*/*", ".kept/*", ".kept/*/*"))
    attack = f"{deletions}\\n-rename /data/.kept /data/mine\\n"
    etcd.lab.run("data-a1", f"printf -- '{attack}' | sftp -b - -F {SETTINGS_DIR}/ssh_config {STORE} 2>&1")
    remaining = etcd.lab.run(STORE, f"find {DATA} -path {DATA}/.kept -prune -o -type f -print").split()
    assert remaining == [f"{DATA}/config"]
    etcd.lab.run(STORE, f"/usr/local/lib/holdfast/backup-kept bring-back {USER} '{timestamp}'")
    assert backup_ids(etcd) == before
    etcd.lab.run("data-a1", f"restic {ACCESS} check --read-data")


def test_corrupt_file_system_is_repaired_or_needs_data_loss_confirmation(etcd: Etcd) -> None:
    before = backup_ids(etcd)
    damage(etcd, 0)
    assert_succeeded(etcd.play("site", "--tags", "backup_store"))
    assert backup_ids(etcd) == before

    damage(etcd, 200)
    refused = etcd.play("site", "--tags", "backup_store")
    assert refused.returncode == 2
    assert f"site_confirm_data_loss=image/{STORE}/{USER}" in refused.stdout
    assert f"{USER} has no file system mounted" in etcd.play("verify", "--tags", "backup_store").stdout
    assert_succeeded(etcd.play("site", "--tags", "backup_store", "-e", f"site_confirm_data_loss=image/{STORE}/{USER}"))
    assert etcd.lab.run(STORE, f"ls {IMAGE}.*").count(USER) == 1
    etcd.lab.run(STORE, f"rm {IMAGE}.*")
    assert_succeeded(etcd.play("backup"))
    assert len(backup_ids(etcd)) == 1
