# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile the users. A ledger on the host proves which of them the site owns."""

from __future__ import annotations

import json
from collections.abc import Mapping
from http import HTTPStatus
from pathlib import Path
from typing import Any

from .._cluster import rest
from .._host import durable
from .._host.run import Failed
from .._reconcile import ledger, objects, plan, run
from .query import query

LEDGER = Path("/var/lib/holdfast/neo4j-users.json")
#: The only user of a new system database. It has an administrator's password, and is deleted.
INITIAL = "neo4j"
BODY = {"login": True}


def reconcile(params: Mapping[str, Any], *, check: bool) -> dict[str, Any]:
    """Apply the module's accounts, and return its result. Raises Failed."""
    accounts = [*params["administrators"], *params["accounts"]]
    passwords = {one["name"]: one["password"] for one in accounts if one["password"]}
    logins = [(one["name"], one["password"]) for one in params["administrators"] if one["password"]]

    def log_in(user: str, password: str) -> rest.Client | None:
        client = rest.Client([params["url"]], ca_path=params["ca"], username=user, password=password)
        try:
            query(client, "system", "SHOW CURRENT USER")
        except rest.FailedError as error:
            if error.status != HTTPStatus.UNAUTHORIZED:
                raise
            return None
        return client

    def administer(statement: str, **parameters: str) -> list[list[Any]]:
        for login in (*logins, *((INITIAL, password) for _, password in logins)):
            if client := log_in(*login):
                return query(client, "system", statement, **parameters)
        raise Failed("Neo4j rejects the password neo4j/admin; to reset all users, see docs/services/neo4j.md")

    def write(change: plan.Change[Any]) -> None:
        statement = f"{'ALTER' if change.current else 'CREATE'} USER $name SET PASSWORD $password CHANGE NOT REQUIRED"
        administer(statement, name=change.key[1], password=passwords[change.key[1]])

    def record(users: ledger.Ledger) -> None:
        if not check and users != recorded():
            durable.write(LEDGER, json.dumps(ledger.dump(users)))

    def recorded() -> ledger.Ledger:
        return ledger.load(json.loads(LEDGER.read_bytes()) if LEDGER.exists() else None, str(LEDGER))

    kind = run.Kind(
        read=lambda _live: [(("user", name), BODY) for (name,) in administer("SHOW USERS YIELD user")],
        write=write,
        delete=lambda change: administer("DROP USER $name", name=change.key[1]),
    )
    declared: ledger.Ledger = {("user", one["name"]): (ledger.fingerprint(BODY),) for one in accounts}
    owned = recorded() | declared | {("user", INITIAL): (ledger.fingerprint(BODY),)}
    record(recorded() | declared)
    result = objects.reconcile(
        {"user": kind},
        {("user", name): BODY for name in passwords},
        matches=lambda change: log_in(change.key[1], passwords[change.key[1]]) is not None,
        claim=lambda key, body: ledger.claim(owned, key, body),
        check=check,
    )
    record(declared)
    return result
