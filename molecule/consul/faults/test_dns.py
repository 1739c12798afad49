# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every host resolves the healthy instances of a service, despite failures of Consul servers or the DNS forwarder."""

from __future__ import annotations

import time
from functools import partial

import pytest

from molecule.consul.conftest import MEMBERS, Consul
from tests.runs import assert_succeeded
from tests.waiting import eventually

HOSTS = (*MEMBERS, "app-c1", "backup-a1")


@pytest.mark.contract
def test_a_name_resolves_only_to_healthy_instances(consul: Consul) -> None:
    """Each service has its own health check, so stopping etcd does not affect the other services on the host."""
    for host in HOSTS:
        assert consul.resolve_etcd(host) == consul.etcd, host
    stopped = max(consul.etcd)
    consul.lab.run(stopped, "systemctl stop etcd")
    try:
        eventually(lambda: consul.resolve_etcd("app-c1") == consul.etcd - {stopped}, 30, f"DNS omits {stopped}")
    finally:
        consul.lab.run(stopped, "systemctl start etcd")
    eventually(lambda: consul.resolve_etcd("app-c1") == consul.etcd, 60, f"DNS includes {stopped} again")


@pytest.mark.contract
def test_names_resolve_after_the_leader_is_killed(consul: Consul) -> None:
    leader = consul.leader()
    consul.lab.run(leader, "systemctl kill -s KILL consul; systemctl stop consul")
    try:
        for host in HOSTS:
            start = time.monotonic()
            eventually(partial(consul.resolve_etcd, host), 10, f"{host} resolves etcd", pause=0.1)
            assert time.monotonic() - start < 5
    finally:
        consul.lab.run(leader, "systemctl start consul")
    other = next(host for host in MEMBERS if host != leader)
    eventually(lambda: consul.is_healthy(other), 60, "all servers are voters again")


def test_other_names_resolve_while_the_forwarder_is_down(consul: Consul) -> None:
    """Lookups fall back to the host's other name servers."""
    lookup = "getent ahostsv4 deb.debian.org"
    before = consul.lab.run("app-c1", f"{lookup} || true")
    if not before:
        pytest.skip("this machine cannot resolve Internet names")
    consul.lab.run("app-c1", "systemctl stop holdfast-consul-names")
    try:
        assert consul.lab.run("app-c1", f"{lookup} || true").split() == before.split()
    finally:
        consul.lab.run("app-c1", "systemctl start holdfast-consul-names")
    eventually(lambda: consul.resolve_etcd("app-c1") == consul.etcd, 30, "Consul names resolve again")


def test_resolv_conf_is_repaired(consul: Consul) -> None:
    lab, host = consul.lab, "app-c1"
    rewrite = "grep -v 127.0.0.55 /etc/resolv.conf > /etc/resolv.conf.dhcp; mv /etc/resolv.conf.dhcp /etc/resolv.conf"
    lab.run(host, rewrite)
    eventually(lambda: consul.resolve_etcd(host) == consul.etcd, 10, "the host repairs the file by itself")
    lab.run(host, f"systemctl stop holdfast-consul-resolver.path; {rewrite}; echo options rotate >> /etc/resolv.conf")
    try:
        failed = consul.play("verify", "--limit", host, tags="consul_names")
        assert failed.returncode == 2
        assert "/etc/resolv.conf does not begin with `nameserver 127.0.0.55`" in failed.stdout
        result = consul.play("site", "--limit", host, tags="consul_names")
        assert "`options rotate`" in " ".join((assert_succeeded(result) + result.stderr).split())
        assert lab.run(host, "head -1 /etc/resolv.conf") == "nameserver 127.0.0.55\n"
    finally:
        lab.run(host, "sed -i '/^options rotate$/d' /etc/resolv.conf; systemctl start holdfast-consul-resolver.path")
    assert consul.resolve_etcd(host) == consul.etcd


def test_names_resolve_through_systemd_resolved(consul: Consul) -> None:
    lab, host = consul.lab, "backup-a1"
    before = lab.run(host, "cat /etc/resolv.conf")
    lab.run(
        host, "DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install systemd-resolved", timeout=180
    )
    try:
        lab.run(
            host, "systemctl start systemd-resolved; ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf"
        )
        assert not consul.resolve_etcd(host)
        assert_succeeded(consul.play("site", "--limit", host, tags="consul_names"))
        eventually(lambda: consul.resolve_etcd(host) == consul.etcd, 10, "systemd-resolved queries the forwarder")
        assert_succeeded(consul.play("verify", "--limit", host, tags="consul_names"))
    finally:
        lab.run(host, "DEBIAN_FRONTEND=noninteractive apt-get -qy purge systemd-resolved", timeout=180)
        lab.run(host, "rm -f /etc/resolv.conf; cat > /etc/resolv.conf; chmod 644 /etc/resolv.conf", before)
    assert_succeeded(consul.play("site", "--limit", host, tags="consul_names"))
    assert consul.resolve_etcd(host) == consul.etcd
