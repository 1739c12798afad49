# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Client for the Elasticsearch REST API (https://www.elastic.co/guide/en/elasticsearch/reference/8.19/rest-apis.html).

Each member is queried for its local cluster state (`local=true`). That is the only way to distinguish a healthy member
from one that is partitioned or has never joined a cluster.
"""

from __future__ import annotations

import json
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from http import HTTPStatus
from typing import Any

from .._cluster import members, rest
from .._cluster.members import Refused, Unreachable
from .._host.run import Failed

#: Connection options of the modules, documented in the `elasticsearch` doc fragment.
ACCESS = members.ACCESS
#: Timeout in seconds for requests that wait for all members.
CLUSTER_TIMEOUT = 60
#: Reported by a member that has never joined a cluster (ClusterFormationFailureHelper).
NOT_BOOTSTRAPPED = "this node has not previously joined a bootstrapped cluster"
#: Seconds to wait for a master election.
ELECTION_TIMEOUT = 120
#: Maximum number of concurrent requests.
_CONCURRENCY = 8


class Client(members.Client):
    """A client for the members' REST APIs."""

    @cached_property
    def read_order(self) -> list[str]:
        """The members to read from. The last one that responded is first, so a dead member costs only one timeout."""
        return list(self.members)

    def explain(self, status: int, text: str, method: str) -> str:
        """Extract the error message from an Elasticsearch JSON error response."""
        if status == HTTPStatus.UNAUTHORIZED:
            return "wrong user name or password"
        try:
            error = json.loads(text)["error"]
            return error if isinstance(error, str) else str(error["reason"])
        except (ValueError, LookupError, TypeError):
            return super().explain(status, text, method)


def create_client(given: Mapping[str, Any]) -> Client:
    """Create a client from the ACCESS options."""
    return Client(given["members"], given["ca"], given["user"], given["password"])


@contextmanager
def ignore_status(*statuses: int) -> Iterator[None]:
    """Suppress a refusal with one of these HTTP statuses."""
    try:
        yield
    except Refused as error:
        if error.status not in statuses:
            raise


def accepts_login(url: str, ca: str, user: str, password: str) -> bool:
    """Whether the member at a base URL accepts the credentials. Raises Failed on any other error."""
    with ignore_status(HTTPStatus.UNAUTHORIZED):
        Client({url: url}, ca, user, password).request_member(url, "/_security/_authenticate")
        return True
    return False


@dataclass(frozen=True)
class View:
    """One member's view of the cluster.

    `master` is empty if no master is discovered. `nodes` are the names of the nodes that the member sees.
    `never_joined` means that it has never joined a cluster and is waiting to join one.
    """

    master: str = ""
    nodes: frozenset[str] = frozenset()
    never_joined: bool = False


def parse_view(state: Mapping[str, Any]) -> View:
    """Parse a cluster state with the metrics `master_node` and `nodes`."""
    nodes = {node_id: str(node["name"]) for node_id, node in state.get("nodes", {}).items()}
    return View(nodes.get(str(state.get("master_node")), ""), frozenset(nodes.values()))


def never_joined(report: Mapping[str, Any], member: str) -> bool:
    """Whether a masterless member has never joined a cluster, according to its master_is_stable health indicator."""
    details = report["indicators"]["master_is_stable"].get("details", {})
    messages = {entry["name"]: entry["cluster_formation_message"] for entry in details.get("cluster_formation", ())}
    return NOT_BOOTSTRAPPED in messages.get(member, "")


def get_view(client: Client, member: str) -> View:
    """Query one member for its view of the cluster. Raises Failed."""
    with ignore_status(HTTPStatus.SERVICE_UNAVAILABLE):
        return parse_view(client.request_member(member, "/_cluster/state/master_node,nodes?local=true"))
    # The member has not discovered a master since it started.
    report = client.request_member(member, "/_health_report/master_is_stable", seconds=CLUSTER_TIMEOUT)
    return View(never_joined=never_joined(report, member))


def views(client: Client) -> dict[str, View | str]:
    """Return each member's view, or the error from querying it. Raises Refused if authentication fails."""

    def query(member: str) -> View | str:
        try:
            return get_view(client, member)
        except (Refused, Unreachable) as error:
            if isinstance(error, Refused) and error.status == HTTPStatus.UNAUTHORIZED:
                raise
            return str(error)

    with ThreadPoolExecutor(_CONCURRENCY) as pool:
        return dict(zip(client.members, pool.map(query, client.members)))


def serving(member_views: Mapping[str, View | str]) -> list[str]:
    """Return the members that are in a cluster with a master."""
    return [member for member, view in member_views.items() if isinstance(view, View) and view.master]


def read(
    client: Client, endpoint: str, retry_for: float = ELECTION_TIMEOUT, body: object = None, method: str = "GET"
) -> Any:
    """Query the members in turn until one responds. Raises Refused, or Failed after the timeout (in seconds).

    method: must be idempotent, because the request may be repeated.
    """

    def attempt(member: str) -> Any:
        try:
            return client.request_member(member, endpoint, method=method, body=body, seconds=CLUSTER_TIMEOUT)
        except (Unreachable, Refused) as error:
            if isinstance(error, Refused) and error.status != HTTPStatus.SERVICE_UNAVAILABLE:
                raise
            raise rest.UnreachableError(str(error)) from error

    try:
        return rest.failover(client.read_order, attempt, idempotent=True, retry_for=retry_for)
    except rest.UnavailableError as error:
        raise Failed(str(error)) from error


def write(client: Client, endpoint: str, method: str, body: object = None) -> None:
    """Send a write request to a member that has a master. Raises Failed, or OutcomeUnknown if the response was lost."""
    available = serving(views(client))
    if not available:
        raise Failed("no Elasticsearch member has a master")
    client.request_member(available[0], endpoint, method=method, body=body, seconds=CLUSTER_TIMEOUT)


def write_with_retry(client: Client, where: str, method: str, body: object = None) -> None:
    """Retry an idempotent write request until it succeeds. Raises Failed after ELECTION_TIMEOUT."""
    deadline = time.monotonic() + ELECTION_TIMEOUT
    while True:
        try:
            return write(client, where, method, body)
        except Failed as error:
            permanent = isinstance(error, Refused) and error.status != HTTPStatus.SERVICE_UNAVAILABLE
            if permanent or time.monotonic() >= deadline:
                raise
        time.sleep(1)
