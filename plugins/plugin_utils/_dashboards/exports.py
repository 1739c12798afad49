# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare dashboards that Grafana exported for provisioning from files."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.names import target
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, Problem


def files(documents: Iterable[Mapping[str, Any]], directory: str, datasource: str) -> dict[str, str]:
    """Return the dashboards' JSON by path on the host. documents: {file, content} each; datasource: Prometheus's uid.

    :raises InvalidError: a file is no dashboard, needs an unknown input, or repeats a uid or title.
    """
    made: dict[str, str] = {}
    seen: dict[tuple[str, str], str] = {}
    for document in documents:
        file = document["file"]
        dashboard = _dashboard(document["content"], file, datasource)
        for key in (key for key in ("uid", "title") if dashboard.get(key)):
            if other := seen.get((key, str(dashboard[key]))):
                raise InvalidError([Problem(file, key, dashboard[key], f"also used in {other}", "make it unique")])
            seen[key, str(dashboard[key])] = file
        made[target(file, directory, ".json", made)] = f"{json.dumps(dashboard, indent=1)}\n"
    return made


def _dashboard(content: Any, file: str, datasource: str) -> dict[str, Any]:
    if isinstance(content, Mapping):
        content = content.get("dashboard", content)  # the HTTP API wraps it
    if not isinstance(content, Mapping) or not content.get("title") or not {"panels", "rows"} & content.keys():
        fix = "export it from Grafana as JSON in the classic model, which has title and panels"
        raise InvalidError([Problem(file, "", None, "not a dashboard", fix)])
    # `id` is a row of the database that it came from.
    text = json.dumps({key: value for key, value in content.items() if key not in ("id", "__inputs")})
    # Grafana asks for these when a person imports the file, but does not resolve them when it provisions one.
    for number, wanted in enumerate(content.get("__inputs") or ()):
        given = wanted if isinstance(wanted, Mapping) else {}
        value = datasource if given.get("pluginId") == "prometheus" else given.get("value")
        placeholder = f"${{{given.get('name')}}}"
        if value is None and placeholder in text:
            fix = f"replace {placeholder} in the file with the uid of your data source"
            raise InvalidError([Problem(file, f"__inputs[{number}]", given.get("name"), "has no value here", fix)])
        text = text.replace(placeholder, json.dumps(str(value))[1:-1])
    dashboard: dict[str, Any] = json.loads(text)
    return dashboard
