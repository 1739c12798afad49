# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add pins to a site's lock file. Lines are only inserted, so the user's comments and layout stay as they are."""

from __future__ import annotations

import stat
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from ...module_utils._host import directories, durable
from .._site.problems import InvalidError, Loader, Problem, bytes_of, decoded

Pins = Mapping[str, Mapping[str, str]]
NEW_FILE = """\
---
# Checksums and image digests that this site accepts, recorded by `holdfast pin`. Commit this file.
# While it has no other key, versions and URLs come from the collection's lock file.
pins:
"""


def read_text(path: Path) -> str:
    """Return a lock file's text with its own line endings, or the text of a new file. Raises InvalidError."""
    return decoded(bytes_of(path, str(path)), str(path)) if path.exists() else NEW_FILE


def with_pins(text: str, pins: Pins, file: str) -> str:
    """Return the text with the pins added. `file` is its name in messages.

    :raises InvalidError: inserting lines would not add exactly these pins.
    """
    expected = yaml.safe_load(text)
    try:
        for name, values in pins.items():
            existing = expected.get("pins") or {}
            expected = {**expected, "pins": {**existing, name: {**values, **(existing.get(name) or {})}}}
            text = _insert(text, ("pins", name), [f"{origin}: {pin}" for origin, pin in values.items()])
        if yaml.load(text, Loader=Loader) == expected:  # noqa: S506 - a safe loader
            return text
    except yaml.YAMLError:
        pass
    fix = "write the file and this key in block style, with one key per line and no braces or aliases"
    raise InvalidError([Problem(file, "pins", None, "cannot be extended without rewriting other content", fix)])


def write(path: Path, before: str, after: str) -> None:
    """Replace the text `before` atomically. The file keeps its permissions, and a symlink keeps its target.

    :raises InvalidError: the file has changed in the meantime.
    :raises OSError: the file cannot be written, and is unchanged.
    """
    target = path.resolve()
    target.parent.mkdir(parents=True, exist_ok=True)
    with directories.locked(target.parent):
        if read_text(target) != before:
            raise InvalidError([Problem(str(path), "", None, "was changed during this run", "rerun the command")])
        durable.write(target, after, stat.S_IMODE(target.stat().st_mode) if target.exists() else None)


def _insert(text: str, keys: Sequence[str], lines: Sequence[str]) -> str:
    """Append lines to the mapping under these keys, and create the keys that are missing."""
    newline = "\r\n" if "\r\n" in text else "\n"
    text += "" if text.endswith("\n") else newline
    node: Any = yaml.compose(text, Loader=yaml.SafeLoader)
    column, missing = 0, list(keys)
    while isinstance(node, yaml.MappingNode) and node.value:
        column = node.value[0][0].start_mark.column
        child = next((value for key, value in node.value if missing and key.value == missing[0]), None)
        if child is None:
            break
        node, column, missing = child, column + 2, missing[1:]
    while isinstance(node, yaml.CollectionNode) and node.value and not node.flow_style:
        node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    position = text.index("\n", node.end_mark.index - 1) + 1  # a block scalar ends after its line break
    added = [f"{'  ' * depth}{key}:" for depth, key in enumerate(missing)]
    added += [f"{'  ' * len(missing)}{line}" for line in lines]
    return text[:position] + "".join(f"{' ' * column}{line}{newline}" for line in added) + text[position:]
