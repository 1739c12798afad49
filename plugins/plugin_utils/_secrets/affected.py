# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Determine which services a rotation affects. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from .._pki import site_ca
from .._services import backup
from .._services.catalogue import Service
from .model import split_path


def affected_services(
    secrets: Iterable[str], services: Mapping[str, Service], *, certificates: bool = False
) -> list[str]:
    """Return the services affected by rotating these secrets (`owner/name`), in alphabetical order.

    certificates: certificates that are due are renewed too. A part of the site CA affects all services, and a backup
    store key affects both ends of the connection. Any other secret affects its owner, the service that accepts it as a
    user's password, and the services that read it or deliver secrets to applications.
    """
    affected: set[str] = set()
    for path in secrets:
        owner, name = split_path(path)
        affected.add(owner)
        affected |= {service.name for service in services.values() if path in service.reads or service.delivers}
        affected |= {
            use.of
            for service in services.values()
            for use in service.uses
            if use.secret == name and service.name == owner
        }
        if owner == site_ca.OWNER:
            affected |= services.keys()
        if owner == backup.STORE:
            affected |= {service.name for service in services.values() if service.backup}
        if name == backup.KEY:
            affected.add(backup.STORE)
    if certificates:
        affected |= {service.name for service in services.values() if service.certificates}
    return sorted(name for name in affected & services.keys() if services[name].rotates)


def excluded_clusters(
    secrets: Iterable[str], services: Mapping[str, Service], groups: Mapping[str, list[str]], hosts: Collection[str]
) -> list[str]:
    """Return the clusters that must apply this rotation but have no member among `hosts`.

    A cluster keeps its credentials in its data, so a later deployment could neither log in nor update them.
    """
    return [
        name
        for name in affected_services(secrets, services)
        if services[name].kind != "stateless"
        and "rotate" in services[name].operations
        and groups.get(name)
        and set(groups[name]).isdisjoint(hosts)
    ]
