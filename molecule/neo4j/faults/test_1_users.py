# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rotations, users and settings."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor, wait

import pytest
from neo4j.exceptions import AuthError

from molecule.neo4j.conftest import Graph
from tests.runs import assert_succeeded, assert_unchanged


def test_a_rotation_fails_no_query(graph: Graph) -> None:
    old, before, queries = graph.credential(), graph.process(), 0
    with ThreadPoolExecutor() as pool:
        rotation = pool.submit(graph.holdfast, "rotate", "neo4j/shop,neo4j/admin", "--yes")
        while not wait([rotation], 0.3).done:
            queries += graph.query("CREATE (:Rotation) RETURN 1")[0][0]
    rotation.result()
    print(f"rotation: {queries} writes")
    assert graph.query("MATCH (node:Rotation) RETURN count(node)") == [[queries]]
    assert (graph.users(), graph.process()) == ({"holdfast_b", "shop_b"}, before)
    with pytest.raises(AuthError):
        graph.query("RETURN 1", old)


def test_only_the_sites_own_users_are_removed_and_a_changed_password_is_restored(graph: Graph) -> None:
    graph.query("CREATE USER manual SET PASSWORD 'sesame-street' CHANGE NOT REQUIRED")
    assert_succeeded(graph.deploy(neo4j_users={}))
    assert graph.query("SHOW USERS YIELD user", ("manual", "sesame-street")) == [["holdfast_b"], ["manual"]]
    assert_succeeded(graph.deploy())
    graph.query("ALTER USER shop_b SET PASSWORD 'sesame-street' CHANGE NOT REQUIRED")
    assert_succeeded(graph.deploy())
    assert graph.users() == {"holdfast_b", "manual", "shop_b"}


@pytest.mark.parametrize(
    ("key", "value"),
    [("db.transaction.timeot", "60s"), ("db.transaction.timeout", "1\nx=y"), ("server.http.enabled", True)],
)
def test_a_wrong_setting_is_refused_without_a_restart(graph: Graph, key: str, value: object) -> None:
    before, result = graph.process(), graph.deploy(neo4j_settings={key: value})
    assert result.returncode == 2
    assert key in result.stdout
    assert graph.process() == before


def test_a_lost_administrator_is_reset_as_the_manual_says(graph: Graph) -> None:
    assert_unchanged(graph.deploy())
    graph.query("DROP USER holdfast_b")
    assert "rejects the password neo4j/admin" in " ".join(graph.deploy().stdout.split())
    graph.lab.run(graph.host, "systemctl stop neo4j; rm -r /var/lib/neo4j/data/*/system")
    graph.holdfast("deploy", "neo4j")
    assert graph.users() == {"holdfast_b", "shop_b"}
    assert graph.query("MATCH (node:Rotation) RETURN count(node)")[0][0] > 0


def test_a_restart_and_a_new_ca_each_end_with_a_running_server(graph: Graph) -> None:
    before, roots = graph.process(), graph.ca.read_text()
    graph.holdfast("restart", "neo4j", "--yes")
    assert graph.process() != before
    graph.holdfast("rotate", "pki/ca", "--yes")
    graph.ca.write_text(graph.lab.run("app-c1", "cat /etc/holdfast/ca.crt"))
    assert roots.strip() not in graph.ca.read_text()
    assert graph.query("RETURN 1") == [[1]]
