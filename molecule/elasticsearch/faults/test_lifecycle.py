# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requirements that a host cannot meet are rejected before anything changes."""

from __future__ import annotations

import json
import re

import pytest

from molecule.elasticsearch.conftest import MEMBERS, Search
from tests.runs import assert_unchanged


@pytest.mark.contract
def test_a_heap_too_large_for_the_host_is_rejected(search: Search) -> None:
    started = {host: search.start_time(host) for host in MEMBERS}
    refused = search.play(
        "site", "-e", json.dumps({"elasticsearch_heap": 1024 * 1024, "elasticsearch_open_files": 2**31})
    )
    assert refused.returncode == 2
    assert "MiB of memory; 2097152 MiB is required" in refused.stdout
    assert re.search(r"open file limit for a service is \d+; 2147483648 is required", refused.stdout)
    assert {host: search.start_time(host) for host in MEMBERS} == started
    assert_unchanged(search.play("site", "--check"))
