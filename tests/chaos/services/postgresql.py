# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chaos support for PostgreSQL with Patroni and etcd: its client, leader lookup, sync check and specific faults."""

from __future__ import annotations

import json
import math
import time
from base64 import b64decode
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path
from typing import Any

from tests.chaos import faults
from tests.chaos.faults import Fault, Skipped, await_sync
from tests.chaos.judge import Limits
from tests.chaos.services import Service
from tests.lab.machine import LabError
from tests.lab.running import ROOT
from tests.waiting import eventually

NAME = "postgresql.lab.internal"
CA = "/etc/holdfast/ca.crt"
PKI = "/etc/holdfast/pki/etcd"


class PostgreSQL(Service):
    """A cluster with one member in each zone, each next to an etcd member."""

    name = "postgresql"
    client = Path(__file__).with_name("postgresql_client.py")

    @cached_property
    def members(self) -> Sequence[str]:
        return self.lab.group("postgresql")

    @cached_property
    def etcd_members(self) -> Sequence[str]:
        return self.lab.group("etcd")

    @cached_property
    def clients(self) -> Sequence[str]:
        return [*self.lab.group("tier_app"), *self.members]

    @cached_property
    def _credential(self) -> tuple[str, str]:
        return self.lab.credential("postgresql/app_rw")

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:
        install = "apt-get -qy install python3-psycopg2 >/dev/null"
        self.lab.run(host, f"python3 -c 'import psycopg2' 2>/dev/null || {install}", timeout=300)
        # No primary key, so that duplicate writes are visible.
        self.sql(
            self.leader(),
            "SET ROLE app; CREATE TABLE IF NOT EXISTS app.chaos_ledger (run text NOT NULL, number bigint NOT NULL)",
        )
        user, password = self._credential
        connection = {
            "host": NAME,
            "port": 5000,
            "dbname": "app",
            "user": user,
            "password": password,
            "sslmode": "verify-full",
            "sslrootcert": CA,
            "connect_timeout": 2,
            "tcp_user_timeout": 3000,
        }
        return {"run": run, "connection": connection}

    def sql(self, host: str, statement: str) -> str:
        """Run a statement on a member as the superuser, and return its output."""
        return self.lab.run(host, "runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -d app", statement).strip()

    def view(self, host: str) -> dict[str, dict[str, Any]]:
        """Return one Patroni's view of the members by name, or {} if it does not respond. Faster than `patronictl`."""
        request = "printf 'GET /cluster HTTP/1.0\\r\\n\\r\\n'"
        tls = f"-quiet -verify_quiet -verify_return_error -CAfile {CA} -connect $(hostname):8008"
        response = self.lab.run(host, f"{request} | timeout 8 openssl s_client {tls} 2>/dev/null", check=False)
        body = response.partition("\n\n")[2]
        members = json.loads(body).get("members", []) if body.startswith("{") else []
        return {member["name"]: member for member in members}

    def cluster(self) -> dict[str, dict[str, Any]]:
        """Return the view of the first member that responds."""
        for host in self.members:
            if members := self.view(host):
                return members
        raise LabError("no Patroni member responds")

    def leader(self) -> str:
        for name, member in self.cluster().items():
            if member["role"] == "leader" and member["state"] == "running":
                return name
        raise LabError("PostgreSQL has no leader")

    def etcdctl(self, host: str, arguments: str) -> str:
        """Run etcdctl on a host against all etcd members, and return its output, even if some do not respond."""
        urls = ",".join(f"https://{member}:2379" for member in self.etcd_members)
        tls = f"--cacert={PKI}/ca.crt --cert={PKI}/etcd.crt --key={PKI}/etcd.key"
        login = ". /etc/holdfast/etcd/etcdctl.env; export ETCDCTL_USER"
        options = f"--dial-timeout=3s --command-timeout=3s {tls} --endpoints={urls}"
        return self.lab.run(host, f"{login}; etcdctl {options} {arguments} 2>/dev/null", check=False)

    def etcd_statuses(self) -> dict[str, dict[str, Any]]:
        """Return the status of each etcd member that responds, by host."""
        for host in self.etcd_members:
            output = self.etcdctl(host, "endpoint status -w json")
            if output.startswith("["):
                items = json.loads(output)
                return {item["Endpoint"].removeprefix("https://").split(":")[0]: item["Status"] for item in items}
        return {}

    def etcd(self) -> tuple[str, list[str]]:
        """Return the etcd leader's host (empty if there is none) and the members that respond."""
        statuses = self.etcd_statuses()
        leaders = [name for name, status in statuses.items() if status.get("leader") == status["header"]["member_id"]]
        return (leaders[0] if len(leaders) == 1 else ""), sorted(statuses)

    def move_etcd_leader(self, host: str) -> None:
        """Make a host the etcd leader. Raises LabError."""
        self.etcdctl(host, f"move-leader {self.etcd_statuses()[host]['header']['member_id']:x}")
        if self.etcd()[0] != host:
            raise LabError(f"{host} did not become the etcd leader")

    def lease_seconds(self) -> int:
        """Return the TTL that etcd granted for the leader key."""
        host = self.etcd_members[0]
        keys = json.loads(self.etcdctl(host, "get --prefix /holdfast/postgresql/ -w json"))["kvs"]
        lease = next(key["lease"] for key in keys if "lease" in key and b64decode(key["key"]).endswith(b"/leader"))
        return int(json.loads(self.etcdctl(host, f"lease timetolive {lease:x} -w json"))["granted-ttl"])

    def sync_problem(self) -> str:
        # A partitioned member keeps a stale view for a while, so all members must agree.
        for host in self.members:
            seen = self.view(host)
            if problem := members_sync_problem(seen, self.members) if seen else "no response":
                return f"Patroni on {host}: {problem}"
        leader, responding = self.etcd()
        if missing := sorted(set(self.etcd_members) - set(responding)):
            return f"etcd does not respond on {', '.join(missing)}"
        return "" if leader else "etcd has no leader"

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        flush_lsn = self.sql(self.leader(), "SELECT pg_current_wal_flush_lsn()")
        caught_up = f"SELECT NOT pg_is_in_recovery() OR pg_last_wal_replay_lsn() >= '{flush_lsn}'"
        eventually(
            lambda: all(self.sql(host, caught_up) == "t" for host in self.members),
            240,
            f"every replica has replayed the WAL up to {flush_lsn}",
        )
        stored = {}
        for host in self.members:
            numbers = self.sql(host, f"SELECT number FROM app.chaos_ledger WHERE run = '{run}'")
            stored[host] = [int(number) for number in numbers.split()]
        return stored

    def cluster_state(self) -> Mapping[str, Any]:
        return {"leader": self.leader(), "etcd_leader": self.etcd()[0]}


