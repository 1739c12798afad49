# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab with two sites: write to both at once, cut one off, and serve their public name."""

from __future__ import annotations

import base64
import secrets
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

import dns.message
import dns.query

from tests import disasters
from tests.chaos import services
from tests.chaos.ledger import Entry, Ledger, writing
from tests.lab.running import RunningLab
from tests.operating import Holdfast
from tests.waiting import eventually

ZONE = "example.test"
BACKUP_STATE = "/var/lib/holdfast/backup"


@dataclass(frozen=True)
class Site:
    """One site. client: its application host."""

    lab: RunningLab
    client: str

    @property
    def holdfast(self) -> Holdfast:
        return Holdfast(self.lab)

    @cached_property
    def postgresql(self) -> Any:
        return services.load("postgresql", self.lab)

    def runbook(self, line: str, *more: str, code: int = 0) -> str:
        """Run a command that the runbook must contain, and return its output without line breaks."""
        words = disasters.documented("standby", line)
        return " ".join(self.holdfast(*(words[2:] if words[0] == "--site" else words), *more, code=code).split())

    def primaries(self) -> list[str]:
        """Return the members that are out of recovery."""
        query = "runuser -u postgres -- psql -XAtc 'SELECT pg_is_in_recovery()' 2>/dev/null"
        return [host for host in self.postgresql.members if self.lab.run(host, query, check=False).strip() == "f"]

    def rows(self, run: str) -> set[int]:
        """Return the numbers of a run that all members have."""
        return set.intersection(*map(set, self.postgresql.present(run).values()))

    @contextmanager
    def cut_off(self, addresses: list[str]) -> Iterator[None]:
        """Drop the traffic between this site's database hosts and these addresses. Its clients still reach them."""
        listed = ", ".join(addresses)
        rules = f"""table ip cut {{
            chain out {{ type filter hook output priority 0; ip daddr {{ {listed} }} tcp sport != 22 drop; }}
        }}\n"""
        for host in self.postgresql.members:
            self.lab.run(host, "nft -f -", rules)
        try:
            yield
        finally:
            for host in self.postgresql.members:
                self.lab.run(host, "nft delete table ip cut", check=False)

    @contextmanager
    def stalled_refresh(self, service: str) -> Iterator[Future[str]]:
        """Start a refresh that cannot download its backup until the block ends, and yield its output."""
        members = services.load(service, self.lab).members
        for host in members:
            self.lab.run(host, f"systemd-run --collect --unit=stall flock {BACKUP_STATE}/{service}/lock sleep 600")

        def downloading() -> bool:
            return any(self.lab.run(host, "ls /run/tmp*/passphrase 2>/dev/null", check=False) for host in members)

        with ThreadPoolExecutor() as pool:
            try:
                output = pool.submit(self.holdfast, "refresh", service)
                eventually(downloading, 120, "the refresh has reached its download")
                yield output
            finally:
                for host in members:
                    self.lab.run(host, "systemctl stop stall")


@dataclass
class Writes:
    """What one site's client has written."""

    run: str
    ledger: Ledger
    entries: list[Entry] = field(default_factory=list)

    @property
    def acknowledged(self) -> list[Entry]:
        return [entry for entry in self.entries if entry.outcome == "acknowledged"]

    @property
    def numbers(self) -> set[int]:
        return {entry.number for entry in self.acknowledged}

    def await_write(self, seconds: float = 60) -> None:
        since = time.monotonic()
        eventually(lambda: self.ledger.last_acknowledged() > since, seconds, f"{self.ledger.host} writes")


@contextmanager
def writing_to_both(active: Site, standby: Site) -> Iterator[tuple[Writes, Writes]]:
    """Let the application of each site write to its own site throughout."""
    install = "python3 -c 'import psycopg2' 2>/dev/null || apt-get -qy install python3-psycopg2 >/dev/null"
    standby.lab.run(standby.client, install, timeout=300)
    settings, both = active.postgresql.prepare(active.client, ""), []
    with ExitStack() as stack:
        for site in (active, standby):
            run, ledger = f"{site.lab.site}-{time.time_ns():x}", Ledger(site.lab, site.client, 10)
            entries = stack.enter_context(writing(ledger, site.postgresql.client, {**settings, "run": run}, run))
            both.append(Writes(run, ledger, entries))
        both[0].await_write()
        yield both[0], both[1]


def pause_between(old: Writes, new: Writes) -> float:
    """Assert that the sites never took writes at the same time, and return the seconds in which neither did."""
    last, first = max(entry.ended for entry in old.acknowledged), min(entry.ended for entry in new.acknowledged)
    assert last < first, f"both sites took writes for {last - first:.1f} s"
    return first - last


@dataclass(frozen=True)
class NameServer:
    """Debian's BIND on a lab host, with one zone that a key may update."""

    lab: RunningLab
    host: str
    secret: str
    port = 5353

    @classmethod
    def start(cls, lab: RunningLab, host: str) -> NameServer:
        server = cls(lab, host, base64.b64encode(secrets.token_bytes(32)).decode())
        config = f"""options {{ directory "/var/cache/bind"; listen-on port {cls.port} {{ any; }};
            listen-on-v6 {{ none; }}; recursion no; notify no; dnssec-validation no; }};
        key failover {{ algorithm hmac-sha256; secret "{server.secret}"; }};
        zone "{ZONE}" {{ type primary; file "/var/lib/bind/zone"; allow-update {{ key failover; }}; }};
        """
        zone = "$TTL 60\n@ SOA ns admin 1 60 60 60 60\n@ NS ns\nns A 192.0.2.53\nshop CNAME elsewhere.example.\n"
        lab.run(host, "systemctl mask named; apt-get -qy install bind9 >/dev/null", timeout=300)
        lab.run(host, "rm -f /var/lib/bind/*; cat > /var/lib/bind/zone", zone)
        lab.run(host, "cat > /etc/bind/named.conf; systemctl unmask named; systemctl restart named", config)
        return server

    def settings(self, records: Mapping[str, str]) -> dict[str, Any]:
        """Open the firewall, which a deployment may have closed, and return `site_failover_dns`."""
        self.lab.run(self.host, f"nft insert rule inet holdfast declared tcp dport {self.port} accept")
        server = {"servers": [self.lab.address(self.host)], "port": self.port, "zone": ZONE}
        return server | {"key_name": "failover", "key_secret": self.secret, "records": records}

    def resolve(self, name: str) -> list[str]:
        query = dns.message.make_query(f"{name}.{ZONE}", "A")
        response = dns.query.tcp(query, self.lab.address(self.host), 5, self.port)
        return [str(record) for rrset in response.answer for record in rrset]
