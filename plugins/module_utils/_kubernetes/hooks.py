# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Kubernetes brings to the shared operations: its guard, and the status of this host's control plane."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from .._cluster.hooks import Hooks
from .._etcd import hooks as etcd
from .._status.report import Report
from . import guard


def report(options: Mapping[str, Any], service: str) -> Report:
    """Report the node's status. Leadership comes from etcd, which keeps serving even if the API server is down."""
    status = etcd.report(options, service)
    unready = guard.api_unready_reason(options["servers"][options["name"]])
    return replace(status, serving=False, problems=[*status.problems, f"API server: {unready}"]) if unready else status


HOOKS = Hooks(guards={"kubernetes": guard.Adapter}, statuses={"kubernetes": report})
