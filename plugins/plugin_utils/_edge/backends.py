# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backends of a proxy: either the members of a service in the catalog, or external servers.

Both have the form {servers (address:port), scheme, server_name}. server_name is the name that their certificates share.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from .._services import catalogue as services_catalogue
from .._services.catalogue import Catalogue
from .._site import networks as site_networks
from .._site.inputs import listed
from .._site.inventory import Inventory
from .._site.problems import InvalidError, InvalidValueError, Problem, nearest


@dataclass(frozen=True)
class SiteContext:
    """Site data for resolving backends. hosts: returns the hosts of a service; overrides: the site's port overrides."""

    catalogue: Catalogue
    hosts: Callable[[str], Sequence[Mapping[str, str]]]
    overrides: Mapping[str, Mapping[str, int]]
    domain: str

    @classmethod
    def from_inventory(cls, inventory: Inventory) -> SiteContext:
        """Read the site data from an inventory."""
        catalogue = services_catalogue.load(check=False)
        domain = str(inventory.setting("site_domain", ""))
        return cls(catalogue, lambda name: inventory.hosts(name, catalogue), inventory.overrides(), domain)


def invalid_value(key: str, value: Any, reason: str, fix: str) -> InvalidError:
    """Return the error for an invalid value. The key starts with the name of its variable."""
    return InvalidError([Problem(key.partition(".")[0], key, value, reason, fix)])


def parse_networks(value: Any, key: str) -> list[str]:
    """Return addresses, networks, netmasks and ranges as merged CIDR networks. A string may list several.

    :raises InvalidError: an item is none of these.
    """
    try:
        return site_networks.merged(
            network for item in listed(value) for network in site_networks.parse(item, key, strict=False)
        )
    except InvalidValueError as error:
        raise invalid_value(*error.args) from None


def resolve_service(spec: Mapping[str, Any], key: str, context: SiteContext) -> tuple[str, dict[str, Any]]:
    """Return the port name and the backends for the `{service, port}` mapping at a key.

    :raises InvalidError: the backends cannot be determined.
    """
    if spec["service"] not in context.catalogue.services:
        fix = nearest(spec["service"], context.catalogue.services)
        raise invalid_value(f"{key}.service", spec["service"], "unknown service", fix)
    descriptor = context.catalogue.service(spec["service"])
    port = spec.get("port") or (descriptor.probe.port if descriptor.probe else "")
    if not port:
        fix = f"specify a port: {', '.join(sorted(descriptor.ports)) or 'the service has none'}"
        raise invalid_value(f"{key}.port", None, f"{descriptor.name} has no default port", fix)
    number, members = context.catalogue.port(descriptor.name, port, context.overrides), context.hosts(descriptor.name)
    if not members:
        raise invalid_value(
            f"{key}.service", descriptor.name, "no host of this site runs this service", "add it to site.yml"
        )
    certificate = next((cert for cert in descriptor.certificates if port in cert.ports), None)
    if certificate and not certificate.names:
        fix = "set `names` for its certificate in the descriptor"
        raise invalid_value(f"{key}.service", descriptor.name, "its members have no certificate name in common", fix)
    return port, {
        "servers": [f"{host['address']}:{number}" for host in members],
        "scheme": "https" if certificate else "http",
        "server_name": f"{certificate.names[0]}.{context.domain}" if certificate else "",
    }


def parse_servers(urls: Collection[str], key: str, server_name: str = "") -> dict[str, Any]:
    """Parse the backend URLs at a key. server_name: the optional name in their certificates.

    :raises InvalidError: a port is out of range, or no single certificate name fits all backends.
    """
    parts = [urlsplit(url) for url in urls]
    for url, part in zip(urls, parts, strict=True):
        if int(part.netloc.partition(":")[2] or 1) not in range(1, 65536):
            raise invalid_value(f"{key}.to", url, "the port is out of range", "use a port from 1 to 65535")
    hosts, schemes = {str(part.hostname) for part in parts}, {part.scheme for part in parts}
    if len(schemes) > 1 or (schemes == {"https"} and len(hosts) > 1 and not server_name):
        fix = "use servers that share one name, or a service of the site"
        raise invalid_value(f"{key}.to", list(urls), "their certificates have no name in common", fix)
    (scheme,) = schemes
    return {
        "servers": [f"{part.hostname}:{part.port or {'http': 80, 'https': 443}[scheme]}" for part in parts],
        "scheme": scheme,
        "server_name": (server_name or min(hosts)) if scheme == "https" else "",
    }
