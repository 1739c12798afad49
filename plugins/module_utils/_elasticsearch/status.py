# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of this host's Elasticsearch node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import client as elasticsearch
from ansible_collections.holdfast.platform.plugins.module_utils._status.report import Report


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the node for its master and, on the master, the cluster health. Raises Failed."""
    access, name = guard["access"], guard["name"]
    client = elasticsearch.Client(guard["members"], access["ca"], access["user"], access["password"])
    master = elasticsearch.get_view(client, name).master
    if master != name:
        return Report(bool(master), [] if master else ["no master"], role="node", leader=False)
    health = client.request_member(name, "/_cluster/health?local=true")
    missing = health["unassigned_shards"] + health["initializing_shards"]
    problems = (
        [] if health["status"] == "green" else [f"the cluster is {health['status']}: {missing} shards not active"]
    )
    return Report(problems=problems, role="master", leader=True)
