# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detach the built-in services from one that a site has replaced with its own."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any


def without(document: Mapping[str, Any], replaced: Collection[str]) -> dict[str, Any]:
    """Return a valid descriptor without its references to the replaced services, their ports and their secrets."""

    def kept(names: str | list[str]) -> list[str]:
        return [name for name in ([names] if isinstance(names, str) else names) if name.split("/")[0] not in replaced]

    result = dict(document)
    for key in document.keys() & {"after", "needs", "reads"}:
        result[key] = kept(document[key])
    for key in document.keys() & {"connects", "uses"}:
        result[key] = {name: document[key][name] for name in kept(list(document[key]))}
    if "flows" in document:
        result["flows"] = [flow | {"from": peers} for flow in document["flows"] if (peers := kept(flow["from"]))]
    return {key: value for key, value in result.items() if value or value == document[key]}
