# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Flows resolved against an inventory: which sources may connect to which ports."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, CatalogueError
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import flows as site_flows
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.flows import Inbound

SERVICES = """
base:
  {kind: stateless, everywhere: true, ports: {ssh: {number: 22}}, flows: [{from: admin, to: ssh}], operations: [main]}
etcd:
  tier: data
  kind: quorum
  after: [base]
  ports: {client: {number: 2379}, peer: {number: 2380}, debug: {number: 2381}}
  flows: [{from: etcd, to: peer}, {from: etcd, to: client}]
  operations: [main]
alerts:
  tier: ops
  kind: stateless
  after: [etcd]
  ports: {web: {number: 9093}, gossip: {number: 9094, protocol: udp}}
  flows: [{from: [admin, tier/ops], to: web}, {from: tier/edge, to: web}, {from: alerts, to: gossip}]
  operations: [main]
time:
  tier: ops
  kind: stateless
  ports: {ntp: {number: 123, protocol: udp}}
  flows: [{from: site, to: ntp}]
  operations: [main]
everyone:
  {tier: ops, kind: stateless, ports: {log: {number: 514}}, flows: [{from: base, to: log}], operations: [main]}
postgresql:
  tier: data
  kind: replicated
  after: [etcd]
  connects: {etcd: client}
  backup: {method: pgbackrest, every: 6h}
  operations: [main]
watch: {tier: ops, kind: stateless, scrapes: true, operations: [main]}
knock: {tier: ops, kind: stateless, ports: {web: {number: 9115}}, probes: web, operations: [main]}
queue:
  tier: data
  kind: quorum
  ports: {client: {number: 5671}, metrics: {number: 15692, closed: true}, names: {number: 4369}}
  metrics: {port: metrics}
  login: {port: client}
  operations: [main]
store:
  tier: ops
  kind: replicated
  ports: {sftp: {number: 2222}}
  flows: [{from: [backups, alerts], to: sftp}]
  operations: [main]
"""


@dataclass
class Peers:
    """A fake inventory with fixed values."""

    groups: dict[str, list[str]] = field(default_factory=dict)
    tiers: dict[str, list[str]] = field(default_factory=dict)
    admins: list[str] = field(default_factory=list)

    def everyone(self) -> Iterable[str]:
        return sorted({address for group in self.groups.values() for address in group})

    def members(self, service: str) -> Iterable[str]:
        return self.groups.get(service, [])

    def tier(self, tier: str) -> Iterable[str]:
        return self.tiers.get(tier, [])

    def admin(self) -> Iterable[str]:
        return self.admins

    def clients(self) -> Iterable[str]:
        return ["0.0.0.0/0"]

    def pods(self) -> Iterable[str]:
        return ["10.244.0.0/16"]


OPS = ("10.0.9.5", "10.0.9.6", "10.0.9.7")
PEERS = Peers(
    groups={
        "etcd": ["10.0.2.11", "10.0.10.11", "10.0.1.11"],
        "postgresql": ["10.0.1.11", "10.0.1.12"],
        "alerts": ["10.0.9.5"],
        "watch": ["10.0.9.6"],
        "knock": ["10.0.9.7"],
    },
    tiers={"ops": ["10.0.9.5", "10.0.9.6"]},
    admins=["192.0.2.0/24", "10.0.9.6"],
)


@pytest.fixture(scope="module")
def catalogue(tmp_path_factory: pytest.TempPathFactory) -> Catalogue:
    """Return a small catalogue."""
    root: Path = tmp_path_factory.mktemp("roles")
    for name, descriptor in yaml.safe_load(SERVICES).items():
        file = root / name / "meta" / "service.yml"
        file.parent.mkdir(parents=True)
        file.write_text(yaml.safe_dump(descriptor), encoding="utf-8")
    return services_catalogue.load([root])


