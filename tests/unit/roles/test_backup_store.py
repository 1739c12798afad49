# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the backup store script handles an existing file system image, which holds a service's backups."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from pathlib import Path
from types import ModuleType

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import data_loss
from tests import roles

SCRIPT = "backup_store/files/usr/local/lib/holdfast/backup-store"
GIGABYTE = 1 << 30

pytestmark = pytest.mark.skipif(
    not (shutil.which("mkfs.ext4") and shutil.which("debugfs")), reason="e2fsprogs are not installed on this machine"
)


@pytest.fixture
def script(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The script as a module, using temporary directories."""
    module = roles.load_script(SCRIPT)
    monkeypatch.setattr(module, "IMAGES", tmp_path)
    monkeypatch.setattr(module, "HOMES", tmp_path / "homes")
    return module


@pytest.fixture
def image(script: ModuleType, tmp_path: Path) -> Path:
    """An account's image that contains a backup."""
    path, backup = tmp_path / "backup-etcd.img", tmp_path / "backup"
    script.make_image(path, GIGABYTE, reserve=False)
    backup.write_text("all data of a service\n")
    script.run("debugfs", "-w", "-R", f"write {backup} backup", str(path))
    return path


def overwrite(image: Path, at: int, count: int) -> None:
    with image.open("r+b") as file:
        file.seek(at)
        file.write(bytes(count))


def no_damage(image: Path) -> None:
    """No damage."""


def zero_first_block(image: Path) -> None:
    overwrite(image, 0, 4096)


def zero_magic_number(image: Path) -> None:
    overwrite(image, 1024 + 0x38, 2)


def corrupt_free_block_count(image: Path) -> None:
    """Make the superblock's free block count wrong, as after a host crash; e2fsck exits with 1."""
    overwrite(image, 1024 + 0x0C, 4)
    overwrite(image, 1024 + 0x3A, 2)


@pytest.mark.parametrize("damage", [no_damage, zero_first_block, zero_magic_number, corrupt_free_block_count])
def test_image_repair_preserves_backups(script: ModuleType, image: Path, damage: Callable[[Path], None]) -> None:
    damage(image)
    assert script.repair(image) == ""
    assert script.run("debugfs", "-R", "cat backup", str(image)) == "all data of a service\n"
    assert script.file_system_size(str(image)) == GIGABYTE


def test_unrepairable_image_is_moved_aside_only_when_confirmed_by_name(script: ModuleType, image: Path) -> None:
    overwrite(image, 0, 200 << 20)
    assert "e2fsck -p" in script.repair(image)
    declared = {"quotas": {"backup-etcd": "1G"}}
    other = [f"image/{os.uname().nodename}/backup-redis", "image/another-host/backup-etcd"]
    assert list(script.move_aside(declared, other)) == []
    assert image.exists()
    (message,) = script.move_aside(declared, [script.data_loss_name("backup-etcd")])
    assert not image.exists()
    (aside,) = image.parent.glob("backup-etcd.img.*")
    assert aside.name in message


def test_unrepairable_image_is_reported_with_the_standard_data_loss_message(
    script: ModuleType, image: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    overwrite(image, 0, 200 << 20)
    monkeypatch.setattr(script, "make_user", lambda _: None)
    with pytest.raises(OSError, match="contains the backups and is corrupt") as raised:
        script.prepare_account("backup-etcd", GIGABYTE, reserve=False)
    (advice,) = data_loss.unconfirmed([data_loss.Loss(script.data_loss_name("backup-etcd"), "")], [])
    assert str(raised.value).endswith(advice)


def test_healthy_image_is_not_moved_aside(script: ModuleType, image: Path) -> None:
    assert list(script.move_aside({"quotas": {"backup-etcd": "1G"}}, [script.data_loss_name("backup-etcd")])) == []
    assert image.exists()


def test_partially_created_image_is_recreated(script: ModuleType, tmp_path: Path) -> None:
    (tmp_path / "new.img.new").write_bytes(b"half of it")
    script.make_image(tmp_path / "new.img", GIGABYTE, reserve=False)
    assert script.repair(tmp_path / "new.img") == ""
    assert not (tmp_path / "new.img.new").exists()


@pytest.mark.parametrize(
    ("text", "size"), [("20G", 20 << 30), ("1.5G", 3 << 29), ("5 GB", 5 << 30), ("7mib", 7 << 20), (512, 512)]
)
def test_human_readable_size_is_parsed(script: ModuleType, text: object, size: int) -> None:
    assert script.size(text) == size


@pytest.mark.parametrize("text", ["", "0", "much", "5 apples", "-1G"])
def test_invalid_size_is_rejected(script: ModuleType, text: str) -> None:
    with pytest.raises(ValueError, match="is not a valid size"):
        script.size(text)


@pytest.mark.ansible
@pytest.mark.parametrize(("version", "disabled"), [("1:9.6p1-3ubuntu13", False), ("1:10.0p1-7+deb13u4", True)])
def test_rejected_logins_do_not_block_a_host(tmp_path: Path, version: str, disabled: bool) -> None:
    """OpenSSH before 9.8 has no penalties, and does not start with the option."""
    rendered = roles.evaluate_in_role(
        tmp_path,
        "backup_store",
        roles.site("backup_store"),
        {"file": "etc/holdfast/backup-store/sshd_config.j2"},
        __backup_store_installed={"versions": {"openssh-server": version}},
    )["file"]
    assert "\nMaxSessions 4\n" in rendered
    assert ("\nPerSourcePenalties no\n" in rendered) == disabled
