# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Redis drill expects of a backup."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._redis import drill

SHARDS = [{"file": "a.rdb", "keys": 1, "slots": [[0, 99]]}, {"file": "b.rdb", "keys": 2, "slots": [[100, 16383]]}]


def test_each_file_has_its_own_key_count() -> None:
    assert drill.expected_keys({"keys": 3}) == {"dump.rdb": 3}
    assert drill.expected_keys({"keys": 3, "shards": SHARDS}) == {"a.rdb": 1, "b.rdb": 2}


def test_backup_without_all_slots_is_incomplete() -> None:
    with pytest.raises(Failed, match=r"incomplete.*slots 0-99"):
        drill.expected_keys({"keys": 2, "shards": SHARDS[1:]})


def test_memory_is_read_from_the_snapshot() -> None:
    assert drill.used_memory("[offset 67] AUX FIELD used-mem = '1103336'\n") == 1103336
    with pytest.raises(Failed, match="how much memory"):
        drill.used_memory("[offset 0] Checking RDB file dump.rdb\n")
