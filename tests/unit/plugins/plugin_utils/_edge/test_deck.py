# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""decK files become entities that both Kong's declarative format and the plan for a database accept."""

from __future__ import annotations

import json
from typing import Any

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._kong import planner
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import deck, kong
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

DECLARED: dict[str, Any] = {
    "services": [{"name": "office", "routes": [{"name": "office", "hosts": ["office.example.org"]}]}],
    "snis": [],
    "plugins": [{"name": "prometheus", "config": {"latency_metrics": True}}],
}
FILE = """
_format_version: "3.0"
_info: {select_tags: [team]}
services:
  - name: shop
    id: 5f0b0e1c-0000-4000-8000-000000000001
    url: http://10.0.0.5:8080
    client_certificate: 5f0b0e1c-0000-4000-8000-000000000002
    routes:
      - hosts: [shop.example.org, own.example.org]
        snis: [shop.example.org]
        plugins: [{name: key-auth}]
routes:
  - {name: 404, service: {name: office}, paths: [/gone]}
upstreams:
  - {name: pool, targets: [{target: "10.0.0.5:80"}]}
consumers:
  - username: 1001
    acls: [{group: staff}]
    keyauth_credentials:
      - key: ${{ env "DECK_KEY" }}
    basicauth_credentials: [{username: ann, password: open-sesame}]
certificates:
  - {id: 5f0b0e1c-0000-4000-8000-000000000002, cert: C, key: PRIVATE, snis: [{name: own.example.org}]}
plugins:
  - name: rate-limiting
    service: {id: 5f0b0e1c-0000-4000-8000-000000000001}
    consumer: 1001
    config:
      minute: ${{ env "DECK_RATE" | toInt }}
      error_message: "{{ not a template }}"
  - {name: prometheus, config: {per_consumer: true}}
"""


def merged(*texts: str) -> dict[str, Any]:
    files = [{"file": f"kong{number}.yml", "content": yaml.safe_load(text)} for number, text in enumerate(texts)]
    return deck.merge(DECLARED, files, {"DECK_KEY": "the-key", "DECK_RATE": 5})


def test_references_and_variables_are_resolved() -> None:
    config = merged(FILE)
    assert config == merged(FILE)
    unnamed, gone = config["routes"]
    assert (unnamed["service"], unnamed["snis"]) == ("shop", ["shop.example.org"])
    assert gone == {"name": "404", "service": "office", "paths": ["/gone"]}
    assert config["keyauth_credentials"] == [{"key": "the-key", "consumer": "1001"}]
    assert config["services"][1]["client_certificate"] == config["snis"][0]["certificate"]
    limit = {"minute": 5, "error_message": "{{ not a template }}"}
    assert config["plugins"] == [
        {"name": "key-auth", "route": unnamed["name"]},
        {"name": "rate-limiting", "service": "shop", "consumer": "1001", "config": limit},
        {"name": "prometheus", "config": {"latency_metrics": True, "per_consumer": True}},
    ]
    assert kong.certificate_names(config) == ["office.example.org", "shop.example.org"]


def test_credentials_are_hidden() -> None:
    config = merged(FILE)
    for secret in ("the-key", "open-sesame", "PRIVATE"):
        assert (secret in kong.serialize(config), secret in kong.serialize_redacted(config)) == (True, False)


def test_database_plan_includes_every_entity() -> None:
    names = {step.name for step in planner.plan(json.loads(kong.serialize(merged(FILE))), {}).steps}
    assert len(names) == 16
    assert {"plugin rate-limiting of service shop of consumer 1001", "target 10.0.0.5:80 of upstream pool"} < names


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("vaults: [{name: env}]", "vaults: is not supported"),
        ("_info: {defaults: {route: {strip_path: false}}}", "_info.defaults: is not supported"),
        ("_transform: false", "_transform"),
        ("services: {shop: {}}", "services: must be a list"),
        ("services: [{name: office}]", r"services\[0\]: is also declared in the inventory"),
        ("services: [{name: shop}]", "is also declared in kong0.yml"),
        ("routes: [{name: x, service: {name: none}}]", r"routes\[0\].service: there is no service none"),
        ("consumers: [{custom_id: x}]", r"consumers\[0\].username: missing"),
        ("""consumers: [{username: '${{ env "DECK_X" }}'}]""", "DECK_X has no value; set it in kong_deck_env"),
        ("consumers: [{username: '${{ now }}'}]", "unsupported decK template"),
        (f"basicauth_credentials: [{{consumer: 1001, username: b, password: {'ab' * 20}}}]", "a hash from a dump"),
    ],
)
def test_unsupported_or_invalid_deck_content_is_rejected(text: str, reason: str) -> None:
    with pytest.raises(InvalidError, match=f"kong1.yml: .*{reason}"):
        merged(FILE, f"_format_version: '3.0'\n{text}")


def test_an_older_format_is_refused() -> None:
    with pytest.raises(InvalidError, match="deck file convert"):
        merged("_format_version: '1.1'")
