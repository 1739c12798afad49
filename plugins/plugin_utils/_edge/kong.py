# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert the role's variables to a single configuration in Kong's declarative format.

https://developer.konghq.com/gateway/db-less-mode/ describes the format: lists of entities with nested child entities.
"""

from __future__ import annotations

import json
import re
import uuid
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.utils.vars import merge_hash

from .._secrets import users
from .._secrets.model import Secret
from .._site.problems import InvalidError, schema_problems
from . import backends, redaction
from .backends import SiteContext
from .redaction import Hidden

#: The interval and the timeout of active health checks, in seconds.
INTERVAL, TIMEOUT = 2, 2
#: Healthy statuses for a probe path, including a login challenge, and for `/`, which only shows that a target is up.
HEALTHY_STATUSES = [200, 302, 401]
ALIVE_STATUSES = [200, 204, 301, 302, 303, 307, 308, 400, 401, 403, 404, 405, 500]
#: By consumer key: Kong's credential list, and the names of its user and password fields.
CREDENTIAL_FIELDS = {
    "basic": ("basicauth_credentials", "username", "password"),
    "hmac": ("hmacauth_credentials", "username", "secret"),
    "jwt": ("jwt_secrets", "key", "secret"),
}
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)
#: Keys of a Kong service that are derived from its name and from `service` or `to`.
_DERIVED = ("name", "host", "protocol", "url")
#: The role's plugin for single sign-on.
SSO_PLUGIN = "holdfast-sso"
_HOST = r"[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?"


def build_entities(
    variables: Mapping[str, Any], context: SiteContext, read: Callable[[str], Secret], roots: str, *, sso: bool = True
) -> dict[str, list[dict[str, Any]]]:
    """Return all entities, grouped by Kong's entity kinds, with credentials marked as `Hidden`.

    variables: `kong_services`, `kong_consumers`, `kong_certificates` and `kong_plugins`. read: returns a
    secret by its path. roots: the CA certificates that verify the site's own services, in PEM format.
    sso: whether the host can serve routes with single sign-on.

    :raises InvalidError: the variables are invalid.
    """
    variables = _validated(variables)
    ca_certificates = [{"id": _stable_id(text), "cert": f"{text}\n"} for text in _CERTIFICATE.findall(roots)]
    trust = {"tls_verify": True, "tls_verify_depth": 3, "ca_certificates": [item["id"] for item in ca_certificates]}
    services, upstreams = [], []
    for name, item in sorted(variables["kong_services"].items()):
        for key in sorted(item.keys() & set(_DERIVED)):
            fix = "remove it: it is derived from the service's name and from `service` or `to`"
            raise backends.invalid_value(f"kong_services.{name}.{key}", None, "the role sets this itself", fix)
        upstream, server = _upstream(name, item, context)
        upstreams.append(upstream)
        routes = sorted(_routes(name, item, context.domain).items())
        services.append(
            {
                **(trust if "service" in item and server["scheme"] == "https" else {}),
                **_without(item, "service", "port", "to", "upstream", "sso"),
                "name": name,
                "host": name,
                "protocol": server["scheme"],
                "routes": [{**_without(route, "sso"), "name": key, **_plugins(route)} for key, route in routes],
                **_plugins(item),
            }
        )
    consumers = [_consumer(name, item, read) for name, item in sorted(variables["kong_consumers"].items())]
    _check_unique_keys(consumers)
    plugins = _plugins({"plugins": variables["kong_plugins"]})["plugins"]
    if protected := _protected_routes(variables["kong_services"], context.domain):
        if not sso:
            reason = "has single sign-on, but this host lacks the service oauth2_proxy"
            raise backends.invalid_value(next(iter(protected)), None, reason, "see docs/sso.md")
        hosts = sorted({host for names in protected.values() for host in names})
        plugins.append({"name": SSO_PLUGIN, "config": {"hosts": hosts}})
    return {
        "services": services,
        "upstreams": upstreams,
        "consumers": consumers,
        "certificates": [
            {"id": _stable_id(name), "cert": item["certificate"], "key": Hidden(item["key"])}
            for name, item in sorted(variables["kong_certificates"].items())
        ],
        "snis": [
            {"name": sni, "certificate": {"id": _stable_id(name)}}
            for name, item in sorted(variables["kong_certificates"].items())
            for sni in item["names"]
        ],
        "ca_certificates": ca_certificates,
        "plugins": plugins,
    }


def protected_hosts(services: Mapping[str, Any], domain: str) -> list[str]:
    """Return the hosts of the routes with single sign-on.

    :raises InvalidError: the services are invalid, or Keycloak could not send a person back to a route.
    """
    routes = _protected_routes(_validated({"kong_services": services})["kong_services"], domain)
    return [host for hosts in routes.values() for host in hosts]


def _protected_routes(services: Mapping[str, Any], domain: str) -> dict[str, list[str]]:
    """Return the hosts of each route with single sign-on, by the route's key in the inventory."""
    protected = {}
    for name, service in services.items():
        for key, route in _routes(name, service, domain).items():
            if route.get("sso", service.get("sso")):
                where = f"kong_services.{name}" + (f".routes.{key}" if "routes" in service else "")
                hosts = route.get("hosts")
                if not hosts or not all(re.fullmatch(_HOST, host) for host in hosts):
                    fix = "list the route's DNS names, without wildcards and ports"
                    raise backends.invalid_value(f"{where}.hosts", hosts, "single sign-on needs exact names", fix)
                protected[where] = [host.lower() for host in hosts]
    return protected


