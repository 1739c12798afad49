# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status request for a host's members, built from the descriptors and the roles' guards."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import probes, role_variables
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Endpoint, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory

#: Guard keys that are slow to evaluate and that a status check does not need.
STOP_ONLY_KEYS = ("lock", "controller", "sentinels", "zones", "cluster", "program")


def services_of(
    catalogue: Catalogue, inventory: Inventory, groups: Container[str], only: Container[str]
) -> list[Service]:
    """Return the services of a host in these groups, in dependency order. only: empty for all."""
    site = inventory.groups_with_hosts()
    carried = {
        service.name
        for service in catalogue.host_services(groups, site)
        if not service.everywhere or service.is_in_inventory(site)
    }
    return [catalogue.services[name] for name in catalogue.order() if name in carried and (not only or name in only)]


def observable(service: Service) -> bool:
    """Return whether the descriptor defines a way to check a member."""
    return bool(service.units or service.probe or service.leader)


def members(
    catalogue: Catalogue, inventory: Inventory, services: Iterable[Service], address: str
) -> list[dict[str, Any]]:
    """Return the option `members` for the host with this address, without guards."""

    def endpoint(service: Service, spec: Endpoint | None) -> dict[str, str] | None:
        if spec is None:
            return None
        port = catalogue.port(service.name, spec.port, inventory.overrides())
        pki = f"/etc/holdfast/pki/{service.name}"
        client_cert = next((cert.name for cert in service.certificates if "client" in cert.usage), None)
        own_ca = any(spec.port in cert.ports for cert in service.certificates)
        return {
            "url": f"https://{probes.host_port({'address': address}, port)}{spec.path}",
            **({"ca": f"{pki}/ca.crt"} if own_ca else {}),
            **({"certificate": f"{pki}/{client_cert}.crt", "key": f"{pki}/{client_cert}.key"} if client_cert else {}),
        }

    return [
        {
            "service": service.name,
            "units": [f"{service.name}.service"] if service.units is None else list(service.units),
            # An agent such as the node exporter is installed on every host only at sites that use it.
            "optional": service.units is None or service.everywhere,
            "probe": endpoint(service, service.probe),
            "leader": endpoint(service, service.leader),
        }
        for service in services
        if service.units is None or observable(service)
    ]


def with_guards(
    specs: Iterable[Mapping[str, Any]],
    catalogue: Catalogue,
    variables: Mapping[str, Any],
    templar: Any,
    loader: Any,
    *,
    lock: bool,
) -> list[dict[str, Any]]:
    """Add each role's `__<service>_guard` for the current host. Raises AnsibleError when one cannot be evaluated."""
    result = []
    for member in specs:
        service = catalogue.service(member["service"])
        guard = role_variables.read(
            service, "guard", variables, templar, loader, without=() if lock else STOP_ONLY_KEYS
        )
        result.append({**member, "guard": guard or None})
    return result
