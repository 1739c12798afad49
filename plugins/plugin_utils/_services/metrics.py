# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scrape targets and alerting rules of a site's services."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any
from urllib.parse import parse_qs

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.rules import Group, groups
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service

#: Rule files, next to the descriptor.
RULES = ("meta/alerts.yml", "meta/alerts.yaml")


def jobs(
    catalogue: Catalogue,
    services: Iterable[Service],
    hosts: Callable[[str], Sequence[Mapping[str, str]]],
    overrides: Mapping[str, Mapping[str, int]],
) -> list[dict[str, Any]]:
    """Return the scrape jobs: one for each endpoint of each service, with the service's hosts.

    hosts: returns a service's hosts. Jobs without hosts are omitted. `secret` is the credential's path, `owner/name`.
    """
    result = []
    for service in services:
        members = list(hosts(service.name)) if service.metrics else []
        for endpoint in service.metrics if members else ():
            path, _, query = endpoint.path.partition("?")
            result.append(
                {
                    "job": f"{service.name}/{endpoint.name}" if endpoint.name else service.name,
                    "service": service.name,
                    "port": catalogue.port(service.name, endpoint.port, overrides),
                    "path": path,
                    "params": parse_qs(query),
                    "scheme": endpoint.scheme,
                    "server_name": endpoint.server_name,
                    "user": endpoint.user,
                    "secret": service.path(endpoint.secret) if endpoint.secret else "",
                    "ca": service.path(endpoint.ca) if endpoint.ca else "",
                    "hosts": members,
                }
            )
    return result


def rules(services: Iterable[Service]) -> list[Group]:
    """Return the rule groups that the services define.

    :raises InvalidError: a file is not a rule file.
    """
    files = [service.directory / name for service in services for name in RULES]
    return [group for file in files if file.is_file() for group in groups(file)]
