# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sessions and queries with the optional PostgreSQL driver. Client-only hosts log in without it; see `login`."""

from __future__ import annotations

import os
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import missing_required_lib

from .._cluster.rest import FailedError, UnreachableError
from .._host.run import Failed

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

IMPORT_ERROR = ""
try:
    from psycopg2 import Error, connect
except ImportError:
    Error, connect = ImportError, None
    IMPORT_ERROR = traceback.format_exc()

__all__ = ["Error", "connect"]

#: Session settings. They keep statements with password verifiers out of the logs, and limit lock waits, because a
#: blocked ALTER would block every other client.
OPTIONS = (
    "-c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic "
    "-c pg_stat_statements.track_utility=off -c lock_timeout=15s -c search_path=public -c client_encoding=UTF8"
)


def require(module: AnsibleModule) -> None:
    """Fail the module if the driver is not installed."""
    if connect is None:
        module.fail_json(msg=missing_required_lib("psycopg2"), exception=IMPORT_ERROR)


def open_session(**arguments: Any) -> Any:
    """Open a session in which every statement commits on its own. Raises Error."""
    session = connect(**arguments)
    session.autocommit = True
    return session


def rows(session: Any, sql: str, values: Any = None) -> list[Any]:
    """Run a query and return all rows."""
    with session.cursor() as cursor:
        cursor.execute(sql, values)
        return list(cursor.fetchall())


def query(session: Any, sql: str, values: Any = None) -> Any:
    """Run a statement and return its first row, or None."""
    with session.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchone() if cursor.description else None


def error_text(error: Exception) -> str:
    """Return a server or driver error as a single line."""
    return " ".join(str(error).split())


@contextmanager
def report_errors(module: AnsibleModule) -> Iterator[None]:
    """Fail the module with a message if a file operation, Patroni request or database session raises an error."""
    os.chdir("/")  # commands that run as postgres cannot read the login user's directory
    try:
        yield
    except Failed as error:
        module.fail_json(msg=f"postgresql: {error}")
    except (FailedError, UnreachableError) as error:
        module.fail_json(msg=f"postgresql: Patroni: {error}")
    except Error as error:
        module.fail_json(msg=f"postgresql: the database session failed: {str(error).strip()}")
