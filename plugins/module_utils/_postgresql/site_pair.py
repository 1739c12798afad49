# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change the Patroni configuration of either site of a pair, and attach a standby to the active site."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from .._host.run import Failed
from .._host.wait import until
from . import patroni, sites
from .patroni_rest import Client, FailedError, ResponseLostError, UnreachableError
from .sites import Claim, Cluster, Settings

#: Seconds for every member to apply a change.
APPLY_TIMEOUT = 30
#: The configuration of the active site, and the part that a standby removes.
WITH_SLOT: dict[str, Any] = {"slots": {sites.SLOT: {"type": "physical"}}}
WITHOUT_SLOT: dict[str, Any] = {"slots": {sites.SLOT: None}}


def pending(config: Mapping[str, Any], change: Mapping[str, Any]) -> dict[str, Any]:
    """Return the PATCH that applies a change, in which each top-level key is complete."""
    return patroni.plan({key: config[key] for key in change if key in config}, change).patch


@dataclass(frozen=True)
class Site:
    """One site's cluster. source: the `host` and `port` to stream from it. check: only report changes."""

    name: str
    urls: Mapping[str, str]
    source: Mapping[str, Any]
    ca: str
    client: Client
    check: bool

    def observe(self) -> Cluster:
        """Query its members."""
        return sites.observe(self.urls, self.ca)

    def as_source(self) -> dict[str, Any]:
        """Return the configuration of a cluster that follows this site's primary."""
        return {"standby_cluster": {**self.source, "primary_slot_name": sites.SLOT}, **WITHOUT_SLOT}

    def configure(self, change: Mapping[str, Any], cluster: Cluster | None = None) -> bool:
        """Apply a change, and wait until every member that responds has it. Returns whether anything changed.

        cluster: a recent observation. Raises Failed.
        """
        cluster = cluster or self.observe()
        members = [member for member in cluster.members if member.config]
        if not members:
            raise Failed(f"cannot read the Patroni configuration of {self.name}: {'; '.join(cluster.errors)}")
        patch = pending(cluster.config, change)
        if not patch or self.check:
            return bool(patch)
        try:
            with suppress(ResponseLostError):  # reading it back shows whether it was applied
                self.client.request(self.urls[members[0].name], "/config", method="PATCH", body=patch)
        except (UnreachableError, FailedError) as error:
            raise Failed(f"cannot configure {self.name}: {error}; deploy both sites") from error
        responding = {member.name: self.urls[member.name] for member in members}

        def outdated() -> list[str]:
            current = [member for member in sites.observe(responding, self.ca).members if member.config]
            return [member.name for member in current if pending(member.config, change)] if current else [*responding]

        if names := until(outdated, APPLY_TIMEOUT):
            raise Failed(f"{', '.join(names)} did not apply the new configuration within {APPLY_TIMEOUT} s")
        return True


@dataclass(frozen=True)
class Pair:
    """This site and the other one."""

    settings: Settings
    own: Site
    peer: Site

    @classmethod
    def connect(cls, settings: Settings, access: Mapping[str, str], peer_password: str, *, check: bool) -> Pair:
        """Prepare the clients. access: this site's Patroni credentials, as in the `guard` option."""

        def site(name: str, urls: Mapping[str, str], source: Mapping[str, Any], password: str) -> Site:
            client = Client(
                list(urls.values()),
                ca_path=settings.ca,
                client_cert=access["certificate"],
                client_key=access["key"],
                username=access["user"],
                password=password,
            )
            return Site(name, urls, source, settings.ca, client, check)

        own = site(settings.site, settings.members, settings.source, access["password"])
        return cls(settings, own, site(settings.peer, settings.peers, settings.peer_source, peer_password))

    def paired(self, known: Claim, active: Site) -> Claim:
        """Return the claim of an active site that has a standby. Only that site changes its lease."""
        lease = known.lease if known.paired and active is self.peer else self.settings.lease
        return Claim(max(known.generation, 1), active.name, paired=True, lease=lease)


def attach(active: Site, standby: Site, claim: Claim, clusters: tuple[Cluster, Cluster]) -> bool:
    """Make one site follow the other. Returns whether anything changed. clusters: recent observations of the two.

    A standby relies on the lease in its own configuration, so it must never have one that the active site lacks.
    """
    leading, following = {**claim.config(), **WITH_SLOT}, {**claim.config(), **active.as_source()}
    if not pending(clusters[0].config, leading):
        return standby.configure(following, clusters[1])
    standby.configure({**following, **replace(claim, paired=False, lease=0).config()}, clusters[1])
    active.configure(leading, clusters[0])
    standby.configure(following)
    return True
