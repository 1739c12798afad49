# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the sites of the reverse proxy, and resolve their backends from the service catalog."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import quote

from .._site.inputs import coerce
from .._site.problems import InvalidError, InvalidValueError, schema_problems
from .._site.quantities import converted
from . import backends as behind
from . import nginx
from .backends import SiteContext, invalid_value
from .resolver import Resolver, dns_name

VARIABLE = "nginx_sites"
#: Headers sent to backends. With `traceparent`, backends that support tracing use the request ID as the trace ID.
REQUEST_HEADERS = {
    "Host": "$host",
    "Upgrade": "$http_upgrade",
    "Connection": "$connection_wanted",
    "Authorization": "$authorization",
    "X-Request-ID": "$request_id",
    "traceparent": "00-$request_id-$request_span-01",
    "X-Real-IP": "$remote_addr",
    "X-Forwarded-For": "$remote_addr",
    "X-Forwarded-Host": "$host",
    "X-Forwarded-Proto": "$scheme",
}
_DIRECTIVES = {"headers": "add_header", "request_headers": "proxy_set_header"}
#: Keys of a path that may be written as strings, with their types.
_TYPES = {
    **dict.fromkeys(("strip", "buffering", "request_buffering", "resolve"), "bool"),
    "limit": "int",
    "to": "list",
    "allow": "list",
}
_QUANTITIES: Mapping[str, Mapping[str, Any]] = {
    "timeout": {"type": "duration", "unit": "s", "min": "1s"},
    "body_size": {"type": "size", "unit": "B", "min": "1KiB", "allow": [0]},
}
#: The role that the pages of these services require by default, where nginx has single sign-on.
_MONITORING = {"alertmanager": "admin", "jaeger": "viewer", "prometheus": "viewer"}
#: Headers for all backends of a protected site. A backend could use the session's cookie on other sites.
_IDENTITY = {"X-Forwarded-User": "$sso_user", "X-Forwarded-Groups": "$sso_groups", "Cookie": "$other_cookies"}


def _required_group(spec: Mapping[str, Any]) -> str:
    """Return the role or group that a path requires if nginx has single sign-on, or an empty string."""
    return str(spec.get("sso", "" if "login" in spec else _MONITORING.get(spec.get("service", ""), "")) or "")


def _names(name: str, site: Mapping[str, Any], domain: str) -> list[str]:
    return site.get("names") or [f"{name}.{domain}" if domain else name]


def _validated(declared: Mapping[str, Any]) -> dict[str, Any]:
    normalized = {str(name): _normalize(site, f"{VARIABLE}.{name}") for name, site in declared.items()}
    if problems := schema_problems(normalized, "edge", VARIABLE):
        raise InvalidError(problems)
    return normalized


def protected_names(declared: Mapping[str, Any], domain: str) -> list[str]:
    """Return the names of the sites that have a path with single sign-on. Raises InvalidError."""
    sites = {
        name: site for name, site in _validated(declared).items() if any(map(_required_group, site["paths"].values()))
    }
    return [host for name, site in sites.items() for host in _names(name, site, domain)]


def _protect(spec: dict[str, Any], key: str, logins: Mapping[str, str] | None) -> None:
    """Resolve a path's `sso`. logins: the Authorization header for each service; None without single sign-on."""
    if spec.get("sso") and (logins is None or spec.keys() & {"login", "redirect"}):
        reason = "this host lacks the service oauth2_proxy" if logins is None else "conflicts with login and redirect"
        raise invalid_value(f"{key}.sso", spec["sso"], reason, "see docs/sso.md")
    group = "" if logins is None else _required_group(spec)
    spec.pop("sso", None)
    if group:
        login = (logins or {}).get(spec.get("service", ""))
        headers = {**({"Authorization": login} if login else {}), **spec.get("request_headers", {})}
        spec |= {"sso": quote(group, safe=""), "request_headers": headers}


