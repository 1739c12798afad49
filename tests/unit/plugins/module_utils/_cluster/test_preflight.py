# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks report all problems at once, before anything changes."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.preflight import (
    PreflightError,
    check_free_space,
    require,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed


def failing_check() -> list[str]:
    raise Failed("cannot query etcd")


def test_preflight_reports_every_reason_including_check_errors() -> None:
    with pytest.raises(PreflightError) as refusal:
        require("restore of redis", list, lambda: ["no space", "no login"], failing_check, lambda: ["no locale"])
    assert refusal.value.reasons == ["no space", "no login", "cannot query etcd", "no locale"]
    assert str(refusal.value).startswith("restore of redis: nothing was changed, because no space; and no login")


def test_preflight_passes_when_no_check_reports_a_problem() -> None:
    require("restore of redis", list, list)


def test_free_space_check_uses_the_nearest_existing_directory(tmp_path: Path) -> None:
    assert check_free_space(tmp_path / "not/yet", 1) == []
    [reason] = check_free_space(tmp_path / "not/yet", 2**60)
    assert str(tmp_path) in reason
    assert f"{2**40 + 1} MiB" in reason
