# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How `make alerts-test` rewrites alerting rules."""

from __future__ import annotations

import pytest

from tests.alerts import rules


@pytest.mark.parametrize(("text", "seconds"), [("", 0), ("30s", 30), ("1h30m", 5400), ("2d", 172800)])
def test_duration_is_parsed_to_seconds(text: str, seconds: int) -> None:
    assert rules.seconds(text) == seconds


@pytest.mark.parametrize("text", ["30", "m", "5 m", "1x"])
def test_invalid_duration_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="is not a valid duration"):
        rules.seconds(text)


def test_for_duration_of_alerts_is_capped() -> None:
    groups = [{"name": "x", "rules": [{"alert": "A", "for": "5m"}, {"alert": "B", "for": "10s"}, {"record": "c"}]}]
    (group,) = rules.shortened(groups, "30s")
    assert group == {
        "name": "x",
        "rules": [{"alert": "A", "for": "30s"}, {"alert": "B", "for": "10s"}, {"record": "c"}],
    }
