# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No log record is lost or duplicated while some or all members are down."""

from __future__ import annotations

import json
import secrets
import time

import pytest

from molecule.loki.conftest import LokiLogs
from tests.waiting import eventually

#: Logs 100 numbered records per second.
GENERATOR = 'for n in $(seq {count}); do echo "mark {mark} $n"; sleep 0.01; done | logger'


def generate_logs(loki: LokiLogs, mark: str, count: int) -> None:
    """Start generating logs on a host that is not a Loki member."""
    command = GENERATOR.format(count=count, mark=mark)
    host = next(host for host in loki.hosts if host not in loki.members)
    loki.lab.run(host, f"systemd-run -q --collect --unit=shop bash -c '{command}'")


@pytest.mark.parametrize("away", [1, 3])
def test_logs_survive_member_failures(loki: LokiLogs, away: int) -> None:
    mark, count = secrets.token_hex(6), 2000
    generate_logs(loki, mark, count)
    time.sleep(2)
    for member in loki.members[:away]:
        loki.lab.run(member, "systemctl kill -s KILL loki; systemctl stop loki", timeout=120)
    time.sleep(15)
    if away < len(loki.members):
        assert loki.count(mark) > 500  # the remaining members still ingest logs and serve queries
    for member in loki.members[:away]:
        loki.lab.run(member, "systemctl start loki")
    eventually(lambda: loki.count(mark) >= count, 180, "all records have arrived", pause=3)
    time.sleep(5)  # allow duplicates to arrive
    assert loki.count(mark) == count


def test_a_killed_collector_neither_loses_nor_duplicates_records(loki: LokiLogs) -> None:
    mark, host = secrets.token_hex(6), loki.hosts[0]
    lines = [json.dumps({"msg": f"{mark} {number}", "a": 1, "b": 2, "c": {"d": 3}}) + "\n" for number in range(100)]
    loki.lab.run(host, "logger -t shop", "".join(lines[:50]))
    eventually(lambda: loki.count(mark) == 50, 60, "the first records have arrived")
    loki.lab.run(host, "logger -t shop; sleep 0.2; systemctl restart holdfast-collector", "".join(lines[50:]))
    eventually(lambda: loki.count(mark) >= 100, 60, "all records have arrived")
    time.sleep(5)  # allow duplicates to arrive
    assert (loki.count(mark), len(loki.search(mark))) == (100, 100)