def members_sync_problem(cluster: Mapping[str, Mapping[str, Any]], members: Sequence[str]) -> str:
    """Return why the cluster in Patroni's `/cluster` response is not in sync, or an empty string if it is."""
    roles = {name: member["role"] for name, member in cluster.items()}
    if missing := sorted(set(members) - set(cluster)):
        return f"{', '.join(missing)} did not join"
    if list(roles.values()).count("leader") != 1:
        return f"expected exactly one leader: {roles}"
    if len({member.get("timeline") for member in cluster.values()}) > 1:
        return "members are on different timelines"
    for name, member in cluster.items():
        state, lag = member["state"], member.get("lag", 0)
        if roles[name] == "leader" and state != "running":
            return f"{name} is the leader but is {state}"
        if roles[name] != "leader" and (state != "streaming" or lag == "unknown" or int(lag) > 1024 * 1024):
            return f"{name} is {state}, {lag} bytes behind"
        if roles[name] not in ("leader", "quorum_standby", "sync_standby"):
            return f"{name} is not a synchronous standby yet"
    return ""


DATA = "$(echo /var/lib/postgresql/*/holdfast)"
STOP = "systemctl mask --runtime -q patroni; systemctl kill -s KILL patroni; kill -9 $(head -n 1 {data}/postmaster.pid)"


