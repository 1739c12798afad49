# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The permitted etcd upgrade paths, as pure functions."""

from __future__ import annotations

from collections.abc import Mapping

from .._host.version import parse

#: The minimum patch release for an upgrade to the next minor version. From older releases, etcd may start with members
#: from an outdated membership (etcd #19557, #20793).
MIN_SAFE_PATCH: Mapping[tuple[int, int], int] = {(3, 5): 26}


def refusal(before: str, after: str) -> str:
    """Return why etcd cannot be upgraded between two versions (image tags), or an empty string if it can."""
    old, new = parse(before), parse(after)
    if new < old:
        return f"etcd is at {before} and cannot be downgraded to {after}"
    if new[:2] == old[:2]:
        return ""
    if new[0] != old[0] or new[1] != old[1] + 1:
        return f"etcd must be upgraded one minor version at a time, not from {before} to {after}"
    min_patch = MIN_SAFE_PATCH.get(old[:2], 0)
    if old[2] < min_patch:
        return f"etcd {before} cannot be safely upgraded to {after}: upgrade to {old[0]}.{old[1]}.{min_patch} first"
    return ""
