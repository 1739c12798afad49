# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore drill: restore the latest backup on a host outside the cluster and verify it there."""

from __future__ import annotations

import shutil
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from datetime import datetime, timezone
from functools import partial
from pathlib import Path
from typing import Any

from .._host import as_owner
from .._host.run import Failed, run
from . import driver
from . import pgbackrest_choice as choice
from . import recovery as server

UNIT = "holdfast-postgresql-drill"

_DATABASES = "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate ORDER BY datname"

_OBJECTS = """
SELECT count(*) FILTER (WHERE relkind IN ('r', 'm')), count(*) FILTER (WHERE relkind = 'i') FROM pg_class
"""


_TABLES = """
SELECT format('SELECT count(*) FROM %I.%I', n.nspname, c.relname)
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
WHERE c.relkind IN ('r', 'm') AND n.nspname NOT IN ('pg_catalog', 'information_schema') AND n.nspname NOT LIKE 'pg\\_t%'
"""


def drill_instance(params: Mapping[str, Any]) -> server.Instance:
    """Return the drill's server instance."""
    memory = str(params["parameters"].get("shared_buffers", "128MB"))
    location = params["bin_dir"], params["data_dir"], UNIT, params["stanza"]
    return server.Instance(*location, port=5499, archive=False, memory=memory, connection={"passfile": "/dev/null"})


def restore(given: Mapping[str, Any]) -> dict[str, Any]:
    """Restore the latest backup, promote the server and return the metrics."""
    instance, target = drill_instance(given), choice.Target()
    remove(given)
    catalog = server.read_catalog(instance, target)
    backup = choice.select_backup(target, catalog)
    fetch_seconds = server.fetch(instance, target, backup, given["timeout"])
    started = time.monotonic()
    server.start(instance, given["parameters"])
    reached = server.wait(instance, target, timeout=given["timeout"], today=given["parameters"])
    problem = server.check_wal_complete(reached, catalog.repositories, backup, target.timeline)
    if problem:
        raise Failed(problem)
    now = datetime.now(timezone.utc)
    server.promote(instance)
    last_commit = datetime.fromisoformat(reached.time.replace("Z", "+00:00")) if reached.time else None
    return {
        "backup": backup.label,
        "repository": backup.repo,
        "bytes": backup.size,
        "reached_time": reached.time or "at the backup's end: nothing was committed since",
        "reached_lsn": reached.lsn,
        "rpo": round((now - (last_commit or datetime.fromtimestamp(backup.stop, timezone.utc))).total_seconds(), 1),
        "fetch_seconds": round(fetch_seconds, 1),
        "recover_seconds": round(time.monotonic() - started, 1),
    }


def count_objects(instance: server.Instance) -> dict[str, int]:
    """Return the number of databases, tables, indexes and rows. Counting the rows reads every table."""
    with closing(instance.connect()) as session:
        databases = driver.rows(session, _DATABASES)
    counts = {"databases": len(databases), "tables": 0, "indexes": 0, "rows": 0}
    for (database,) in databases:
        with closing(instance.connect(database)) as session:
            tables, indexes = driver.query(session, _OBJECTS)
            counts["tables"] += tables
            counts["indexes"] += indexes
            for (count,) in driver.rows(session, _TABLES):
                counts["rows"] += driver.query(session, count)[0]
    return counts


def verify(params: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Verify the restored server and return the metrics and the problems."""
    instance = drill_instance(params)
    started = time.monotonic()
    counts = count_objects(instance)
    problems = run_check("pg_amcheck", partial(check_structure, params, instance))
    for item in params["queries"]:
        problems += run_check(f"{item['database']}: {item['query']}", partial(check_query, instance, item))
    for role, password in params["logins"].items():
        problems += run_check(f"role {role}", partial(instance.connect, user=role, password=password))
    problems += run_check("write test", partial(check_write, instance))
    return {
        **counts,
        "queries": len(params["queries"]),
        "verify_seconds": round(time.monotonic() - started, 1),
    }, problems


def run_check(what: str, action: Callable[[], Any]) -> list[str]:
    """Run one check and return its problems."""
    try:
        action()
    except driver.Error as error:
        return [f"{what}: {driver.error_text(error)}"]
    except Failed as error:
        return [f"{what}: {error}"]
    return []


def check_structure(params: Mapping[str, Any], instance: server.Instance) -> None:
    """Check every index and table with amcheck, installing the extension in the restored databases if needed."""
    access = ["-h", instance.sockets, "-p", str(instance.port), "-U", "postgres"]
    argv = [f"{instance.bin}/pg_amcheck", *access, "--all", "--install-missing", "--jobs=2"]
    result = run(argv, check=False, timeout=params["timeout"])
    if result.status:
        raise Failed(" ".join((result.out + result.err).split())[:1500])


def check_query(instance: server.Instance, item: Mapping[str, str]) -> None:
    """Run a query and compare its first value with the expected one."""
    with closing(instance.connect(item["database"])) as session:
        row = driver.query(session, item["query"])
    value = "no row" if not row else str(row[0])
    if value != item["expect"]:
        raise Failed(f"returned {value}, expected {item['expect']}")


def check_write(instance: server.Instance) -> None:
    """Write a row and read it back."""
    with closing(instance.connect()) as session:
        driver.query(session, "CREATE TABLE public.holdfast_drill AS SELECT 42 AS answer")
        if driver.query(session, "SELECT answer FROM public.holdfast_drill") != (42,):
            raise Failed("the written row could not be read back")
        driver.query(session, "DROP TABLE public.holdfast_drill")


def remove(params: Mapping[str, Any]) -> bool:
    """Stop the server, remove its data and return whether any data existed."""
    instance = drill_instance(params)
    server.stop(instance)
    existed = as_owner.remove(Path(instance.data))
    shutil.rmtree(Path("/var/lib/holdfast") / UNIT, ignore_errors=True)
    return existed


def refuse_member(params: Mapping[str, Any]) -> None:
    """Raise Failed on a cluster member: a drill must not run next to a live server."""
    running = run(["systemctl", "is-active", "patroni.service"], check=False).out.strip()
    if running == "active" or params["data_dir"].rstrip("/").endswith("/holdfast"):
        raise Failed("this host is a cluster member; run the drill on a host outside the cluster")
