# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load a dump into a temporary server, check its consistency, and query it."""

from __future__ import annotations

from typing import Any

from .._backup.drill import Trial
from .._cluster import rest
from .._host.run import Failed
from .query import query

#: A dump is compressed, and does not record the size of its database.
DISK_FACTOR = 10
MEMORY = 1 << 30
_START = """set -e
neo4j-admin database load neo4j --from-path=backup
neo4j-admin database check neo4j --max-off-heap-memory=256m
exec neo4j console"""


def check(trial: Trial) -> dict[str, int]:
    """See drill.Check."""
    directory, (certificate, key) = trial.sandbox.directory, trial.sandbox.certificate()
    settings = {
        **{f"server.directories.{name}": directory / name for name in ("data", "logs", "run")},
        "server.memory.heap.max_size": "512m",
        "server.memory.pagecache.size": "128m",
        "server.bolt.enabled": "true",
        "server.https.enabled": "true",
        "dbms.security.auth_enabled": "false",
        "dbms.usage_report.enabled": "false",
        "dbms.ssl.policy.https.enabled": "true",
        "dbms.ssl.policy.https.base_directory": directory,
        "dbms.ssl.policy.https.private_key": key,
        "dbms.ssl.policy.https.public_certificate": certificate,
        "dbms.ssl.policy.https.client_auth": "NONE",
    }
    (directory / "neo4j.conf").write_text("".join(f"{name}={one}\n" for name, one in settings.items()), "utf-8")
    client = rest.Client(["https://127.0.0.1:7473"], ca_path=str(certificate))

    def value(statement: str) -> Any:
        try:
            return query(client, "neo4j", statement)[0][0]
        except (rest.FailedError, rest.UnreachableError) as error:
            raise Failed(str(error)) from error

    environment = {"NEO4J_CONF": str(directory), "PATH": "/opt/neo4j/current/bin:/usr/bin:/bin"}
    server = trial.sandbox.server(
        ["/bin/sh", "-c", _START],
        lambda: value("RETURN 1"),
        memory=MEMORY,
        seconds=trial.timeout,
        environment=environment,
    )
    with server, trial.verifying():
        counts = {
            "nodes": value("MATCH (node) RETURN count(node)"),
            "relationships": value("MATCH ()-[relationship]->() RETURN count(relationship)"),
        }
        value("CREATE (node:HoldfastDrill) RETURN count(node)")
    return counts
