# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a person looks at to see how a site does: the panels that its services bring."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, read, structure

#: Beside the descriptor.
FILES = ("meta/dashboard.yml", "meta/dashboard.yaml")
#: Stands in queries for the zones that a reader has chosen, as Grafana has it.
ZONE = "$zone"


def dashboards(services: Iterable[Service]) -> list[dict[str, Any]]:
    """Return {name, title, panels} for the site, and for each service that brings panels.

    A panel is {title, shows, unit, query}. The site's are those that services mark with `site`; who watches the others
    comes first, then hosts. Without any panel there is no dashboard.

    :raises InvalidError: a file is wrong.
    """
    found, site = [], []
    for service in sorted(services, key=lambda service: (not service.scrapes, not service.everywhere)):
        file = next((path for name in FILES if (path := service.directory / name).is_file()), None)
        if file is None:
            continue
        document = read(file)
        if problems := structure(document, "dashboard", str(file)):
            raise InvalidError(problems)
        of = "" if service.scrapes else f"{document['title']}: "
        panels = [{key: value for key, value in panel.items() if key != "site"} for panel in document["panels"]]
        marked = [panel for panel, given in zip(panels, document["panels"], strict=True) if given.get("site")]
        site += [{**panel, "title": f"{of}{panel['title']}"} for panel in marked]
        found.append({"name": service.name, "title": document["title"], "panels": panels})
    found.sort(key=lambda one: str(one["title"]).lower())
    return [{"name": "site", "title": "Site", "panels": site}, *found] if site else found
