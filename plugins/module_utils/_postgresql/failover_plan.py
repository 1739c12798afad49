# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide how a site can take over from the other site of its pair, and what that may lose. No I/O."""

from __future__ import annotations

from dataclasses import dataclass

from .._backup.restic import format_time
from .._host.run import Failed
from .sites import Claim, Cluster, Settings, newest

#: Seconds beyond the lease: for a poll that read an outdated confirmation, and for the primary to stop.
LEASE_MARGIN = 10


@dataclass(frozen=True)
class Situation:
    """Both clusters, and the witness's claim if it responded. synced: when this site last had all data, or 0."""

    own: Cluster
    peer: Cluster
    witness: Claim | None
    synced: float
    now: float

    @property
    def latest(self) -> Claim:
        """The newest claim."""
        return newest(self.own.claim, self.peer.claim, self.witness)


@dataclass(frozen=True)
class Plan:
    """mode: `planned`, `unplanned`, or `finish` for a site that is active. wait: seconds until the other is fenced."""

    mode: str
    lines: list[str]
    wait: int = 0


def plan(settings: Settings, found: Situation, *, planned: bool, fenced: bool) -> Plan:
    """Plan the failover to this site. fenced: the operator has turned the other site off. Raises Failed."""
    site, peer = settings.site, settings.peer
    if not found.own.config or not any(member.role for member in found.own.members):
        raise Failed(f"{site} has no running member with access to etcd: {'; '.join(found.own.errors)}")
    if found.own.config.get("pause"):
        raise Failed(f"Patroni is paused in {site}: run `patronictl resume` there")
    if found.own.primary and not found.latest.excludes(site):
        return Plan("finish", [f"PostgreSQL is already active in {site}. Only the remaining steps are repeated."])
    if found.own.standby and not found.own.standby_leader:
        raise Failed(f"{site} has no standby leader; see `holdfast status`")
    if planned:
        _check_planned(settings, found)
        return Plan("planned", [f"postgresql: stop writes in {peer}, and promote {site}. No write is lost."])
    wait, fencing = _fencing(settings, found, fenced=fenced)
    return Plan("unplanned", [_loss(settings, found), fencing], wait)


def _check_planned(settings: Settings, found: Situation) -> None:
    own, other, site, peer = found.own, found.peer, settings.site, settings.peer
    if not (own.standby and own.standby_leader and own.system == (other.system or own.system)):
        raise Failed(f"{site} is not a standby of {peer}: deploy {site} first")
    if other.config.get("pause"):
        raise Failed(f"Patroni is paused in {peer}: run `patronictl resume` there")
    if other.standby and other.standby_leader:  # an interrupted planned failover
        return
    if not (other.primary and other.config):
        cause = "; ".join(other.errors) if not other.members else "it has no primary with access to etcd"
        raise Failed(f"a planned failover needs {peer}: {cause}. Without --planned, {site} takes over alone")
    if not own.standby_leader.streaming:
        raise Failed(f"{site} is not streaming from {peer}; see journalctl -u patroni on {own.standby_leader.name}")


def _loss(settings: Settings, found: Situation) -> str:
    if not found.own.standby and not found.latest.excludes(settings.site):
        return f"postgresql: {settings.site} was the last known active site. It takes writes again."
    if not found.synced:
        return f"postgresql: {settings.site} has never caught up with {settings.peer}. Any write may be lost."
    ago = f"{found.now - found.synced:.0f} s ago"
    return f"postgresql: writes to {settings.peer} since {format_time(found.synced)} ({ago}) may be lost."


def _fencing(settings: Settings, found: Situation, *, fenced: bool) -> tuple[int, str]:
    """Return the seconds until the other site cannot take writes, and an explanation."""
    peer, claim, primary = settings.peer, found.own.claim, found.peer.primary
    if found.peer.standby and not primary:
        return 0, f"{peer} is a standby, and takes no writes."
    if fenced:
        if primary:
            raise Failed(f"--fenced: {peer} is still taking writes on {primary.name}; use --planned")
        return 0, f"You have confirmed that PostgreSQL in {peer} is off. It stays read-only when it returns."
    if not settings.witness:
        doubt = "the sites have no witness"
    elif found.witness is None:
        doubt = "the witness bucket is unreachable"
    elif not (found.own.standby and claim.paired and claim.lease and found.latest.rank == claim.rank):
        doubt = f"{peer} does not depend on a lease"
    else:
        wait = claim.lease + LEASE_MARGIN
        hint = " It is still running: --planned would lose nothing." if primary else ""
        return wait, f"{settings.site} is promoted after {wait} s, when {peer} has stopped taking writes.{hint}"
    advice = "Use --planned, or turn" if primary else "Turn"
    raise Failed(
        f"both sites could take writes, because {doubt}. {advice} off the PostgreSQL hosts of {peer} and rerun "
        "with --fenced (failover_fenced=true)"
    )


def catch_up_problem(own: Cluster, peer: Cluster, source: str) -> str:
    """Return why this site may still lack WAL of the demoted site. source: the member that was its primary.

    That member reports a position only after it has replayed all of its own WAL.
    """
    if peer.primary:
        return f"{peer.primary.name} is still the primary"
    if not any(member.name == source and member.role and member.position for member in peer.members):
        return f"{source} has not restarted as a standby"
    if not own.standby_leader:
        return "this site has no standby leader"
    missing = max(member.position for member in peer.members) - own.standby_leader.position
    return f"{own.standby_leader.name} has not replayed the last {missing} bytes" if missing > 0 else ""
