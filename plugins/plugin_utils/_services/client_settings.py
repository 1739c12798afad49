# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a client needs, besides its login, to connect to one of the site's services."""

from __future__ import annotations

from typing import Any

from .._site.inventory import Inventory
from . import role_variables
from .catalogue import Catalogue, Service


def ports(service: Service, catalogue: Catalogue, inventory: Inventory) -> dict[str, int]:
    """Return the client ports by name, the main one first."""
    names = service.connect.ports if service.connect else ()
    return {port: catalogue.port(service.name, port, inventory.overrides()) for port in names}


def read(service: Service, catalogue: Catalogue, inventory: Inventory, templar: Any, loader: Any) -> dict[str, str]:
    """Return `host`, `addresses`, the ports, and settings that all clients share. The service must have a host."""
    hosts = inventory.hosts(service.name, catalogue)
    variables = inventory.variables_of(hosts[0]["name"])
    shared = {
        label: role_variables.public(service, variable, variables, templar, loader)
        for label, variable in (service.connect.settings if service.connect else {}).items()
    }
    common = next((one for certificate in service.certificates for one in certificate.names), service.name)
    numbers = ports(service, catalogue, inventory).items()
    return {
        **{label: str(value) for label, value in shared.items() if isinstance(value, str)},
        "host": f"{common}.{inventory.setting('site_domain', 'internal')}",
        "addresses": ",".join(host["address"] for host in hosts),
        **{f"{port}_port" if place else "port": str(number) for place, (port, number) in enumerate(numbers)},
    }
