# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of the lab's Neo4j, with the vendor's driver."""

from __future__ import annotations

import json
from pathlib import Path
from subprocess import CompletedProcess
from typing import Any

import pytest
from neo4j import GraphDatabase, TrustCustomCAs

from tests.lab.running import ROOT, RunningLab
from tests.operating import Holdfast


class Graph:
    def __init__(self, lab: RunningLab, ca: Path) -> None:
        self.lab, self.ca, self.holdfast, self.host = lab, ca, Holdfast(lab), "data-a1"

    def credential(self) -> tuple[str, str]:
        """Return the login in the application's credential file."""
        stored = json.loads(self.lab.run("app-c1", "cat /etc/shop/neo4j.json"))
        return stored["user"], stored["password"]

    def query(self, statement: str, credential: tuple[str, str] | None = None, *, tls: bool = True) -> list[list[Any]]:
        """Run a statement once, on a new connection."""
        options = {"encrypted": True, "trusted_certificates": TrustCustomCAs(str(self.ca))} if tls else {}
        url = f"bolt://{self.lab.address(self.host)}:7687"
        with (
            GraphDatabase.driver(url, auth=credential or self.credential(), **options) as driver,
            driver.session() as session,
        ):
            return session.run(statement).values()

    def users(self) -> set[str]:
        return {name for (name,) in self.query("SHOW USERS YIELD user")}

    def process(self) -> str:
        return self.lab.run(self.host, "systemctl show -P MainPID neo4j")

    def deploy(self, **variables: object) -> CompletedProcess[str]:
        """Deploy only Neo4j, with extra variables."""
        return self.lab.play(ROOT / "playbooks/site.yml", "--tags", "neo4j", "-e", json.dumps(variables))


@pytest.fixture(scope="session")
def graph(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Graph:
    ca = tmp_path_factory.mktemp("neo4j") / "ca.crt"
    ca.write_text(lab.run("app-c1", "cat /etc/holdfast/ca.crt"))
    return Graph(lab, ca)
