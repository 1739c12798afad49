# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL statements as data, and quoting of identifiers and literals."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from .model import PUBLIC


@dataclass(frozen=True)
class Statement:
    """An SQL statement.

    database: None if cluster-wide. shown: the redacted form for display. autocommit: run outside a transaction.
    """

    sql: str
    shown: str
    database: str | None = None
    autocommit: bool = False


def ident(name: str) -> str:
    """Quote an identifier."""
    return '"' + name.replace('"', '""') + '"'


def literal(text: str) -> str:
    """Quote a string literal regardless of `standard_conforming_strings`, like libpq's PQescapeLiteral."""
    quoted = "'" + text.replace("'", "''").replace("\\", "\\\\") + "'"
    return f" E{quoted}" if "\\" in text else quoted


def grantee(role: str) -> str:
    """Quote a grantee."""
    return "PUBLIC" if role == PUBLIC else ident(role)


def privilege_list(privileges: Iterable[str]) -> str:
    """Format privileges in a stable order."""
    return ", ".join(sorted(privileges))


def plain(sql: str, database: str | None = None, *, autocommit: bool = False) -> Statement:
    """Return a statement without secrets."""
    return Statement(sql, sql, database, autocommit)


def set_password(role: str, verifier: str) -> Statement:
    """Return the statement that sets a role's password. Its display form omits the verifier."""
    sql = f"ALTER ROLE {ident(role)} PASSWORD "
    return Statement(sql + literal(verifier), sql + "'(verifier, not shown)'")
