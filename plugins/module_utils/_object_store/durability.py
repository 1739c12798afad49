# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make volume servers flush an object to disk before a write is acknowledged. SeaweedFS does so only per path."""

from __future__ import annotations

from .._host.run import Failed
from . import shell
from .cluster import Access

PREFIX = "/buckets/"


def is_enabled(access: Access, member: str) -> bool:
    """Return whether a member's filer has the setting for all buckets. Raises Failed."""
    configuration = access.get(member, "filer", "/etc/seaweedfs/filer.conf", missing_ok=True) or {}
    return any(
        rule.get("locationPrefix") == PREFIX and rule.get("fsync") for rule in configuration.get("locations", ())
    )


def ensure(access: Access, member: str, *, check: bool) -> bool:
    """Enable the setting, read it back, and return whether it was missing. Raises Failed."""
    if is_enabled(access, member):
        return False
    if not check:
        shell.execute(access, f"fs.configure -locationPrefix={PREFIX} -fsync -apply")
        if not is_enabled(access, member):
            raise Failed(f"fs.configure did not enable fsync for {PREFIX}")
    return True
