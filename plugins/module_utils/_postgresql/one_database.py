# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Point-in-time recovery of one database, while the others keep running.

A temporary server on a member recovers the database from the backups. Its dump is loaded into the live cluster under
another name, and one transaction then swaps the names.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from .._host import as_owner, wait
from .._host.run import Failed, run
from . import driver, recovery
from . import pgbackrest_choice as choice
from .installation import HOME, SOCKETS
from .sql import ident

UNIT = "holdfast-postgresql-database"
WORK = HOME / "database-restore"
#: The prefix of a database that is not yet in place. A restore drops such a database, so nobody else may use it.
STAGED = "holdfast_staged_"
_SETTINGS = """
SELECT pg_is_in_recovery(), current_setting('cluster_name'), current_setting('server_version_num')::int / 10000,
       (SELECT count(*) FROM pg_tablespace WHERE spcname NOT LIKE 'pg\\_%%'),
       coalesce((SELECT pg_database_size(oid) FROM pg_database WHERE datname = %s), 0)
"""
#: Free space to leave for the live server's WAL.
_RESERVE = 1 << 30


@dataclass(frozen=True)
class Sparse(recovery.Instance):
    """A server that shares neither locks nor a spool with the live one. only: the database to restore, or all."""

    only: str = ""

    def pgbackrest(self, *arguments: str) -> list[str]:
        """Return a pgBackRest command line that runs as postgres."""
        command = arguments[-1]
        own = (
            [f"--spool-path={WORK}/spool", f"--lock-path={WORK}/lock"] if command in ("restore", "archive-get") else []
        )
        selected = [f"--db-include={self.only}"] if command == "restore" and self.only else []
        return super().pgbackrest(*own, *selected, *arguments)


