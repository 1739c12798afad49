# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a service's directory, root does only what the service user could do, whatever symlinks that user creates."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.as_owner import (
    as_owner,
    first_non_root_owner,
    make_directory,
    remove,
)

SERVICE = "nobody"

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root can switch to another user")


@pytest.fixture
def base_dir() -> Iterator[Path]:
    """A directory that every user can access, unlike pytest's temporary directories."""
    directory = Path(tempfile.mkdtemp())
    directory.chmod(0o755)
    yield directory
    shutil.rmtree(directory)


def test_files_are_created_as_directory_owner_and_root_is_restored(base_dir: Path) -> None:
    make_directory(base_dir / "service", SERVICE)
    with as_owner(base_dir / "service"):
        (base_dir / "service/file").touch()
    assert (base_dir / "service").owner() == (base_dir / "service/file").owner() == SERVICE
    assert (base_dir / "service").stat().st_mode & 0o777 == 0o700
    assert (os.geteuid(), os.getegid()) == (0, 0)
    with as_owner(base_dir):
        assert os.geteuid() == 0, "no other user can create a symlink in a directory that root owns"


def test_symlink_gives_no_access_beyond_the_service_user(base_dir: Path) -> None:
    make_directory(base_dir / "service", SERVICE)
    secret = base_dir / "secret"
    secret.write_text("root's")
    secret.chmod(0o600)
    (base_dir / "service/data").symlink_to(base_dir)
    (base_dir / "service/.file.new").symlink_to(secret)
    os.lchown(base_dir / "service/data", (base_dir / "service").stat().st_uid, -1)
    assert first_non_root_owner(base_dir / "service/data/secret") == (base_dir / "service").stat().st_uid
    with as_owner(base_dir / "service/data"), pytest.raises(PermissionError):
        (base_dir / "service/data/secret").read_text()
    with as_owner(base_dir / "service/data"), pytest.raises(PermissionError):
        (base_dir / "service/data/secret").unlink()
    with as_owner(base_dir / "service"):
        durable.write(base_dir / "service/file", "the service's")
    assert (secret.read_text(), (base_dir / "service/file").read_text()) == ("root's", "the service's")


def test_remove_deletes_service_files_and_root_owned_lost_and_found(base_dir: Path) -> None:
    make_directory(base_dir / "service", SERVICE)
    (base_dir / "service/lost+found").mkdir(mode=0o700)  # owned by root, as on a new disk
    with as_owner(base_dir / "service"):
        (base_dir / "service/link").symlink_to(base_dir)
        (base_dir / "service/data/deep").mkdir(parents=True)
    assert all(remove(path) for path in list((base_dir / "service").iterdir()))
    assert not list((base_dir / "service").iterdir())
    assert not remove(base_dir / "service/data")
    assert base_dir.exists()
