# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Query the servers of all members. Each member runs a master, a volume server, and a filer with an S3 gateway."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from .._cluster import rest
from .._host.run import Failed
from .._host.wait import until

SERVERS = {"master": "master", "volume": "volume server", "filer": "filer", "s3": "S3 gateway"}
_STATUS_PATHS = {"master": "/cluster/status", "volume": "/status", "filer": "/healthz", "s3": "/healthz"}
#: Module options for connecting to the members. The doc fragment `object_store` documents them.
ACCESS: dict[str, dict[str, Any]] = {
    "members": {"type": "dict", "required": True},
    "ports": {"type": "dict", "required": True},
    "ca": {"type": "path", "required": True},
    "certificate": {"type": "path", "required": True},
    "key": {"type": "path", "required": True, "no_log": False},
}


class Access:
    """The addresses of the servers, and the client certificate for them."""

    def __init__(self, members: Mapping[str, str], ports: Mapping[str, Any], tls: Mapping[str, Any]) -> None:
        """Store the masters' URLs by member, the other servers' ports, and the files `ca`, `certificate` and `key`."""
        self.members, self.ports, self.ca, self._tls = members, ports, tls["ca"], tls
        self._transport = rest.Transport(lambda: rest.tls_context(tls["ca"], tls["certificate"], tls["key"]))

    def without(self, member: str) -> Access:
        """Return the access to the other members."""
        return Access({name: url for name, url in self.members.items() if name != member}, self.ports, self._tls)

    def url(self, member: str, server: str) -> str:
        """Return the base URL of one of a member's servers."""
        master = self.members[member]
        return master if server == "master" else f"{master.rpartition(':')[0]}:{self.ports[server]}"

    def address(self, member: str, server: str) -> str:
        """Return the `host:port` by which SeaweedFS identifies a server."""
        return urlsplit(self.url(member, server)).netloc

    def get(self, member: str, server: str, path: str, *, missing_ok: bool = False) -> Any:
        """Return a server's decoded response, or None if it is empty. Raises Failed."""
        url = self.url(member, server)
        try:
            response = self._transport.send(url, path, idempotent=True)
            if missing_ok and response.status == HTTPStatus.NOT_FOUND:
                return None
            if response.status != HTTPStatus.OK:
                raise Failed(f"{url}{path}: status {response.status}")
            return json.loads(response.body or b"null")
        except (rest.UnreachableError, rest.FailedError) as error:
            raise Failed(str(error)) from error
        except ValueError as error:
            raise Failed(f"{url}{path}: the response is not JSON") from error


@dataclass(frozen=True)
class Member:
    """What a member's servers report.

    errors: why a server is not working, by server. volumes: the IDs of the volumes on its disk.
    """

    errors: Mapping[str, str] = field(default_factory=dict)
    volumes: frozenset[int] = frozenset()
    version: str = ""


@dataclass(frozen=True)
class View:
    """The cluster at one moment.

    leader: a member's name; empty if there is none. strangers: the addresses of masters and volume servers that are
    part of the cluster, but belong to no declared member.
    """

    members: Mapping[str, Member]
    leader: str = ""
    strangers: tuple[str, ...] = ()

    def problems(self, name: str, servers: Iterable[str] = tuple(SERVERS)) -> list[str]:
        """Describe the servers of a member that are not working, among those given."""
        errors = self.members[name].errors
        return [f"the {SERVERS[server]} on {name} {errors[server]}" for server in servers if server in errors]

    def working(self) -> list[str]:
        """Return the members whose servers all work."""
        return [name for name, member in self.members.items() if not member.errors]

    def unreplicated(self, name: str) -> list[int]:
        """Return the volumes of a member that have no replica on another running member."""
        elsewhere = (member.volumes for other, member in self.members.items() if other != name)
        return sorted(self.members[name].volumes.difference(*elsewhere))


def describe_unreplicated(name: str, volumes: list[int]) -> str:
    """Return the message for volumes without a second replica."""
    numbers = ", ".join(map(str, volumes[:10])) + (f" and {len(volumes) - 10} more" if volumes[10:] else "")
    return f"{name} has the only available replica of volumes {numbers}"


def _try(access: Access, member: str, server: str, path: str) -> Any:
    try:
        return access.get(member, server, path) or {}
    except Failed as error:
        return error


def _volume_servers(status: Mapping[str, Any]) -> set[str]:
    zones = status["Topology"].get("DataCenters") or ()
    racks = (rack for zone in zones for rack in zone.get("Racks") or ())
    return {node["Url"] for rack in racks for node in rack.get("DataNodes") or ()}


def read(access: Access) -> View:
    """Query all servers in parallel. A failed request becomes part of the view."""
    targets = [(member, server) for member in access.members for server in SERVERS]
    with ThreadPoolExecutor(len(targets)) as pool:
        futures = {target: pool.submit(_try, access, *target, _STATUS_PATHS[target[1]]) for target in targets}
    responses = {target: future.result() for target, future in futures.items()}
    up = {target: response for target, response in responses.items() if not isinstance(response, Failed)}
    leader = next((name for name in access.members if up.get((name, "master"), {}).get("IsLeader")), "")
    topology: Any = _try(access, leader, "master", "/dir/status") if leader else Failed()
    if isinstance(topology, Failed):
        leader = ""
    registered = _volume_servers(topology) if leader else set()
    voters = {access.address(leader, "master"), *(up[leader, "master"].get("Peers") or ())} if leader else set()
    members = {}
    for name in access.members:
        errors = {server: f"is down: {responses[name, server]}" for server in SERVERS if (name, server) not in up}
        if not up.get((name, "master"), {}).get("Leader") or access.address(name, "master") not in voters:
            errors.setdefault("master", "has no leader")
        if leader and access.address(name, "volume") not in registered:
            errors.setdefault("volume", "is not registered with the leader")
        status = up.get((name, "volume"), {})
        volumes = frozenset(volume["Id"] for volume in status.get("Volumes") or ())
        members[name] = Member(errors, volumes, "".join(status.get("Version", "").split()[1:2]))
    declared = {access.address(name, server) for name in access.members for server in ("master", "volume")}
    return View(members, leader, tuple(sorted((voters | registered) - declared)))


def wait_for_members(access: Access, seconds: float) -> list[str]:
    """Wait until two members work, which a write needs, and return all that do. Raises Failed."""
    working: list[str] = []

    def poll() -> list[str]:
        view = read(access)
        working[:] = view.working()
        return [] if working[1:] else [problem for name in view.members for problem in view.problems(name)]

    if problems := until(poll, seconds, 1):
        raise Failed(f"the object store is not available after {seconds:g} s: {'; '.join(problems)}")
    return working
