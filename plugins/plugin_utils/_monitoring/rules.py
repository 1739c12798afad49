# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus rules: plain rule files, PrometheusRule objects and runbook links."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import yaml

from .._services.metrics import Group, group_lists
from .._site import documents
from .names import target

#: The page that the `runbook_url` of the collection's rules points to.
RUNBOOK = "https://example.org/holdfast/platform/docs/operations/alerts.md"


def files(texts: Iterable[Mapping[str, str]], directory: str) -> dict[str, str]:
    """Return the content of rule files by their path on the host. texts: {file, content} each.

    Each source gets separate files, because group names only have to be unique within a file.

    :raises InvalidError: a source is not a rule file.
    """
    result: dict[str, str] = {}
    for text in texts:
        parsed = documents.parse(Path(text["file"]))
        lists = [group_list for document in parsed for group_list in group_lists(document, text["file"]) if group_list]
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
