# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's control plane: its API server and etcd member."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._cluster import member
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import status as etcd
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes.guard import CA
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report


def report(guard: Mapping[str, Any], service: str) -> Report:
    """Report the node's status. Leadership comes from etcd, which keeps serving even if the API server is down."""
    status = etcd.report(guard, service)
    unready = member.probe(member.Ready(f"{guard['servers'][guard['name']]}/readyz", ca=CA))
    return replace(status, serving=False, problems=[*status.problems, f"API server: {unready}"]) if unready else status