def resolve_sites(
    declared: Mapping[str, Any], context: SiteContext, resolver: Resolver, settings: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the data for the nginx.conf template. The `edge_sites` lookup documents the keys.

    resolver: the host's resolver. settings: the variables `nginx_headers`, `nginx_directives` and
    `nginx_trusted_proxies`, without their prefix, and the lookup's option `sso`.

    :raises InvalidError: the sites or settings are invalid.
    """
    declared = _validated(declared)
    inherited = {
        "headers": nginx.parse_headers(settings["headers"] or {}, "nginx_headers"),
        "request_headers": nginx.parse_headers(REQUEST_HEADERS, ""),
    }
    upstreams: dict[str, dict[str, Any]] = {}
    sites = []
    for name, site in sorted(declared.items()):
        for path, spec in site["paths"].items():
            _protect(spec, f"{VARIABLE}.{name}.paths.{path}", settings.get("sso"))
        if any("sso" in spec for spec in site["paths"].values()):
            site["request_headers"] = {**_IDENTITY, **site.get("request_headers", {})}
        block, site_headers = _block(site, f"{VARIABLE}.{name}", inherited)
        paths = list[dict[str, Any]]()
        for path, spec in site["paths"].items():
            key, upstream = f"{VARIABLE}.{name}.paths.{path}", ""
            if "service" in spec:
                port, servers = behind.resolve_service(spec, key, context)
                upstream = f"{spec['service']}-{port}"
                upstreams[upstream] = servers
            elif "to" in spec:
                upstream = f"{name}-{len(paths)}"
                upstreams[upstream] = _servers(spec, key, resolver)
            paths.append({**_location(path, spec, key), **_block(spec, key, site_headers)[0], "upstream": upstream})
        names = _names(name, site, context.domain)
        sites.append({"name": name, "names": names, "own": "certificate" in site, "paths": paths, **block})
    _check_unique_names(sites)
    blocks = [block for site in declared.values() for block in (site, *site["paths"].values())]
    request_header_names = [name for block in blocks for name in block.get("request_headers", ())]
    return {
        "sites": sites,
        "upstreams": upstreams,
        **{kind: list(item.values()) for kind, item in inherited.items()},
        "directives": nginx.parse_directives(settings["directives"], "nginx_directives"),
        "trusted_proxies": behind.parse_networks(settings["trusted_proxies"], "nginx_trusted_proxies"),
        "resolvers": list(resolver.servers),
        "dns_names": [name for item in upstreams.values() if (name := dns_name(item["servers"]))],
        "secret": any(re.search("auth|key|pass|secret|token", name.lower()) for name in request_header_names),
    }


def _normalize(site: Any, key: str) -> Any:
    """Convert "yes", "20", "5m" and single items to their types. The schema reports everything else."""
    if not isinstance(site, Mapping) or not isinstance(site.get("paths"), Mapping):
        return site
    result = {**site, "paths": {}}
    if isinstance(site.get("names"), str):
        result["names"] = [site["names"]]
    if isinstance(result.get("names"), list):
        result["names"] = [name_part for item in result["names"] for name_part in _split(item)]
    for path, spec in site["paths"].items():
        where = f"{key}.paths.{path}"
        result["paths"][path] = (
            {name: _convert(name, value, f"{where}.{name}") for name, value in spec.items()}
            if isinstance(spec, Mapping)
            else spec
        )
    return result


def _split(item: Any) -> list[Any]:
    return item.replace(",", " ").split() if isinstance(item, str) else [item]


def _convert(name: str, value: Any, key: str) -> Any:
    try:
        if name in _QUANTITIES:
            return converted(value, _QUANTITIES[name], key)
        return coerce(value, {"type": _TYPES[name]}, key) if name in _TYPES else value
    except InvalidValueError as error:
        raise invalid_value(*error.args) from None


def _block(
    spec: Mapping[str, Any], key: str, inherited: Mapping[str, nginx.Headers]
) -> tuple[dict[str, Any], dict[str, nginx.Headers]]:
    """Return the directives and headers of a site or path, and the headers that nested blocks inherit."""
    lines = nginx.parse_directives(spec.get("directives"), f"{key}.directives")
    block: dict[str, Any] = {"directives": lines}
    effective = {}
    for kind, directive in _DIRECTIVES.items():
        block_headers = nginx.parse_headers(spec.get(kind, {}), f"{key}.{kind}")
        block[kind] = list(nginx.block_headers(inherited[kind], block_headers, directive, lines).values())
        effective[kind] = inherited[kind] | block_headers
    return block, effective


def _servers(spec: Mapping[str, Any], key: str, resolver: Resolver) -> dict[str, Any]:
    backends = behind.parse_servers(spec["to"], key, spec.get("server_name", ""))
    for name in ("ca", "server_name"):
        if name in spec and backends["scheme"] != "https":
            raise invalid_value(
                f"{key}.{name}", None, "has no effect without TLS", "use https:// in `to`, or remove it"
            )
    return backends | (
        {"dynamic": True} if spec.get("resolve", True) and resolver.resolves(backends["servers"]) else {}
    )


def _location(path: str, spec: Mapping[str, Any], key: str) -> dict[str, Any]:
    """Return the declared keys of a path, with `location`, `rewrite`, `allow` and `redirect` in nginx syntax."""
    modifier, pattern = nginx.split_location(path)
    result = {"path": path, **spec, "location": f"{modifier} {nginx.format_argument(pattern)}".lstrip()}
    if spec.get("strip"):
        if modifier.startswith("~"):
            fix = "remove it, or use a `rewrite` in `directives`"
            raise invalid_value(f"{key}.strip", True, "a regular expression has no prefix to strip", fix)
        result["rewrite"] = nginx.strip_pattern(pattern)
    if "allow" in spec:
        result["allow"] = behind.parse_networks(spec["allow"], f"{key}.allow")
    if "redirect" in spec:
        result["redirect"] = nginx.quote(spec["redirect"])
        for name in sorted(spec.keys() & {"allow", "login", "limit", "strip"}):
            raise invalid_value(f"{key}.{name}", None, "has no effect on a redirect", "remove it")
    return result


def _check_unique_names(sites: Sequence[Mapping[str, Any]]) -> None:
    owners: dict[str, str] = {}
    for site in sites:
        for name in site["names"]:
            other = owners.setdefault(name.lower(), site["name"])
            if other != site["name"]:
                key = f"{VARIABLE}.{site['name']}.names"
                raise invalid_value(key, name, f"{other} uses the same name", "assign the name to only one site")
