# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Selection of a playbook's services from the command line."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import plays as services_plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import CatalogueError
from tests.roles import evaluate_in_role

CATALOGUE = catalogue.load()


@pytest.mark.parametrize(
    ("operation", "tags", "hosts"),
    [
        ("main", ["redis", "base"], ["{{ 'base' if 'base' in groups else 'all' }}", "redis"]),
        ("upgrade", ["kubernetes"], ["kubernetes:kubernetes_worker", "kubernetes_content"]),
        ("upgrade", ["redis"], ["redis"]),
        ("drill", ["postgresql"], ["{{ drill_group | default('pool_spare') }}"]),
    ],
)
def test_service_tags_select_only_the_plays_of_those_services(
    operation: str, tags: list[str], hosts: list[str]
) -> None:
    assert [play["hosts"] for play in yaml.safe_load(services_plays.text(operation, CATALOGUE, tags))] == hosts


@pytest.mark.parametrize("tags", [(), ["all"], ["never"], ["redis", "mine"]])
def test_all_plays_are_kept_unless_every_tag_is_a_service(tags: list[str]) -> None:
    assert services_plays.text("main", CATALOGUE, tags) == services_plays.text("main", CATALOGUE)


@pytest.mark.parametrize(
    ("operation", "tag", "fix"),
    [
        ("restore", "postgres", "did you mean 'postgresql'?"),
        ("drill", "nginx", "known: consul, elasticsearch, etcd, "),
        ("upgrade", "", "known: consul, consul_agent, "),
    ],
)
def test_tag_that_names_no_service_with_the_operation_is_rejected(operation: str, tag: str, fix: str) -> None:
    with pytest.raises(CatalogueError, match=f"--tags.*no service of this name supports {operation}; {re.escape(fix)}"):
        services_plays.text(operation, CATALOGUE, [tag])


def test_restore_requires_an_explicit_service():
    with pytest.raises(CatalogueError, match=r"never.*would restore every service; specify the service: consul, "):
        services_plays.text("restore", CATALOGUE, ["never"])
    plays = yaml.safe_load(services_plays.text("restore", CATALOGUE, ["never", "redis"]))
    assert [play["hosts"] for play in plays] == ["redis"]


def test_service_without_an_inventory_group_gets_no_play() -> None:
    """An ordinary inventory has no groups for unused services or for services that run on every host."""
    plays = yaml.safe_load(services_plays.text("main", CATALOGUE, groups=["all", "etcd"]))
    assert [play["name"] for play in plays] == ["Base", "Etcd", "Node exporter", "Credentials"]


@pytest.mark.ansible
def test_removal_skips_clusters_that_do_not_contain_the_host(tmp_path: Path) -> None:
    """This also holds for an ordinary inventory, which has no groups for unused services."""
    hosts = {group: {"hosts": {f"{group}1": None}} for group in ("etcd", "redis", "kubernetes")}
    plays = yaml.safe_load(services_plays.text("remove", CATALOGUE, groups=hosts))
    skip_conditions = {play["name"]: f"{{{{ {play['tasks'][0]['when']} }}}}" for play in plays}
    skipped = evaluate_in_role(tmp_path, "base", {"all": {"children": hosts}}, skip_conditions, remove_host="redis1")
    assert skipped == {"Redis": False, "Kubernetes control planes": True, "Etcd": True}


def test_rotation_includes_all_services_regardless_of_tags() -> None:
    assert services_plays.text("rotate", CATALOGUE, ["redis"]) == services_plays.text("rotate", CATALOGUE)


@pytest.mark.parametrize(
    ("operation", "value", "tags"),
    [
        ("restore", "redis", [["redis"]]),
        ("backup", " redis, etcd", [["etcd"], ["redis"]]),
        ("upgrade", ["kubernetes"], [["kubernetes"], ["kubernetes"]]),
    ],
)
def test_site_service_selects_plays_without_requiring_a_tag(operation, value, tags):
    text = services_plays.text(
        operation, CATALOGUE, ["all"], chosen=services_plays.selected(value, CATALOGUE, operation)
    )
    assert [play["tags"] for play in yaml.safe_load(text)] == tags


@pytest.mark.parametrize(("operation", "value"), [("restore", "all"), ("restore", "nginx"), ("main", "postgres")])
def test_site_service_rejects_unsupported_services_and_restore_of_all(operation, value):
    with pytest.raises(CatalogueError, match="site_service"):
        services_plays.selected(value, CATALOGUE, operation)


@pytest.mark.parametrize("value", [None, "", " , "])
def test_empty_site_service_restores_nothing(value):
    text = services_plays.text(
        "restore", CATALOGUE, ["all"], chosen=services_plays.selected(value, CATALOGUE, "restore")
    )
    assert all("never" in play["tags"] for play in yaml.safe_load(text))
