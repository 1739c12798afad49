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
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from ansible_collections.holdfast.platform.plugins.module_utils._host.run import run
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import REAL, until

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


def wait(
    users: Sequence[str],
    read_sessions: Callable[[], list[Session]],
    timeout: float,
    *,
    quiet: float = 0,
    pause: float = 1,
) -> list[Session]:
    """Poll until the users have had no session for `quiet` seconds or `timeout` expires; return the sessions left.

    The quiet period covers clients that have read the old credential but have not connected yet.
    """
    remaining: list[Session] = []
    since: float | None = None

    def pending_reason() -> str:
        nonlocal remaining, since
        remaining = sorted(session for session in read_sessions() if session.user in users)
        now = REAL.now()
        since = None if remaining else now if since is None else since
        return "" if since is not None and now >= since + quiet else "a client may still connect"

    until(pending_reason, timeout, pause)
    return remaining


def describe(sessions: Sequence[Session]) -> str:
    """Describe the sessions: their number per user and source address."""
    counted = Counter(sessions)
    return ", ".join(
        f"{session.user} with {number} connection(s) from {session.address}"
        + (f" ({session.application})" if session.application else "")
        + f" to the {session.through}"
        for session, number in sorted(counted.items())
    )
