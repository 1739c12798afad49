# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The elasticsearch_objects filter accepts objects as users write them and as Elasticsearch exports them."""

from __future__ import annotations

from typing import Any

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.holdfast.platform.plugins.filter.objects import elasticsearch_objects

POLICY = {"policy": {"phases": {"delete": {"min_age": "30d", "actions": {"delete": {}}}}}}
PIPELINE = {"processors": [{"set": {"field": "seen", "value": "{{_ingest.timestamp}}"}}]}
TEMPLATE = {"index_patterns": ["orders-*"]}


@pytest.mark.parametrize(
    ("kind", "content", "expected"),
    [
        ("lifecycles", POLICY, {"file": POLICY}),
        ("lifecycles", {"logs": {"version": 3, "modified_date": 1, "in_use_by": {}, **POLICY}}, {"logs": POLICY}),
        ("pipelines", PIPELINE, {"file": PIPELINE}),
        ("pipelines", {"a": {**PIPELINE, "created_date_millis": 1}, "b": PIPELINE}, {"a": PIPELINE, "b": PIPELINE}),
        ("index_templates", {"index_templates": [{"name": "x", "index_template": TEMPLATE}]}, {"x": TEMPLATE}),
        ("component_templates", {"template": {}}, {"file": {"template": {}}}),
    ],
)
def test_file_may_contain_a_request_body_or_an_export(kind: str, content: Any, expected: Any) -> None:
    assert elasticsearch_objects({}, kind, [{"file": "/site/file.json", "content": content}]) == expected


@pytest.mark.parametrize(
    "declared",
    [
        {"indices.recovery.max_bytes_per_sec": "50mb"},
        {"indices": {"recovery.max_bytes_per_sec": "50mb"}},
        {"persistent": {"indices": {"recovery": {"max_bytes_per_sec": "50mb"}}}, "transient": {}},
    ],
)
def test_cluster_settings_get_dotted_names(declared: dict[str, Any]) -> None:
    assert elasticsearch_objects(declared, "settings") == {"indices.recovery.max_bytes_per_sec": "50mb"}


@pytest.mark.parametrize(
    ("kind", "declared", "content", "message"),
    [
        ("settings", {"transient": {"a": 1}}, None, "settings.transient.a: transient settings are not supported"),
        ("settings", {"a.b": 1, "a": {"b": 2}}, None, "settings.a.b: is set twice"),
        ("settings", {"a.b": None}, None, "settings.a.b: has no value"),
        ("repositories", {"s": {"type": "fs", "location": "/s"}}, None, "repositories.s.location: unknown key"),
        ("repositories", {"s": {"type": "fs"}}, None, "repositories.s.settings.location: a repository of type fs"),
        ("repositories", {"s": "/s"}, None, "repositories.s: needs `type`"),
        ("roles", {"shop": "all"}, None, "elasticsearch_roles.shop: must be a mapping"),
        ("pipelines", {"file": PIPELINE}, PIPELINE, "file.json: ingest pipeline file is also declared in elastics"),
        ("pipelines", {}, POLICY, "file.json: no ingest pipeline found"),
        ("index_templates", {}, [TEMPLATE], "file.json: no index template found"),
    ],
)
def test_invalid_object_is_rejected_with_its_location(
    kind: str, declared: dict[str, Any], content: Any, message: str
) -> None:
    with pytest.raises(AnsibleFilterError, match=message):
        elasticsearch_objects(declared, kind, [{"file": "file.json", "content": content}] if content else [])
