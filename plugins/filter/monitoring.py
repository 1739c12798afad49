# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that check and prepare the files of Prometheus, Alertmanager and Grafana, and render the dashboard page."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError

from ..plugin_utils._compat import alerts
from ..plugin_utils._dashboards import exports
from ..plugin_utils._dashboards.grafana import dashboard
from ..plugin_utils._dashboards.page import page
from ..plugin_utils._monitoring import alertmanager, rules
from ..plugin_utils._monitoring.grafana_ini import render
from ..plugin_utils._monitoring.names import target
from ..plugin_utils._site.filter_errors import filter_errors
from ..plugin_utils._site.problems import InvalidError, abridged


def alertmanager_problems(
    receivers: list[Mapping[str, Any]],
    routes: list[Mapping[str, Any]],
    time_intervals: Sequence[Mapping[str, Any]],
    heartbeat: str,
    templates: Sequence[str] | None = None,
) -> list[str]:
    """Return a message for each undefined name."""
    names = ["nobody", *(str(item.get("name")) for item in receivers)]
    problems = [
        *alertmanager.undefined(heartbeat, "alertmanager_heartbeat", names, "alertmanager_receivers"),
        *alertmanager.routes(routes, "alertmanager_routes", names, [str(item.get("name")) for item in time_intervals]),
        *(alertmanager.templates(receivers, templates) if templates is not None else ()),
    ]
    return abridged([str(problem) for problem in problems])


def alertmanager_template_files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, dict[str, str]]:
    """Return the files by path, in input order."""
    files: dict[str, dict[str, str]] = {}
    for text in texts:
        files[target(text["file"], directory, ".tmpl", files)] = {"content": text["content"]}
    return files


def dashboard_page(
    responses: Iterable[Mapping[str, Any]],
    dashboards: Iterable[Mapping[str, Any]],
    hosts: Iterable[Mapping[str, str]],
    site: str,
) -> str:
    """Render the page from the most complete result. Raises AnsibleFilterError if no query succeeded."""
    results = list(responses)
    successful = [result for result in results if "answers" in result]
    if not successful:
        reasons = "; ".join(str(result.get("msg", "no reason given")) for result in results)
        raise AnsibleFilterError(f"dashboard_page: no Prometheus server returned metrics: {reasons}")
    return page(site, dashboards, max(successful, key=_coverage), {host["name"]: host["zone"] for host in hosts})


def _coverage(answered: Mapping[str, Any]) -> int:
    """Return the total seconds that all series cover. The step is shorter for a server with less history."""
    lines = [series["values"] for answer in answered["answers"].values() for series in answer["series"]]
    return int(answered["step"]) * sum(value is not None for values in lines for value in values)


def grafana_dashboard_files(
    documents: Iterable[Mapping[str, Any]], directory: str, datasource: str
) -> dict[str, dict[str, str]]:
    """Return the files, which Grafana reloads automatically. Raises AnsibleFilterError if one cannot be provisioned."""
    with filter_errors(InvalidError):
        files = exports.files(documents, directory, datasource)
    return {path: {"effect": "none", "content": content} for path, content in files.items()}


def grafana_dashboards(dashboards: Sequence[Mapping[str, Any]], directory: str) -> dict[str, dict[str, str]]:
    """Return the dashboard files. Raises AnsibleFilterError for a dashboard in another format."""
    for number, item in enumerate(dashboards):
        if not {"name", "title", "panels"} <= item.keys():
            raise AnsibleFilterError(
                f"grafana_dashboards[{number}]: needs name, title and panels; for a dashboard exported from Grafana, "
                "save the JSON and list the file in grafana_dashboard_files"
            )
    return {
        f"{directory}/{item['name']}.json": {"effect": "none", "content": f"{json.dumps(dashboard(item), indent=1)}\n"}
        for item in dashboards
    }


def grafana_ini(defaults: Mapping[str, Mapping[str, Any]], settings: Mapping[str, Any]) -> str:
    """Return the file content. Raises AnsibleFilterError if a setting cannot be written."""
    with filter_errors(InvalidError):
        return render(defaults, settings)


def prometheus_rule_files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, dict[str, str]]:
    """Return the files by path. Raises AnsibleFilterError if one is not a rule file."""
    with filter_errors(InvalidError):
        return {path: {"content": content} for path, content in rules.files(texts, directory).items()}


class FilterModule:
    """Ansible filter plugin."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters by name."""
        return {
            "alertmanager_problems": alertmanager_problems,
            "alertmanager_template_files": alertmanager_template_files,
            "dashboard_page": dashboard_page,
            "deprecated_alerts": alerts.extend,
            "grafana_dashboard_files": grafana_dashboard_files,
            "grafana_dashboards": grafana_dashboards,
            "grafana_ini": grafana_ini,
            "prometheus_rule_files": prometheus_rule_files,
            "runbook_links": rules.relink_runbooks,
        }
