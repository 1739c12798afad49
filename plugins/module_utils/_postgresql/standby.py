# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a deployment and of `verify` at a site that has a standby or is one."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._cluster.data_loss import Loss, unconfirmed
from .._etcd.lock import Store, lock_client
from .._host.run import Failed
from .._host.wait import until
from . import fence, restore_steps, sites
from .site_pair import WITH_SLOT, WITHOUT_SLOT, Pair, Site, attach
from .sites import Claim, Cluster

#: Seconds for which the standby may lack data of the active site before `verify` fails.
MAX_LAG = 300
#: Seconds for a former primary to rewind and stream, and for `verify` to allow a reconnect.
REJOIN_TIMEOUT, RECONNECT_TIMEOUT = 600, 30
#: Seconds for the fencing service to see a new claim: several polls in which every request times out.
FENCE_TIMEOUT = 60
REINITIALIZE = "reinitialize the standby, as docs/operations/standby.md describes"

Result = dict[str, Any]


def bootstrap(pair: Pair, params: Mapping[str, Any]) -> Result:
    """Before empty members start: if the other site is active, make them clone it. Raises Failed."""
    own, peer, name = pair.own.observe(), pair.peer.observe(), pair.peer.name
    if own.standby or own.primary:
        return {"changed": False, "standby": own.standby}
    claim = sites.newest(peer.claim, sites.read_witness(pair.settings))
    if not peer.primary:
        if peer.system and peer.standby:
            raise Failed(
                f"no member has data, but {name} has a replica of the previous cluster: "
                f"run `holdfast failover --to {name}`, or `holdfast restore postgresql`"
            )
        if claim.excludes(pair.own.name) or (pair.settings.standby and not claim.active):
            cause = "; ".join(peer.errors) or "it has no primary"
            raise Failed(f"cannot clone {name}: {cause}. Deploy {name} first: it must admit this site and its CA")
        return {"changed": False, "standby": False}
    if claim.excludes(name):
        raise Failed(f"{name} takes writes, but this site was made active after it; see docs/operations/standby.md")
    claim = pair.paired(claim, pair.peer)
    pair.peer.configure({**claim.config(), **WITH_SLOT}, peer)
    config = {**params["config"], **claim.config(), "standby_cluster": pair.peer.as_source()["standby_cluster"]}
    restore_steps.delete_dcs_keys(params)
    Store(lock_client(params["guard"])).put(f"{params['prefix']}config", json.dumps(config))
    return {"changed": True, "standby": True}


def reconcile(pair: Pair, params: Mapping[str, Any]) -> Result:
    """Keep the roles of the two sites, update their connection, and rejoin a former primary. Raises Failed."""
    own, peer = pair.own.observe(), pair.peer.observe()
    if not own.config:  # check mode, before the first start
        return {"changed": False, "standby": pair.settings.standby}
    claim = sites.newest(own.claim, peer.claim, None if peer.config else sites.read_witness(pair.settings))
    if own.standby or claim.excludes(pair.own.name):
        return {"changed": _follow(pair, claim, (peer, own), params["confirm_data_loss"]), "standby": True}
    if peer.standby and peer.system == own.system:
        return {"changed": attach(pair.own, pair.peer, pair.paired(claim, pair.own), (own, peer)), "standby": False}
    if own.claim.lease and not pair.settings.lease:
        return {"changed": _end_lease(pair, own, claim), "standby": False}
    return {"changed": False, "standby": False}


def _follow(pair: Pair, claim: Claim, clusters: tuple[Cluster, Cluster], confirmed: list[str]) -> bool:
    (peer, own), name = clusters, pair.peer.name
    if not peer.primary or claim.excludes(name):
        if own.standby:
            return False
        raise Failed(f"this site is fenced, because {name} is active, and cannot rejoin until {name} has a primary")
    if own.system and own.system != peer.system:
        raise Failed(f"{name} has another cluster, as after a major upgrade; {REINITIALIZE}")
    if not own.standby:
        what = f"this site is fenced, because {name} is active. To rejoin, it discards the writes that {name} never got"
        if reasons := unconfirmed([Loss(f"postgresql/diverged-{claim.generation}", what)], confirmed):
            raise Failed(reasons[0])
    claim = pair.paired(sites.newest(peer.claim, claim), pair.peer)
    if own.standby_leader or pair.own.check:
        return attach(pair.peer, pair.own, claim, clusters)
    # A rewound member needs WAL before it can vote for a leader, and only one member at a time can use the slot.
    pair.own.configure({"standby_cluster": pair.peer.source, **WITHOUT_SLOT}, own)
    if reason := await_streaming(pair.own, REJOIN_TIMEOUT):
        raise Failed(f"{reason}; see journalctl -u patroni, or {REINITIALIZE}")
    attach(pair.peer, pair.own, claim, (pair.peer.observe(), pair.own.observe()))
    return True


