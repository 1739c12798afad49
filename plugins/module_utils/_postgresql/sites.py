# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two clusters of a standby pair, as their members report them, and the claim that says which site is active.

docs/decisions/0044-standby-site.md explains the protocol.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from .._backup.bucket import Bucket
from .._cluster.rest import Client, FailedError, UnreachableError

SETTINGS = Path("/etc/holdfast/postgresql/standby.json")
#: The key of Patroni's dynamic configuration that holds the claim. Patroni ignores it.
KEY = "holdfast"
#: The replication slot that the active site keeps for its standby.
SLOT = "standby_site"
#: Timeout in seconds for a request to a member or to the witness.
TIMEOUT = 4


@dataclass(frozen=True)
class Settings:
    """The pair from one member's point of view.

    members, peers: the Patroni URLs of this site and of the other, by name. source, peer_source: the `host` and `port`
    to stream from each site. lease: in seconds. witness: a bucket, or empty. standby: whether it is declared as one.
    """

    site: str
    peer: str
    name: str
    members: Mapping[str, str]
    peers: Mapping[str, str]
    source: Mapping[str, Any]
    peer_source: Mapping[str, Any]
    ca: str
    data: str
    bin: str
    lease: int
    standby: bool
    witness: Mapping[str, str] = field(repr=False)

    @classmethod
    def load(cls) -> Settings:
        """Read the settings that the role has installed. Raises OSError."""
        return cls(**json.loads(SETTINGS.read_text(encoding="utf-8")))


@dataclass(frozen=True)
class Claim:
    """The right of the site `active` to take writes. Every failover increases the generation.

    paired: a standby could take over, so the site must prove that none has. lease: the seconds for which such a proof
    holds, or 0 if it holds until the member reboots.
    """

    generation: int = 0
    active: str = ""
    paired: bool = False
    lease: int = 0

    @property
    def rank(self) -> tuple[int, str]:
        """The order of claims. The name decides between two concurrent failovers."""
        return self.generation, self.active

    def config(self) -> dict[str, Any]:
        """Return the claim as part of Patroni's dynamic configuration."""
        return {KEY: asdict(self)}

    def excludes(self, site: str) -> bool:
        """Return whether the claim belongs to another site."""
        return self.active not in ("", site)


def newest(*claims: Claim | None) -> Claim:
    """Return the claim that overrides the others; among equals, the first."""
    return max(filter(None, claims), key=lambda claim: claim.rank, default=Claim())


@dataclass(frozen=True)
class Member:
    """A member that responded. status, config: its `GET /patroni` and `GET /config`, which is empty without its DCS."""

    name: str
    status: Mapping[str, Any]
    config: Mapping[str, Any]

    @property
    def role(self) -> str:
        """`primary`, `standby_leader` or `replica`; empty unless PostgreSQL is running."""
        return str(self.status.get("role", "")) if self.status.get("state") == "running" else ""

    @property
    def position(self) -> int:
        """The bytes of WAL that it has written or replayed."""
        xlog = self.status.get("xlog", {})
        return int(xlog.get("location") or xlog.get("replayed_location") or 0)

    @property
    def streaming(self) -> bool:
        """Whether it is receiving WAL."""
        return bool(self.status.get("replication_state") == "streaming")


@dataclass(frozen=True)
class Cluster:
    """The members of one site that responded, and the error of each other member."""

    members: Sequence[Member] = ()
    errors: Sequence[str] = ()

    def _with_role(self, role: str) -> Member | None:
        return next((member for member in self.members if member.role == role), None)

    @property
    def primary(self) -> Member | None:
        """The member that takes writes."""
        return self._with_role("primary")

    @property
    def standby_leader(self) -> Member | None:
        """The member that streams from the other site."""
        return self._with_role("standby_leader")

    @property
    def config(self) -> Mapping[str, Any]:
        """The dynamic configuration, from the leader if possible."""
        candidates = (self.primary, self.standby_leader, *self.members)
        return next((member.config for member in candidates if member and member.config), {})

    @property
    def standby(self) -> bool:
        """Whether it is configured as a standby cluster."""
        return bool(self.config.get("standby_cluster"))

    @property
    def claim(self) -> Claim:
        """The newest claim that a member knows."""
        configs = (self.config, *(member.config for member in self.members))
        return newest(*(Claim(**config.get(KEY, {})) for config in configs))

    @property
    def system(self) -> str:
        """The system identifier, which a standby shares with its primary. Empty without data."""
        return max((str(member.status.get("database_system_identifier", "")) for member in self.members), default="")


def observe(urls: Mapping[str, str], ca: str) -> Cluster:
    """Query members in parallel."""

    def query(name: str) -> Member | str:
        client = Client([urls[name]], ca_path=ca)
        try:
            status = client.request(urls[name], "/patroni", timeout=TIMEOUT)
        except (UnreachableError, FailedError) as error:
            return str(error)
        try:
            return Member(name, status, client.request(urls[name], "/config", timeout=TIMEOUT))
        except (UnreachableError, FailedError):
            return Member(name, status, {})

    with ThreadPoolExecutor(len(urls)) as pool:
        results = list(pool.map(query, urls))
    return Cluster(
        [one for one in results if isinstance(one, Member)], [one for one in results if isinstance(one, str)]
    )


def read_witness(settings: Settings) -> Claim | None:
    """Return the newest claim in the bucket, or None if there is no bucket or it cannot be read."""
    if not settings.witness:
        return None
    try:
        names = [name.partition("-") for name in Bucket(settings.witness, TIMEOUT).files("claims", recurse=False)]
    except (UnreachableError, FailedError):
        return None
    return newest(*(Claim(int(number), site) for number, _, site in names if number.isdecimal()))


def write_witness(settings: Settings, claim: Claim) -> bool:
    """Record a claim in the bucket, and return whether the bucket now has it or a newer one."""
    if not settings.witness:
        return False
    bucket = Bucket(settings.witness, TIMEOUT)
    try:
        bucket.request("PUT", f"{bucket.prefix}claims/{claim.generation}-{claim.active}", {})
    except (UnreachableError, FailedError):
        return newest(read_witness(settings)).rank >= claim.rank  # only the response may have been lost
    return True
