# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order and the refusals of Grafana's tasks. The modules that would change a host only record their arguments."""

from __future__ import annotations

import functools
import json
from pathlib import Path

import pytest

from tests.recorded_roles import play_role
from tests.roles import site

pytestmark = pytest.mark.ansible

DATABASE = ("etcd", "postgresql", "grafana", "grafana_database")
play = functools.partial(play_role, "grafana")


def test_site_without_the_service_keeps_its_sqlite_file(tmp_path: Path) -> None:
    (tmp_path / "grafana.db").touch()
    run = play(tmp_path, site("grafana"), installed={"db1": "11.2.0"})
    assert sorted(run.hosts("grafana_admin")) == ["db1", "db2", "db3"], run.output
    assert [names for module, _host, names in run.calls if module == "packages"] == [["grafana", "promtool"]] * 2
    assert [call[0] for call in run.calls[-6:]] == ["member"] * 3 + ["grafana_admin"] * 3


@pytest.mark.parametrize(
    ("services", "file", "message"),
    [(DATABASE, "grafana.db", "adding grafana_database"), (("grafana",), "database", "removing grafana_database")],
)
def test_state_is_not_abandoned(tmp_path: Path, services: tuple[str, ...], file: str, message: str) -> None:
    (tmp_path / file).touch()
    run = play(tmp_path, site(*services))
    assert f"{message} does not move them" in run.output
    assert f"rename {tmp_path / file}" in run.output
    assert run.calls == []


def test_no_other_member_starts_if_the_migration_fails(tmp_path: Path) -> None:
    run = play(tmp_path, site(*DATABASE), failing="db1")
    assert run.hosts("member") == ["db1"], run.output


def test_new_member_gets_the_version_of_members_outside_the_run(tmp_path: Path) -> None:
    run = play(tmp_path, site(*DATABASE), "--limit", "db1", installed={"db2": "12.10.0", "db3": "12.9.1"})
    assert run.calls[:1] == [["packages", "db1", ["grafana=12.10.0", "promtool"]]], run.output
    assert run.hosts("member") == run.hosts("grafana_admin") == ["db1"]


def test_invalid_variables_are_reported_together(tmp_path: Path) -> None:
    inventory = site(*DATABASE)
    host = {"name": "mon1", "zone": "a", "address": "10.0.1.61"}
    inventory["pools"]["watch"] = {"tier": "ops", "services": ["grafana"], "hosts": [host]}
    settings = {"database": {"host": "elsewhere", "max_open_conn": 9}}
    run = play(tmp_path, inventory, grafana_version=11.6, grafana_settings=settings)
    for message in ("write a quoted version", "missing on mon1;", "remove host;", "needs Grafana 12.1 or later"):
        assert message in run.output
    assert run.calls == []


@pytest.mark.parametrize(
    ("variables", "upgraded", "message"),
    [
        ({"grafana_version": "12.4"}, ["db1", "db2", "db3"], "failed=0"),
        ({"failing": "db2"}, ["db1", "db2"], "fatal: [db2]"),
        ({"grafana_version": "12.2"}, [], "Grafana cannot be downgraded"),
    ],
)
def test_upgrade_visits_the_members_in_turn_until_one_fails(
    tmp_path: Path, variables: dict[str, str], upgraded: list[str], message: str
) -> None:
    installed = dict.fromkeys(("db1", "db2", "db3"), "12.3.0")
    run = play(tmp_path, site(*DATABASE), entry="upgrade", installed=installed, **variables)
    assert run.hosts("upgrade") == upgraded, run.output
    assert message in run.output
    assert len(run.hosts("bundle")) == (3 if len(upgraded) == 3 else 0)


def test_upgrade_order_does_not_depend_on_which_host_responds_first(tmp_path: Path) -> None:
    """With one fork, hosts respond in inventory order. Kong needs another order for its control planes."""
    order = ["db3", "db1", "db2"]
    options = ("--forks=1", "--extra-vars", json.dumps({"upgrade_in_order_members": order}))
    run = play(tmp_path, site(*DATABASE), *options, entry="upgrade", installed=dict.fromkeys(order, "12.3.0"))
    assert run.hosts("upgrade") == order, run.output
