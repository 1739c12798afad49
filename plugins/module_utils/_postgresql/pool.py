# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The SQL function that the connection pooler uses to look up its clients' password verifiers.

See auth_query in pgbouncer.org/config.html. The function is SECURITY DEFINER, so the pooler's role can read nothing
else. It returns nothing for superusers, replication roles and roles that cannot log in.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence

from .sql import Statement, ident, literal, plain

DATABASE = "postgres"
SCHEMA = "pgbouncer"
SIGNATURE = f"{SCHEMA}.lookup(text)"

# The pooler must also reject expired roles, and it never checks expiry with the server.
_BODY = """
  SELECT rolname::text, rolpassword FROM pg_catalog.pg_authid
  WHERE rolname = $1 AND rolcanlogin AND NOT rolsuper AND NOT rolreplication
    AND (rolvaliduntil IS NULL OR rolvaliduntil > pg_catalog.now())
"""

#: Reads the function's state as one row: its comment, whether the user can call it, and whether PUBLIC can.
STATE_QUERY = f"""
SELECT obj_description(p.oid, 'pg_proc'), has_function_privilege(%(user)s, p.oid, 'EXECUTE')
    AND has_schema_privilege(%(user)s, p.pronamespace, 'USAGE'),
    EXISTS (SELECT FROM aclexplode(coalesce(p.proacl, acldefault('f', p.proowner))) a WHERE a.grantee = 0)
FROM pg_proc p WHERE p.oid = to_regprocedure('{SIGNATURE}')
"""  # noqa: S608 - no external input

#: A checksum marker for the function body, to detect changes.
_STAMP = f"holdfast {hashlib.sha256(_BODY.encode()).hexdigest()}"


def plan(rows: Sequence[Sequence[object]], user: str) -> list[Statement]:
    """Return the statements that create the function and allow only `user` to call it.

    rows: the result of STATE_QUERY, empty if the function does not exist yet.
    """
    if [tuple(row) for row in rows] == [(_STAMP, True, False)]:
        return []
    statements = [
        f"CREATE SCHEMA IF NOT EXISTS {SCHEMA}",
        f"DROP FUNCTION IF EXISTS {SIGNATURE}",
        f"CREATE FUNCTION {SIGNATURE} RETURNS TABLE (username text, verifier text) "
        f"LANGUAGE sql STABLE STRICT SECURITY DEFINER SET search_path = pg_catalog AS {literal(_BODY)}",
        f"COMMENT ON FUNCTION {SIGNATURE} IS {literal(_STAMP)}",
        f"REVOKE ALL ON FUNCTION {SIGNATURE} FROM PUBLIC",
        f"GRANT USAGE ON SCHEMA {SCHEMA} TO {ident(user)}",
        f"GRANT EXECUTE ON FUNCTION {SIGNATURE} TO {ident(user)}",
    ]
    return [plain(text, DATABASE) for text in statements]
