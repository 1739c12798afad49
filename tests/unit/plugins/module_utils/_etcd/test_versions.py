# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Allowed etcd upgrade paths."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd import versions


@pytest.mark.parametrize(
    ("before", "after", "refusal"),
    [
        ("3.6.6-0", "3.6.8-0", ""),
        ("3.6.8-0", "3.6.8-0", ""),
        ("3.5.26-0", "3.6.8-0", ""),
        ("3.5.24-0", "3.6.8-0", "etcd 3.5.24-0 cannot be safely upgraded to 3.6.8-0: upgrade to 3.5.26 first"),
        ("3.6.8-0", "3.6.6-0", "etcd is at 3.6.8-0 and cannot be downgraded to 3.6.6-0"),
        ("3.5.26-0", "3.7.3-0", "etcd must be upgraded one minor version at a time, not from 3.5.26-0 to 3.7.3-0"),
    ],
)
def test_etcd_upgrades_one_minor_version_at_a_time_from_a_safe_patch(before: str, after: str, refusal: str) -> None:
    assert versions.refusal(before, after) == refusal
