# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Elasticsearch brings to the shared operations: its guard, node status, and password and API key login checks."""

from __future__ import annotations

import time
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from .._cluster.hooks import Hooks
from .._host.login import Login, Refused
from .._status.report import Report
from . import client as elasticsearch
from . import keys, versions
from .guard import Adapter

if TYPE_CHECKING:
    from .._backup.repository import Repository


def report(guard: Mapping[str, Any], _service: str) -> Report:
    """Query the node for its master and, on the master, the cluster health. Raises Failed."""
    client, name = Adapter(guard).client, guard["name"]
    master = elasticsearch.get_view(client, name).master
    if master != name:
        return Report(bool(master), [] if master else ["no master"], role="node", leader=False)
    health = client.request_member(name, "/_cluster/health?local=true")
    missing = health["unassigned_shards"] + health["initializing_shards"]
    problems = (
        [] if health["status"] == "green" else [f"the cluster is {health['status']}: {missing} shards not active"]
    )
    return Report(problems=problems, role="master", leader=True)


def log_in(login: Login, host: str, user: str, password: str) -> None:
    """Authenticate to one member with a password."""
    if not elasticsearch.accepts_login(login.url(host), login.ca, user, password):
        raise Refused(f"{host}: wrong user name or password")


def log_in_with_key(login: Login, host: str, identity: str, encoded: str) -> None:
    """Authenticate to one member with an API key, and fail if the key is due for renewal."""
    info = keys.get_key_info({host: login.url(host)}, login.ca, {"id": identity, "encoded": encoded})
    if info is None:
        raise Refused(f"{host}: the API key was rejected")
    if keys.needs_renewal(info, now := time.time()):
        raise Refused(
            f"the API key {info['name']} expires in {(info['expiration'] / 1000 - now) / 86400:.0f} days: "
            "run `holdfast deploy`"
        )


def api_keys(login: Login, user: str, password: str, file: Path, given: Mapping[str, Any], *, check: bool) -> keys.Keys:
    """Return the API keys of a credential file, which its user manages."""
    client = elasticsearch.Client({host: login.url(host) for host in login.hosts}, login.ca, user, password)
    return keys.Keys(client, file, given, check=check)


def _repositories(service: str) -> list[Repository]:
    from . import listing

    return listing.repositories(service)


HOOKS = Hooks(
    guards={"elasticsearch": Adapter},
    statuses={"elasticsearch": report},
    logins={"elasticsearch": log_in, "elasticsearch_key": log_in_with_key},
    api_keys={"elasticsearch": api_keys},
    refusals={"elasticsearch": versions.upgrade_error},
    listings={"elasticsearch": _repositories},
)
