# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes that applications declare, as paths of nginx's sites."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .._services.catalogue import Service
from .._site.problems import InvalidError, Problem


def with_routes(declared: Mapping[str, Any], services: Iterable[Service]) -> dict[str, Any]:
    """Return `nginx_sites` with a path for each application's route. Raises InvalidError if that path is taken."""
    sites = dict(declared)
    for service in services:
        if not service.application or not (route := service.application.get("route")):
            continue
        site, path = sites.get(route["site"]) or {}, route.get("path", "/")
        if not isinstance(site, Mapping) or not isinstance(paths := site.get("paths") or {}, Mapping):
            continue  # the schema reports it
        if path in paths:
            reason = f"nginx_sites or another application also has this path of the site {route['site']}"
            raise InvalidError([Problem(service.application["file"], "route.path", path, reason, "keep only one")])
        backend = {"service": service.name, **({"strip": True} if route.get("strip") else {})}
        sites[route["site"]] = {**site, "paths": {**paths, path: backend}}
    return sites
