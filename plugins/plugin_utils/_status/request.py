# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host is asked about its members, from the descriptors and the roles' guards."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import probes, role_variables
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Endpoint, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory

#: Keys of a guard that a status does not need, and that take time to evaluate.
FOR_STOPPING = ("lock", "controller", "sentinels", "zones", "cluster", "program")


def services_of(
    catalogue: Catalogue, inventory: Inventory, groups: Container[str], only: Container[str]
) -> list[Service]:
    """Return the services of a host in these groups, each after those that it needs. only: empty for all."""
    site = inventory.groups_with_hosts()
    carried = {one.name for one in catalogue.carried(groups, site) if not one.everywhere or one.concerns(site)}
    return [catalogue.services[name] for name in catalogue.order() if name in carried and (not only or name in only)]


def observable(service: Service) -> bool:
    """Return whether the descriptor says how to check a member."""
    return bool(service.units or service.probe or service.leader)


def members(
    catalogue: Catalogue, inventory: Inventory, services: Iterable[Service], address: str
) -> list[dict[str, Any]]:
    """Return the option `members` for the host with this address, without guards."""

    def endpoint(service: Service, given: Endpoint | None) -> dict[str, str] | None:
        if given is None:
            return None
        port = catalogue.port(service.name, given.port, inventory.overrides())
        pki = f"/etc/holdfast/pki/{service.name}"
        shown = next((one.name for one in service.certificates if "client" in one.usage), None)
        own_ca = any(given.port in one.ports for one in service.certificates)
        return {
            "url": f"https://{probes.place({'address': address}, port)}{given.path}",
            **({"ca": f"{pki}/ca.crt"} if own_ca else {}),
            **({"certificate": f"{pki}/{shown}.crt", "key": f"{pki}/{shown}.key"} if shown else {}),
        }

    return [
        {
            "service": service.name,
            "units": [f"{service.name}.service"] if service.units is None else list(service.units),
            # An agent such as the node exporter is on every host only at sites that have a use for it.
            "optional": service.units is None or service.everywhere,
            "probe": endpoint(service, service.probe),
            "leader": endpoint(service, service.leader),
        }
        for service in services
        if service.units is None or observable(service)
    ]


def with_guards(
    given: Iterable[Mapping[str, Any]],
    catalogue: Catalogue,
    variables: Mapping[str, Any],
    templar: Any,
    loader: Any,
    *,
    lock: bool,
) -> list[dict[str, Any]]:
    """Add each role's `__<service>_guard` for the current host. Raises AnsibleError when one cannot be evaluated."""
    found = []
    for member in given:
        service = catalogue.service(member["service"])
        guard = role_variables.read(service, "guard", variables, templar, loader, without=() if lock else FOR_STOPPING)
        found.append({**member, "guard": guard or None})
    return found
