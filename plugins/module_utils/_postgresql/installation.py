# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories of one PostgreSQL major version on a member, and sessions on the member's own server."""

from __future__ import annotations

import sys
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._host.as_owner import as_owner
from .._host.run import run
from . import driver, recovery

HOME = Path("/var/lib/postgresql")
SOCKETS = "/var/run/postgresql"
DATA, KEPT = "holdfast", "holdfast.before-upgrade"


@dataclass(frozen=True)
class Installation:
    """One major version, in Debian's layout."""

    version: int

    @property
    def bin(self) -> Path:
        """The directory of the binaries."""
        return Path(f"/usr/lib/postgresql/{self.version}/bin")

    @property
    def extensions(self) -> Path:
        """The directory of the extensions' control files."""
        return Path(f"/usr/share/postgresql/{self.version}/extension")

    @property
    def data(self) -> Path:
        """The data directory that Patroni uses."""
        return HOME / str(self.version) / DATA

    @property
    def kept(self) -> Path:
        """The data directory after an upgrade from this version."""
        return self.data.with_name(KEPT)

    @property
    def work(self) -> Path:
        """The scratch directory of an upgrade to this version. Nothing in it has ever served clients."""
        return self.data.with_name("holdfast.pg_upgrade")

    @property
    def staging(self) -> Path:
        """The data directory that pg_upgrade fills."""
        return self.work / "data"

    def controldata(self) -> dict[str, str]:
        """Return the control file data of the data directory. Raises Failed."""
        return recovery.parse_controldata(run([f"{self.bin}/pg_controldata", str(self.data)], user="postgres").out)


def system_identifier(data: Path) -> str:
    """Return the first field of the control file (PostgreSQL, catalog/pg_control.h), which needs no binaries."""
    with as_owner(data), (data / "global/pg_control").open("rb") as file:
        return str(int.from_bytes(file.read(8), sys.byteorder))


def clusters(name: str) -> dict[str, str]:
    """Return {major version: system identifier} for the data directories with this name."""
    directories = sorted(file.parents[1] for file in HOME.glob(f"*/{name}/global/pg_control"))
    return {one.parent.name: system_identifier(one) for one in directories if one.parent.name.isdigit()}


def session(port: int, database: str = "postgres") -> closing[Any]:
    """Open a superuser session by peer authentication. Its commits do not wait for a standby."""
    options = f"{driver.OPTIONS} -c search_path=pg_catalog -c synchronous_commit=local -c statement_timeout=0"
    with as_owner(HOME):
        connection = driver.open_session(
            host=SOCKETS, port=port, dbname=database, user="postgres", connect_timeout=30, options=options
        )
    return closing(connection)


def column(port: int, sql: str, database: str = "postgres") -> list[str]:
    """Return the sorted values of a query with one column."""
    with session(port, database) as connection:
        return sorted(driver.query(connection, f"SELECT ARRAY({sql})::text[]")[0])


def databases(port: int) -> list[str]:
    """Return the databases that accept connections."""
    return column(port, "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2")


def column_by_database(port: int, sql: str) -> dict[str, list[str]]:
    """Run `column` in every database that accepts connections."""
    return {database: column(port, sql, database) for database in databases(port)}
