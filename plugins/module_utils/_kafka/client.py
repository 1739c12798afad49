# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Admin requests to a cluster's internal listeners, with this member's certificate."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import closing
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from ssl import SSLContext
from typing import Any

from .._cluster import rest
from .._host.run import Failed
from . import codec
from .connection import Connection, Unreachable

HOME = Path("/opt/kafka/current")
#: The version of each request. Kafka 4.2 has them all.
VERSIONS = {
    "AlterClientQuotas": 1,
    "AlterPartitionReassignments": 0,
    "AlterUserScramCredentials": 0,
    "CreateAcls": 3,
    "CreatePartitions": 3,
    "CreateTopics": 7,
    "DeleteAcls": 3,
    "DeleteTopics": 6,
    "DescribeAcls": 3,
    "DescribeClientQuotas": 1,
    "DescribeCluster": 2,
    "DescribeConfigs": 4,
    "DescribeQuorum": 2,
    "DescribeUserScramCredentials": 0,
    "Fetch": 12,
    "FindCoordinator": 4,
    "IncrementalAlterConfigs": 1,
    "ListGroups": 5,
    "ListOffsets": 7,
    "ListPartitionReassignments": 0,
    "Metadata": 12,
    "OffsetCommit": 8,
    "OffsetFetch": 8,
    "RemoveRaftVoter": 0,
    "UnregisterBroker": 0,
}
#: Resource types of settings.
TOPIC, BROKER = 2, 4
#: REQUEST_TIMED_OUT and NOT_CONTROLLER: the request may still be applied.
_OUTCOME_UNKNOWN = (7, 41)


@dataclass(frozen=True)
class Server:
    """A member. Its ports are 0 for a role that it does not have."""

    id: int
    address: str
    client: int
    broker: int
    controller: int


@cache
def _definitions(name: str) -> tuple[int, tuple[codec.Field, ...], tuple[codec.Field, ...]]:
    if not (jar := next(HOME.glob("libs/kafka-clients-*.jar"), None)):
        raise Unreachable(f"Kafka is not installed in {HOME}")
    key, request = codec.definition(jar, f"{name}Request", VERSIONS[name])
    return key, request, codec.definition(jar, f"{name}Response", VERSIONS[name])[1]


def require(results: Iterable[Mapping[str, Any]], names: Iterable[str]) -> None:
    """Raise Failed for the results that have an error, or Unreachable if their outcome is unknown."""
    failed = [(name, one) for name, one in zip(names, results) if one["ErrorCode"]]
    lines = [f"{name}: {one.get('ErrorMessage') or 'error ' + str(one['ErrorCode'])}" for name, one in failed]
    if lines:
        error = Unreachable if all(one["ErrorCode"] in _OUTCOME_UNKNOWN for _, one in failed) else Failed
        raise error("\n".join(lines[:10] + ([f"and {len(lines) - 10} more"] if lines[10:] else [])))


class Client:
    """The cluster of a `guard` option. timeout: seconds to wait for a response. All methods may raise Failed."""

    def __init__(self, guard: Mapping[str, Any], timeout: float = 5) -> None:
        self.servers = {name: Server(**server) for name, server in guard["servers"].items()}
        self._access, self._timeout = guard["access"], timeout
        #: The broker that gets the requests without a target.
        self.broker = ""

    @cached_property
    def _tls(self) -> SSLContext:
        try:
            return rest.tls_context(self._access["ca"], self._access["certificate"], self._access["key"])
        except OSError as error:
            raise Unreachable(str(error)) from error

    def member(self, node: int) -> str:
        """Return the member with a node ID, or an empty string."""
        return next((name for name, server in self.servers.items() if server.id == node), "")

    def connect(self, member: str, listener: str) -> Connection:
        """Connect to a member's listener `client`, `broker` or `controller`."""
        server = self.servers[member]
        return Connection((server.address, getattr(server, listener)), self._tls, self._timeout)

    def call(self, name: str, member: str = "", listener: str = "broker", **message: Any) -> dict[str, Any]:
        """Send a request once, and return its response. Errors of its single items are left to the caller."""
        key, request, response = _definitions(name)
        timeouts = dict.fromkeys(("TimeoutMs", "timeoutMs"), int(self._timeout * 800))
        with closing(self.connect(member or self.broker, listener)) as connection:
            result = connection.call(key, VERSIONS[name], request, response, {**timeouts, **message})
        require([{"ErrorCode": 0, **result}], [name])
        return result

    def settings(self, kind: int, names: Iterable[str], keys: list[str] | None = None) -> dict[str, list[Any]]:
        """Return the settings of topics or brokers, by name. Those that do not exist have none."""
        resources = [{"ResourceType": kind, "ResourceName": name, "ConfigurationKeys": keys} for name in names]
        results = self.call("DescribeConfigs", Resources=resources)["Results"] if resources else []
        return {result["ResourceName"]: result["Configs"] for result in results}

    def alter_settings(
        self, kind: int, changes: Mapping[str, Mapping[str, str | None]], label: str = "{}", *, validate: bool = False
    ) -> None:
        """Set settings by resource, or delete those that are None. label: formats a resource's name for an error."""
        resources = [
            {
                "ResourceType": kind,
                "ResourceName": name,
                "Configs": [
                    {"Name": key, "ConfigOperation": int(one is None), "Value": one} for key, one in own.items()
                ],
            }
            for name, own in changes.items()
            if own
        ]
        if resources:
            results = self.call("IncrementalAlterConfigs", Resources=resources, ValidateOnly=validate)["Responses"]
            require(results, (label.format(result["ResourceName"]) for result in results))
