# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard of Prometheus and Alertmanager: replicas whose readiness endpoint requires a login."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.member import Ready
from ansible_collections.holdfast.platform.plugins.module_utils._cluster.replicas import Adapter


def made(given: Mapping[str, Any]) -> Adapter:
    """Create the adapter from the option `guard`."""
    return Adapter({name: Ready(url, **given["access"]) for name, url in given["members"].items()})


GUARDS = {"prometheus": made}
