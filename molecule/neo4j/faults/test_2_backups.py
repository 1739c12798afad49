# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup, its drill, and restores in place and onto another host. Then an upgrade."""

from __future__ import annotations

import shutil
import time
from dataclasses import replace
from pathlib import Path

import yaml

from molecule.neo4j.conftest import Graph
from tests.lab import neo4j
from tests.operating import Holdfast
from tests.waiting import eventually

NODES = 200_000
LOAD = f"""UNWIND range(1, {NODES // 2}) AS id
CALL (id) {{ CREATE (:Item {{id: id, name: randomUUID()}})-[:NEXT {{weight: rand()}}]->(:Item {{id: -id}}) }}
IN TRANSACTIONS OF 5000 ROWS"""
CHECKSUM = "MATCH (one:Item)-[next]->() WITH one, next ORDER BY one.id RETURN count(*), sum(next.weight), max(one.name)"
NEWER = "2025.10.1"


def timed(title: str, holdfast: Holdfast, *arguments: str) -> str:
    started = time.monotonic()
    output = holdfast(*arguments)
    print(f"{title}: {time.monotonic() - started:.0f} s")
    return " ".join(output.split())


def test_a_killed_dump_starts_the_server_again(graph: Graph) -> None:
    unit, run = "holdfast-neo4j-dump", graph.lab.run
    run(graph.host, f"systemctl start --no-block {unit}")
    run(
        graph.host,
        f"until [ $(systemctl show -P MainPID {unit}) != 0 ]; do sleep 0.05; done; systemctl kill -s KILL {unit}",
    )
    eventually(lambda: run(graph.host, f"systemctl show -P ActiveState {unit}") == "failed\n", 120, "the dump fails")
    assert graph.query("RETURN 1") == [[1]]


def test_a_backup_passes_its_drill_and_its_restore_keeps_the_users(graph: Graph) -> None:
    graph.query("MATCH (node) DETACH DELETE node")
    graph.query("CREATE INDEX items FOR (item:Item) ON item.id")
    graph.query(LOAD)
    expected = graph.query(CHECKSUM)
    timed("backup", graph.holdfast, "backup", "neo4j")
    assert f"nodes: {NODES}, relationships: {NODES // 2}" in timed("drill", graph.holdfast, "drill", "neo4j", "--yes")

    graph.query("MATCH (item:Item) WHERE item.id < 1000 AND item.id > 0 DETACH DELETE item")
    graph.query("CREATE USER later SET PASSWORD 'sesame-street' CHANGE NOT REQUIRED")
    timed("restore in place", graph.holdfast, "restore", "neo4j", "--yes")
    assert graph.query(CHECKSUM, ("later", "sesame-street")) == expected
    assert "data.before-" in graph.lab.run(graph.host, "ls /var/lib/neo4j")


def test_another_host_restores_the_backup_and_is_then_upgraded(graph: Graph, tmp_path: Path) -> None:
    expected = graph.query(CHECKSUM)
    inventory = Path(shutil.copytree(graph.lab.inventory, tmp_path / "neo4j"))
    site = yaml.safe_load((inventory / "site.yml").read_text(encoding="utf-8"))
    site["pools"]["spare"]["services"] = site["pools"].pop("data")["services"]
    (inventory / "site.yml").write_text(f"---\n{yaml.safe_dump(site, sort_keys=False)}", encoding="utf-8")
    holdfast = Holdfast(replace(graph.lab, site=str(inventory)))
    graph.lab.stop("data-a1")
    graph.host, started = "spare-b1", time.monotonic()
    assert "have backups of a previous neo4j" in " ".join(holdfast("deploy", code=2).split())
    timed("restore onto another host", holdfast, "restore", "neo4j", "--yes")
    assert graph.query(CHECKSUM) == expected
    print(f"from the loss of the host to the first query: {time.monotonic() - started:.0f} s")
    assert graph.query("SHOW INDEXES YIELD name, state WHERE name = 'items'") == [["items", "ONLINE"]]
    holdfast("deploy")
    holdfast("verify")

    neo4j.ensure(NEWER)
    before, newer = graph.process(), ("-e", f"neo4j_version={NEWER}")
    holdfast("deploy", "neo4j", *newer)
    assert graph.process() == before
    timed("upgrade", holdfast, "upgrade", "neo4j", "--yes", *newer)
    assert [[NEWER]] in graph.query("CALL dbms.components() YIELD versions")
    assert graph.query(CHECKSUM) == expected
    assert "a downgrade is not supported" in " ".join(holdfast("upgrade", "neo4j", "--yes", code=2).split())
