# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client-side checks of a PostgreSQL cluster over each connection path."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import closing
from typing import Any

from . import driver, patroni_rest
from . import health as rules
from .guard import LEADERS

SETTINGS = "SELECT name, current_setting(name), unit FROM pg_settings WHERE name = ANY(%s)"
#: The shared libraries that a database's functions use, excluding the server's built-in functions.
LIBRARIES = """
SELECT DISTINCT p.probin FROM pg_proc p JOIN pg_language l ON l.oid = p.prolang WHERE l.lanname = 'c' AND p.probin <> ''
"""


def connect(
    given: Mapping[str, Any], path: Mapping[str, Any], sslmode: str = "verify-full", database: str | None = None
) -> Any:
    """Open a connection over one path, as the path's own user if it has one."""
    login = path if "user" in path else given
    return driver.open_session(
        host=path["host"],
        port=path["port"],
        dbname=database or given["database"],
        user=login["user"],
        password=login["password"],
        sslmode=sslmode,
        sslrootcert=given["ca"],
        connect_timeout=5,
        application_name="holdfast verify",
    )


def probe(params: Mapping[str, Any], path: Mapping[str, Any]) -> rules.ProbeResult | str:
    """Probe one path and return the result, or the error message if the connection fails."""
    try:
        with closing(connect(params, path)) as session:
            (replica,) = driver.query(session, "SELECT pg_is_in_recovery()")
            settings = driver.rows(session, SETTINGS, [list(params["settings"])])
    except driver.Error as error:
        return driver.error_text(error)
    return rules.ProbeResult(
        replica, {name: value for name, value, _ in settings}, {name: unit for name, _, unit in settings if unit}
    )


def check_tls_required(params: Mapping[str, Any], path: Mapping[str, Any]) -> list[str]:
    """Return a problem if the path accepts connections without TLS."""
    try:
        connect(params, path, "disable").close()
    except driver.Error:
        return []
    return [f"{path['name']} accepts connections without TLS"]


def check_databases(params: Mapping[str, Any]) -> list[str]:
    """Check that each database on the local server accepts connections and can load its libraries."""
    location, problems = "this host's server", []
    try:
        with closing(connect(params, params["server"], database="postgres")) as session:
            databases = driver.rows(session, "SELECT datname FROM pg_database WHERE datallowconn ORDER BY 1")
    except driver.Error as error:
        return [f"{location}: {driver.error_text(error)}"]
    for (name,) in databases:
        try:
            with closing(connect(params, params["server"], database=name)) as session:
                problems += [f"database {name} on {location}: {problem}" for problem in check_libraries(session)]
        except driver.Error as error:
            problems.append(f"database {name} can't be opened on {location}: {driver.error_text(error)}")
    return problems


def check_libraries(session: Any) -> list[str]:
    """Load the libraries that a database's functions use, and return the errors."""
    problems = []
    for (library,) in driver.rows(session, LIBRARIES):
        try:
            driver.query(session, "LOAD %s", [library])
        except driver.Error as error:
            problems.append(driver.error_text(error))
    return problems


def wait_for_healthy(params: Mapping[str, Any]) -> tuple[str | None, list[str]]:
    """Return the leader and the cluster's problems, after allowing time for transient ones to clear.

    Patroni applies one change per HA loop, such as a change of the synchronous standbys.
    """
    client = patroni_rest.Client(params["patroni_urls"], ca_path=params["ca"])
    deadline = time.monotonic() + params["timeout"]
    while True:
        try:
            _, cluster = client.first("/cluster")
        except patroni_rest.UnavailableError as error:
            leader, problems = None, [f"Patroni does not respond on any member: {error}"]
        else:
            leader = next((one["name"] for one in cluster["members"] if one["role"] in LEADERS), None)
            problems = rules.check_cluster(cluster, params["members"], synchronous=params["synchronous"])
        if not problems or time.monotonic() > deadline:
            return leader, problems
        time.sleep(1)
