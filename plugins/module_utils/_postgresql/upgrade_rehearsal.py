# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore the running cluster's schema into the new version's scratch cluster, in the way that pg_upgrade will.

pg_upgrade --check omits this part. A view on a removed catalog column, for example, would only fail during downtime.
"""

from __future__ import annotations

from collections.abc import Iterator

from .._host.run import run
from . import installation, pg_upgrade
from .installation import Installation

_DUMP = ("--binary-upgrade", "--quote-all-identifiers", "--no-sync", "--lock-wait-timeout=60000")


def problems(new: Installation, port: int, timeout: int) -> list[str]:
    """Return the first error in the roles, or else the first in each database. Raises Failed if a dump fails."""
    settings = ("listen_addresses=", f"port={port}", f"unix_socket_directories={new.work}", "archive_mode=off",
                "fsync=off", "synchronous_commit=off", "log_min_error_statement=panic")  # fmt: skip
    properties = ("Type=notify", "User=postgres", "KillMode=mixed", "KillSignal=SIGINT")
    # Binary upgrade mode (-b) starts no background workers, so subscriptions and scheduled jobs stay idle.
    server = [f"{new.bin}/postgres", "-b", "-D", str(new.staging), *(f"--{one}" for one in settings)]
    try:
        run(pg_upgrade.in_unit(properties, server))
        return [
            f"PostgreSQL {new.version} cannot restore {part} ({summarize(errors)}): change or drop the object, or "
            f"install a newer release of PostgreSQL {new.version}"
            for part, errors in _failures(new, port, timeout)
        ]
    finally:
        pg_upgrade.stop()


def summarize(errors: str) -> str:
    """Return the object and the cause from psql's or pg_restore's errors, without the statement and its secrets."""
    lines = errors.partition("Command was:")[0].splitlines()
    causes = [line for line in lines if line.startswith(("psql:", "pg_restore: from TOC", "pg_restore: error"))]
    return "; ".join(" ".join(line.removeprefix("pg_restore:").split()) for line in causes)


def _failures(new: Installation, port: int, timeout: int) -> Iterator[tuple[str, str]]:
    file = str(new.work / "schema.dump")

    def dump(database: str, program: str, *options: str) -> None:
        source = {"PGHOST": installation.SOCKETS, "PGPORT": str(port), "PGDATABASE": database}
        run([f"{new.bin}/{program}", *_DUMP, f"--file={file}", *options], env=source, user="postgres", timeout=timeout)

    def load(database: str, program: str, *options: str) -> str:
        argv = [f"{new.bin}/{program}", f"--host={new.work}", f"--port={port}", f"--dbname={database}", *options, file]
        result = run(argv, user="postgres", timeout=timeout, check=False)
        return (result.err or f"{program}: error {result.status}") if result.status else ""

    dump("postgres", "pg_dumpall", "--globals-only", "--no-role-passwords")
    if errors := load("template1", "psql", "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--file"):
        yield "the roles", errors
        return
    for database in installation.databases(port):
        dump(database, "pg_dump", "--schema-only", "--format=custom")
        clean = ["--clean"] if database in ("postgres", "template1") else []  # initdb has created these
        other = "postgres" if database == "template1" else "template1"
        if errors := load(other, "pg_restore", "--verbose", "--exit-on-error", "--create", *clean):
            yield f"the schema of the database {database}", errors
