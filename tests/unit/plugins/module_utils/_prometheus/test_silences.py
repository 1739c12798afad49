# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alertmanager silences: matching and duration."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._prometheus import silences

NOW = datetime(2026, 12, 21, 2, 30, tzinfo=UTC)


def silence(state: str = "active", *, regex: bool = False, **labels: str) -> dict[str, Any]:
    matchers = [{"name": name, "value": value, "isRegex": regex, "isEqual": True} for name, value in labels.items()]
    return {"matchers": matchers, "status": {"state": state}, "endsAt": "2026-12-21T04:30:00.123Z"}


@pytest.mark.parametrize(("text", "span"), [("30m", {"minutes": 30}), ("2h", {"hours": 2}), ("1d", {"days": 1})])
def test_duration_sets_the_end_of_a_silence(text: str, span: dict[str, int]) -> None:
    assert silences.expiry_time(text, NOW) == NOW + timedelta(**span)


@pytest.mark.parametrize("text", ["", "2", "h", "0h", "2 h", "2hours", "-1h"])
def test_invalid_duration_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="use a number followed by m, h or d"):
        silences.expiry_time(text, NOW)


@pytest.mark.parametrize(
    ("existing", "matches"),
    [
        (silence(host="a"), True),
        (silence("pending", host="a"), True),
        (silence("expired", host="a"), False),
        (silence(host="b"), False),
        (silence(regex=True, host="a"), False),
        (silence(host="a", service="redis"), False),
    ],
)
def test_only_unexpired_silences_with_identical_matchers_match(existing: dict[str, Any], matches: bool) -> None:
    assert bool(silences.find_matching([existing], {"host": ["a"]})) == matches


@pytest.mark.parametrize("hosts", [["a"], ["a-1", "b.2"]])
def test_new_silence_matches_its_labels_and_records_author_and_comment(hosts: list[str]) -> None:
    new = silences.build_silence({"host": hosts}, NOW + timedelta(hours=2), "alice", "new disks")
    assert silences.find_matching([{**new, "status": {"state": "active"}}], {"host": hosts})
    assert not silences.find_matching([{**new, "status": {"state": "active"}}], {"host": [*hosts, "c"]})
    assert (new["createdBy"], new["comment"]) == ("alice", "new disks")


def test_several_label_values_become_an_escaped_regex_matcher() -> None:
    (matcher,) = silences.matchers({"host": ["a-1", "b.2"]})
    assert matcher == {"name": "host", "value": r"a\-1|b\.2", "isRegex": True, "isEqual": True}


def test_silence_lasts_until_its_end_time_and_no_longer() -> None:
    assert silences.lasts_until(silence(host="a"), NOW + timedelta(hours=2))
    assert not silences.lasts_until(silence(host="a"), NOW + timedelta(hours=2, seconds=1))
