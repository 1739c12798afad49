# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every key of a site and of a path is set, changed and removed. Then the site is renamed, and deleted."""

from __future__ import annotations

import ssl
from collections.abc import Callable
from typing import Any

import pytest

from molecule.nginx.conftest import Edge, Response
from tests.runs import assert_succeeded

TO = {"to": "http://127.0.0.1:8099"}
LONG = "customer-portal-of-the-staging-environment.in-the-frankfurt-data-center"
CREATED: dict[str, Any] = {
    "nginx_headers": {"X-DNS-Prefetch-Control": False, "X-Policy": 'a "b" \\n;\nc\n', "X-Frame-Options": None},
    "nginx_trusted_proxies": ["10.0.0.0/255.0.0.0"],
    "nginx_directives": "map $uri $greeting { default hello; }",
    "nginx_sites": {
        "shop": {
            "names": f"shop.edge.internal, {LONG}.edge.internal",
            "headers": {"X-Office": "Zürich"},
            "paths": {
                "/": TO,
                "/api": {**TO, "strip": "yes", "body_size": "2KiB", "request_headers": {"Host": "api.test"}},
                "/static": {"files": "/srv/office", "strip": True, "fallback": "/index.html"},
                "= /exact": {"redirect": "https://example.org/a"},
                "~* \\.(php|cgi){1}$": {"directives": "return 410;"},
                "/büro 1/": {"directives": ["add_header X-Own $greeting;", "return 204;"]},
                "/inside/": {**TO, "allow": "192.0.2.1-192.0.2.9"},
                "/limited/": {**TO, "limit": "1"},
                "/late": {**TO, "timeout": "1s", "buffering": "no", "request_buffering": False},
                "/private/": {**TO, "login": "nginx/office", "directives": "proxy_set_header X-Own 1;"},
            },
        }
    },
}
CHANGED: dict[str, Any] = {
    "nginx_headers": {"X-DNS-Prefetch-Control": True, "X-Policy": "d", "X-Frame-Options": "DENY"},
    "nginx_trusted_proxies": "198.51.100.1",
    "nginx_sites": {
        "shop": {
            "headers": {"X-Office": "Bern", "X-Frame-Options": None},
            "paths": {
                "/": TO,
                "/api": {"to": ["http://127.0.0.1:8098"], "body_size": 0, "request_headers": {"Host": "b.test"}},
                "/static": {"files": "/srv/office"},
                "= /exact": {"redirect": "/b"},
                "~ \\.cgi$": {"directives": "return 410;"},
                "/büro 1/": {"directives": ["add_header X-Own bye;", "return 204;"]},
                "/inside/": {**TO, "allow": ["10.0.0.0/8"]},
                "/limited/": {**TO, "limit": 1000},
                "/late": {**TO, "timeout": "1m", "buffering": True},
                "/private/": TO,
            },
        }
    },
}
#: All optional keys are removed, and the site is renamed.
REMOVED: dict[str, Any] = {"nginx_sites": {"store": {"names": ["shop.edge.internal"], "paths": {"/": TO}}}}

Get = Callable[..., Response]
CLIENT = {"X-Forwarded-For": "192.0.2.7"}
#: What a client sees after each of the three runs.
EXPECTED: dict[str, tuple[Callable[[Get], Any], Any, Any, Any]] = {
    "boolean header": (lambda get: get("/").headers.get("x-dns-prefetch-control"), "off", "on", None),
    "header of two lines": (lambda get: get("/").headers.get("x-policy"), 'a "b" \\n; c', "d", None),
    "removed header": (lambda get: get("/").headers.get("x-frame-options"), None, None, "SAMEORIGIN"),
    "site header": (lambda get: get("/").headers.get("x-office", "").encode("latin-1").decode(), "Zürich", "Bern", ""),
    "trusted proxy": (lambda get: get("/", **CLIENT).echo["x-real-ip"] == "192.0.2.7", True, False, False),
    "strip": (lambda get: get("/api/x?y").echo["path"], "/x?y", "/api/x?y", "/api/x?y"),
    "strip of all": (lambda get: get("/api").echo["path"], "/", "/api", "/api"),
    "to": (lambda get: get("/api").echo["port"], 8099, 8098, 8099),
    "request header": (lambda get: get("/api").echo["host"], "api.test", "b.test", "shop.edge.internal"),
    "inherited request header": (lambda get: get("/api").echo["x-forwarded-proto"], "https", "https", "https"),
    "body size": (lambda get: get("/api", body=b"x" * 3000).status, 413, 200, 200),
    "stripped file": (lambda get: get("/static/a.js").body == "x = 1\n", True, False, False),
    "fallback": (lambda get: get("/static/none").status, 200, 404, 200),
    "parent directory": (lambda get: get("/static../office/a.js").body == "x = 1\n", False, False, False),
    "redirect": (lambda get: get("/exact").headers.get("location", "")[-2:], "/a", "/b", ""),
    "exact location": (lambda get: get("/exact/more").status, 200, 200, 200),
    "regular expression": (lambda get: [get(f"/a.{end}").status for end in ("PHP", "cgi")].count(410), 2, 1, 0),
    "directives": (lambda get: get("/b%C3%BCro%201/").headers.get("x-own"), "hello", "bye", None),
    "inherited header": (lambda get: "x-policy" in get("/b%C3%BCro%201/").headers, True, True, False),
    "allow": (lambda get: get("/inside/").status, 403, 200, 200),
    "allow behind a proxy": (lambda get: get("/inside/", **CLIENT).status, 200, 200, 200),
    "limit": (lambda get: max(get("/limited/").status for _ in range(8)), 429, 200, 200),
    "timeout": (lambda get: get("/late").status, 504, 200, 200),
    "login": (lambda get: get("/private/").status, 401, 200, 200),
}


def certificate_covers(edge: Edge, name: str) -> bool:
    """Return whether the certificate of the first host includes a name."""
    try:
        edge.get(edge.hosts[0], name, "/")
    except ssl.SSLCertVerificationError:
        return False
    return True


@pytest.mark.parametrize(("stage", "variables"), [(1, CREATED), (2, CHANGED), (3, REMOVED)])
def test_a_site_converges(office: Edge, stage: int, variables: dict[str, Any]) -> None:
    def get(path: str, **more: Any) -> Response:
        return office.get(office.hosts[0], "shop", path, **more)

    assert_succeeded(office.deploy(**variables))
    assert certificate_covers(office, LONG) == (stage == 1)
    assert {name: row[0](get) for name, row in EXPECTED.items()} == {name: row[stage] for name, row in EXPECTED.items()}


def test_a_deleted_site_is_gone(office: Edge) -> None:
    assert_succeeded(office.deploy())
    assert not certificate_covers(office, "shop")
    assert office.get(office.hosts[0], "office", "/", Host="shop.edge.internal").status == 404
