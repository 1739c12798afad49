# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers and fixtures for this scenario's Redis cluster."""

from __future__ import annotations

import subprocess
from dataclasses import dataclass

import pytest

from tests.integration.conftest import ROOT, RunningLab

MEMBERS = ("data-a1", "data-b1", "data-c1")
CLI = "/usr/local/lib/holdfast/redis/cli"
#: Resets a host to its state before Redis was deployed, except for the packages.
WIPE = (
    "systemctl disable -q --now redis-sentinel redis-server holdfast-backup-redis.timer;"
    " rm -rf /var/lib/redis/* /var/lib/holdfast/backup/redis /etc/redis/holdfast* /etc/holdfast/{redis,backup/redis}"
)


@dataclass(frozen=True)
class Redis:
    """The cluster of a running lab."""

    lab: RunningLab

    def cli(self, command: str, host: str = MEMBERS[0], *, check: bool = True) -> str:
        """Run redis-cli on a member as the administrator, and return its output."""
        return self.lab.run(host, f"{CLI} {command}", check=check).strip()

    def sentinel(self, command: str, host: str = MEMBERS[0]) -> str:
        """Run a SENTINEL command on a member, and return its output."""
        return self.cli(f"-s sentinel {command}", host)

    def info(self, host: str, section: str = "replication") -> dict[str, str]:
        """Return a member's INFO fields."""
        lines = self.cli(f"info {section}", host).splitlines()
        return dict(line.strip().split(":", 1) for line in lines if ":" in line)

    def primary(self, host: str = MEMBERS[0]) -> str:
        """Return the name of the primary, according to a member's Sentinel."""
        address = self.sentinel("get-master-addr-by-name lab", host).split()[0]
        return next(name for name in MEMBERS if self.lab.address(name) == address)

    def replicas(self) -> list[str]:
        """Return the names of the replicas."""
        leader = self.primary()
        return [name for name in MEMBERS if name != leader]

    def start_time(self, host: str, unit: str = "redis-server") -> str:
        """Return the start time of a unit's main process."""
        return self.lab.run(host, f"systemctl show -P ExecMainStartTimestampMonotonic {unit}").strip()

    def is_converged(self) -> bool:
        """Return whether there is one primary and all other members replicate from it."""
        leaders = {self.primary(host) for host in MEMBERS}
        if len(leaders) != 1:
            return False
        facts = self.info(leaders.pop())
        online = [value for key, value in facts.items() if key.startswith("slave") and "state=online" in value]
        return facts["role"] == "master" and len(online) == len(MEMBERS) - 1

    def play(self, name: str, *options: str) -> subprocess.CompletedProcess[str]:
        """Run one of the site's playbooks for Redis only."""
        return self.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", "redis", *options)


@pytest.fixture(scope="session")
def redis(lab: RunningLab) -> Redis:
    return Redis(lab)