class _PostgreSQLFault(Fault):
    """Base class for PostgreSQL-specific faults."""

    service: PostgreSQL

    def require_backup(self) -> None:
        """Raise Skipped unless a backup exists, because restores and upgrades require one."""
        backups = self.lab.run(self.victims[0], "runuser -u postgres -- pgbackrest info --output=json", check=False)
        if not any(stanza.get("backup") for stanza in json.loads(backups or "[]")):
            raise Skipped("this lab has no PostgreSQL backup; run: make backup SERVICE=postgresql")

    def stop(self, host: str) -> None:
        """Kill a member's Patroni and PostgreSQL and keep them down. Its etcd keeps running."""
        self.lab.run(host, STOP.format(data=DATA), check=False)

    def start(self, host: str) -> None:
        self.lab.run(host, "systemctl unmask --runtime -q patroni; systemctl start patroni")


#: Patroni's 20 s lease, an etcd election that renews it, and the promotion.
FAILOVER = Limits(gap=35.0)


class ZoneKillWithEtcdLeader(faults.ZoneKill, _PostgreSQLFault):
    what = "the zone with the leader and etcd's leader loses power"
    limits = FAILOVER

    def select_victims(self) -> None:
        super().select_victims()
        self.service.move_etcd_leader(self.victims[0])


class ZoneKillWithEtcdFollower(faults.ZoneKill, _PostgreSQLFault):
    what = "the leader's zone loses power, and etcd's leader survives"
    limits = FAILOVER

    def select_victims(self) -> None:
        super().select_victims()
        self.service.move_etcd_leader(self.others()[0])


class KillPostmaster(faults.Kill):
    what = "kill -9 of the leader's postmaster"
    command = f"kill -9 $(head -n 1 {DATA}/postmaster.pid)"


class KillPatroni(faults.Kill):
    what = "kill -9 of the leader's Patroni"
    hold = 30.0
    command = "kill -9 $(systemctl show -P MainPID patroni)"


class Switchover(_PostgreSQLFault):
    what = "a planned switchover"
    limits = Limits(gap=10.0)
    hold = 3.0

    def inject(self) -> None:
        leader, candidate = self.victims[0], self.others()[0]
        command = f"patronictl -c /etc/patroni/config.yml switchover --leader {leader} --candidate {candidate} --force"
        output = self.lab.run(leader, command, timeout=180)
        if "Successfully switched over" not in output:
            raise LabError(f"switchover to {candidate} failed: {output}")

    def heal(self) -> None:
        """Do nothing: the former leader must rejoin as a replica by itself."""


class EtcdLeader(_PostgreSQLFault):
    what = "etcd's leader stops"
    limits = Limits(gap=10.0)
    hold = 15.0

    def select_victims(self) -> None:
        self.victims = [self.service.etcd()[0]]

    def inject(self) -> None:
        self.lab.run(self.victims[0], "systemctl stop etcd")

    def heal(self) -> None:
        self.lab.run(self.victims[0], "systemctl start etcd", timeout=120)


class EtcdPartition(_PostgreSQLFault):
    """With failsafe_mode, the leader keeps running as long as every other member confirms that it is the leader."""

    what = "the leader's host is partitioned from etcd only; replicas and clients still reach it"
    limits = Limits(gap=10.0)
    hold = 45.0
    hold_most = 75.0

    def select_victims(self) -> None:
        super().select_victims()
        self.inside = self.victims[0]

    def inject(self) -> None:
        ports = "{ 2379, 2380 }"
        rules = [
            f'chain {hook} {{\n type filter hook {hook} priority -50\n {device} != "lo" tcp dport {ports} drop\n'
            f' {device} != "lo" tcp sport {ports} drop\n }}\n'
            for hook, device in (("input", "iifname"), ("output", "oifname"))
        ]
        self.lab.run(self.victims[0], "nft -f -", f"table inet holdfast_chaos {{\n{''.join(rules)}}}\n")

    def heal(self) -> None:
        self.lab.run(self.victims[0], "nft -f -", "table inet holdfast_chaos\ndelete table inet holdfast_chaos\n")


