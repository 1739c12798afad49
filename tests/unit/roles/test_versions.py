# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The version that Loki and Elasticsearch install, and the order and the refusals of their upgrades."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._host import repository
from tests.recorded_roles import Run, play_role
from tests.roles import site

pytestmark = pytest.mark.ansible

HOSTS = ["db1", "db2", "db3"]


def play(role: str, directory: Path, *options: str, **variables: Any) -> Run:
    return play_role(role, directory, site("etcd", role), *options, loki_storage={"s3": {}}, **variables)


def installations(run: Run) -> list[list[str]]:
    return [names for module, _host, names in run.calls if module == "packages"]


@pytest.mark.parametrize(
    ("role", "pin", "uri"),
    [("loki", "3", "https://apt.grafana.com"), ("elasticsearch", "", "https://artifacts.elastic.co/packages/8.x/apt")],
)
def test_first_deployment_leaves_the_version_to_the_pin(tmp_path: Path, role: str, pin: str, uri: str) -> None:
    run = play(role, tmp_path)
    assert sorted(run.hosts("member")) == HOSTS, run.output
    assert installations(run) == [[role]] * 3
    assert run.pins[0]["pins"] == {role: pin}
    assert repository.parse(run.pins[0]["repository"]["source"], role).uris == [uri]


@pytest.mark.parametrize(("role", "options"), [("loki", ()), ("elasticsearch", ("--limit", "db1"))])
def test_only_a_new_member_is_installed_in_the_newest_member_s_version(
    tmp_path: Path, role: str, options: tuple[str, ...]
) -> None:
    run = play(role, tmp_path, *options, installed={"db2": "3.10.0", "db3": "3.9.1"}, loki_version="3.11")
    assert installations(run) == [[f"{role}=3.10.0"]], run.output
    assert "db1" in run.hosts("member")


def test_old_loki_is_not_reconfigured_but_can_be_upgraded(tmp_path: Path) -> None:
    installed = {"db1": "3.10.0", "db2": "3.3.2", "db3": "3.4.0"}
    run = play("loki", tmp_path / "deploy", installed=installed)
    assert set(re.findall(r"Loki 3.4 or later is required, but (\S+) is installed", run.output)) == {"3.3.2"}
    assert run.calls == []
    run = play("loki", tmp_path / "upgrade", entry="upgrade", installed=installed, offered="3.10.0")
    assert "db2" in run.hosts("upgrade"), run.output


def test_version_of_unreachable_members_is_not_guessed(tmp_path: Path) -> None:
    run = play("loki", tmp_path, "--limit", "db1", installed={"db2": "unreachable"})
    assert "the version of the cluster is unknown: db2 cannot be queried" in run.output
    assert run.calls == []


@pytest.mark.parametrize(
    ("version", "message"),
    [
        ("3.9", "db2 has 3.10.0. Loki cannot be downgraded"),
        ("4", "series of Loki 3"),
        (3.1, "write a quoted version"),
        ("3.3.2", "3.4 is the oldest supported version"),
    ],
)
def test_refused_version_is_pinned_on_no_member(tmp_path: Path, version: object, message: str) -> None:
    installed = {"db1": "3.9.1", "db2": "3.10.0", "db3": "3.9.1"}
    run = play("loki", tmp_path, entry="upgrade", installed=installed, loki_version=version)
    assert message in run.output
    assert (run.calls, run.pins) == ([], [])


@pytest.mark.parametrize(
    ("variables", "upgraded", "message"),
    [
        ({"loki_version": "3.7.6", "offered": "3.7.6+lab1"}, HOSTS, "failed=0"),
        ({"offered": "3.10.0", "failing": "db2"}, HOSTS[:2], "fatal: [db2]"),
        ({"loki_version": "3.8", "offered": ""}, [], "no newer version that matches"),
    ],
)
def test_loki_is_upgraded_in_turn_until_a_member_fails(
    tmp_path: Path, variables: dict[str, str], upgraded: list[str], message: str
) -> None:
    run = play("loki", tmp_path, entry="upgrade", installed=dict.fromkeys(HOSTS, "3.7.6"), **variables)
    assert run.hosts("upgrade") == upgraded, run.output
    assert message in run.output
    assert sorted(run.hosts("member")) == (HOSTS if upgraded == HOSTS else [])


@pytest.mark.parametrize(("version", "offered"), [("", "8.19.21"), ("9.1", "9.1.5")])
def test_elasticsearch_upgrades_from_the_major_version_s_repository(tmp_path: Path, version: str, offered: str) -> None:
    installed = dict.fromkeys(HOSTS, "8.19.4")
    run = play(
        "elasticsearch", tmp_path, entry="upgrade", installed=installed, offered=offered, elasticsearch_version=version
    )
    assert run.hosts("upgrade")[2:] == run.hosts("elasticsearch_health") == ["db1"], run.output
    assert run.pins[0]["pins"] == {"elasticsearch": version}
    assert run.pins[0]["repository"]["source"]["uris"].endswith(f"/{offered[0]}.x/apt")
