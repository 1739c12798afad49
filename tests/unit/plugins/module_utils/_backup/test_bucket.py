# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which object versions a rollback of the off-site bucket restores and hides."""

from __future__ import annotations

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._backup.bucket import Version, plan_rollback
from ansible_collections.holdfast.platform.plugins.module_utils._backup.restic import BackupError, parse_target_time


def history(key: str, *events: tuple[float, str]) -> list[Version]:
    """Return a key's versions as S3 lists them. events: time and content, oldest first; no content is a deletion."""
    return [
        Version(key, f"{key}{number}", time, content, deleted=not content, latest=number == len(events) - 1)
        for number, (time, content) in enumerate(events)
    ][::-1]


@pytest.mark.parametrize(
    ("events", "restored", "hidden"),
    [
        pytest.param([(1, "a")], [], [], id="untouched"),
        pytest.param([(1, "a"), (11, "")], ["k0"], [], id="deleted"),
        pytest.param([(1, "a"), (2, "b"), (11, "junk")], ["k1"], [], id="overwritten"),
        pytest.param([(11, "junk")], [], ["k"], id="created later"),
        pytest.param([(1, "a"), (2, "")], [], [], id="expired before"),
        pytest.param([(1, "a"), (2, ""), (11, "junk")], [], ["k"], id="expired, then planted"),
        pytest.param([(10, "lock"), (10, "")], [], [], id="created and deleted in one second"),
        pytest.param([(1, "a"), (11, ""), (12, "a")], [], [], id="already rolled back"),
    ],
)
def test_plan_rollback(events, restored, hidden) -> None:
    versions, keys = plan_rollback([*history("other", (1, "x")), *history("k", *events)], 10)
    assert ([version.id for version in versions], keys) == (restored, hidden)


def test_rollback_to_before_the_first_backup_is_refused() -> None:
    with pytest.raises(BackupError, match="no object version from before"):
        plan_rollback(history("k", (11, "a")), 10)


@pytest.mark.parametrize("text", ["2026-11-21T14:00:00Z", "2026-11-21 15:00+01:00", " 2026-11-21 14:00:00 UTC"])
def test_target_time(text: str) -> None:
    assert parse_target_time(text) == 1795269600


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("2026-11-21 14:00", "no time zone"),
        ("2026-11-21", "no time zone"),
        ("2999-01-01T00:00:00Z", "in the future"),
        ("yesterday", "not a valid time"),
    ],
)
def test_invalid_target_time(text: str, error: str) -> None:
    with pytest.raises(BackupError, match=error):
        parse_target_time(text)
