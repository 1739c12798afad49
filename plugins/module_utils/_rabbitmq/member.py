# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a host becomes a member of a RabbitMQ cluster, and leaves it.

A server without data founds a cluster of its own when it starts. So its unit starts it only when a run has allowed
that, after it asked the live members, and the same run lets it join them: the mark FIRST_START stays until then.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.give_up import Loss
from ansible_collections.holdfast.platform.plugins.module_utils._host import durable
from ansible_collections.holdfast.platform.plugins.module_utils._host.as_owner import as_owner
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed, run
from ansible_collections.holdfast.platform.plugins.module_utils._host.version import parse
from ansible_collections.holdfast.platform.plugins.module_utils._host.wait import until
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq import held, replicas
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import Client, View, living
from ansible_collections.holdfast.platform.plugins.module_utils._rabbitmq.client import views as ask

#: A server without data may start, and has not been seen among the others since.
FIRST_START = Path("/var/lib/holdfast/rabbitmq/first-start")

MEMBER = "member"  # has data, and the others know it, or nobody else answers
JOINABLE = "joinable"  # has no data of this cluster, and there is one to join
UNFORMED = "unformed"  # has no data, and no member answers
FOUNDING = "founding"  # does not run, and a run that let it begin was cut off


@dataclass(frozen=True)
class Host:
    """What a host has: its node's name, data of it, a mark that these are of an unfinished start, whether it runs; and
    names of nodes that left data here."""

    node: str
    has_data: bool
    unfinished: bool = False
    runs: bool = False
    others: tuple[str, ...] = ()


@dataclass(frozen=True)
class Standing:
    """Where a host stands, and what keeps it from joining: data of its own that lie `aside` from then on, or an entry
    in the cluster that has to be `forgotten` first."""

    where: str
    aside: bool = False
    forgotten: bool = False


def read(place: Path, node: str, *, runs: bool, mark: Path = FIRST_START) -> Host:
    """See what a host has. place: where the server keeps a directory for each node."""
    found = [entry for entry in place.glob("rabbit@*") if entry.is_dir() and not entry.name.endswith("-plugins-expand")]
    full = [entry.name for entry in found if ".aside-" not in entry.name and any(entry.iterdir())]
    others = tuple(sorted(name for name in full if name != node))
    return Host(node, node in full, unfinished=mark.exists(), runs=runs, others=others)


def standing(host: Host, name: str, views: Mapping[str, View | str]) -> Standing:
    """Decide where a host stands. views: what each member says, by name. Raises Failed where a person has to look."""
    if host.others and not host.has_data:
        old = host.others[0]
        raise Failed(
            f"{name} has data of {old}, and is {host.node} now. RabbitMQ knows members by their names: take the old "
            f"one out (holdfast remove {old.partition('@')[2]}), and move its directory away"
        )
    clusters = {frozenset(view.nodes) for member, view in views.items() if isinstance(view, View) and member != name}
    if not clusters:
        if host.unfinished and host.has_data and not host.runs:
            return Standing(FOUNDING)
        return Standing(MEMBER if host.has_data else UNFORMED)
    if len(clusters) > 1:
        said = " and of ".join(", ".join(sorted(nodes)) for nodes in sorted(clusters, key=sorted))
        raise Failed(f"the members are not one cluster, but of {said}; see docs/services/rabbitmq.md")
    known = host.node in next(iter(clusters))
    if host.has_data and known:
        return Standing(MEMBER)
    if host.has_data and host.runs and not host.unfinished:
        raise Failed(
            f"{name} runs a cluster of its own, and the others have one without it. Its queues would be gone: bring "
            f"their messages over, stop rabbitmq-server there, and run again"
        )
    return Standing(JOINABLE, aside=host.has_data and not host.unfinished, forgotten=known)


def beginners(client: Client, views: Mapping[str, View | str]) -> set[str]:
    """Name the members that a run which was cut off has started, and not let join: each is alone, and holds nothing.

    When that is true of all, the first of them by name is the one that the others join. Raises Failed.
    """
    seen = {member: frozenset(view.nodes) for member, view in views.items() if isinstance(view, View)}
    if len(set(seen.values())) < 2:  # noqa: PLR2004 - there is one cluster
        return set()
    empty = {member for member, nodes in seen.items() if len(nodes) == 1 and _holds_nothing(client, member)}
    return empty - {min(seen)} if len(empty) == len(seen) else empty


