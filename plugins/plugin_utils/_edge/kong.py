# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Kong serves, as people declare it, made into one declarative configuration of its own format.

https://developer.konghq.com/gateway/db-less-mode/ has the format: entities in lists, what belongs to one inside of it.
"""

from __future__ import annotations

import json
import re
import uuid
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.utils.vars import merge_hash

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import behind, hidden
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.behind import Known
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.hidden import Hidden
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation, users
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import Secret
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, structure

#: Seconds between two questions to a server, and for each answer.
INTERVAL, PATIENCE = 2, 2
#: Statuses of a server that serves, one that asks for a login among them, and of one that is there at all.
SERVES = [200, 302, 401]
ANSWERS = [200, 204, 301, 302, 303, 307, 308, 400, 401, 403, 404, 405, 500]
#: By a consumer's key: Kong's list of credentials, and what user and password are called there.
PAIRS = {
    "basic": ("basicauth_credentials", "username", "password"),
    "hmac": ("hmacauth_credentials", "username", "secret"),
    "jwt": ("jwt_secrets", "key", "secret"),
}
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)
#: Keys of a Kong service that follow from its name and from `service` or `to`.
_DERIVED = ("name", "host", "protocol", "url")


def configuration(
    given: Mapping[str, Any], known: Known, read: Callable[[str], Secret], roots: str
) -> dict[str, list[dict[str, Any]]]:
    """Return all entities, by Kong's names for their kinds, with credentials as `Hidden`.

    given: the variables `kong_services`, `kong_consumers`, `kong_certificates` and `kong_plugins`. read: gives a secret
    by its path. roots: certificates that those of the site's own services are checked against, in PEM.

    :raises InvalidError: with what is wrong.
    """
    given = _string_keys(given)
    if problems := structure(given, "kong", "kong"):
        raise InvalidError(problems)
    authorities = [{"id": _identity(text), "cert": f"{text}\n"} for text in _CERTIFICATE.findall(roots)]
    trust = {"tls_verify": True, "tls_verify_depth": 3, "ca_certificates": [one["id"] for one in authorities]}
    services, upstreams = [], []
    for name, one in sorted(given["kong_services"].items()):
        for key in sorted(one.keys() & set(_DERIVED)):
            fix = "remove it: it follows from the service's name, and from `service` or `to`"
            raise behind.refused(f"kong_services.{name}.{key}", None, "the role sets this itself", fix)
        upstream, server = _upstream(name, one, known)
        upstreams.append(upstream)
        routes = one.get("routes") or {name: {"hosts": [f"{name}.{known.domain}" if known.domain else name]}}
        own = {key: value for key, value in one.items() if key not in ("service", "port", "to", "upstream")}
        services.append(
            {
                **(trust if "service" in one and server["scheme"] == "https" else {}),
                **own,
                "name": name,
                "host": name,
                "protocol": server["scheme"],
                "routes": [{**route, "name": key, **_plugins(route)} for key, route in sorted(routes.items())],
                **_plugins(one),
            }
        )
    consumers = [_consumer(name, one, read) for name, one in sorted(given["kong_consumers"].items())]
    _distinct(consumers)
    return {
        "services": services,
        "upstreams": upstreams,
        "consumers": consumers,
        "certificates": [
            {"id": _identity(name), "cert": one["certificate"], "key": Hidden(one["key"])}
            for name, one in sorted(given["kong_certificates"].items())
        ],
        "snis": [
            {"name": sni, "certificate": {"id": _identity(name)}}
            for name, one in sorted(given["kong_certificates"].items())
            for sni in one["names"]
        ],
        "ca_certificates": authorities,
        **_plugins({"plugins": given["kong_plugins"]}),
    }


def _string_keys(value: Any) -> Any:
    """Return a value in which keys that YAML read as numbers, such as a consumer 1001, are strings."""
    if not isinstance(value, Mapping):
        return value
    return {
        str(key) if isinstance(key, int) and not isinstance(key, bool) else key: _string_keys(one)
        for key, one in value.items()
    }


def _identity(name: str) -> str:
    """Return what Kong calls a certificate by, the same in each run."""
    return str(uuid.uuid5(uuid.NAMESPACE_OID, name))


def _plugins(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return what an entity has of plugins. Texts in their settings are hidden, but for words such as `local`."""
    plugins = given.get("plugins") or {}
    return {"plugins": [{"name": name, "config": hidden.settings(config)} for name, config in sorted(plugins.items())]}