class ReplicaThenLeader(_PostgreSQLFault):
    """A replica failure followed by the loss of the leader's zone.

    Until Patroni removes the dead replica from the synchronous set, the other replica is not known to have every
    commit, so no failover is allowed before the first one returns. The write gap is therefore measured but not limited.
    """

    what = "a replica dies, and moments later the leader's zone"
    limits = Limits(gap=None)
    hold = 40.0
    hold_most = 40.0

    def select_victims(self) -> None:
        super().select_victims()
        self.zones = {self.zone(self.victims[0])}
        self.victims.append(self.others()[0])

    def inject(self) -> None:
        leader, replica = self.victims
        self.stop(replica)
        time.sleep(self.random.choice([0.0, 2.0, 8.0]))
        self.lab.lab.zone_kill(self.zone(leader))

    def heal(self) -> None:
        leader, replica = self.victims
        self.start(replica)
        self.lab.lab.zone_heal(self.zone(leader))


class LoneLeader(_PostgreSQLFault):
    """Commits that the leader acknowledges alone exist only on its disk, so no replica may be promoted without it."""

    what = "both replicas die, the leader continues alone and then dies; the replicas return first"
    limits = Limits(gap=None)
    hold = 45.0
    hold_most = 45.0

    def select_victims(self) -> None:
        super().select_victims()
        self.zones = {self.zone(self.victims[0])}
        self.replicas = self.others()

    def inject(self) -> None:
        for host in self.replicas:
            self.stop(host)
        time.sleep(20)
        self.lab.lab.zone_kill(self.zone(self.victims[0]))
        for host in self.replicas:
            self.start(host)

    def heal(self) -> None:
        for host in self.replicas:
            self.start(host)
        self.lab.lab.zone_heal(self.zone(self.victims[0]))


class ReplicaDisk(_PostgreSQLFault):
    """The replica's WAL moves to a small dedicated file system for the round, so that nothing else fills up.

    The file system is still larger than the retained WAL (wal_keep_size) plus what a round writes.
    """

    what = "a replica's disk is full"
    limits = Limits(gap=10.0)
    hold = 20.0

    def select_victims(self) -> None:
        self.victims = [self.service.leader()]
        self.victims = [self.others()[0]]
        self.move(
            "mv {wal} {wal}.kept; mkdir -m 700 {wal}; "
            "mount -t tmpfs -o size=700m,mode=700,uid=postgres,gid=postgres tmpfs {wal}; "
            "cp -a {wal}.kept/. {wal}/"
        )

    def move(self, commands: str) -> None:
        wal = f"{DATA}/pg_wal"
        self.lab.run(
            self.victims[0], f"systemctl stop patroni; set -e; {commands.format(wal=wal)}; systemctl start patroni",
            timeout=180,
        )  # fmt: skip

    def inject(self) -> None:
        wal = f"{DATA}/pg_wal"
        self.lab.run(self.victims[0], f"dd if=/dev/zero of={wal}/filler bs=1M 2>/dev/null; test -s {wal}/filler")
        # Use up the replica's preallocated segments one by one.
        leader, deadline = self.service.leader(), time.monotonic() + 120
        while time.monotonic() < deadline and self.service.cluster()[self.victims[0]]["state"] == "streaming":
            self.service.sql(leader, "SELECT pg_switch_wal()")
            time.sleep(0.3)

    def heal(self) -> None:
        self.lab.run(self.victims[0], f"rm -f {DATA}/pg_wal/filler")

    def clean(self) -> None:
        self.heal()
        self.move(
            "if mountpoint -q {wal}; then find {wal}.kept -mindepth 1 -delete; cp -a {wal}/. {wal}.kept/; "
            "umount {wal}; rmdir {wal}; mv {wal}.kept {wal}; fi"
        )


