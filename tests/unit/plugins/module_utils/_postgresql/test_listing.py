# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window for point-in-time recovery."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.listing import SEGMENT_BYTES, window
from ansible_collections.holdfast.platform.plugins.module_utils._postgresql.pgbackrest_choice import (
    Backup,
    TimelineHistory,
)


def backup(segment, timeline=1, *, damaged=False):
    return Backup("", 1, "full", 0, segment * 10, 0, timeline, damaged, "s", segment * SEGMENT_BYTES + 100)


def wal(*segments, timeline=1, later=0):
    return {f"{timeline:08X}{number >> 8:08X}{number & 255:08X}": number * 10 + 5 + later for number in segments}


@pytest.mark.parametrize(
    ("backups", "lineage", "archived", "expected"),
    [
        ([backup(2), backup(4)], TimelineHistory(1), wal(2, 3, 4, 5), (20, 55)),
        ([backup(2), backup(4)], TimelineHistory(1), wal(2, 4, 5), (40, 55)),
        ([backup(255)], TimelineHistory(1), wal(255, 256), (2550, 2565)),
        ([backup(2, damaged=True), backup(4)], TimelineHistory(1), wal(2, 3, 4), (40, 45)),
        ([backup(2)], TimelineHistory(1), wal(2, 4), None),
        ([backup(2)], TimelineHistory(1), {}, None),
        # A restore ended in segment 3: the later backup and WAL of timeline 1 are abandoned.
        (
            [backup(2), backup(6)],
            TimelineHistory(2, {1: 3 * SEGMENT_BYTES + 9}),
            wal(2, 3, 4, 5, 6) | wal(3, 4, timeline=2, later=100),
            (20, 145),
        ),
    ],
)
def test_recovery_window_spans_a_usable_backup_and_continuous_wal(backups, lineage, archived, expected):
    assert window(backups, lineage, archived) == expected
