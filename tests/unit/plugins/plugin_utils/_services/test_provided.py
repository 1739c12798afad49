# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request adds entries to the variables of its service, and never replaces the site's own."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import provided
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import load
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidValueError


def merge(variable, declared, *requests, services=("kubernetes_apps",)):
    entries = [{"namespace": "shop", "name": "any", "create": request} for request in requests]
    variables = {
        "groups": {group: ["control"] for group in ("all", *services)},
        "hostvars": {"control": {"kubernetes_apps_credentials": entries}},
    }
    return provided.merge(load(), Inventory(variables, Templar(DataLoader())), variable, declared)


def test_a_database_comes_with_its_owner_its_user_and_a_secret():
    request = "postgresql/shop"
    assert merge("postgresql_databases", {"own": {}}, request) == {"own": {}, "shop": {}}
    user = {"secret": "postgresql/shop_app", "member_of": ["shop"], "settings": {"role": "shop"}}
    assert merge("postgresql_roles", {}, request) == {"shop": {}, "shop_app": user}
    secrets = merge("site_secrets", {"postgresql": {"own": {}}}, request)
    assert secrets == {"postgresql": {"own": {}, "shop_app": {"rotation": "alternate"}}}


def test_two_namespaces_can_share_a_request():
    assert list(merge("redis_users", {}, "redis/shop", "rabbitmq/shop", "redis/shop")) == ["shop_app"]


def test_a_descriptor_asks_only_if_the_site_has_its_service():
    assert merge("object_store_buckets", {}, services=("velero",)) == {"velero": {}}
    assert merge("object_store_buckets", {}, services=()) == {}


@pytest.mark.parametrize(
    ("variable", "declared", "key"),
    [
        ("postgresql_roles", {"shop": {"superuser": True}}, "postgresql_roles.shop"),
        ("postgresql_databases", {"shop": {}}, "postgresql_databases.shop"),
        ("site_secrets", {"postgresql": {"shop_app": {}}}, "site_secrets.postgresql.shop_app"),
    ],
)
def test_an_entry_that_the_site_declares_too_is_refused(variable, declared, key):
    with pytest.raises(InvalidValueError) as raised:
        merge(variable, declared, "postgresql/shop")
    assert raised.value.args[0] == key


@pytest.mark.parametrize(
    ("wanted", "reason"),
    [
        ("postgresql/postgres", "this name is reserved"),
        ("postgresql/pg_read_all_data", "this name is reserved"),
        ("postgresql/replicator", "this name is reserved"),
        ("rabbitmq/holdfast", "this name is reserved"),
        ("redis/*", "not a valid name"),
        ('redis/a", "b', "not a valid name"),
        ("redis/shop\n", "not a valid name"),
        ("redis", "not a valid name"),
        ("object_store/my_files", "not a valid name"),
        ("etcd/shop", "this service creates nothing on request"),
    ],
)
def test_a_wrong_request_is_refused_by_key(wanted, reason):
    with pytest.raises(InvalidValueError) as raised:
        merge("site_secrets", {}, "redis/first", wanted)
    assert raised.value.args[:3] == ("kubernetes_apps_credentials[1].create", wanted, reason)