def _validated(variables: Mapping[str, Any]) -> Any:
    variables = _string_keys(variables)
    if problems := schema_problems(variables, "kong", "kong"):
        raise InvalidError(problems)
    return variables


def _routes(name: str, service: Mapping[str, Any], domain: str) -> Mapping[str, Any]:
    return service.get("routes") or {name: {"hosts": [f"{name}.{domain}" if domain else name]}}


def _without(entity: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in entity.items() if key not in keys}


def _string_keys(value: Any) -> Any:
    """Return a value in which keys that YAML read as numbers, such as a consumer 1001, are strings."""
    if not isinstance(value, Mapping):
        return value
    return {
        str(key) if isinstance(key, int) and not isinstance(key, bool) else key: _string_keys(item)
        for key, item in value.items()
    }


def _stable_id(name: str) -> str:
    """Return a deterministic Kong ID for a certificate."""
    return str(uuid.uuid5(uuid.NAMESPACE_OID, name))


def _plugins(entity: Mapping[str, Any]) -> dict[str, Any]:
    """Return the plugins of an entity. Strings in their settings are secret, except plain words such as `local`."""
    plugins = {name: redaction.mark_settings(config) for name, config in (entity.get("plugins") or {}).items()}
    if "sso" in entity:  # a route's instance without a group overrides its service's
        plugins[SSO_PLUGIN] = {"group": entity["sso"]} if entity["sso"] else {}
    return {"plugins": [{"name": name, "config": config} for name, config in sorted(plugins.items())]}


