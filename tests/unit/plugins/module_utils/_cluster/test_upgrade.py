# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import contextlib

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._builtin import SERVICES
from ansible_collections.holdfast.platform.plugins.module_utils._cluster import upgrade
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.upgrade import Package, Pending
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

OWNERS = {"postgresql-17": "patroni.service", "patroni": "patroni.service", "haproxy": "haproxy.service"}
RUNNING = {"patroni.service": 100.0, "haproxy.service": 100.0}


@pytest.mark.parametrize(
    ("packages", "running", "due"),
    [
        pytest.param(
            [Package("patroni", "1", "1", 50), Package("haproxy", "1", "1", 99)],
            RUNNING,
            Pending({}, []),
            id="up to date",
        ),
        pytest.param(
            [Package("patroni", "1", "2", 50)],
            RUNNING,
            Pending({"patroni": "1 -> 2"}, ["patroni.service"]),
            id="newer version available",
        ),
        pytest.param(
            [Package("haproxy", "2", "2", 200)], RUNNING, Pending({}, ["haproxy.service"]), id="not restarted yet"
        ),
        pytest.param(
            [
                Package("haproxy", "1", "2", 50),
                Package("postgresql-17", "1", "2", 50),
                Package("patroni", "1", "2", 50),
            ],
            RUNNING,
            Pending(
                {"haproxy": "1 -> 2", "postgresql-17": "1 -> 2", "patroni": "1 -> 2"},
                ["patroni.service", "haproxy.service"],
            ),
            id="each unit once, in start order",
        ),
        pytest.param(
            [Package("haproxy", "2", "2", 200)], {"haproxy.service": 0.0}, Pending({}, []), id="unit is not running"
        ),
        pytest.param([Package("haproxy", "", "2", 0)], RUNNING, Pending({}, []), id="not installed"),
        pytest.param([Package("haproxy", "2", "", 0)], RUNNING, Pending({}, []), id="no candidate version"),
    ],
)
def test_due_package_upgrades_and_unit_restarts_are_determined(
    packages: list[Package], running: dict[str, float], due: Pending
) -> None:
    assert upgrade.decide(packages, OWNERS, running, SERVICES) == due


@pytest.mark.parametrize(
    ("installed", "candidate", "refusal"),
    [
        ("3.5.16-4", "3.5.26-1", ""),
        ("3.5.16-4", "3.6.8-1", "upgrade to 3.5.26 first"),
        ("3.5.26-1~deb13u1", "3.6.8-1", ""),
        ("3.4.30-1", "3.6.8-1", "one minor version at a time"),
    ],
)
def test_etcd_upgrade_must_follow_a_safe_version_path(installed: str, candidate: str, refusal: str) -> None:
    packages = [Package("etcd-server", installed, candidate, 50)]
    with pytest.raises(Failed, match=f"^nothing was changed: .*{refusal}") if refusal else contextlib.nullcontext():
        upgrade.decide(packages, {"etcd-server": "etcd.service"}, {"etcd.service": 100.0}, SERVICES)


SYSTEMCTL_OUTPUT = """ExecMainStartTimestamp=Sat 2026-11-21 12:26:52.500000 UTC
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
def test_unit_start_time_is_parsed_from_systemctl_output(unit: str, seconds: float) -> None:
    assert upgrade.started(SYSTEMCTL_OUTPUT, unit) == seconds


@pytest.mark.parametrize(("unpacked", "units"), [(1795264012.1, []), (1795264012.9, ["patroni.service"])])
def test_start_and_unpack_times_are_compared_with_subsecond_precision(unpacked: float, units: list[str]) -> None:
    started = {"patroni.service": upgrade.started(SYSTEMCTL_OUTPUT, "patroni.service")}
    due = upgrade.decide(
        [upgrade.Package("patroni", "4", "4", unpacked)], {"patroni": "patroni.service"}, started, SERVICES
    )
    assert due.units == units
