# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare dashboards exported from Grafana for file provisioning."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any

from .._monitoring.names import target
from .._site.problems import InvalidError, Problem


def files(documents: Iterable[Mapping[str, Any]], directory: str, datasource: str) -> dict[str, str]:
    """Return dashboard JSON by path on the host. documents: {file, content} each; datasource: the Prometheus UID.

    :raises InvalidError: a file is not a dashboard, needs an unknown input, or has a duplicate UID or title.
    """
    result: dict[str, str] = {}
    seen: dict[tuple[str, str], str] = {}
    for document in documents:
        file = document["file"]
        dashboard = _dashboard(document["content"], file, datasource)
        for key in (key for key in ("uid", "title") if dashboard.get(key)):
            if other := seen.get((key, str(dashboard[key]))):
                raise InvalidError([Problem(file, key, dashboard[key], f"also used in {other}", "make it unique")])
            seen[key, str(dashboard[key])] = file
        result[target(file, directory, ".json", result)] = f"{json.dumps(dashboard, indent=1)}\n"
    return result


def _dashboard(content: Any, file: str, datasource: str) -> dict[str, Any]:
    if isinstance(content, Mapping):
        content = content.get("dashboard", content)  # the HTTP API wraps it
    if not isinstance(content, Mapping) or not content.get("title") or not {"panels", "rows"} & content.keys():
        fix = "export it from Grafana as JSON in the classic model, which has title and panels"
        raise InvalidError([Problem(file, "", None, "not a dashboard", fix)])
    # `id` is a row ID in the database of the exporting instance.
    text = json.dumps({key: value for key, value in content.items() if key not in ("id", "__inputs")})
    # Grafana prompts for these inputs on a manual import, but does not resolve them during provisioning.
    for number, entry in enumerate(content.get("__inputs") or ()):
        spec = entry if isinstance(entry, Mapping) else {}
        value = datasource if spec.get("pluginId") == "prometheus" else spec.get("value")
        placeholder = f"${{{spec.get('name')}}}"
        if value is None and placeholder in text:
            fix = f"replace {placeholder} in the file with the uid of your data source"
            raise InvalidError([Problem(file, f"__inputs[{number}]", spec.get("name"), "has no value here", fix)])
        text = text.replace(placeholder, json.dumps(str(value))[1:-1])
    dashboard: dict[str, Any] = json.loads(text)
    return dashboard
