# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus rules: plain rule files, PrometheusRule objects and runbook links."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._monitoring.names import target
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import documents
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError, Problem

Group = Mapping[str, Any]

#: The page that the `runbook_url` of the collection's rules points to.
RUNBOOK = "https://example.org/holdfast/platform/docs/operations/alerts.md"


def groups(file: Path) -> list[Group]:
    """Return the rule groups of all documents in a file.

    :raises InvalidError: the file contains neither rule groups nor PrometheusRule objects.
    """
    return [
        group
        for document in documents.parse(file)
        for group_list in _lists(document, str(file))
        for group in group_list
    ]


def _lists(document: Any, file: str) -> Iterator[list[Group]]:
    """Yield the groups of a rule file, of a PrometheusRule, or of each item of a Kubernetes list."""
    kind = document.get("kind") if isinstance(document, dict) else None
    if kind in ("List", "PrometheusRuleList"):
        for item in document.get("items") or ():
            yield from _lists(item, file)
        return
    holder = document.get("spec") if kind == "PrometheusRule" else document
    if not isinstance(holder, dict) or "groups" not in holder:
        fix = "provide a Prometheus rule file or a PrometheusRule object"
        raise InvalidError([Problem(file, "groups", None, "missing", fix)])
    group_list = holder["groups"] or []
    if not isinstance(group_list, list) or not all(isinstance(group, dict) and "name" in group for group in group_list):
        raise InvalidError([Problem(file, "groups", None, "not a list of groups", "give each group a name and rules")])
    yield group_list


def files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, str]:
    """Return the content of rule files by their path on the host. texts: {file, content} each.

    Each source gets separate files, because group names only have to be unique within a file.

    :raises InvalidError: a source is not a rule file.
    """
    result: dict[str, str] = {}
    for text in texts:
        parsed = documents.parse(Path(text["file"]))
        lists = [group_list for document in parsed for group_list in _lists(document, text["file"]) if group_list]
        # A plain file is copied: parsing and dumping it would turn a label `page: yes` into `true`.
        plain = len(parsed) == 1 and "kind" not in parsed[0]
        for group_list in lists:
            content = text["content"] if plain else yaml.safe_dump({"groups": group_list}, sort_keys=False)
            result[target(text["file"], directory, ".yml", result)] = content
    return result


def relink_runbooks(rule_groups: Iterable[Group], url: str) -> list[Group]:
    """Point the collection's runbook links to `url`, or remove them if `url` is empty."""

    def relink(original: Mapping[str, Any]) -> Mapping[str, Any]:
        annotations = dict(original.get("annotations") or {})
        page, _, section = str(annotations.pop("runbook_url", "")).partition("#")
        if page != RUNBOOK:
            return original
        return {**original, "annotations": annotations | ({"runbook_url": f"{url}#{section}"} if url else {})}

    return [{**group, "rules": [relink(original) for original in group.get("rules") or ()]} for group in rule_groups]
