# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who answers behind the paths of a proxy."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.behind import Known
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.resolver import Resolver
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.sites import Settings, resolved
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError

HOSTS = [{"name": "a1", "address": "10.0.1.1"}, {"name": "b1", "address": "10.0.2.1"}]


def made(sites: dict[str, Any], **settings: Any) -> dict[str, Any]:
    def hosts(service: str) -> list[dict[str, str]]:
        return [] if service == "redis" else HOSTS

    return resolved(
        sites, Known(catalogue.load(), hosts, {"prometheus": {"web": 9999}}, "example.org"), Settings(**settings)
    )


def test_a_service_of_the_site() -> None:
    found = made({"watch": {"paths": {"/": {"service": "prometheus"}}}})
    assert found["sites"][0]["names"] == ["watch.example.org"]
    assert found["upstreams"] == {
        "prometheus-web": {
            "servers": ["10.0.1.1:9999", "10.0.2.1:9999"],
            "scheme": "https",
            "server_name": "prometheus.example.org",
        }
    }


def test_other_servers() -> None:
    found = made(
        {"x": {"paths": {"/": {"to": ["http://a:8080", "http://b"]}, "/s/": {"to": ["https://c.example.org"]}}}}
    )
    assert [(one["servers"], one["server_name"]) for one in found["upstreams"].values()] == [
        (["a:8080", "b:80"], ""),
        (["c.example.org:443"], "c.example.org"),
    ]


@pytest.mark.parametrize(
    ("site", "reason"),
    [
        ({"paths": {"/": {"servcie": "shop"}}}, "paths./.servcie .*unknown key"),
        ({"paths": {"/": {"service": "prometeus"}}}, "unknown service.*prometheus"),
        ({"paths": {"/": {"service": "redis"}}}, "redis does not say which port is meant; name one"),
        ({"paths": {"/": {"service": "redis", "port": "server"}}}, "no host of this site has it"),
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
        ({"headers": {"X-A": False}, "paths": {"/": {"files": "/srv"}}}, "headers.X-A .*into quotes"),
        ({"headers": {"X-A": 1.1}, "paths": {"/": {"files": "/srv"}}}, "headers.X-A: must be a string"),
        ({"headers": {"X A;": "b"}, "paths": {"/": {"files": "/srv"}}}, "not a header name"),
        ({"paths": {"/": {"to": ["https://a", "https://b"]}}}, "no name in common"),
        ({"names": ["x;return 200"], "paths": {"/": {"files": "/srv"}}}, "a DNS name such as"),
        ({"names": ["other.example.org"], "paths": {"/": {"files": "/srv"}}}, "other answers to it, too"),
        ({"certificate": "x", "paths": {"/": {"files": "/srv"}}}, "key"),
    ],
)
def test_what_can_not_be_served_is_refused(site: dict[str, Any], reason: str) -> None:
    with pytest.raises(InvalidError, match=reason):
        made({"other": {"paths": {"/": {"files": "/srv"}}}, "shop": site})


def path_of(given: dict[str, Any], path: str = "/", **settings: Any) -> dict[str, Any]:
    found: dict[str, Any] = made({"shop": {"paths": {path: given}}}, **settings)["sites"][0]["paths"][0]
    return found


def test_values_may_be_strings() -> None:
    given = {"strip": "yes", "limit": "20", "allow": "10.1.0.0/255.255.0.0, 10.1.2.3", "timeout": "5m"}
    found = path_of({"to": "http://a", "body_size": "1M", **given})
    assert [found[key] for key in (*given, "body_size")] == [True, 20, ["10.1.0.0/16"], 300, 2**20]


@pytest.mark.parametrize(
    ("path", "location"),
    [("/a/", "/a/"), ("=/a", "= /a"), ("^~ /a", "^~ /a"), ("/ü b;", '"/ü b;"'), (r"~* \.a{2}$", r'~* "\\.a{2}$"')],
)
def test_locations_are_quoted(path: str, location: str) -> None:
    assert path_of({"files": "/srv"}, path)["location"] == location


def test_a_block_with_its_own_header_repeats_the_inherited_ones() -> None:
    headers = {"X-A": "a\nb\n", "X-B": None, "X-C": 0}
    assert path_of({"files": "/srv"}, headers=headers)["headers"] == []
    found = path_of({"files": "/srv", "directives": "add_header x-c 1;"}, headers=headers)
    assert found["headers"] == [("X-A", '"a b"'), ("X-B", '""')]


@pytest.mark.parametrize(
    ("given", "dynamic"),
    [
        ({"to": ["http://billing.service.consul"]}, True),
        ({"to": ["http://billing.service.consul"], "resolve": False}, False),
        ({"to": ["http://db.example.org"]}, False),  # in /etc/hosts
        ({"to": ["http://billing"]}, False),  # needs a search domain
        ({"to": ["http://10.0.0.5"]}, False),
        ({"to": ["http://a.example.org", "http://b.example.org"]}, False),
    ],
)
def test_which_names_are_resolved_per_request(given: dict[str, Any], *, dynamic: bool) -> None:
    resolver = Resolver.parse("nameserver 127.0.0.55\nnameserver 10.0.0.2\n10.0.0.9 DB.example.org db # old\n")
    found = made({"shop": {"paths": {"/": given}}}, resolver=resolver)
    assert ("dynamic" in found["upstreams"]["shop-0"], found["resolvers"]) == (dynamic, ["127.0.0.55"])


def test_all_remote_name_servers_are_used() -> None:
    text = "nameserver 10.0.0.2\n#nameserver 10.0.0.3\nnameserver fd00::2\nnameserver fe80::1%eth0"
    assert Resolver.parse(text).servers == ("10.0.0.2", "[fd00::2]")
