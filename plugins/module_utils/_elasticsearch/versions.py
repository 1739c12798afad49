# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Elasticsearch upgrade paths and index compatibility, as pure functions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._host.version import parse

#: The last minor version of each major one: the only one that can be upgraded to the next major version.
LAST_MINOR: Mapping[int, int] = {6: 8, 7: 17, 8: 19}
#: Releases that are older than that last minor version, each with the series to upgrade from instead.
EARLY_RELEASES: Mapping[tuple[int, int], tuple[int, int]] = {(9, 0): (8, 18)}
#: The multiplier of the major version in `index.version.created`.
_MAJOR = 1_000_000


def upgrade_error(before: str, after: str) -> str:
    """Return why a member cannot be upgraded from one version to another; empty if it can."""
    old, new = parse(before), parse(after)
    if new < old:
        return f"Elasticsearch {before} cannot be downgraded to {after}"
    if new[0] == old[0]:
        return ""
    if old[0] not in LAST_MINOR:
        return f"a newer Holdfast is needed to determine the upgrade path from Elasticsearch {old[0]} to {after}"
    if EARLY_RELEASES.get(new[:2]) == old[:2]:
        return ""
    # The last minor version of this major one, or else of the next.
    major = old[0] if old[1] < LAST_MINOR[old[0]] else old[0] + 1
    if major < new[0]:
        early = EARLY_RELEASES.get(new[:2], (0, 0))
        minor = early[1] if early[0] == major else LAST_MINOR.get(major)
        step = str(major) if minor is None else f"{major}.{minor}"
        return (
            f"Elasticsearch {before} cannot be upgraded directly to {after}: "
            f'upgrade to {step} first, with elasticsearch_version: "{step}"'
        )
    if new[:2] in EARLY_RELEASES:
        return (
            f"Elasticsearch {before} cannot be upgraded to {after}, which was released before it: "
            f"upgrade to {new[0]}.{new[1] + 1} or later"
        )
    return ""


def unreadable(indices: Mapping[str, Any], target: str) -> list[str]:
    """Return the indices that a version cannot read: those created before the previous major version.

    Version 9 also reads version 7 indices that are marked read-only. indices: `/_all/_settings?flat_settings=true`.
    """
    major = parse(target)[0]
    names = []
    for name, index in indices.items():
        settings = index["settings"]
        created = int(settings["index.version.created"]) // _MAJOR
        read_only = major >= 9 and created == major - 2 and settings.get("index.verified_read_only") == "true"  # noqa: PLR2004
        if created < major - 1 and not read_only:
            names.append(name)
    return sorted(names)
