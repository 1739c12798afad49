# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kong's configuration, generated from a site's declarations."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._bundle.diff import mask
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import kong
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.backends import SiteContext
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Policy, Secret, SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

HOSTS = [{"name": "a1", "address": "10.0.1.1"}, {"name": "b1", "address": "10.0.2.1"}]
ROOTS = "".join(f"-----BEGIN CERTIFICATE-----\n{part}\n-----END CERTIFICATE-----\n" for part in ("one", "two"))
SECRETS = {
    "kong/office": Secret("key-of-today", "", policy=Policy(rotation="dual"), next="key-of-tomorrow"),
    "kong/shop": Secret("shops-word", "", policy=Policy(rotation="alternate"), previous="shops-old-word"),
}


def build_config(**declaration: Any) -> dict[str, Any]:
    known = SiteContext(catalogue.load(), lambda _: HOSTS, {}, "example.org")
    declared = {
        f"kong_{part}": declaration.get(part, {}) for part in ("services", "consumers", "certificates", "plugins")
    }
    return kong.build_entities(declared, known, SECRETS.__getitem__, ROOTS)


def test_site_service_gets_a_route_and_a_health_checked_tls_upstream() -> None:
    config = build_config(services={"watch": {"service": "prometheus", "retries": 2, "plugins": {"key-auth": {}}}})
    [service], [upstream] = config["services"], config["upstreams"]
    assert service["routes"] == [{"name": "watch", "hosts": ["watch.example.org"], "plugins": []}]
    assert (service["host"], service["protocol"], service["retries"]) == (upstream["name"], "https", 2)
    assert service["plugins"] == [{"name": "key-auth", "config": {}}]
    assert service["ca_certificates"] == [item["id"] for item in config["ca_certificates"]]
    assert len(set(service["ca_certificates"])) == 2
    assert [item["target"] for item in upstream["targets"]] == ["10.0.1.1:9090", "10.0.2.1:9090"]
    assert upstream["host_header"] == "prometheus.example.org"
    active = upstream["healthchecks"]["active"]
    assert (active["type"], active["http_path"], active["https_sni"]) == ("https", "/-/ready", upstream["host_header"])
    assert kong.certificate_names(config) == ["watch.example.org"]


def test_external_targets_keep_weights_and_custom_upstream_settings() -> None:
    declaration = {
        "to": {"http://10.9.0.1:8080": 90, "http://10.9.0.2": 10},
        "upstream": {"algorithm": "consistent-hashing", "healthchecks": {"active": {"timeout": 5}}},
        "routes": {"all": {"paths": ["/"], "plugins": {"rate-limiting": {"minute": 5, "policy": "local"}}}},
    }
    config = build_config(services={"office": declaration})
    [upstream], [service] = config["upstreams"], config["services"]
    assert upstream["targets"] == [{"target": "10.9.0.1:8080", "weight": 90}, {"target": "10.9.0.2:80", "weight": 10}]
    assert (upstream["algorithm"], upstream["healthchecks"]["active"]["timeout"]) == ("consistent-hashing", 5)
    active = upstream["healthchecks"]["active"]
    assert (active["type"], active["http_path"], 404 in active["healthy"]["http_statuses"]) == ("http", "/", True)
    assert "tls_verify" not in service
    assert service["routes"][0]["plugins"] == [{"name": "rate-limiting", "config": {"minute": 5, "policy": "local"}}]


def test_both_credentials_are_configured_during_a_rotation() -> None:
    config = build_config(
        consumers={"office": {"key": "kong/office", "groups": ["staff"]}, "shop": {"jwt": "kong/shop"}}
    )
    office, shop = config["consumers"]
    assert office["keyauth_credentials"] == [{"key": "key-of-today"}, {"key": "key-of-tomorrow"}]
    assert office["acls"] == [{"group": "staff"}]
    assert shop["jwt_secrets"] == [
        {"key": "shop_a", "secret": "shops-word"},
        {"key": "shop_b", "secret": "shops-old-word"},
    ]


def test_credentials_are_masked_in_displayed_config_and_errors() -> None:
    plugin = {
        "redis": {"password": "sesame", "host": "r.example.org"},
        "add": {"headers": ["x: Ali 40"]},
        "policy": "redis",
    }
    config = build_config(
        consumers={"office": {"key": "kong/office"}, "shop": {"basic": "kong/shop"}},
        certificates={"own": {"names": ["a.example.org"], "certificate": "C", "key": "PRIVATE"}},
        plugins={"x": plugin},
    )
    text, shown = kong.serialize(config), kong.serialize_redacted(config)
    assert json.loads(text)["consumers"] == config["consumers"]
    assert json.loads(text)["plugins"] == [{"name": "x", "config": plugin}]
    for secret in ("key-of-today", "key-of-tomorrow", "shops-word", "PRIVATE", "sesame", "Ali"):
        assert secret in text
        assert secret not in shown
    assert '"redis"' in shown
    message = "in 'consumers': entity with key set to 'key-of-today' already declared"
    assert mask(message, [text.encode()]) == message.replace("key-of-today", "********")