@pytest.mark.parametrize(
    ("service", "port", "sources"),
    [
        ("base", "ssh", ("10.0.9.6", "192.0.2.0/24")),
        ("etcd", "peer", ("10.0.1.11", "10.0.2.11", "10.0.10.11")),
        ("etcd", "client", ("10.0.1.11", "10.0.1.12", "10.0.2.11", "10.0.10.11")),
        ("etcd", "debug", ()),
        ("alerts", "web", ("10.0.9.5", "10.0.9.6", "192.0.2.0/24")),
        ("alerts", "gossip", ("10.0.9.5",)),
        ("time", "ntp", ("10.0.1.11", "10.0.1.12", "10.0.2.11", *OPS, "10.0.10.11")),
        ("queue", "metrics", ("10.0.9.6",)),
        ("queue", "client", ("10.0.9.7",)),
        ("queue", "names", ()),
        ("store", "sftp", ("10.0.1.11", "10.0.1.12", "10.0.9.5")),
        ("everyone", "log", ("10.0.1.11", "10.0.1.12", "10.0.2.11", *OPS, "10.0.10.11")),
    ],
)
def test_sources_of_a_port_resolve_to_sorted_addresses(
    catalogue: Catalogue, service: str, port: str, sources: tuple[str, ...]
) -> None:
    assert site_flows.sources(catalogue, PEERS, service, port) == sources


@pytest.mark.parametrize(
    ("service", "port", "message"),
    [
        ("etdc", "client", "unknown service; did you mean 'etcd'?"),
        ("etcd", "peers", "unknown port; did you mean 'peer'?"),
    ],
)
def test_sources_rejects_an_unknown_service_or_port(
    catalogue: Catalogue, service: str, port: str, message: str
) -> None:
    with pytest.raises(CatalogueError) as caught:
        site_flows.sources(catalogue, PEERS, service, port)
    assert message in str(caught.value)


SSH = Inbound("base", "ssh", 22, "tcp", ("10.0.9.6", "192.0.2.0/24"))


@pytest.mark.parametrize(
    ("groups", "overrides", "flows"),
    [
        ([], {}, [SSH]),
        (["zone_a", "postgresql"], {}, [SSH]),
        (
            ["etcd"],
            {"etcd": {"client": 10000}},
            [
                SSH,
                Inbound("etcd", "client", 10000, "tcp", ("10.0.1.11", "10.0.1.12", "10.0.2.11", "10.0.10.11")),
                Inbound("etcd", "peer", 2380, "tcp", ("10.0.1.11", "10.0.2.11", "10.0.10.11")),
            ],
        ),
        (
            ["alerts"],
            {"base": {"ssh": 2222}},
            [
                Inbound("base", "ssh", 2222, "tcp", SSH.sources),
                Inbound("alerts", "gossip", 9094, "udp", ("10.0.9.5",)),
                Inbound("alerts", "web", 9093, "tcp", ("10.0.9.5", "10.0.9.6", "192.0.2.0/24")),
            ],
        ),
    ],
)
def test_inbound_flows_follow_host_groups_and_port_overrides(
    catalogue: Catalogue, groups: list[str], overrides: dict[str, dict[str, int]], flows: list[Inbound]
) -> None:
    assert site_flows.inbound(catalogue, PEERS, catalogue.site_services(groups), overrides) == flows


def test_inbound_flows_are_listed_in_service_start_order(catalogue: Catalogue) -> None:
    found = site_flows.inbound(catalogue, PEERS, catalogue.site_services(["alerts", "etcd", "time"]), {})
    assert list(dict.fromkeys(flow.service for flow in found)) == ["base", "etcd", "alerts", "time"]


@pytest.mark.parametrize(
    ("overrides", "message"),
    [
        ({"etcd": {"client": 2380}}, "etcd.client and etcd.peer both listen on tcp port 2380"),
        ({"etcd": {"clint": 1}}, "site_ports.etcd.clint: unknown port; did you mean 'client'?"),
        ({"etc": {"client": 1}}, "site_ports.etc: unknown service; did you mean 'etcd'?"),
    ],
)
def test_inbound_rejects_conflicting_or_unknown_port_overrides(
    catalogue: Catalogue, overrides: dict[str, dict[str, int]], message: str
) -> None:
    with pytest.raises(CatalogueError) as caught:
        site_flows.inbound(catalogue, PEERS, catalogue.site_services(["etcd"]), overrides)
    assert message in str(caught.value)