class Clock(_PostgreSQLFault):
    """Lab hosts share the machine's clock, so libfaketime shifts the time for Patroni and PostgreSQL on one host."""

    what = "the clock of the leader's Patroni and PostgreSQL jumps by 60 s, and back"
    limits = Limits(gap=10.0)
    hold = 30.0
    afterwards = 30.0  # Patroni records its last lease renewal in wall-clock time
    place = "/run/holdfast-chaos-clock"
    drop_in = "/run/systemd/system/patroni.service.d/90-chaos.conf"

    def select_victims(self) -> None:
        leader = self.service.leader()
        self.victims = [leader]
        self.victims = [self.others()[0]]
        host = self.victims[0]
        find_library = "find /usr/lib -name libfaketimeMT.so.1"
        self.lab.run(
            host, f'[ -n "$({find_library})" ] || apt-get -qy install libfaketime >/dev/null', check=False, timeout=300
        )
        library = self.lab.run(host, find_library).strip()
        if not library:
            raise Skipped("cannot install the Debian package libfaketime")
        lines = (
            "[Service]", f"Environment=LD_PRELOAD={library} FAKETIME_TIMESTAMP_FILE={self.place}",
            "Environment=FAKETIME_NO_CACHE=1 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_DONT_RESET=1", "",
        )  # fmt: skip
        self.shift("+0")
        self.lab.run(host, f"mkdir -p $(dirname {self.drop_in}); cat > {self.drop_in}", "\n".join(lines))
        self.restart()
        await_sync(self.service, 120)
        if self.service.leader() != host:
            command = f"patronictl -c /etc/patroni/config.yml switchover --leader {leader} --candidate {host} --force"
            self.lab.run(host, command, timeout=180)

    def shift(self, seconds: str) -> None:
        """Replace the file atomically: a process that finds it empty fails inside libfaketime, and can hang."""
        staged = f"{self.place}.new"
        self.lab.run(self.victims[0], f"echo '{seconds}' > {staged} && chmod 644 {staged} && mv {staged} {self.place}")

    def restart(self) -> None:
        self.lab.run(self.victims[0], "systemctl daemon-reload; systemctl restart patroni", timeout=180)

    def inject(self) -> None:
        self.shift("+60")
        if (
            abs(float(self.service.sql(self.victims[0], "SELECT extract(epoch FROM clock_timestamp())")) - time.time())
            < 50
        ):
            raise LabError("PostgreSQL's clock did not shift")

    def heal(self) -> None:
        self.shift("+0")

    def clean(self) -> None:
        self.lab.run(self.victims[0], f"rm -f {self.drop_in}")
        self.restart()


class ControllerKilledSwitchover(faults.ControllerKilled, _PostgreSQLFault):
    """Change a parameter that needs a restart: the run restarts the replicas, switches over, then the old leader."""

    what = "the controller dies during a switchover"
    playbook = "playbooks/site.yml"

    def select_victims(self) -> None:
        super().select_victims()
        if not (ROOT / "plugins/module_utils/_cluster/guard.py").is_file():
            raise Skipped("runs perform no switchover because there is no guard")
        workers = int(self.service.sql(self.victims[0], "SHOW max_worker_processes")) + 1
        parameters = json.dumps({"postgresql_parameters": {"max_worker_processes": workers}})
        self.options = ["--tags", "postgresql", "--extra-vars", parameters]

    def clean(self) -> None:
        """Reset the parameter to its declared value."""
        if self.done:
            self.options = ["--tags", "postgresql"]
            self.rerun()

    def is_midway(self) -> bool:
        members = self.service.cluster()
        return members.get(self.victims[0], {}).get("role") != "leader" or "leader" not in {
            member["role"] for member in members.values()
        }


class ControllerKilledRestore(faults.ControllerKilled, _PostgreSQLFault):
    """Restore to a time under load. Later writes are discarded, and all earlier ones must be present."""

    what = "the controller dies in the middle of a restore"
    playbook = "playbooks/restore.yml"
    limits = Limits(gap=None, in_sync=None)

    def select_victims(self) -> None:
        super().select_victims()
        self.require_backup()

    def inject(self) -> None:
        now = time.time()
        target = datetime.fromtimestamp(now, UTC).isoformat(sep=" ")
        self.options = ["--tags", "postgresql", "--extra-vars", json.dumps({"postgresql_restore_time": target})]
        self.given_up = (now - 1.0, math.inf)
        super().inject()

    def is_midway(self) -> bool:
        try:
            members = self.service.cluster()
        except LabError:
            return True
        return any(member["state"] not in ("running", "streaming") for member in members.values())

    def heal(self) -> None:
        super().heal()
        if self.given_up and self.given_up[1] == math.inf:
            self.given_up = (self.given_up[0], time.time())


