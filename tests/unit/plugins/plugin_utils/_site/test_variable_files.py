# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variable files that have no effect, or a different effect than their content suggests."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader

from ansible_collections.holdfast.platform.plugins.plugin_utils._site import variable_files
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

ALL = "group_vars/all.yml"


def check(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)
    found = variable_files.check(directory, DataLoader(), (), {"all", "rabbitmq", "pool_data"}, {"db1"})
    return [warning.replace(f"{directory}/", "") for warning in found]


@pytest.mark.parametrize(
    ("files", "warning"),
    [
        ({ALL: "rabitmq_users: {}"}, "rabitmq_users: did you mean rabbitmq_users?"),
        ({ALL: "site_client: [10.1.0.0/16]"}, "site_client: did you mean site_clients?"),
        ({ALL: "prometheus_retention: 90d"}, "prometheus_retention: did you mean prometheus_retention_"),
        ({ALL: "elasticsearch_heap_size: 8192"}, "elasticsearch_heap_size: did you mean elasticsearch_heap?"),
        ({"group_vars/rabitmq.yml": "a: 1"}, "no group rabitmq; did you mean rabbitmq?"),
        ({"group_vars/data/a.yml": "a: 1"}, "no group data; did you mean pool_data?"),
        ({"host_vars/db1.example.org.yml": "a: 1"}, "no host db1.example.org; did you mean db1?"),
        (
            {"group_vars/all/a.yml": "site_secrets: {a: {}}", "group_vars/all/b.yml": "site_secrets: {b: {}}"},
            "b.yml: site_secrets: replaces the whole value of group_vars/all/a.yml",
        ),
        ({ALL: "a: 1", "group_vars/all/b.yml": "b: 1"}, "all.yml: has no effect, Ansible reads only group_vars/all;"),
        ({ALL: "_format_version: '3.0'\nservices: []"}, "it is a decK file; list it in kong_deck_files"),
        ({"group_vars/rabbitmq.json": '{\n\t"rabbit_version": "4.0.5"}'}, "it is a RabbitMQ definitions export"),
        ({ALL: "etcd_cluster_name: 1.10"}, "etcd_cluster_name: YAML parses this as a number"),
        ({ALL: "consul_kv: {closes: 18:30}"}, "consul_kv.closes: YAML parses this as a number"),
        ({ALL: "consul_kv: {postcode: 01234}"}, "consul_kv.postcode: YAML parses this as a number"),
        ({ALL: "consul_kv: {country: NO}"}, "consul_kv.country: YAML parses this as a boolean"),
        ({ALL: "elasticsearch_pipelines: {a: {value: '{{zone}}'}}"}, "a.value: Ansible evaluates this as Jinja"),
        ({ALL: "base_time_servers:"}, "base_time_servers: has no items"),
    ],
)
def test_likely_mistake_in_variable_files_produces_one_warning(tmp_path, files, warning):
    assert [warning in message for message in check(tmp_path, files)] == [True]


@pytest.mark.parametrize(
    "files",
    [
        {ALL: "redis_users_extra: {}\nredis_users: '{{ redis_users_extra }}'"},
        {ALL: "ansible_user: ada\nsite_clients: 10.1.0.0/16\nversion: 1.10"},
        {ALL: "consul_kv: {a: '1.10', b: true, c: 10, d: '{{ zone }}', e: !unsafe '{{zone}}'}"},
        {ALL: "prometheus_extra_rules: [{name: !unsafe '{{ $labels.host }}'}]"},
        {ALL: r"""etcd_cluster_name: '{{ zone | regex_replace("\x(.)", "\1") }}'"""},
        {ALL: "a: 1", "group_vars/rabbitmq.yml": "a: 2", "group_vars/jump_hosts.yml": "a: 3"},
    ],
)
def test_valid_variable_files_produce_no_warning(tmp_path, files):
    assert check(tmp_path, files) == []


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("prometheus_extra_rules: [{name: '{{ $labels.host }}'}]", r"prometheus_extra_rules\[0\].name: .*!unsafe"),
        ("alertmanager_receivers: [{text: '{{ .Status }}'}]", r"alertmanager_receivers\[0\].text: .*!unsafe"),
        ("elasticsearch_node_roles:\n#  - master", "elasticsearch_node_roles: has no items"),
        ("site_clients: [office]", "site_clients .*: neither an address nor a network"),
        ("a: &a [*a]", "line 1: an alias refers to the value that contains it"),
    ],
)
def test_invalid_variable_file_is_rejected(tmp_path, text, error):
    with pytest.raises(InvalidError, match=f"all.yml: {error}"):
        check(tmp_path, {ALL: text})
