# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures shared by the scenario tests."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests import leaks
from tests.integration.conftest import RunningLab, lab
from tests.lab.running import running

__all__ = ["RunningLab", "lab"]


@pytest.fixture(scope="session", autouse=True)
def no_secrets_in_journals() -> Iterator[None]:
    """Fail after the last test if a host's journal has a secret of the site, or one that a test has since rotated."""
    needles = leaks.needles(leaks.values(running()))
    yield
    hosts = running()
    assert leaks.in_journals(hosts, needles | leaks.needles(leaks.values(hosts))) == []


@pytest.fixture(scope="module", autouse=True)
def no_scheduled_backups(request: pytest.FixtureRequest) -> None:
    """Suspend the hourly backups of the service under fault tests, which expect their own backup to be the latest.

    A drop-in survives deployments and reboots. Other services keep their schedule, which `verify` checks.
    """
    if request.path.parent.name != "faults":
        return
    service = request.path.parent.parent.name.partition("_")[0]
    timer = f"/etc/systemd/system/holdfast-backup-{service}.timer"
    drop_in = f"install -D -m 644 /dev/stdin {timer}.d/suspended.conf && systemctl daemon-reload"
    install = f"if test -f {timer} && ! test -d {timer}.d; then {drop_in}; fi"
    hosts = running()
    for host, container in hosts.containers.items():
        if container.status == "running":
            hosts.run(host, install, "[Timer]\nOnCalendar=\nOnCalendar=2100-01-01\n")