def _upstream(name: str, spec: Mapping[str, Any], context: SiteContext) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return a Kong upstream with its targets and health checks, and the resolved backends."""
    key, path = f"kong_services.{name}", ""
    if "service" in spec:
        port, server = backends.resolve_service(spec, key, context)
        probe = context.catalogue.service(spec["service"]).probe
        path = probe.path if probe and probe.port == port else ""
    else:
        server = backends.parse_servers(spec["to"], key)
    weights = spec["to"].values() if isinstance(spec.get("to"), Mapping) else [100] * len(server["servers"])
    upstream = {
        "name": name,
        **({"host_header": server["server_name"]} if server["server_name"] else {}),
        "healthchecks": _health_checks(server, path),
        "targets": [
            {"target": target, "weight": weight} for target, weight in zip(server["servers"], weights, strict=True)
        ],
    }
    return merge_hash(upstream, dict(spec.get("upstream") or {})), server


def _health_checks(server: Mapping[str, Any], path: str) -> dict[str, Any]:
    """Return the health checks of an upstream.

    Only active checks are used. Passive checks are off, because one bad request, retried on every target, would mark
    them all as unhealthy. Until the next probe, a request to a dead target is retried on another one. Kong accepts
    `tcp` checks for HTTP upstreams but never runs them. A backend without a probe path is therefore probed at `/`,
    where any response counts as healthy.
    """
    tls = {"https_sni": server["server_name"], "https_verify_certificate": True} if server["server_name"] else {}
    return {
        "active": {
            "type": server["scheme"],
            "http_path": path or "/",
            "timeout": TIMEOUT,
            "healthy": {
                "interval": INTERVAL,
                "successes": 1,
                "http_statuses": HEALTHY_STATUSES if path else ALIVE_STATUSES,
            },
            "unhealthy": {"interval": INTERVAL, "tcp_failures": 1, "timeouts": 1, "http_failures": 2 if path else 0},
            **tls,
        },
        "passive": {"type": server["scheme"], "unhealthy": {"tcp_failures": 0, "timeouts": 0, "http_failures": 0}},
    }


def _consumer(name: str, spec: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, Any]:
    """Return a consumer with all currently valid credentials: two of each during a rotation."""
    where = f"kong_consumers.{name}"
    consumer = _without(spec, "key", "groups", "plugins", *CREDENTIAL_FIELDS)
    for kind in sorted(consumer.keys() & redaction.SECRET_FIELDS.keys()):
        if not isinstance(consumer[kind], list) or not all(isinstance(item, Mapping) for item in consumer[kind]):
            raise backends.invalid_value(f"{where}.{kind}", None, "must be a list of mappings", "use Kong's own format")
        consumer[kind] = [redaction.mark_fields(kind, item) for item in consumer[kind]]
    acls = {group: {"group": group} for group in spec.get("groups", ())}
    acls |= {item["group"]: dict(item) for item in spec.get("acls", ())}
    consumer |= {"username": name, "acls": list(acls.values()), **_plugins(spec)}
    if "key" in spec:
        values = read(spec["key"]).accepted()
        consumer.setdefault("keyauth_credentials", []).extend({"key": Hidden(value)} for value in values)
    for kind, (credentials, user, password) in CREDENTIAL_FIELDS.items():
        if kind in spec:
            accounts = users.accounts(where, "Kong", {}, spec[kind], read(spec[kind]))
            consumer.setdefault(credentials, []).extend(
                {user: item["name"], password: Hidden(item["password"])} for item in accounts if "password" in item
            )
    return consumer


def _check_unique_keys(consumers: Iterable[Mapping[str, Any]]) -> None:
    """Reject an API key that several consumers share."""
    owners: dict[str, str] = {}
    for consumer in consumers:
        for credential in consumer.get("keyauth_credentials", ()):
            other = owners.setdefault(credential.get("key") or consumer["username"], consumer["username"])
            if other != consumer["username"]:
                where = f"kong_consumers.{consumer['username']}.key"
                raise backends.invalid_value(
                    where, None, f"{other} uses the same key", "use a separate secret per consumer"
                )


def certificate_names(entities: Mapping[str, Any]) -> list[str]:
    """Return the route hosts that no custom certificate covers."""
    custom_names = {sni["name"] for sni in entities["snis"]}
    routes = [
        *entities.get("routes", ()),
        *(route for service in entities["services"] for route in service.get("routes", ())),
    ]
    route_hosts = {host for route in routes for host in route.get("hosts") or ()}
    return sorted(host for host in route_hosts - custom_names if re.fullmatch(rf"(\*\.)?{_HOST}", host))


def serialize(entities: Mapping[str, Any]) -> str:
    """Serialize the configuration for Kong as JSON, with each secret on its own line.

    Masking of error messages that quote the file works line by line.
    """
    secrets: list[str] = []
    delimiter = uuid.uuid5(uuid.NAMESPACE_OID, "hidden").hex

    def extract_secrets(value: Any) -> Any:
        if isinstance(value, Hidden):
            secrets.append(value)
            return f"{delimiter}{len(secrets) - 1}{delimiter}"
        if isinstance(value, Mapping):
            return {str(key): extract_secrets(item) for key, item in sorted(value.items())}
        return [extract_secrets(item) for item in value] if isinstance(value, list) else value

    serialized = json.dumps(
        extract_secrets({"_format_version": "3.0", "_transform": True, **entities}), separators=(",", ":")
    )
    return (
        re.sub(rf'"{delimiter}(\d+){delimiter}"', lambda match: f"\n{json.dumps(secrets[int(match[1])])}\n", serialized)
        + "\n"
    )


def serialize_redacted(entities: Mapping[str, Any]) -> str:
    """Serialize the configuration for display, with secrets redacted."""

    def redact(value: Any) -> Any:
        if isinstance(value, Hidden):
            return "(hidden)"
        if isinstance(value, Mapping):
            return {key: redact(item) for key, item in value.items()}
        return [redact(item) for item in value] if isinstance(value, list) else value

    return json.dumps(redact(entities), indent=1, sort_keys=True) + "\n"