def _end_lease(pair: Pair, own: Cluster, known: Claim) -> bool:
    """Drop the lease while the standby is unreachable. A new generation invalidates the lease that it knows."""
    claim = Claim(known.generation + 1, pair.own.name)
    if not pair.own.check and not sites.write_witness(pair.settings, claim):
        raise Failed(f"the lease cannot be turned off while neither {pair.peer.name} nor the witness is reachable")
    return pair.own.configure(claim.config(), own)


def await_fencing(pair: Pair, _params: Mapping[str, Any]) -> Result:
    """If this site is active without a lease, wait until this member no longer has one that expires. Raises Failed."""
    own = pair.own.observe()
    unlimited = own.primary and own.claim.active == pair.own.name and not own.claim.lease
    if unlimited and until(lambda: "" if fence.read_expiry() == math.inf else "expires", FENCE_TIMEOUT):
        raise Failed("this member still depends on a lease: see journalctl -u holdfast-postgresql-fence")
    return {"changed": False, "standby": own.standby}


def await_streaming(site: Site, seconds: float) -> str:
    """Wait until a standby has a leader and its running members stream. Returns why not."""

    def problem() -> str:
        cluster = site.observe()
        if not cluster.standby_leader:
            return f"{site.name} has no standby leader"
        idle = [member.name for member in cluster.members if not member.streaming]
        return f"{', '.join(idle)} in {site.name} is not streaming" if idle else ""

    return until(problem, seconds, 1)


def verify(pair: Pair, _params: Mapping[str, Any]) -> Result:
    """Fail unless one site is active, and the other one follows it and can take over."""
    own, peer = pair.own.observe(), pair.peer.observe()
    active, standby = (pair.peer, pair.own) if own.standby else (pair.own, pair.peer)
    leading, following = (peer, own) if own.standby else (own, peer)
    if not own.standby and not own.primary and (reason := fence.read_state()["reason"]):
        raise Failed(f"this site is fenced: {reason}")
    if time.time() - _modified(fence.METRICS) > RECONNECT_TIMEOUT + fence.POLL_INTERVAL:
        raise Failed("this member is not being fenced: see journalctl -u holdfast-postgresql-fence")
    if not peer.members:
        raise Failed(f"{pair.peer.name} does not respond: {'; '.join(peer.errors)}")
    if not leading.primary:
        raise Failed(f"neither site takes writes: {active.name} has no primary")
    if not (following.standby and following.claim == leading.claim and leading.claim.paired):
        raise Failed(f"{standby.name} is not attached to {active.name}: deploy {standby.name}")
    if reason := await_streaming(standby, RECONNECT_TIMEOUT):
        raise Failed(reason)
    if own.standby and until(lambda: "behind" if lag() > MAX_LAG else "", RECONNECT_TIMEOUT, 1):
        raise Failed(f"this site has not had all data of {active.name} for more than {MAX_LAG} s")
    return {"changed": False, "standby": own.standby}


def _modified(path: Path) -> float:
    return path.stat().st_mtime if path.exists() else 0


def lag() -> float:
    """Return the seconds since this member last had all data of the active site."""
    return time.time() - float(fence.read_state()["synced"])


def inspect(pair: Pair, _params: Mapping[str, Any]) -> Result:
    """Report whether this site is a standby that no failover is promoting."""
    own = pair.own.observe()
    standby = own.standby and own.claim.excludes(pair.own.name)
    return {"changed": False, "standby": standby, "synced": fence.read_state()["synced"]}
