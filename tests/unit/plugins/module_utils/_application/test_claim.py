# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a job is due. The scenario `applications` claims one in etcd."""

from __future__ import annotations

import shutil
import time

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._application import claim


@pytest.mark.parametrize(
    ("last", "due"),
    [
        ({}, True),
        ({"schedule": "daily", "next": 100}, True),
        ({"schedule": "daily", "next": 101}, False),
        ({"schedule": "daily", "next": None}, False),
        ({"schedule": "weekly", "next": 101}, True),
    ],
)
def test_a_job_is_due_at_the_next_time_of_its_schedule(last, due) -> None:
    assert claim.is_due(last, "daily", 100) is due


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="this machine has no systemd-analyze")
@pytest.mark.parametrize("zone", ["UTC", "EST5"])
def test_the_next_time_does_not_depend_on_the_hosts_time_zone(zone, monkeypatch) -> None:
    monkeypatch.setenv("TZ", zone)
    moment = claim.next_time("03:00 UTC")
    assert moment % 86400 == 3 * 3600
    assert -60 < moment - time.time() <= 86400
    assert claim.next_time("2020-01-01") is None