def _upstream(name: str, given: Mapping[str, Any], known: Known) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return an upstream of Kong with its targets and health checks, and who answers there."""
    key, path = f"kong_services.{name}", ""
    if "service" in given:
        port, server = behind.service(given, key, known)
        probe = known.catalogue.service(given["service"]).probe
        path = probe.path if probe and probe.port == port else ""
    else:
        server = behind.servers(given["to"], key)
    weights = given["to"].values() if isinstance(given.get("to"), Mapping) else [100] * len(server["servers"])
    upstream = {
        "name": name,
        **({"host_header": server["server_name"]} if server["server_name"] else {}),
        "healthchecks": _health(server, path),
        "targets": [{"target": one, "weight": weight} for one, weight in zip(server["servers"], weights, strict=True)],
    }
    return merge_hash(upstream, dict(given.get("upstream") or {})), server


def _health(server: Mapping[str, Any], path: str) -> dict[str, Any]:
    """Return how Kong finds out whether a target serves.

    Only probes decide that. Passive checks are off, because one bad request, retried on every target, would mark them
    all as failed. Until the next probe, a request to a dead target is retried on another one. Kong takes
    checks of the type `tcp` for upstreams of HTTP, and makes none. So a server without a path of its own is asked
    for `/`, and whatever it says there means that it serves.
    """
    tls = {"https_sni": server["server_name"], "https_verify_certificate": True} if server["server_name"] else {}
    return {
        "active": {
            "type": server["scheme"],
            "http_path": path or "/",
            "timeout": PATIENCE,
            "healthy": {"interval": INTERVAL, "successes": 1, "http_statuses": SERVES if path else ANSWERS},
            "unhealthy": {"interval": INTERVAL, "tcp_failures": 1, "timeouts": 1, "http_failures": 2 if path else 0},
            **tls,
        },
        "passive": {"type": server["scheme"], "unhealthy": {"tcp_failures": 0, "timeouts": 0, "http_failures": 0}},
    }


def _consumer(name: str, given: Mapping[str, Any], read: Callable[[str], Secret]) -> dict[str, Any]:
    """Return a consumer with all credentials that count now: two of each in the middle of a rotation."""
    where = f"kong_consumers.{name}"
    made = {key: value for key, value in given.items() if key not in ("key", "groups", "plugins", *PAIRS)}
    for kind in sorted(made.keys() & hidden.SECRETS.keys()):
        if not isinstance(made[kind], list) or not all(isinstance(one, Mapping) for one in made[kind]):
            raise behind.refused(f"{where}.{kind}", None, "must be a list of mappings", "write it as Kong does")
        made[kind] = [hidden.fields(kind, one) for one in made[kind]]
    acls = {group: {"group": group} for group in given.get("groups", ())}
    acls |= {one["group"]: dict(one) for one in given.get("acls", ())}
    made |= {"username": name, "acls": list(acls.values()), **_plugins(given)}
    if "key" in given:
        values = rotation.passwords(read(given["key"]))
        made.setdefault("keyauth_credentials", []).extend({"key": Hidden(value)} for value in values)
    for kind, (credentials, user, password) in PAIRS.items():
        if kind in given:
            accounts = users.accounts(where, "Kong", {}, given[kind], read(given[kind]))
            made.setdefault(credentials, []).extend(
                {user: one["name"], password: Hidden(one["password"])} for one in accounts if "password" in one
            )
    return made


def _distinct(consumers: Iterable[Mapping[str, Any]]) -> None:
    """Refuse a key that says nothing about who shows it."""
    taken: dict[str, str] = {}
    for one in consumers:
        for credential in one.get("keyauth_credentials", ()):
            other = taken.setdefault(credential.get("key") or one["username"], one["username"])
            if other != one["username"]:
                where = f"kong_consumers.{one['username']}.key"
                raise behind.refused(where, None, f"{other} has it, too", "give each a secret of its own")


def names(entities: Mapping[str, Any]) -> list[str]:
    """Return the names that clients ask for, and for which the site brings no certificate of its own."""
    own = {sni["name"] for sni in entities["snis"]}
    routes = [*entities.get("routes", ()), *(route for one in entities["services"] for route in one.get("routes", ()))]
    asked = {host for route in routes for host in route.get("hosts") or ()}
    return sorted(host for host in asked - own if re.fullmatch(r"(\*\.)?[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?", host))


def text(entities: Mapping[str, Any]) -> str:
    """Return the configuration as Kong reads it: JSON, in which each hidden text has a line of its own.

    What is masked in the messages of a program that quotes the file are its lines.
    """
    secrets: list[str] = []
    mark = uuid.uuid5(uuid.NAMESPACE_OID, "hidden").hex

    def marked(value: Any) -> Any:
        if isinstance(value, Hidden):
            secrets.append(value)
            return f"{mark}{len(secrets) - 1}{mark}"
        if isinstance(value, Mapping):
            return {str(key): marked(one) for key, one in sorted(value.items())}
        return [marked(one) for one in value] if isinstance(value, list) else value

    whole = json.dumps(marked({"_format_version": "3.0", "_transform": True, **entities}), separators=(",", ":"))
    return re.sub(rf'"{mark}(\d+){mark}"', lambda found: f"\n{json.dumps(secrets[int(found[1])])}\n", whole) + "\n"


def shown(entities: Mapping[str, Any]) -> str:
    """Return the configuration for people, without what is hidden."""

    def open_(value: Any) -> Any:
        if isinstance(value, Hidden):
            return "(hidden)"
        if isinstance(value, Mapping):
            return {key: open_(one) for key, one in value.items()}
        return [open_(one) for one in value] if isinstance(value, list) else value

    return json.dumps(open_(entities), indent=1, sort_keys=True) + "\n"
