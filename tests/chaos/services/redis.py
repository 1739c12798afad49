# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos tests for Redis with Sentinel: the client, primary discovery, the sync check and the data loss limits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from tests.chaos import faults
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError

CLI = "/usr/local/lib/holdfast/redis/cli"
#: Seconds until a partitioned primary rejects writes: it must exceed min-replicas-max-lag in full seconds, and checks
#: once per second (redis/src/replication.c, refreshGoodSlavesCount and replicationCron).
LAG = 5.0 + 1.0 + 1.0
#: A zone failure takes down-after (5 s) plus an election. Writes acknowledged during that time are lost.
ZONE = Limits(gap=10.0, loss=LAG)


class Redis(Service):
    """One cluster, with a server and a Sentinel in each zone."""

    name = "redis"
    client = Path(__file__).with_name("redis_client.py")

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("redis")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [*self.lab.group("tier_app"), *self.members]

    @cached_property
    def _credential(self) -> tuple[str, str]:
        return self.lab.credential("redis/app_cache")

    @cached_property
    def _cluster(self) -> str:
        return str(self.lab.evaluate("site_name"))

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:  # noqa: ARG002 - the client needs only Python
        user, password = self._credential
        return {
            "run": run,
            "sentinels": [self.lab.address(member) for member in self.members],
            "sentinel_port": 26379,
            "cluster": self._cluster,
            "name": "redis.lab.internal",
            "ca": "/etc/holdfast/ca.crt",
            "timeout": 2,
            "credentials": {"user": user, "password": password},
        }

    def cli(self, host: str, command: str) -> str:
        """Run redis-cli as the administrator. Returns an empty string if the member does not respond."""
        return self.lab.run(host, f"timeout 5 {CLI} {command} 2>/dev/null", check=False).strip()

    def reported_primary(self, host: str) -> str:
        """Return the primary according to a member's Sentinel, or an empty string if it does not respond."""
        address = self.cli(host, f"-s sentinel get-master-addr-by-name {self._cluster}").split()
        matches = [member for member in self.members if address and self.lab.address(member) == address[0]]
        return matches[0] if matches else ""

    def info(self, host: str) -> dict[str, str]:
        lines = self.cli(host, "info replication").splitlines()
        return dict(line.strip().split(":", 1) for line in lines if ":" in line)

    def leader(self) -> str:
        for host in self.members:
            reported = self.reported_primary(host)
            if reported and self.info(reported).get("role") == "master":
                return reported
        raise LabError("no Sentinel reports a primary that confirms its role")

    def sync_problem(self) -> str:
        reported = {host: self.reported_primary(host) for host in self.members}
        facts = {host: self.info(host) for host in self.members}
        return find_sync_problem(reported, facts, {host: self.lab.address(host) for host in self.members})

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        self.cli(self.leader(), f"wait {len(self.members) - 1} 10000")
        return {
            host: [int(number) for number in self.cli(host, f"lrange app:chaos:{run} 0 -1").split()]
            for host in self.members
        }


def find_sync_problem(
    primaries: Mapping[str, str], facts: Mapping[str, Mapping[str, str]], addresses: Mapping[str, str]
) -> str:
    """Return why the cluster is not in sync, or an empty string.

    primaries: the primary that each Sentinel reports. facts: each member's INFO fields.
    """
    if unresponsive := sorted(host for host, name in primaries.items() if not name):
        return f"the Sentinels of {', '.join(unresponsive)} are not responding"
    if len(set(primaries.values())) > 1:
        return f"the Sentinels disagree: {dict(primaries)}"
    leader = next(iter(primaries.values()))
    for host, fields in facts.items():
        if host == leader:
            if fields.get("role") != "master":
                return f"{host} should be the primary but is not"
        elif fields.get("master_host") != addresses[leader] or fields.get("master_link_status") != "up":
            return f"{host} is not replicating from {leader}"
    return ""


class ZoneKill(faults.ZoneKill):
    limits = ZONE


class ZoneCut(faults.ZoneCut):
    limits = ZONE


class KillServer(faults.Kill):
    """A server crash: systemd restarts it with all acknowledged writes, before the Sentinels mark it as down."""

    what = "kill -9 of the primary's server"
    limits = Limits(gap=10.0, loss=LAG)
    command = "kill -9 $(systemctl show -P MainPID redis-server)"


SERVICE = Redis
Redis.faults = {"zone-kill": ZoneKill, "zone-cut": ZoneCut, "kill-server": KillServer}
