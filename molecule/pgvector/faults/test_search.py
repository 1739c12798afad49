# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An approximate search depends on its index's graph, so the same answer shows that the index itself has survived."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from molecule.postgresql.faults.test_restore import leader, sql, wait_until_healthy
from tests.integration.postgresql_client import Cluster
from tests.lab.running import RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually

VARIABLES = ("-e", f"@{Path(__file__).parents[1] / 'vars/databases.yml'}")
LOAD = """
CREATE TABLE app.items AS
  SELECT id, (SELECT array_agg(random()) FROM generate_series(1, 384) WHERE id > 0)::vector(384) AS embedding
  FROM generate_series(1, 5000) AS id;
CREATE INDEX nearest ON app.items USING hnsw (embedding vector_cosine_ops);
ANALYZE app.items
"""
NEAREST = "SELECT id FROM app.items ORDER BY embedding <=> (SELECT embedding FROM app.items WHERE id = 1) LIMIT 20"
SEARCH = f"SELECT string_agg(id::text, ',') FROM ({NEAREST}) AS found"


def search(lab: RunningLab, host: str) -> str:
    assert "Index Scan using nearest" in sql(lab, host, f"EXPLAIN {NEAREST}")
    return sql(lab, host, SEARCH).strip()


@pytest.fixture
def answer(lab: RunningLab, cluster: Cluster) -> str:
    host = leader(wait_until_healthy(cluster))
    sql(lab, host, LOAD)
    return search(lab, host)


def test_a_search_gives_the_same_answer_after_a_failover_a_drill_and_a_restore(
    lab: RunningLab,
    cluster: Cluster,
    answer: str,
) -> None:
    holdfast, first = Holdfast(lab), leader(cluster())
    assert len(answer.split(",")) == 20
    holdfast("backup", "postgresql", *VARIABLES)

    lab.stop(first)
    others = [host for host in ("data-a1", "data-b1", "data-c1") if host != first]
    promoted = eventually(
        lambda: [host for host in others if sql(lab, host, "SELECT pg_is_in_recovery()").strip() == "f"],
        120,
        "failover",
    )
    assert search(lab, promoted[0]) == answer
    lab.start(first)
    holdfast.await_healthy()

    queries = {"postgresql_drill_queries": [{"database": "app", "query": SEARCH, "expect": answer}]}
    holdfast("drill", "postgresql", "--yes", *VARIABLES, "-e", json.dumps(queries))

    host = leader(wait_until_healthy(cluster))
    before = sql(lab, host, "SELECT now()").strip()
    sql(lab, host, "DROP TABLE app.items")
    holdfast("restore", "postgresql", "--to", before, "--yes", *VARIABLES)
    assert search(lab, leader(wait_until_healthy(cluster))) == answer
