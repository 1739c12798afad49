# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients and backends of the `kong` scenario, plus access to Kong's database."""

from __future__ import annotations

import json
import subprocess
from dataclasses import dataclass, replace
from typing import Any

import pytest

from molecule.kong.conftest import Gateway
from molecule.kong.conftest import gate as everywhere
from tests.integration.conftest import ROOT, RunningLab

__all__ = ["Gateway", "everywhere"]


@dataclass(frozen=True)
class Database:
    """The PostgreSQL cluster that stores Kong's configuration."""

    lab: RunningLab
    hosts: list[str]

    def leader(self) -> str:
        """Return the current leader."""
        output = self.lab.run(self.hosts[0], "patronictl -c /etc/patroni/config.yml list -f json")
        return str(next(member["Member"] for member in json.loads(output) if member["Role"] == "Leader"))

    def query(self, query: str, database: str = "kong") -> str:
        """Run a query on the leader and return its output without headers."""
        command = f"cd /tmp; sudo -u postgres psql -XAtq -v ON_ERROR_STOP=1 {database}"
        return self.lab.run(self.leader(), command, query).strip()

    def migration_status(self, host: str) -> dict[str, Any]:
        """Return the output of `kong migrations status` on a host."""
        output = self.lab.run(host, "kong migrations status -c /etc/kong/kong.conf")
        status: dict[str, Any] = json.loads(output.strip().splitlines()[-1])
        return status


@pytest.fixture(scope="session")
def gate(everywhere: Gateway) -> Gateway:  # noqa: F811 - the fixture
    """The Kong hosts that use a database."""
    return replace(everywhere, hosts=everywhere.lab.group("kong_database"))


@pytest.fixture(scope="session")
def front(everywhere: Gateway) -> Gateway:  # noqa: F811 - the fixture
    """The Kong hosts without a database."""
    return replace(everywhere, hosts=[host for host in everywhere.hosts if host.startswith("front")])


@pytest.fixture(scope="session")
def database(lab: RunningLab) -> Database:
    """The site's PostgreSQL."""
    return Database(lab, lab.group("postgresql"))


def run(gate: Gateway, name: str, *options: str) -> subprocess.CompletedProcess[str]:
    """Run one of the site's playbooks for Kong and its database proxy."""
    services = "kong" if name == "upgrade" else "kong,kong_database"
    return gate.lab.play(ROOT / "playbooks" / f"{name}.yml", "--tags", services, *options)
