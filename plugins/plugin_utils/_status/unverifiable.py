# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The services that `verify` skips because their checks would only wait for hosts that are down. Pure functions."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Service


def services(placed: Iterable[Service], carriers: Mapping[str, Collection[str]], down: Collection[str]) -> list[str]:
    """Return the services that have a member on a host that is down, or whose checks contact such a member."""
    placed = list(placed)
    affected = {
        candidate.name
        for candidate in placed
        if not candidate.everywhere and not set(down).isdisjoint(carriers[candidate.name])
    }

    def would_wait(service: Service) -> bool:
        contacts = {*service.connects, *(use.of for use in service.uses), *(["backup_store"] if service.backup else [])}
        return service.name in affected or not affected.isdisjoint(contacts) or (service.scrapes and bool(down))

    return [service.name for service in placed if would_wait(service)]
