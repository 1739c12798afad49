# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limits on user-supplied files, checked before a file is loaded. They are documented in docs/site.md."""

from __future__ import annotations

from typing import Any

import yaml

FILE_BYTES = 8 * 1024**2
SECRETS_FILE_BYTES = 1024**2
DEPTH = 100
#: Scalars, lists and mappings of one file, with every alias expanded.
VALUES = 500_000
#: The number of problems that one message lists, and the length of each in characters.
PROBLEMS = 50
PROBLEM_LENGTH = 2000


class LimitError(yaml.MarkedYAMLError):
    """A YAML document exceeds a limit."""

    def __init__(self, problem: str, mark: Any) -> None:
        super().__init__(problem=problem, problem_mark=mark)


def check_yaml(text: str) -> None:
    """Check YAML against the limits from parser events, which takes linear time however far its aliases expand.

    :raises yaml.YAMLError: the text is not valid YAML, or exceeds a limit (LimitError).
    """
    total = 0
    anchors: dict[str, int] = {}
    opened: list[tuple[str | None, int]] = []
    for event in yaml.parse(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
        if isinstance(event, yaml.ScalarEvent):
            total += 1
        elif isinstance(event, yaml.AliasEvent):
            if any(anchor == event.anchor for anchor, _ in opened):
                raise LimitError("an alias refers to the value that contains it", event.start_mark)
            total += anchors.get(str(event.anchor), 1)
        elif isinstance(event, yaml.CollectionStartEvent):
            opened.append((event.anchor, total))
            total += 1
        elif isinstance(event, yaml.CollectionEndEvent):
            anchor, before = opened.pop()
            if anchor:
                anchors[anchor] = total - before
        if len(opened) > DEPTH:
            raise LimitError(f"nested deeper than {DEPTH} levels", event.start_mark)
        if total > VALUES:
            raise LimitError(f"more than {VALUES} values, with aliases expanded", event.start_mark)
