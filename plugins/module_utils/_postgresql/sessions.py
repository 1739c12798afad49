# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client sessions on a PostgreSQL member, on both the server and the pooler in front of it.

The pooler keeps idle server connections open, so only its client connections count. Sources: pg_stat_activity in the
PostgreSQL manual, and "SHOW CLIENTS" in pgbouncer.org/usage.html. The admin console admits the pooler's own system user
over the socket, under the name `pgbouncer`.
"""

from __future__ import annotations

import csv
import io
from collections import Counter
from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from .._cluster.drain import Drain, Poll
from .._host.run import run

SOCKETS = "/var/run/postgresql"
SYSTEM_USER = "postgres"

#: Lists the sessions. Unix socket sessions have an empty address.
ACTIVITY = "SELECT usename, host(client_addr) AS addr, application_name FROM pg_stat_activity"


@dataclass(frozen=True, order=True)
class Session:
    """A client connection. `address` is the client's address, and `through` is `server` or `pooler`."""

    user: str
    address: str
    application: str
    through: str


def parse_activity(text: str, *, local: bool = False) -> list[Session]:
    """Parse sessions from the psql output for ACTIVITY (CSV with a header)."""
    return [
        Session(row["usename"], row["addr"] or "here", row["application_name"], "server")
        for row in csv.DictReader(io.StringIO(text))
        if row["usename"] and (row["addr"] or local)
    ]


def parse_clients(text: str) -> list[Session]:
    """Parse sessions from the psql output for SHOW CLIENTS (CSV with a header), excluding the admin session."""
    return [
        Session(row["user"], row["addr"], row.get("application_name") or "", "pooler")
        for row in csv.DictReader(io.StringIO(text))
        if (row["database"], row["addr"]) != ("pgbouncer", "unix")
    ]


def read(pooler_port: int, *, local: bool = False) -> list[Session]:
    """Query the local server and pooler for their sessions. Raises Failed.

    local: include the server's Unix socket sessions, which belong to the pooler.
    """
    command = ["runuser", f"--user={SYSTEM_USER}", "--", "psql", "--no-psqlrc", "--csv", f"--host={SOCKETS}"]
    server = run([*command, "--dbname=postgres", f"--command={ACTIVITY}"], timeout=30)
    pooler = run(
        [*command, f"--port={pooler_port}", "--username=pgbouncer", "--dbname=pgbouncer", "--command=SHOW CLIENTS"],
        timeout=30,
    )
    return parse_activity(server.out, local=local) + parse_clients(pooler.out)


def describe(sessions: Iterable[Session], users: Container[str]) -> list[str]:
    """Describe the sessions of these users: their number per user and source address."""
    counted = Counter(session for session in sessions if session.user in users)
    return [
        f"{session.user} with {number} connection(s) from {session.address}"
        + (f" ({session.application})" if session.application else "")
        + f" to the {session.through}"
        for session, number in sorted(counted.items())
    ]


def _watch(params: Mapping[str, Any], _timeout: int) -> Poll:
    return lambda: describe(read(params["pooler_port"], local=params["local"]), params["users"])


DRAIN = Drain(("users",), _watch, "still logged in on this member", quiet=5, fails_in_check_mode=True)
