# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make this site the active one. A rerun continues an interrupted failover."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import closing
from dataclasses import replace
from typing import Any
from urllib.parse import urlsplit

from .._host.run import Failed
from .._host.wait import until
from . import driver, failover_plan, fence, sites
from .failover_plan import Plan, Situation
from .health import MAX_LAG
from .site_pair import WITH_SLOT, WITHOUT_SLOT, Pair, Site, attach
from .sites import Claim, Member
from .standby import Result, await_streaming

#: Seconds to get close to the primary, to get the rest after its demotion, and to be promoted.
APPROACH_TIMEOUT, CATCH_UP_TIMEOUT, PROMOTE_TIMEOUT = 120, 120, 300


def _plan(pair: Pair, params: Mapping[str, Any]) -> tuple[Situation, Plan]:
    witness, synced = sites.read_witness(pair.settings), params["synced"] or fence.read_state()["synced"]
    found = Situation(pair.own.observe(), pair.peer.observe(), witness, synced, time.time())
    return found, failover_plan.plan(pair.settings, found, planned=params["planned"], fenced=params["fenced"])


def plan(pair: Pair, params: Mapping[str, Any]) -> Result:
    """Describe the failover. Raises Failed if it is impossible or unsafe."""
    return {"changed": False, "lines": _plan(pair, params)[1].lines}


def promote(pair: Pair, params: Mapping[str, Any]) -> Result:
    """Stop writes at the other site, and promote this one. Raises Failed."""
    started = time.monotonic()
    found, chosen = _plan(pair, params)
    if chosen.mode == "finish":
        return {"changed": False, "statistics": {"mode": chosen.mode}}
    if chosen.mode == "planned":
        _drain(pair, found, params["password"])
    claim = Claim(found.latest.generation + 1, pair.own.name)
    # Keep the other site's lease in the claim until the promotion, so that a rerun waits again.
    pair.own.configure(replace(found.own.claim, generation=claim.generation, active=claim.active).config())
    if not sites.write_witness(pair.settings, claim) and chosen.wait:
        raise Failed("cannot write to the witness bucket, so nothing was promoted; rerun, or use --fenced")
    time.sleep(chosen.wait)
    pair.own.configure({"standby_cluster": None, **claim.config(), **WITH_SLOT})
    if reason := until(lambda: "" if pair.own.observe().primary else "no member was promoted", PROMOTE_TIMEOUT):
        raise Failed(f"{reason} within {PROMOTE_TIMEOUT} s; see journalctl -u patroni, and rerun")
    metrics = {"mode": chosen.mode, "generation": claim.generation, "seconds": round(time.monotonic() - started, 1)}
    if chosen.mode == "unplanned" and found.synced:
        metrics["synced_at"] = int(found.synced)
    return {"changed": True, "statistics": metrics}


def finish(pair: Pair, _params: Mapping[str, Any]) -> Result:
    """Attach the other site if it is a standby. Raises Failed if it then does not stream."""
    own, peer, name = pair.own.observe(), pair.peer.observe(), pair.peer.name
    if not (peer.standby and peer.system == own.system):
        note = f"There is no standby now. When {name} is back, deploy it to make it the standby."
        return {"changed": False, "lines": [note]}
    changed = attach(pair.own, pair.peer, pair.paired(own.claim, pair.own), (own, peer))
    if reason := await_streaming(pair.peer, CATCH_UP_TIMEOUT):
        raise Failed(f"{pair.own.name} is active, but {reason}; see journalctl -u patroni there")
    return {"changed": changed, "lines": [f"{name} is the standby."]}


def _drain(pair: Pair, found: Situation, password: str) -> None:
    """Demote the other site and receive the rest of its WAL. On failure, restore its role and raise Failed."""
    source = found.peer.primary or found.peer.standby_leader
    if source is None:
        raise Failed(f"{pair.peer.name} has no leader")
    address = str(urlsplit(pair.peer.urls[source.name]).hostname)
    if found.peer.primary:
        _approach(pair, source, address, password)
    try:
        # With several hosts and a slot, Patroni would connect only to a primary.
        pair.own.configure({"standby_cluster": {"host": address, "port": pair.peer.source["port"]}, **WITHOUT_SLOT})
        pair.peer.configure(pair.own.as_source())
        _catch_up(pair, source.name)
    except Failed as error:
        outcome = _roll_back(pair.peer, pair.own) if found.peer.primary else "Neither site takes writes"
        raise Failed(f"the failover was aborted: {error}. {outcome}") from error


def _catch_up(pair: Pair, source: str) -> None:
    def problem() -> str:
        peer = pair.peer.observe()
        return failover_plan.catch_up_problem(pair.own.observe(), peer, source)

    if reason := until(problem, CATCH_UP_TIMEOUT):
        raise Failed(f"{reason} after {CATCH_UP_TIMEOUT} s")


def _approach(pair: Pair, primary: Member, address: str, password: str) -> None:
    """Shorten the outage: take a checkpoint, because the demotion causes a crash recovery, and wait for a small lag."""
    access = {"user": "postgres", "password": password, "sslmode": "verify-full", "sslrootcert": pair.settings.ca}
    port = pair.peer.source["port"]
    with closing(driver.open_session(host=address, port=port, dbname="postgres", connect_timeout=10, **access)) as db:
        driver.query(db, "CHECKPOINT")

    def behind() -> str:
        source = sites.observe({primary.name: pair.peer.urls[primary.name]}, pair.settings.ca).primary
        leader = pair.own.observe().standby_leader
        if not (source and leader):
            return "a leader has changed"
        lag = source.position - leader.position
        return f"{pair.own.name} is {lag} bytes behind" if lag > MAX_LAG else ""

    if reason := until(behind, APPROACH_TIMEOUT, 1):
        raise Failed(f"{reason}; nothing was changed")


def _roll_back(active: Site, standby: Site) -> str:
    try:
        active.configure({"standby_cluster": None, **WITH_SLOT})
        standby.configure(active.as_source())
    except Failed as error:
        return f"The rollback failed too: {error}. Run `holdfast failover` to the site that should take writes"
    return f"{active.name} takes writes again"