# Builds a package with a newer version in a local APT repository on the host.
BUILD_NEWER_PACKAGE = """set -e
rm -rf {place}; mkdir -p {place}; cd {place}
version=$(dpkg-query -W -f '${{Version}}' patroni)
apt-get -qq download "patroni=$version"
mv patroni_*.deb old.deb
dpkg-deb -R old.deb tree
sed -i "s/^Version: .*/&+chaos/" tree/DEBIAN/control
dpkg-deb -b tree new.deb >/dev/null
size=$(stat -c %s new.deb) sum=$(sha256sum < new.deb | cut -d' ' -f1)
(cat tree/DEBIAN/control; echo "Filename: ./new.deb"; echo "Size: $size"; echo "SHA256: $sum") > Packages
rm -r tree
echo 'deb [trusted=yes] file:{place} ./' > {source}
"""
# dpkg's file timestamp shows when a package was unpacked. Reset it: the running code is effectively the old package.
RESTORE_OLD_PACKAGE = """test -e {source} || exit 0
rm {source}
printf '#!/bin/sh\\nexit 101\\n' > /usr/sbin/policy-rc.d; chmod 755 /usr/sbin/policy-rc.d
dpkg -i --force-downgrade --force-confold {place}/old.deb >/dev/null 2>&1; status=$?
rm -f /usr/sbin/policy-rc.d
touch -d @0 /var/lib/dpkg/info/patroni.list
rm -rf {place}
apt-get -qq update
exit $status
"""


class ControllerKilledUpgrade(faults.ControllerKilled, _PostgreSQLFault):
    """Upgrade Patroni to the same code, repackaged with a newer version.

    The seed decides whether the controller dies while a replica is upgraded, or later, during the switchover.
    """

    what = "the controller dies in the middle of an upgrade"
    playbook = "playbooks/upgrade.yml"
    place = "/var/tmp/holdfast-chaos-packages"
    source = "/etc/apt/sources.list.d/holdfast-chaos.list"

    def select_victims(self) -> None:
        super().select_victims()
        self.require_backup()
        self.options = ["--tags", "postgresql"]
        self.late = self.random.random() < 0.5
        for host in self.service.members:
            try:
                self.lab.run(host, BUILD_NEWER_PACKAGE.format(place=self.place, source=self.source), timeout=180)
            except LabError as error:
                raise Skipped(f"cannot download the Debian package patroni: {error}") from error

    def is_midway(self) -> bool:
        members = self.service.cluster()
        if self.late:
            return members.get(self.victims[0], {}).get("role") != "leader"
        return any(member["state"] not in ("running", "streaming") for member in members.values())

    def clean(self) -> None:
        for host in self.service.members:
            self.lab.run(host, RESTORE_OLD_PACKAGE.format(place=self.place, source=self.source), timeout=180)


SERVICE = PostgreSQL
PostgreSQL.faults = {
    **faults.zone_faults(FAILOVER),
    "zone-kill-etcd-leader": ZoneKillWithEtcdLeader,
    "zone-kill-etcd-follower": ZoneKillWithEtcdFollower,
    "kill-postmaster": KillPostmaster,
    "kill-patroni": KillPatroni,
    "switchover": Switchover,
    "etcd-leader": EtcdLeader,
    "etcd-cut": EtcdPartition,
    "replica-then-leader": ReplicaThenLeader,
    "lone-leader": LoneLeader,
    "replica-disk": ReplicaDisk,
    "clock": Clock,
    "controller-switchover": ControllerKilledSwitchover,
    "controller-restore": ControllerKilledRestore,
    "controller-upgrade": ControllerKilledUpgrade,
}
