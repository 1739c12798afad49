# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The members' health, and the guard: a member may stop only if the others are ready and form one cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from .._cluster import replicas, rest


@dataclass(frozen=True)
class Member:
    """problem: why the member is not ready, or an empty string. size: how many members it is connected to."""

    problem: str
    size: int = 0

    @property
    def serving(self) -> bool:
        """Whether it serves logins. It does while it finds no coordinator, as all members can after a zone's loss."""
        return self.problem in {"", "Keycloak cluster health check failed"}


def query(url: str, ca: str) -> Member:
    """Ask a member on its management port."""
    transport = rest.Transport(lambda: rest.tls_context(ca))
    try:
        health = transport.send(url, "/health/ready", timeout=10)
        if health.status != HTTPStatus.OK:
            return Member(_failed_checks(health.body) or f"{url}: status {health.status}")
        size = re.search(
            rb"^vendor_cluster_size\S* (\d+)", transport.send(url, "/metrics", timeout=10).body, re.MULTILINE
        )
    except (rest.UnreachableError, rest.TlsError) as error:
        return Member(str(error))
    return Member("", int(size[1])) if size else Member(f"{url}/metrics does not report the cluster's size")


def _failed_checks(body: bytes) -> str:
    try:
        return ", ".join(f"{one['name']} failed" for one in json.loads(body)["checks"] if one["status"] != "UP")
    except (ValueError, KeyError, TypeError):
        return ""


def split(members: Mapping[str, Member]) -> list[str]:
    """Return a problem for each ready member that is not connected to all ready members."""
    ready = {name: member.size for name, member in members.items() if not member.problem}
    return [
        f"{name} is in a cluster of {size}, but {len(ready)} members are ready"
        for name, size in ready.items()
        if size < len(ready)
    ]


class Adapter:
    """The guard's connection to the members."""

    units = frozenset(("keycloak.service",))
    leaders = False

    def __init__(self, options: Mapping[str, Any]) -> None:
        """Store the management URLs of the `guard` option."""
        self.urls, self.ca = options["members"], options["access"]["ca"]

    def load(self) -> replicas.State:
        """Query all members."""
        members = {name: query(url, self.ca) for name, url in self.urls.items()}
        serving = {name for name, member in members.items() if member.serving}
        return replicas.State({name: member.problem for name, member in members.items()}, split(members), serving)

    def switch_over(self, name: str, successor: str) -> None:
        """Do nothing: there is no leader."""