def _holds_nothing(client: Client, member: str) -> bool:
    hosts = client.ask(member, "/vhosts?columns=name")
    return [host["name"] for host in hosts] == ["/"] and not client.ask(member, "/queues?columns=name")


def require_version(name: str, installed: str, running: Sequence[str]) -> None:
    """Raise Failed if a new member's package has a version that no member runs."""
    if running and parse(installed.rpartition(":")[2]) not in map(parse, running):
        raise Failed(
            f"{name} has rabbitmq-server {installed}, and the cluster runs {', '.join(running)}. Install that version "
            "there, or set rabbitmq_install_version to let it join with another one"
        )


def allow(mark: Path = FIRST_START) -> None:
    """Let the server start without data."""
    mark.parent.mkdir(mode=0o755, parents=True, exist_ok=True)
    durable.write(mark, "A run of the site lets RabbitMQ start without data.\n")


def set_aside(place: Path, node: str) -> Path:
    """Keep what a server has under another name; return where. The server has to be stopped."""
    target = place / f"{node}.aside-{time.strftime('%Y%m%dT%H%M%S', time.gmtime())}"
    with as_owner(place):
        (place / node).rename(target)
    return target


def losses(node: str, through: str, *, runs: bool) -> list[Loss]:
    """Return what the removal of a node would lose: the queues that exist only there, unless they are unused.

    through: a running node. Raises Failed.
    """
    queues = held.only_on(through, node)
    usage = held.usage(through, queues) if runs else dict.fromkeys(queues)
    used = [f"{'/'.join(queue)} {reason}" for queue in queues if (reason := held.at_risk([usage[queue]]))]
    what = f"removing {node} deletes {len(used)} queues that have no other replica: {', '.join(used[:10])}"
    return [Loss(f"rabbitmq/{node}", what)] if used else []


def forget(node: str, through: str) -> None:
    """Take a node that does not run out of the cluster, with its replicas. through: a node that does the work.

    Raises Failed, but not when the cluster does not know the node any more.
    """
    done = run(["rabbitmqctl", "-n", through, "forget_cluster_node", node], check=False, timeout=300)
    said = f"{done.out}{done.err}"
    if done.status and "not_a_cluster_node" not in said and "not part of the cluster" not in said:
        raise Failed(f"{node} could not be taken out of the cluster: {said.strip()[-1000:]}")


def alone(name: str, node: str, views: Mapping[str, View | str]) -> str:
    """Say why a member that has started is not one of the cluster yet; empty when it is, or is the only one there."""
    own = views[name]
    if not isinstance(own, View):
        return f"{name} gives no answer: {own}"
    for other in living(views):
        view = views[other]
        if other != name and isinstance(view, View) and not view.nodes.get(node, False):
            return f"{other} does not see {node} run"
    return ""


def join(client: Client, name: str, nodes: Mapping[str, str], seconds: float, mark: Path = FIRST_START) -> list[str]:
    """Let a member that has started without data join the others, if there are any, and give it replicas.

    Returns warnings. Raises Failed. It has nothing yet that could be lost. seconds: until the others have to see it.
    """
    node = nodes[name]

    def lacks() -> str:
        return alone(name, node, ask(client))

    found = ask(client)
    if alone(name, node, found):
        through = next(nodes[member] for member in living(found) if member != name)
        for words in (["stop_app"], ["join_cluster", through], ["start_app"]):
            done = run(["rabbitmqctl", *words], timeout=300, check=False)
            if done.status:  # it says why first, and then a page of advice
                said = (done.err.strip() or done.out.strip())[:1000]
                raise Failed(f"{name}: rabbitmqctl {' '.join(words)}: {said}; run again, and it joins anew")
    if reason := until(lacks, seconds, 1):
        raise Failed(f"{reason}, after {seconds:g} s; run again, and it joins anew")
    wishes = {"vhost_pattern": ".*", "queue_pattern": ".*", "strategy": "even"}
    client.ask(name, f"/queues/quorum/replicas/on/{node}/grow", method="POST", body=wishes, seconds=120)
    mark.unlink(missing_ok=True)
    return replicas.add(node, replicas.missing_here(client, name, node, len(nodes)))
