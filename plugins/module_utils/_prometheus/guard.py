# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Guard for Prometheus and Alertmanager: replicas whose readiness endpoint requires authentication."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.member import Ready
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.replicas import Adapter


def create_adapter(options: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the `guard` option."""
    return Adapter({name: Ready(url, **options["access"]) for name, url in options["members"].items()})
