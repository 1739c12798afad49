# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the dashboard panels that a site's services define."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from .._compat.deprecated_names import DASHBOARD_KEYS
from .._compat.keys import rename_keys
from .._services.catalogue import Service
from .._site.problems import InvalidError, read, schema_problems

#: Dashboard files, next to the descriptor.
FILES = ("meta/dashboard.yml", "meta/dashboard.yaml")


def dashboards(services: Iterable[Service]) -> list[dict[str, Any]]:
    """Return {name, title, panels} for the site overview and for each service that defines panels.

    A panel is {title, description, unit, query}. The overview has the panels that services mark with `site`: first
    those of the scraping service, then those of the hosts. A dashboard without panels is omitted.

    :raises InvalidError: a file is invalid.
    """
    result, site = [], []
    for service in sorted(services, key=lambda service: (not service.scrapes, not service.everywhere)):
        file = next((path for name in FILES if (path := service.directory / name).is_file()), None)
        if file is None:
            continue
        document = rename_keys(read(file), DASHBOARD_KEYS)
        if problems := schema_problems(document, "dashboard", str(file)):
            raise InvalidError(problems)
        prefix = "" if service.scrapes else f"{document['title']}: "
        panels = [{key: value for key, value in panel.items() if key != "site"} for panel in document["panels"]]
        marked = [panel for panel, original in zip(panels, document["panels"], strict=True) if original.get("site")]
        site += [{**panel, "title": f"{prefix}{panel['title']}"} for panel in marked]
        result.append({"name": service.name, "title": document["title"], "panels": panels})
    result.sort(key=lambda dashboard: str(dashboard["title"]).lower())
    return [{"name": "site", "title": "Site", "panels": site}, *result] if site else result
