# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster runs stock Patroni. The short lease is an option that a cluster keeps until its owner ends it."""

from __future__ import annotations

import json

from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded
from tests.waiting import eventually

LAUNCHER = "/usr/local/lib/holdfast/patroni"
DROP_INS = "/etc/systemd/system/patroni.service.d"
STOCK = "/usr/bin/patroni"


def deploy(lab: RunningLab, *options: str) -> str:
    return assert_succeeded(lab.play(ROOT / "playbooks/site.yml", "--tags", "postgresql", *options))


def running_scripts(service: PostgreSQL) -> set[str]:
    command = "ps -o args= -p $(systemctl show -P MainPID patroni)"
    return {service.lab.run(host, command).split()[1] for host in service.members}


def await_lease(service: PostgreSQL, seconds: int) -> None:
    eventually(lambda: service.lease_seconds() == seconds, 60, f"the leader's lease is {seconds} s")


def test_short_lease_is_kept_until_it_is_ended(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    assert running_scripts(service) == {STOCK}
    await_lease(service, 20)
    try:
        deploy(lab, "--extra-vars", json.dumps({"postgresql_ttl": 12}))
        assert running_scripts(service) == {LAUNCHER}
        await_lease(service, 12)
        assert " changed " not in deploy(lab).partition("\nservice ")[0]

        # A member that looks new, alone in its run, must not change the lease of the others.
        replica = next(host for host in service.members if host != service.leader())
        lab.run(replica, f"systemctl stop patroni; rm -r {DROP_INS} /var/lib/postgresql/*/holdfast")
        deploy(lab, "--limit", replica)
        eventually(lambda: not service.sync_problem(), 120, "the members are in sync")
        assert running_scripts(service) == {LAUNCHER}
        assert service.lease_seconds() == 12
    finally:
        deploy(lab, "--extra-vars", json.dumps({"postgresql_ttl": 20}))
    await_lease(service, 20)
    assert_succeeded(lab.make("restart", "SERVICE=postgresql"))
    assert running_scripts(service) == {STOCK}


def test_expired_etcd_tokens_are_not_logged(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    logs = "".join(lab.run(host, "journalctl -u patroni -u etcd -o cat") for host in service.members)
    assert logs.count("Trying to authenticate") > logs.count("Started patroni"), "no token has expired yet"
    assert "eyJhbGci" not in logs  # how every JWT starts
