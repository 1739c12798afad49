# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which services a playbook has, by what the command line asks for."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import plays as services_plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import CatalogueError
from tests.roles import shown

CATALOGUE = catalogue.load()


@pytest.mark.parametrize(
    ("verb", "tags", "hosts"),
    [
        ("main", ["redis", "base"], ["{{ 'base' if 'base' in groups else 'all' }}", "redis"]),
        ("upgrade", ["kubernetes"], ["kubernetes:kubernetes_worker", "kubernetes_content"]),
        ("upgrade", ["redis"], ["redis"]),
        ("drill", ["postgresql"], ["{{ drill_group | default('pool_spare') }}"]),
    ],
)
def test_only_what_is_asked_for(verb: str, tags: list[str], hosts: list[str]) -> None:
    assert [play["hosts"] for play in yaml.safe_load(services_plays.text(verb, CATALOGUE, tags))] == hosts


@pytest.mark.parametrize("tags", [(), ["all"], ["never"], ["redis", "mine"]])
def test_any_other_tag_may_be_anywhere(tags: list[str]) -> None:
    assert services_plays.text("main", CATALOGUE, tags) == services_plays.text("main", CATALOGUE)


@pytest.mark.parametrize(
    ("verb", "tag", "fix"),
    [
        ("restore", "postgres", "did you mean 'postgresql'?"),
        ("drill", "redis", "known: kubernetes, postgresql"),
        ("upgrade", "", "known: consul, consul_agent, "),
    ],
)
def test_a_service_that_can_not_be_meant_is_refused(verb: str, tag: str, fix: str) -> None:
    with pytest.raises(CatalogueError, match=f"--tags.*no service that has the verb {verb}; {re.escape(fix)}"):
        services_plays.text(verb, CATALOGUE, [tag])


def test_a_restore_needs_its_service_named():
    with pytest.raises(CatalogueError, match=r"never.*would restore every service; name the service: consul, "):
        services_plays.text("restore", CATALOGUE, ["never"])
    plays = yaml.safe_load(services_plays.text("restore", CATALOGUE, ["never", "redis"]))
    assert [play["hosts"] for play in plays] == ["redis"]


def test_a_group_that_nobody_has_gets_no_play() -> None:
    """An ordinary inventory has none for what it does not use, and none for what is everywhere."""
    plays = yaml.safe_load(services_plays.text("main", CATALOGUE, groups=["all", "etcd"]))
    assert [play["name"] for play in plays] == ["Base", "Etcd", "Credentials", "Node exporter"]


@pytest.mark.ansible
def test_a_removal_passes_over_clusters_without_the_host(tmp_path: Path) -> None:
    """In an ordinary inventory as well, which has no group for what it does not use."""
    hosts = {group: {"hosts": {f"{group}1": None}} for group in ("etcd", "redis", "kubernetes")}
    plays = yaml.safe_load(services_plays.text("remove", CATALOGUE, groups=hosts))
    passes = {play["name"]: f"{{{{ {play['tasks'][0]['when']} }}}}" for play in plays}
    known = shown(tmp_path, "base", {"all": {"children": hosts}}, passes, remove_host="redis1")
    assert known == {"Redis": False, "Kubernetes control planes": True, "Etcd": True}


def test_a_rotation_goes_through_all_services() -> None:
    assert services_plays.text("rotate", CATALOGUE, ["redis"]) == services_plays.text("rotate", CATALOGUE)


@pytest.mark.parametrize(
    ("verb", "value", "tags"),
    [
        ("restore", "redis", [["redis"]]),
        ("backup", " redis, etcd", [["etcd"], ["redis"]]),
        ("upgrade", ["kubernetes"], [["kubernetes"], ["kubernetes"]]),
    ],
)
def test_the_variable_selects_plays_that_need_no_tag(verb, value, tags):
    text = services_plays.text(verb, CATALOGUE, ["all"], chosen=services_plays.selected(value, CATALOGUE, verb))
    assert [play["tags"] for play in yaml.safe_load(text)] == tags


@pytest.mark.parametrize(("verb", "value"), [("restore", "all"), ("restore", "nginx"), ("main", "postgres")])
def test_the_variable_names_services_that_have_the_operation(verb, value):
    with pytest.raises(CatalogueError, match="site_service"):
        services_plays.selected(value, CATALOGUE, verb)


@pytest.mark.parametrize("value", [None, "", " , "])
def test_an_empty_variable_restores_nothing(value):
    text = services_plays.text(
        "restore", CATALOGUE, ["all"], chosen=services_plays.selected(value, CATALOGUE, "restore")
    )
    assert all("never" in play["tags"] for play in yaml.safe_load(text))
