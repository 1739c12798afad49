# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scrape targets and alerting rules of a site's services."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

from .._site import documents
from .._site.problems import InvalidError, Problem
from .catalogue import Catalogue, Service

Group = Mapping[str, Any]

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
    """Return the rule groups that the services define, from all documents of their rule files.

    :raises InvalidError: a file contains neither rule groups nor PrometheusRule objects.
    """
    files = dict.fromkeys(service.directory / name for service in services for name in RULES)
    groups: list[Group] = []
    for file in filter(Path.is_file, files):
        for document in documents.parse(file):
            groups += chain.from_iterable(group_lists(document, str(file)))
    return groups


def group_lists(document: Any, file: str) -> Iterator[list[Group]]:
    """Yield the groups of a rule file, of a PrometheusRule, or of each item of a Kubernetes list."""
    kind = document.get("kind") if isinstance(document, dict) else None
    if kind in ("List", "PrometheusRuleList"):
        for item in document.get("items") or ():
            yield from group_lists(item, file)
        return
    holder = document.get("spec") if kind == "PrometheusRule" else document
    if not isinstance(holder, dict) or "groups" not in holder:
        fix = "provide a Prometheus rule file or a PrometheusRule object"
        raise InvalidError([Problem(file, "groups", None, "missing", fix)])
    group_list = holder["groups"] or []
    if not isinstance(group_list, list) or not all(isinstance(group, dict) and "name" in group for group in group_list):
        raise InvalidError([Problem(file, "groups", None, "not a list of groups", "give each group a name and rules")])
    yield group_list
