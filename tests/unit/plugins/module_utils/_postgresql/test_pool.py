# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pooler's auth_query function: when it is created, and what its SQL statements specify."""

from __future__ import annotations

from collections.abc import Callable, Sequence

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import pool

OTHER_VERSION_COMMENT = "holdfast " + "0" * 64


def current_comment() -> str:
    """Return the comment of the current version of the function, taken from the COMMENT statement."""
    [comment] = [statement.sql for statement in pool.plan([], "pgbouncer") if statement.sql.startswith("COMMENT")]
    return comment.partition(" IS '")[2].rstrip("'")


@pytest.mark.parametrize("kind", [tuple, list])
def test_up_to_date_auth_function_needs_no_statements(kind: Callable[[Sequence[object]], Sequence[object]]) -> None:
    assert pool.plan([kind((current_comment(), True, False))], "pgbouncer") == []


@pytest.mark.parametrize(
    "rows",
    [
        pytest.param([], id="no function"),
        pytest.param([(None, True, False)], id="function not created by Holdfast"),
        pytest.param([(OTHER_VERSION_COMMENT, True, False)], id="function of another version"),
        pytest.param([(current_comment(), False, False)], id="the pooler user cannot execute it"),
        pytest.param([(current_comment(), True, True)], id="PUBLIC can execute it"),
    ],
)
def test_auth_function_is_recreated_when_missing_or_different(rows: list[tuple[object, ...]]) -> None:
    statements = pool.plan(rows, "pgbouncer")
    assert [" ".join(statement.sql.split()[:2]) for statement in statements] == [
        "CREATE SCHEMA",
        "DROP FUNCTION",
        "CREATE FUNCTION",
        "COMMENT ON",
        "REVOKE ALL",
        "GRANT USAGE",
        "GRANT EXECUTE",
    ]
    assert {statement.database for statement in statements} == {"postgres"}
    assert all(statement.shown == statement.sql for statement in statements)


def test_auth_function_excludes_privileged_roles_and_revokes_public() -> None:
    sql = "\n".join(statement.sql for statement in pool.plan([], "pgbouncer"))
    for fragment in (
        "SECURITY DEFINER SET search_path = pg_catalog",
        "NOT rolsuper AND NOT rolreplication",
        "rolvaliduntil > pg_catalog.now()",
        "REVOKE ALL ON FUNCTION pgbouncer.lookup(text) FROM PUBLIC",
    ):
        assert fragment in sql


@pytest.mark.parametrize(
    ("user", "clause"),
    [("pgbouncer", 'TO "pgbouncer"'), ("Pool User", 'TO "Pool User"'), ('a"; DROP', 'TO "a""; DROP"')],
)
def test_pooler_user_name_is_quoted_in_grants(user: str, clause: str) -> None:
    *_, usage, execute = pool.plan([], user)
    assert usage.sql == f"GRANT USAGE ON SCHEMA pgbouncer {clause}"
    assert execute.sql == f"GRANT EXECUTE ON FUNCTION pgbouncer.lookup(text) {clause}"