def test_special_characters_in_strings_survive_serialization() -> None:
    special = 'a"b\\c\n{{ 1 }} \\1'
    config = build_config(plugins={"x": {"secret": special, "name": "é"}})
    assert json.loads(kong.serialize(config))["plugins"][0]["config"] == {"secret": special, "name": "é"}


@pytest.mark.parametrize(
    ("declaration", "reason"),
    [
        ({"services": {"x": {"servcie": "shop"}}}, "kong_services.x .*{service: shop}"),
        ({"services": {"x": {"to": ["10.0.0.5:80"]}}}, "http:// or https://"),
        ({"services": {"x": {"service": "prometheus", "host": "y"}}}, "kong_services.x.host: the role sets"),
        ({"services": {"x": {"to": ["http://a"], "protocol": "http"}}}, "kong_services.x.protocol: the role sets"),
        ({"services": {"x": {"to": ["http://a:80800"]}}}, "kong_services.x.to .*80800.*out of range"),
        ({"consumers": {False: {}}}, "quote the value"),
        ({"consumers": {"x": {"acls": ["staff"]}}}, r"kong_consumers.x.acls\[0\]"),
        ({"consumers": {"x": {"keyauth_credentials": "k"}}}, "keyauth_credentials: must be a list"),
        ({"services": {"x": {"service": "redis"}}}, "kong_services.x.port: redis has no default port"),
        ({"services": {"X": {"service": "prometheus"}}}, "not a valid name"),
        ({"consumers": {"x": {"key": "sesame"}}}, "owner/name"),
        ({"certificates": {"x": {"certificate": "C"}}}, "key"),
        ({"plugins": {"rate-limiting": 5}}, "must be a mapping"),
    ],
)
def test_invalid_declarations_are_rejected(declaration: dict[str, Any], reason: str) -> None:
    with pytest.raises(InvalidError, match=reason):
        build_config(**declaration)


def test_secret_with_the_wrong_rotation_policy_is_rejected() -> None:
    with pytest.raises(SecretsError, match=r"kong_consumers.x.secret: kong/office is 'dual'"):
        build_config(consumers={"x": {"basic": "kong/office"}})


def test_key_shared_by_two_consumers_is_rejected() -> None:
    with pytest.raises(InvalidError, match=r"kong_consumers.y.key: x uses the same key"):
        build_config(consumers={"x": {"key": "kong/office"}, "y": {"key": "kong/office"}})


def test_only_active_health_checks_mark_a_target_as_unhealthy() -> None:
    [upstream] = build_config(services={"x": {"to": ["http://a", "http://b"]}})["upstreams"]
    assert set(upstream["healthchecks"]["passive"]["unhealthy"].values()) == {0}
    assert upstream["healthchecks"]["active"]["unhealthy"]["tcp_failures"] == 1


def test_numeric_names_are_converted_to_strings() -> None:
    routes = {404: {"paths": ["/"]}, "all": {"paths": ["/a"]}}
    config = build_config(consumers={1001: {}, "office": {}}, services={"x": {"to": ["http://a"], "routes": routes}})
    assert [item["username"] for item in config["consumers"]] == ["1001", "office"]
    assert [item["name"] for item in config["services"][0]["routes"]] == ["404", "all"]


def test_consumer_keeps_native_kong_lists_with_credentials_masked() -> None:
    declaration = {"acls": [{"group": "a"}], "groups": ["a", "b"], "keyauth_credentials": [{"key": "Own"}]}
    config = build_config(consumers={"office": {**declaration, "key": "kong/office"}})
    [office] = config["consumers"]
    assert office["acls"] == [{"group": "a"}, {"group": "b"}]
    assert [item["key"] for item in office["keyauth_credentials"]] == ["Own", "key-of-today", "key-of-tomorrow"]
    assert "Own" not in kong.serialize_redacted(config)


def test_single_sign_on_becomes_plugins_and_lists_only_the_protected_hosts() -> None:
    routes = {"all": {"hosts": ["Shop.example.org"]}, "open": {"hosts": ["*.example.org"], "sso": False}}
    config = build_config(services={"shop": {"to": ["http://10.9.0.1"], "sso": "/sales", "routes": routes}})
    [service] = config["services"]
    assert "sso" not in {*service, *service["routes"][1]}
    assert [entity["plugins"] for entity in (config, service, *service["routes"])] == [
        [{"name": "holdfast-sso", "config": {"hosts": ["shop.example.org"]}}],
        [{"name": "holdfast-sso", "config": {"group": "/sales"}}],
        [],
        [{"name": "holdfast-sso", "config": {}}],
    ]


@pytest.mark.parametrize(
    ("route", "key"),
    [
        ({"paths": ["/"], "sso": "admin"}, "hosts"),
        ({"hosts": ["*.example.org"], "sso": "admin"}, "hosts"),
        ({"hosts": ["a.example.org"], "sso": "/a,/b"}, "sso"),
        ({"hosts": ["a.example.org"], "sso": True}, "sso"),
    ],
)
def test_a_bad_protected_route_is_refused_by_key(route: dict[str, Any], key: str) -> None:
    with pytest.raises(InvalidError, match=f"kong_services.shop.routes.all.{key}"):
        build_config(services={"shop": {"to": ["http://10.9.0.1"], "routes": {"all": route}}})
