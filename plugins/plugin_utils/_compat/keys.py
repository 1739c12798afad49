# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Translate deprecated keys in mappings, and deprecated options and values in module arguments."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .alerts import successors
from .deprecated_names import DRAIN_MODULES, DRAIN_UNUSED, OPTIONS, VALUES


def rename_keys(data: Any, renames: Mapping[str, str]) -> Any:
    """Return `data` with the current keys. `a.*.old` is a path, in which `*` is any key and lists are transparent.

    Data of another shape is returned unchanged, and so is a deprecated key that stands beside its successor:
    validation reports both.
    """
    if isinstance(data, list):
        return [rename_keys(item, renames) for item in data]
    if not isinstance(data, Mapping):
        return data
    renamed = {}
    for key, value in data.items():
        nested = {old.partition(".")[2]: new for old, new in renames.items() if old.startswith((f"{key}.", "*."))}
        successor = renames.get(key, key)
        renamed[key if successor in data else successor] = rename_keys(value, nested) if nested else value
    return renamed


def module_arguments(module: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return a module's arguments with the current option names and values."""
    current: dict[str, Any] = rename_keys(arguments, OPTIONS.get(module, {}))
    for option, values in VALUES.get(module, {}).items():
        if isinstance(current.get(option), str):
            current[option] = values.get(current[option], current[option])
    if module in DRAIN_MODULES:
        current = {option: value for option, value in current.items() if option not in DRAIN_UNUSED}
        current["service"] = DRAIN_MODULES[module]
    labels = current.get("labels")
    if module == "silence" and isinstance(labels, Mapping) and "alertname" in labels:
        names = labels["alertname"] if isinstance(labels["alertname"], list) else [labels["alertname"]]
        if added := [new for name in names for new in successors(str(name))]:
            current["labels"] = {**labels, "alertname": [*names, *added]}
    return current


def current_guard(guard: Any) -> Any:
    """Return `guard` with its current kind: `etcd` with `servers` is the guard of Kubernetes control planes."""
    if isinstance(guard, Mapping) and guard.get("kind") == "etcd" and guard.get("servers"):
        return {**guard, "kind": "kubernetes"}
    return guard
