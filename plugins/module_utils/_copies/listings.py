# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup listings of services that do not use restic. Made by `make specs`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

KINDS = (
    "elasticsearch",
    "postgresql",
)


def get(kind: str) -> Callable[..., Any]:
    """Import the file that has it, and no other. Raises KeyError."""
    if kind in ["elasticsearch"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import listing as elasticsearch

        return elasticsearch.LISTINGS[kind]
    if kind in ["postgresql"]:
        from ansible_collections.holdfast.platform.plugins.module_utils._postgresql import listing as postgresql

        return postgresql.LISTINGS[kind]
    raise KeyError(kind)
