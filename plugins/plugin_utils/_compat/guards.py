# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Translate the deprecated form of the `guard` option."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def current_guard(guard: Any) -> Any:
    """Return the option with its current kind: `etcd` with `servers` is the guard of Kubernetes control planes."""
    if isinstance(guard, Mapping) and guard.get("kind") == "etcd" and guard.get("servers"):
        return {**guard, "kind": "kubernetes"}
    return guard