class Database:
    """One database, and this host's live server."""

    def __init__(self, name: str, port: int) -> None:
        """Query the live server. Raises driver.Error."""
        self.name, self.staged, self._port = name, f"{STAGED}{name}", port
        with closing(self._connect()) as session:
            standby, self._stanza, version, self._tablespaces, self._size = driver.query(session, _SETTINGS, [name])
        self.leader, self._bin = not standby, f"/usr/lib/postgresql/{version}/bin"

    def _connect(self) -> Any:
        with as_owner.as_owner(HOME):  # peer authentication
            return driver.open_session(
                host=SOCKETS, port=self._port, user="postgres", dbname="postgres", options=driver.OPTIONS
            )

    def _instance(self, only: str = "") -> Sparse:
        return Sparse(self._bin, str(WORK / "data"), UNIT, self._stanza, port=5498, archive=False, only=only)

    def archive(self) -> str:
        """Make sure that the backups can recover the present, and return its time. Runs on the leader."""
        with closing(self._connect()) as session:
            (now,) = driver.query(session, "SELECT clock_timestamp()")
            # Recovery reaches a time only when it finds a later commit.
            driver.query(session, "SELECT pg_logical_emit_message(true, 'holdfast', '')")
            (segment,) = driver.query(session, "SELECT pg_walfile_name(pg_switch_wal() - 1)")

            def unarchived() -> str:
                (last,) = driver.query(session, "SELECT last_archived_wal FROM pg_stat_archiver")
                return "" if (last or "") >= segment else str(segment)

            if wait.until(unarchived, 120):
                raise Failed(f"the WAL segment {segment} was not archived within 2 minutes; check the backup stores")
        return str(now.astimezone(timezone.utc).isoformat())

    @contextmanager
    def recovered(self, target: choice.Target, timeout: float) -> Iterator[tuple[Sparse, dict[str, Any]]]:
        """Run a temporary server with the database at the target, and yield it with its metrics."""
        if self._tablespaces:
            raise Failed("the cluster has tablespaces, whose files a second server on this host would overwrite")
        instance = self._instance(self.name)
        self._remove()
        try:
            as_owner.make_directory(WORK, "postgres")
            catalog = recovery.read_catalog(instance, target)
            backup = choice.select_backup(target, catalog)
            choice.require_version(catalog, backup, recovery.major_version(instance))
            self._require_space(3 * self._size)  # its files, its dump, and its copy in the live cluster
            try:
                recovery.fetch(instance, target, backup, timeout)
            except Failed as error:
                if "database to include" not in str(error):
                    raise
                self._require_space(backup.size + 3 * self._size)  # the database is newer than the backup
                recovery.fetch(self._instance(), target, backup, timeout)
            recovery.start(instance, {})
            reached = recovery.wait(instance, target, timeout=timeout, today={})
            if target.kind == "newest" and (
                gap := recovery.check_wal_complete(reached, catalog.repositories, backup, 0)
            ):
                raise Failed(gap)
            recovery.promote(instance)
            yield instance, {"backup": backup.label, "repository": backup.repo, "reached_time": reached.time}
        finally:
            self._remove()

    def _require_space(self, size: int) -> None:
        free = shutil.disk_usage(HOME).free
        if free < size + _RESERVE:
            raise Failed(f"{HOME} has {free >> 20} MiB free, but the restore needs {(size + _RESERVE) >> 20} MiB")

    def _remove(self) -> None:
        recovery.stop(self._instance())
        as_owner.remove(WORK)

    def inspect(self, instance: Sparse, queries: dict[str, str], timeout: float) -> dict[str, str]:
        """Check the recovered database's tables and indexes, and return the first value of each query."""
        with closing(instance.connect(self.name)) as session:
            answers = {name: str((driver.query(session, query) or [""])[0]) for name, query in queries.items()}
        access = ["-h", instance.sockets, "-p", str(instance.port), "-U", "postgres"]
        run([f"{self._bin}/pg_amcheck", *access, "--install-missing", self.name], timeout=timeout)
        return answers

    def stage(self, instance: Sparse, timeout: float) -> None:
        """Load the recovered database into the live cluster, under the staging name and with its owner and grants."""
        with closing(instance.connect()) as session:
            driver.query(session, f"DROP DATABASE IF EXISTS {ident(self.staged)}")
            driver.query(session, f"ALTER DATABASE {ident(self.name)} RENAME TO {ident(self.staged)}")
        dump = str(WORK / "dump")
        source = ["-h", instance.sockets, "-p", str(instance.port), "--exclude-extension=amcheck"]
        self._tool("pg_dump", [*source, "--format=custom", f"--file={dump}", self.staged], timeout)
        with closing(self._connect()) as session:
            driver.query(session, f"DROP DATABASE IF EXISTS {ident(self.staged)} WITH (FORCE)")
        live = ["-h", SOCKETS, "-p", str(self._port)]
        self._tool("pg_restore", [*live, "--create", "--exit-on-error", "--dbname=postgres", dump], timeout)
        self._tool("vacuumdb", [*live, "--analyze-only", self.staged], timeout)

    def _tool(self, name: str, arguments: Sequence[str], timeout: float) -> None:
        run([str(Path(self._bin, name)), *arguments], user="postgres", timeout=timeout)

    def swap(self) -> str:
        """Put the staged database in place. Return the new name of the previous one, or "" if there was none."""
        kept = f"{self.name}_before_{datetime.now(timezone.utc):%Y%m%d_%H%M%S}"
        own, exists = ident(self.name), "SELECT 1 FROM pg_database WHERE datname = %s"
        with closing(self._connect()) as session:
            if not driver.query(session, exists, [self.staged]):
                raise Failed(f"the database {self.staged} does not exist; rerun the restore")
            statements = [f"ALTER DATABASE {ident(self.staged)} RENAME TO {own}"]
            if previous := driver.query(session, exists, [self.name]):
                statements[:0] = [
                    f"ALTER DATABASE {own} RENAME TO {ident(kept)}",
                    f"ALTER DATABASE {ident(kept)} ALLOW_CONNECTIONS false",
                ]
            sessions = "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname IN (%s, %s)"
            driver.rows(session, sessions, [self.name, self.staged])
            driver.query(session, "; ".join(statements))  # one query is one transaction
        return kept if previous else ""
