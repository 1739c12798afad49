# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Join a host to a RabbitMQ cluster, or remove it.

A server that starts without data bootstraps its own cluster. The systemd unit therefore starts it only after a run has
queried the live members and created the FIRST_START marker. The same run joins the server and removes the marker.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from .._cluster.data_loss import Loss
from .._host import durable
from .._host.as_owner import as_owner
from .._host.run import Failed, run
from .._host.version import parse
from .._host.wait import until
from . import queue_usage, replicas
from .client import Client, View, get_views, reachable_members

#: Marker file: the server may start without data, and has not joined the cluster yet.
FIRST_START = Path("/var/lib/holdfast/rabbitmq/first-start")

MEMBER = "member"  # has data, and either the cluster lists it or no other member responds
JOINABLE = "joinable"  # has no data of this cluster, and the cluster is reachable
UNFORMED = "unformed"  # has no data, and no member responds
BOOTSTRAPPING = "founding"  # is not running, and its bootstrap was interrupted


@dataclass(frozen=True)
class Host:
    """The local state of a host.

    unfinished: the data is from an incomplete first start. others: other node names that have data on this host.
    """

    node: str
    has_data: bool
    unfinished: bool = False
    runs: bool = False
    others: tuple[str, ...] = ()


@dataclass(frozen=True)
class Membership:
    """A host's membership state, and the steps needed before it can join.

    aside: its data must be moved aside. forgotten: its stale entry must be removed from the cluster.
    """

    where: str
    aside: bool = False
    forgotten: bool = False


def read_host(place: Path, node: str, *, runs: bool, mark: Path = FIRST_START) -> Host:
    """Read the local state of a host. place: the parent of the node data directories."""
    directories = [
        entry for entry in place.glob("rabbit@*") if entry.is_dir() and not entry.name.endswith("-plugins-expand")
    ]
    populated = [entry.name for entry in directories if ".aside-" not in entry.name and any(entry.iterdir())]
    others = tuple(sorted(name for name in populated if name != node))
    return Host(node, node in populated, unfinished=mark.exists(), runs=runs, others=others)


def determine_membership(host: Host, name: str, views: Mapping[str, View | str]) -> Membership:
    """Determine a host's membership state. views: by member name. Raises Failed if an operator must intervene."""
    if host.others and not host.has_data:
        old = host.others[0]
        raise Failed(
            f"{name} has data of {old}, but its node name is now {host.node}. RabbitMQ identifies members by node "
            f"name: remove the old node (holdfast remove {old.partition('@')[2]}) and move its data directory away"
        )
    clusters = {frozenset(view.nodes) for view in reachable_members(views, name).values()}
    if not clusters:
        if host.unfinished and host.has_data and not host.runs:
            return Membership(BOOTSTRAPPING)
        return Membership(MEMBER if host.has_data else UNFORMED)
    if len(clusters) > 1:
        groups = " and of ".join(", ".join(sorted(nodes)) for nodes in sorted(clusters, key=sorted))
        raise Failed(f"the members form separate clusters, consisting of {groups}; see docs/services/rabbitmq.md")
    listed = host.node in next(iter(clusters))
    if host.has_data and listed:
        return Membership(MEMBER)
    if host.has_data and host.runs and not host.unfinished:
        raise Failed(
            f"{name} runs as a separate cluster from the other members. Joining would delete its queues: move "
            f"their messages to the main cluster, stop rabbitmq-server on that host, and rerun"
        )
    return Membership(JOINABLE, aside=host.has_data and not host.unfinished, forgotten=listed)


def unjoined_members(client: Client, views: Mapping[str, View | str]) -> set[str]:
    """Return the members that an interrupted run started but did not join: each is standalone and empty.

    If that applies to all members, the first by name is excluded, and the others join it. Raises Failed.
    """
    seen = {member: frozenset(view.nodes) for member, view in reachable_members(views).items()}
    if len(set(seen.values())) < 2:  # noqa: PLR2004 - a single cluster
        return set()
    empty = {member for member, nodes in seen.items() if len(nodes) == 1 and _is_empty(client, member)}
    return empty - {min(seen)} if len(empty) == len(seen) else empty


