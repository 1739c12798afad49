# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Definitions exports, and the other inputs that are checked before a run changes anything."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.config_files import rabbitmq_conf
from ansible_collections.holdfast.platform.plugins.filter.objects import rabbitmq_problem
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import export, model


def files(*contents: Any) -> list[dict[str, Any]]:
    return [{"file": f"{number}.json", "content": content} for number, content in enumerate(contents)]


def test_an_export_is_read_without_reserved_and_transient_objects() -> None:
    content = {
        "users": [
            {"name": "shop", "password_hash": "abcd", "hashing_algorithm": "sha512", "tags": "a,b", "limits": []},
            {"name": "plain", "password": "secret", "tags": ""},
            *({"name": name, "password_hash": "abcd"} for name in ("guest", "holdfast")),
        ],
        "vhosts": [{"name": "/"}, {"name": "holdfast"}],
        "permissions": [{"vhost": "/", "user": "guest"}],
        "exchanges": [{"vhost": "/", "name": "amq.rabbitmq.log", "type": "topic"}],
        "queues": [{"vhost": "/", "name": "q", "type": "stream"}, {"vhost": "/", "name": "t", "durable": False}],
        "bindings": [{"vhost": "/", "source": "amq.topic", "destination_type": "queue", "destination": "t"}],
    }
    objects, passwords = export.parse_exports(files(content, content))
    assert list(map(model.describe, objects)) == ["queue //q", "user plain", "user shop", "vhost /"]
    assert objects["users", "shop"] == {"tags": ["a", "b"], "limits": {}}
    assert objects["queues", "/", "q"]["arguments"] == {"x-queue-type": "stream"}
    assert passwords == {"shop": model.Hash("abcd", "sha512"), "plain": "secret"}


def test_single_vhost_export_is_read_if_it_names_the_vhost() -> None:
    objects, _ = export.parse_exports(files({"original_vhost_name": "shop", "queues": [{"name": "q"}]}))
    assert list(objects) == [("queues", "shop", "q"), ("vhosts", "shop")]


@pytest.mark.parametrize(
    ("overrides", "problem"),
    [
        ({"vhosts": {"holdfast": {}}}, "rabbitmq_vhosts.holdfast: this name is reserved"),
        ({"users": {"holdfast_b": {}}}, "rabbitmq_users.holdfast_b: this name is reserved"),
        (
            {"users": {"u": {"secret": "a/b", "permissions": {"v": {"read": ["a"]}}}}},
            "rabbitmq_users.u.permissions.v.read",
        ),
        ({"plugins": ["rabbitmq-shovel"]}, "rabbitmq_plugins: 'rabbitmq-shovel' is not a plugin name"),
        ({"definitions": files({"services": []})}, "0.json: not a RabbitMQ definitions export"),
        ({"definitions": files({"queues": [{"name": "q"}]})}, "0.json: queues[0].vhost: missing"),
        ({"definitions": files({"users": [{"name": "u", "limits": 5}]})}, "0.json: users[0].limits: must be a dict"),
        (
            {"definitions": files(*({"vhosts": [{"name": "v", "description": text}]} for text in "ab"))},
            "1.json: vhost v differs from the one in 0.json",
        ),
    ],
)
def test_invalid_input_error_names_the_variable_or_file(overrides: dict[str, Any], problem: str) -> None:
    inputs = {"vhosts": {}, "users": {}, "definitions": [], "plugins": []} | overrides
    assert rabbitmq_problem(**inputs).startswith(problem)


def test_settings_are_quoted_where_needed() -> None:
    assert rabbitmq_conf({"a.b": True, "c": 0.4, "d": "x#y", "e": "it's"}) == "a.b = true\nc = 0.4\nd = 'x#y'\ne = it's"


@pytest.mark.parametrize("settings", [{"a": "1\nb = 2"}, {"a": [1]}, {"a": None}, {"a": "it's #1"}, {"a = 1\nb": 2}])
def test_settings_that_rabbitmq_conf_cannot_express_are_rejected(settings: dict[str, Any]) -> None:
    with pytest.raises(AnsibleFilterError, match=r"rabbitmq_settings\.a"):
        rabbitmq_conf(settings)
