# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who answers behind a proxy: the members of a service of the site, found in the catalogue, or other servers.

Both are {servers (address:port), scheme, server_name}; the last one is what their certificates have in common.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import networks as site_networks
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inputs import listed
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, Problem, UnfitError


@dataclass(frozen=True)
class Known:
    """What the site has. hosts: gives those of a service; overrides: the site's own port numbers."""

    catalogue: Catalogue
    hosts: Callable[[str], Sequence[Mapping[str, str]]]
    overrides: Mapping[str, Mapping[str, int]]
    domain: str

    @classmethod
    def of(cls, inventory: Inventory) -> Known:
        """Read what an inventory has."""
        catalogue = services_catalogue.load(check=False)
        domain = str(inventory.setting("site_domain", ""))
        return cls(catalogue, lambda name: inventory.hosts(name, catalogue), inventory.overrides(), domain)


def refused(key: str, value: Any, reason: str, fix: str) -> InvalidError:
    """Return the error about what stands at a key, which begins with its variable."""
    return InvalidError([Problem(key.partition(".")[0], key, value, reason, fix)])


def networks(given: Any, key: str) -> list[str]:
    """Return addresses, networks, netmasks and ranges as merged CIDR networks. A string may list several.

    :raises InvalidError: an item is none of these.
    """
    try:
        return site_networks.merged(
            one for item in listed(given) for one in site_networks.parse(item, key, strict=False)
        )
    except UnfitError as error:
        raise refused(*error.args) from None


def service(given: Mapping[str, Any], key: str, known: Known) -> tuple[str, dict[str, Any]]:
    """Find who answers for `{service, port}`, which stands at a key; the port's name comes first.

    :raises InvalidError: nobody does.
    """
    found = known.catalogue.service(given["service"])
    port = given.get("port") or (found.probe.port if found.probe else "")
    if not port:
        fix = f"name one: {', '.join(sorted(found.ports)) or 'it has none'}"
        raise refused(f"{key}.port", None, f"{found.name} does not say which port is meant", fix)
    number, members = known.catalogue.port(found.name, port, known.overrides), known.hosts(found.name)
    if not members:
        raise refused(f"{key}.service", found.name, "no host of this site has it", "place it in site.yml")
    certificate = next((one for one in found.certificates if port in one.ports), None)
    if certificate and not certificate.names:
        fix = "give its certificate a name in the descriptor: names"
        raise refused(f"{key}.service", found.name, "its members have no name in common", fix)
    return port, {
        "servers": [f"{host['address']}:{number}" for host in members],
        "scheme": "https" if certificate else "http",
        "server_name": f"{certificate.names[0]}.{known.domain}" if certificate else "",
    }


def servers(urls: Collection[str], key: str, server_name: str = "") -> dict[str, Any]:
    """Read the URLs of servers that stand at a key. server_name: the name in their certificates, if it is given.

    :raises InvalidError: a port is out of range, or no one certificate can be right for them.
    """
    parts = [urlsplit(url) for url in urls]
    for url, part in zip(urls, parts, strict=True):
        if int(part.netloc.partition(":")[2] or 1) not in range(1, 65536):
            raise refused(f"{key}.to", url, "the port is out of range", "write a port from 1 to 65535")
    hosts, schemes = {str(part.hostname) for part in parts}, {part.scheme for part in parts}
    if len(schemes) > 1 or (schemes == {"https"} and len(hosts) > 1 and not server_name):
        fix = "take servers with one name, or a service of the site"
        raise refused(f"{key}.to", list(urls), "their certificates have no name in common", fix)
    (scheme,) = schemes
    return {
        "servers": [f"{part.hostname}:{part.port or {'http': 80, 'https': 443}[scheme]}" for part in parts],
        "scheme": scheme,
        "server_name": (server_name or min(hosts)) if scheme == "https" else "",
    }
