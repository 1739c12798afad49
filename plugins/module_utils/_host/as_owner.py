# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""File operations in a service's directories, with no more privileges than the service has.

A service can create symlinks wherever it has write access. Root would follow them, and read or write files that the
service itself cannot access.
"""

from __future__ import annotations

import os
import pwd
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path


def first_non_root_owner(place: Path) -> int:
    """Return the UID that controls how a path resolves: the owner of its first component that root does not own.

    A missing component counts as owned by its parent's owner. Returns 0 if root owns every component.
    """
    for component in [*reversed(place.parents), place]:
        try:
            owner = component.lstat().st_uid
        except FileNotFoundError:
            return 0
        if owner:
            return owner
    return 0


@contextmanager
def as_owner(place: Path) -> Iterator[None]:
    """Access files with the privileges of a path's owner, or as root if root owns the entire path.

    place: an existing path, usually the directory in which something is created, renamed or removed. Processes started
    in this context regain root privileges, so start them as the user. Files that are already open stay open.
    """
    owner = 0 if os.geteuid() else first_non_root_owner(place)
    if not owner:
        yield
        return
    groups, group = os.getgroups(), os.getegid()
    try:
        account = pwd.getpwuid(owner)
        primary, supplementary = account.pw_gid, os.getgrouplist(account.pw_name, account.pw_gid)
    except KeyError:  # the user was deleted
        primary, supplementary = place.lstat().st_gid, []
    os.setgroups(supplementary)
    os.setegid(primary)
    os.seteuid(owner)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)


def make_directory(place: Path, user: str) -> None:
    """Create a private directory for a service, unless it already exists."""
    if place.exists():
        return
    with as_owner(place.parent):
        place.mkdir(mode=0o700, parents=True)
        if os.geteuid() == 0:  # root owns the parents, so no other user can swap the directory
            account = pwd.getpwnam(user)
            os.chown(place, account.pw_uid, account.pw_gid)


def remove(place: Path) -> bool:
    """Remove a service's file or directory tree. Returns whether it existed."""
    with as_owner(place.parent):
        if not os.path.lexists(place):
            return False
        if place.is_symlink() or not place.is_dir():
            place.unlink()
            return True
        with suppress(OSError):
            place.rmdir()  # an empty directory may be owned by root, such as `lost+found` on a new disk
            return True
        shutil.rmtree(place)
        return True