def _is_empty(client: Client, member: str) -> bool:
    vhosts = client.request_member(member, "/vhosts?columns=name")
    return [vhost["name"] for vhost in vhosts] == ["/"] and not client.request_member(member, "/queues?columns=name")


def require_version(name: str, installed: str, running: Sequence[str]) -> None:
    """Raise Failed if a new member's package has a version that no member runs."""
    if running and parse(installed.rpartition(":")[2]) not in map(parse, running):
        raise Failed(
            f"{name} has rabbitmq-server {installed}, but the cluster runs {', '.join(running)}. Install that version "
            "on the host, or set rabbitmq_install_version to let it join with a different one"
        )


def allow_first_start() -> None:
    """Allow the server to start without data."""
    FIRST_START.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(FIRST_START, "A run of the site lets RabbitMQ start without data.\n")


def set_aside(place: Path, node: str) -> Path:
    """Rename the node's data directory and return the new path. The server must be stopped."""
    target = place / f"{node}.aside-{time.strftime('%Y%m%dT%H%M%S', time.gmtime())}"
    with as_owner(place):
        (place / node).rename(target)
    return target


def losses(node: str, through: str, *, runs: bool) -> list[Loss]:
    """Return what the removal of a node would lose: the queues that exist only there, unless they are unused.

    through: a running node. Raises Failed.
    """
    queues = queue_usage.only_on(through, node)
    usage = queue_usage.usage(through, queues) if runs else dict.fromkeys(queues)
    used = [f"{'/'.join(queue)} {reason}" for queue in queues if (reason := queue_usage.at_risk([usage[queue]]))]
    description = f"removing {node} deletes {len(used)} queues that have no other replica: {', '.join(used[:10])}"
    return [Loss(f"rabbitmq/{node}", description)] if used else []


def forget(node: str, through: str) -> None:
    """Remove a stopped node and its replicas from the cluster. through: the running node that performs the removal.

    Raises Failed, unless the node was already removed.
    """
    result = run(["rabbitmqctl", "-n", through, "forget_cluster_node", node], check=False, timeout=300)
    output = f"{result.out}{result.err}"
    if result.status and "not_a_cluster_node" not in output and "not part of the cluster" not in output:
        raise Failed(f"cannot remove {node} from the cluster: {output.strip()[-1000:]}")


def join_problem(name: str, node: str, views: Mapping[str, View | str]) -> str:
    """Return why a started member is not in the cluster yet; empty if it is, or if no other member responds."""
    own = views[name]
    if not isinstance(own, View):
        return f"{name} does not respond: {own}"
    for other, view in reachable_members(views, name).items():
        if not view.nodes.get(node, False):
            return f"{other} does not report {node} as running"
    return ""


def join(client: Client, name: str, nodes: Mapping[str, str], seconds: float) -> list[str]:
    """Join a member that started without data to the other members, if any, and add its replicas.

    The member has no data to lose yet. seconds: how long to wait for the others to see it. Returns warnings. Raises
    Failed.
    """
    node = nodes[name]
    views = get_views(client)
    if join_problem(name, node, views):
        through = next(nodes[member] for member in reachable_members(views, name))
        for args in (["stop_app"], ["join_cluster", through], ["start_app"]):
            result = run(["rabbitmqctl", *args], timeout=300, check=False)
            if result.status:  # the output starts with the cause, followed by a page of advice
                output = (result.err.strip() or result.out.strip())[:1000]
                raise Failed(f"{name}: rabbitmqctl {' '.join(args)}: {output}; rerun to retry the join")
    if reason := until(lambda: join_problem(name, node, get_views(client)), seconds, 1):
        raise Failed(f"{reason}, after {seconds:g} s; rerun to retry the join")
    body = {"vhost_pattern": ".*", "queue_pattern": ".*", "strategy": "even"}
    client.request_member(name, f"/queues/quorum/replicas/on/{node}/grow", method="POST", body=body, seconds=120)
    FIRST_START.unlink(missing_ok=True)
    return replicas.add(node, replicas.streams_needing_replica(client, name, node, len(nodes)))
