# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconciliation of a live PostgreSQL cluster with its declared state."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping
from typing import Any

from . import driver, pool, scram
from . import load as server
from .model import Desired
from .sql import Statement, set_password
from .state import plan, validate


class Connector:
    """Opens sessions on the leader, using the first password that it accepts."""

    def __init__(self, params: Mapping[str, Any]) -> None:
        """Store the connection parameters without connecting."""
        self.hosts = self.members = list(params["hosts"])
        self.unreachable: list[str] = []
        self.user, self.password = params["user"], params["password"]
        self.passwords = [self.password, *params["other_passwords"]]
        self.arguments = {
            "port": params["port"],
            "user": params["user"],
            "connect_timeout": params["timeout"],
            "target_session_attrs": "read-write",
            "application_name": "holdfast",
            "options": driver.OPTIONS,
            "passfile": "/dev/null",
        }
        if params["ca_path"] is not None:
            self.arguments.update(sslmode="verify-full", sslrootcert=params["ca_path"])

    def connect(self, database: str | None) -> Any:
        """Open a session in one database. A lagging standby may have a different password than the leader."""
        problems: list[str] = []
        for host in self.hosts:
            session, password = self._open(host, problems, dbname=database or "postgres", **self.arguments)
            if session:
                # Stick to this leader: a standby may not have a new database yet.
                self.hosts, self.passwords = [host], [password]
                return session
        target = f"superuser {self.user} on the leader among {', '.join(self.hosts)}"
        raise server.ServerError(f"cannot connect as {target}: {'; '.join(dict.fromkeys(problems))}")

    def _open(self, host: str, problems: list[str], **arguments: Any) -> tuple[Any, str | None]:
        """Open a session with the first accepted password, or return None and append the errors to `problems`."""
        for password in self.passwords:
            credentials = {} if password is None else {"password": password}
            try:
                return driver.connect(host=host, **credentials, **arguments), password
            except driver.Error as error:
                problems.append(str(error).strip())
                if "authentication failed" not in problems[-1]:
                    break
        return None, None

    def member_sessions(self) -> Iterator[tuple[str, Any]]:
        """Yield a session on each member, leader or replica. Unreachable members are recorded in `unreachable`."""
        for host in self.members:
            session, _password = self._open(
                host, [], dbname="postgres", **{**self.arguments, "target_session_attrs": "any"}
            )
            if session is None:
                self.unreachable.append(host)
                continue
            with contextlib.closing(session):
                yield host, session

    def update_password(self, check: bool) -> list[Statement]:
        """Set the current password if the server still has another one, and return the statement."""
        self.connect(None).close()
        if self.passwords == [self.password]:
            return []
        statements = [set_password(self.user, str(scram.make(self.password)))]
        if not check:
            server.execute(self.connect, statements)
            self.passwords = [self.password]
        return statements


def plan_pool_function(connect: server.Connect, user: str | None) -> list[Statement]:
    """Return the statements for the pooler's function; none if no pooler is declared or it is up to date."""
    if user is None:
        return []
    with contextlib.closing(connect(pool.DATABASE)) as session:
        return pool.plan(driver.rows(session, pool.STATE_QUERY, {"user": user}), user)


def reconcile(
    connect: server.Connect, desired: Desired, pool_user: str | None, check: bool, members: server.Members
) -> list[Statement]:
    """Reconcile the server with the desired state and return the statements.

    The objects that an extension adds to a schema are known only after it is created, so a change triggers a reread.
    """
    if check:
        actual = server.read(connect, desired, members)
        validate(actual, desired)
        if pool_user and pool_user not in actual.roles:
            return plan(actual, desired) + pool.plan([], pool_user)
        return plan(actual, desired) + plan_pool_function(connect, pool_user)
    executed: list[Statement] = []
    with server.advisory_lock(connect):
        for _attempt in range(4):
            actual = server.read(connect, desired, members)
            validate(actual, desired)
            statements = plan(actual, desired) or plan_pool_function(connect, pool_user)
            if not statements:
                return executed
            server.execute(connect, statements)
            executed += statements
    raise server.ServerError(
        f"the server did not converge; this statement has no lasting effect: {statements[0].shown}"
    )
