# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolving the paths of a proxy site to locations and upstreams."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.backends import SiteContext
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.resolver import Resolver
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.sites import resolve_sites as resolved
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

HOSTS = [{"name": "a1", "address": "10.0.1.1"}, {"name": "b1", "address": "10.0.2.1"}]


def resolve_sites(sites: dict[str, Any], resolver: Resolver | None = None, **settings: Any) -> dict[str, Any]:
    def hosts(service: str) -> list[dict[str, str]]:
        return [] if service == "redis" else HOSTS

    context = SiteContext(catalogue.load(), hosts, {"prometheus": {"web": 9999}}, "example.org")
    defaults = {"headers": {}, "directives": "", "trusted_proxies": []}
    return resolved(sites, context, resolver or Resolver(), defaults | settings)


def test_site_service_resolves_to_an_https_upstream_of_its_hosts() -> None:
    result = resolve_sites({"watch": {"paths": {"/": {"service": "prometheus"}}}})
    assert result["sites"][0]["names"] == ["watch.example.org"]
    assert result["upstreams"] == {
        "prometheus-web": {
            "servers": ["10.0.1.1:9999", "10.0.2.1:9999"],
            "scheme": "https",
            "server_name": "prometheus.example.org",
        }
    }


def test_external_urls_resolve_to_upstreams_with_default_ports() -> None:
    result = resolve_sites(
        {"x": {"paths": {"/": {"to": ["http://a:8080", "http://b"]}, "/s/": {"to": ["https://c.example.org"]}}}}
    )
    assert [(upstream["servers"], upstream["server_name"]) for upstream in result["upstreams"].values()] == [
        (["a:8080", "b:80"], ""),
        (["c.example.org:443"], "c.example.org"),
    ]


@pytest.mark.parametrize(
    ("site", "reason"),
    [
        ({"paths": {"/": {"servcie": "shop"}}}, "paths./.servcie .*unknown key"),
        ({"paths": {"/": {"service": "prometeus"}}}, r"\.service .*unknown service.*prometheus"),
        ({"paths": {"/": {"service": "redis"}}}, "redis has no default port; specify a port"),
        ({"paths": {"/": {"service": "redis", "port": "server"}}}, "no host of this site runs this service"),
        ({"paths": {"/": {"service": "prometheus", "files": "/srv"}}}, "service: shop"),
        ({"paths": {"/a?b": {"files": "/srv"}}}, "not a valid name"),
        ({"paths": {"/a\n}": {"files": "/srv"}}}, "not a valid name"),
        ({"paths": {"/": {"to": ["http://a:80800"]}}}, "shop.paths./.to .*80800.*out of range"),
        ({"paths": {"/": {"to": ["http://a"], "server_name": "a"}}}, "server_name: has no effect without TLS"),
        ({"paths": {"~ a$": {"files": "/srv", "strip": True}}}, "no prefix to strip"),
        ({"paths": {"/": {"redirect": "/a", "login": "nginx/a"}}}, "login: has no effect on a redirect"),
        ({"paths": {"/": {"files": "/srv", "allow": "10.1.0.0/33"}}}, "allow .*neither an address nor a network"),
        ({"paths": {"/": {"files": "/srv", "allow": []}}}, "allow"),
        ({"paths": {"/": {"files": "/srv", "strip": "perhaps"}}}, "strip .*neither true nor false"),
        ({"paths": {"/": {"files": "/srv", "body_size": 100}}}, "body_size .*too small"),
        ({"paths": {"/": {"directives": [{"return": 200}]}}}, "directives: must be a string"),
        ({"headers": {"X-A": False}, "paths": {"/": {"files": "/srv"}}}, "headers.X-A .*quote the value"),
        ({"headers": {"X-A": 1.1}, "paths": {"/": {"files": "/srv"}}}, "headers.X-A: must be a string"),
        ({"headers": {"X A;": "b"}, "paths": {"/": {"files": "/srv"}}}, "invalid header name"),
        ({"paths": {"/": {"to": ["https://a", "https://b"]}}}, "their certificates have no name in common"),
        ({"names": ["x;return 200"], "paths": {"/": {"files": "/srv"}}}, "a DNS name such as"),
        ({"names": ["other.example.org"], "paths": {"/": {"files": "/srv"}}}, "other uses the same name"),
        ({"certificate": "x", "paths": {"/": {"files": "/srv"}}}, "key"),
    ],
)
def test_invalid_site_declarations_are_rejected(site: dict[str, Any], reason: str) -> None:
    with pytest.raises(InvalidError, match=reason):
        resolve_sites({"other": {"paths": {"/": {"files": "/srv"}}}, "shop": site})


def path_of(options: dict[str, Any], path: str = "/", **settings: Any) -> dict[str, Any]:
    result: dict[str, Any] = resolve_sites({"shop": {"paths": {path: options}}}, **settings)["sites"][0]["paths"][0]
    return result


def test_path_options_may_be_given_as_strings() -> None:
    options = {"strip": "yes", "limit": "20", "allow": "10.1.0.0/255.255.0.0, 10.1.2.3", "timeout": "5m"}
    result = path_of({"to": "http://a", "body_size": "1M", **options})
    assert [result[key] for key in (*options, "body_size")] == [True, 20, ["10.1.0.0/16"], 300, 2**20]


@pytest.mark.parametrize(
    ("path", "location"),
    [("/a/", "/a/"), ("=/a", "= /a"), ("^~ /a", "^~ /a"), ("/ü b;", '"/ü b;"'), (r"~* \.a{2}$", r'~* "\\.a{2}$"')],
)
def test_locations_are_quoted(path: str, location: str) -> None:
    assert path_of({"files": "/srv"}, path)["location"] == location


def test_a_block_with_its_own_header_repeats_the_inherited_ones() -> None:
    headers = {"X-A": "a\nb\n", "X-B": None, "X-C": 0}
    assert path_of({"files": "/srv"}, headers=headers)["headers"] == []
    result = path_of({"files": "/srv", "directives": "add_header x-c 1;"}, headers=headers)
    assert result["headers"] == [("X-A", '"a b"'), ("X-B", '""')]


@pytest.mark.parametrize(
    ("options", "dynamic"),
    [
        ({"to": ["http://billing.service.consul"]}, True),
        ({"to": ["http://billing.service.consul"], "resolve": False}, False),
        ({"to": ["http://db.example.org"]}, False),  # in /etc/hosts
        ({"to": ["http://billing"]}, False),  # needs a search domain
        ({"to": ["http://10.0.0.5"]}, False),
        ({"to": ["http://a.example.org", "http://b.example.org"]}, False),
    ],
)
def test_only_eligible_dns_names_are_resolved_per_request(options: dict[str, Any], *, dynamic: bool) -> None:
    resolver = Resolver.parse("nameserver 127.0.0.55\nnameserver 10.0.0.2\n10.0.0.9 DB.example.org db # old\n")
    result = resolve_sites({"shop": {"paths": {"/": options}}}, resolver=resolver)
    assert ("dynamic" in result["upstreams"]["shop-0"], result["resolvers"]) == (dynamic, ["127.0.0.55"])


def test_all_remote_name_servers_are_used() -> None:
    text = "nameserver 10.0.0.2\n#nameserver 10.0.0.3\nnameserver fd00::2\nnameserver fe80::1%eth0"
    assert Resolver.parse(text).servers == ("10.0.0.2", "[fd00::2]")
