# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import contextlib

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import upgrade
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.upgrade import Due, Package
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

POLICY = """patroni:
  Installed: 4.0.6-1
  Candidate: 4.0.7-3~deb13u1
  Version table:
     4.0.7-3~deb13u1 500
        500 http://mirror.example trixie/main amd64 Packages
 *** 4.0.6-1 100
        100 /var/lib/dpkg/status
haproxy:
  Installed: (none)
  Candidate: 3.0.11-1+deb13u5
  Version table:
pgbouncer:
  Installed: 1.24
  Candidate: (none)
"""
OWNERS = {"postgresql-17": "patroni.service", "patroni": "patroni.service", "haproxy": "haproxy.service"}
RUNNING = {"patroni.service": 100.0, "haproxy.service": 100.0}


def test_policy() -> None:
    assert upgrade.parse_policy(POLICY) == {
        "patroni": ("4.0.6-1", "4.0.7-3~deb13u1"),
        "haproxy": ("", "3.0.11-1+deb13u5"),
        "pgbouncer": ("1.24", ""),
    }


@pytest.mark.parametrize(
    ("packages", "running", "due"),
    [
        pytest.param(
            [Package("patroni", "1", "1", 50), Package("haproxy", "1", "1", 99)], RUNNING, Due({}, []), id="newest"
        ),
        pytest.param(
            [Package("patroni", "1", "2", 50)], RUNNING, Due({"patroni": "1 -> 2"}, ["patroni.service"]), id="newer"
        ),
        pytest.param(
            [Package("haproxy", "2", "2", 200)], RUNNING, Due({}, ["haproxy.service"]), id="not restarted yet"
        ),
        pytest.param(
            [
                Package("haproxy", "1", "2", 50),
                Package("postgresql-17", "1", "2", 50),
                Package("patroni", "1", "2", 50),
            ],
            RUNNING,
            Due(
                {"haproxy": "1 -> 2", "postgresql-17": "1 -> 2", "patroni": "1 -> 2"},
                ["patroni.service", "haproxy.service"],
            ),
            id="each unit once, in the order of their start",
        ),
        pytest.param([Package("haproxy", "2", "2", 200)], {"haproxy.service": 0.0}, Due({}, []), id="it does not run"),
        pytest.param([Package("haproxy", "", "2", 0)], RUNNING, Due({}, []), id="not installed"),
        pytest.param([Package("haproxy", "2", "", 0)], RUNNING, Due({}, []), id="in no list"),
    ],
)
def test_what_is_due(packages: list[Package], running: dict[str, float], due: Due) -> None:
    assert upgrade.decide(packages, OWNERS, running) == due


@pytest.mark.parametrize(
    ("installed", "candidate", "refusal"),
    [
        ("3.5.16-4", "3.5.26-1", ""),
        ("3.5.16-4", "3.6.8-1", "bring it to 3.5.26 first"),
        ("3.5.26-1~deb13u1", "3.6.8-1", ""),
        ("3.4.30-1", "3.6.8-1", "one minor version at a time"),
    ],
)
def test_etcd_goes_the_way_that_is_safe(installed: str, candidate: str, refusal: str) -> None:
    packages = [Package("etcd-server", installed, candidate, 50)]
    with pytest.raises(Failed, match=f"^nothing was changed: .*{refusal}") if refusal else contextlib.nullcontext():
        upgrade.decide(packages, {"etcd-server": "etcd.service"}, {"etcd.service": 100.0})


SHOWN = """ExecMainStartTimestamp=Sat 2026-11-21 12:26:52.500000 UTC
Id=patroni.service

ExecMainStartTimestamp=
Id=pgbouncer.service

Id=backup.timer

ExecMainStartTimestamp=Sat 2026-11-21 12:26:53.000000 UTC
Id=haproxy.service
"""


@pytest.mark.parametrize(
    ("unit", "seconds"),
    [
        ("patroni.service", 1795264012.5),
        ("haproxy.service", 1795264013.0),
        ("pgbouncer.service", 0.0),
        ("backup.timer", 0.0),
        ("other.service", 0.0),
    ],
)
def test_since_when_a_unit_runs(unit: str, seconds: float) -> None:
    assert upgrade.started(SHOWN, unit) == seconds


@pytest.mark.parametrize(("unpacked", "units"), [(1795264012.1, []), (1795264012.9, ["patroni.service"])])
def test_start_and_unpacking_are_compared_within_one_second(unpacked: float, units: list[str]) -> None:
    started = {"patroni.service": upgrade.started(SHOWN, "patroni.service")}
    due = upgrade.decide([upgrade.Package("patroni", "4", "4", unpacked)], {"patroni": "patroni.service"}, started)
    assert due.units == units
