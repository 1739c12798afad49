# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fault for each critical alert that a lab can trigger.

SITE=monitoring covers most of them. SITE=full, SITE=kubernetes and SITE=sso cover the rest.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from tests.lab.running import RunningLab

from .pager import Pager

Action = Callable[[RunningLab, Pager], object]


@dataclass(frozen=True)
class Fault:
    """A fault and the alert that must report it.

    takes: extra seconds until the rule can detect the fault, beyond the usual delay. lasts: seconds for which the rule
    still matches after the repair.
    """

    alert: str
    what: str
    make: Action
    heal: Action
    labels: Mapping[str, str] = field(default_factory=dict)
    takes: float = 0
    lasts: float = 0


def on(hosts: str, command: str) -> Action:
    """Return an action that runs a shell command as root. hosts: space-separated host names."""
    return lambda lab, _: [lab.run(host, command, timeout=300) for host in hosts.split()]


def sql(statement: str) -> str:
    """Return the shell command that runs an SQL statement."""
    return f'cd /; runuser -u postgres -- psql -XAtqc "{statement}"'


def on_postgresql(command: str, *, standbys: bool) -> Action:
    """Return an action that runs a shell command on the PostgreSQL standbys, or on the leader."""

    def act(lab: RunningLab, _: Pager) -> None:
        is_standby = {host: lab.run(host, sql("SELECT pg_is_in_recovery()")).strip() == "t" for host in ALL.split()}
        for host in (host for host, standby in is_standby.items() if standby == standbys):
            lab.run(host, command)

    return act


def in_sequence(*actions: Action) -> Action:
    return lambda lab, pager: [act(lab, pager) for act in actions]


def mount(path: str) -> str:
    """Return the command that mounts a small file system. A container has no loop device nodes."""
    return (
        "set -e; test -e /dev/loop-control || mknod /dev/loop-control c 10 237;"
        " command -v mkfs.ext4 >/dev/null || apt-get -qy install e2fsprogs >/dev/null;"
        " for n in {0..63}; do test -e /dev/loop$n || mknod /dev/loop$n b 7 $n; done;"
        f" mkdir {path}; truncate -s 64M {path}.image; mkfs.ext4 -qF {path}.image; mount -o loop {path}.image {path}"
    )


ALL = "data-a1 data-b1 data-c1"
#: The process that replays WAL. Pausing replay in PostgreSQL does not work, because Patroni resumes it.
REPLAY = "pgrep -f '^postgres: .*startup'"
#: Writes 80 MB of WAL, which exceeds the allowed replication lag.
WRITE = sql("SELECT count(pg_logical_emit_message(false, 'test', repeat('x', 1000000))) FROM generate_series(1, 80)")
#: Blocks the Redis port for other hosts. The local exporter can still connect.
BLOCK_PORT = (
    "nft -f - <<< 'table inet closed { chain in { type filter hook input priority -300;"
    ' iifname != "lo" tcp dport 6379 drop; }; }'
    "'"
)
UNBLOCK_PORT = "nft delete table inet closed"
FULL = "/srv/full"
#: Contains the backup metrics on the host that made the latest PostgreSQL backups.
BACKUP_STATE = "/var/lib/holdfast/postgresql-backup"
AGED = "/etc/holdfast/pki/aged"
REFRESH_EXPIRY_METRICS = "systemctl start holdfast-certificate-ends.service"

DATA = "/mnt/data"

#: Outages in which the metrics disappear, and a data disk that turns read-only.
OUTAGES = (
    Fault(
        "PostgresqlLeaderless",
        "all members are stopped",
        on(ALL, "systemctl stop patroni"),
        on(ALL, "systemctl start --no-block patroni"),
    ),
    Fault(
        "RedisPrimaryMissing",
        "all servers hang",
        on(ALL, "systemctl kill --signal=STOP redis-server"),
        on(ALL, "systemctl kill --signal=CONT redis-server"),
    ),
    Fault(
        "FilesystemReadOnly",
        "a disk is remounted read-only",
        on("data-a1", f"{mount(DATA)}; sleep 80; mount -o remount,ro {DATA}"),  # must be scraped as writable first
        on("data-a1", f"umount {DATA}; rm -r {DATA} {DATA}.image"),
        {"host": "data-a1", "mountpoint": DATA},
    ),
)

#: The members hang, so they are not sealed afterwards.
VAULT_OUTAGE = Fault(
    "VaultLeaderless",
    "all members hang",
    lambda lab, _: [lab.run(host, "systemctl kill --signal=STOP vault") for host in lab.group("vault")],
    lambda lab, _: [lab.run(host, "systemctl kill --signal=CONT vault") for host in lab.group("vault")],
)

#: The faults of a round are independent and injected in parallel. No receiver was listening before the first round,
#: so AlertsUndelivered is tested later.
ROUNDS = (
    (
        Fault(
            "MemberDown",
            "a server is stopped",
            on("data-c1", "systemctl stop redis-server"),
            on("data-c1", "systemctl start redis-server"),
            {"host": "data-c1", "service": "redis"},
        ),
        Fault(
            "EndpointDown",
            "a port is unreachable from other zones",
            on("data-b1", BLOCK_PORT),
            on("data-b1", UNBLOCK_PORT),
            {"host": "data-b1", "service": "redis"},
        ),
        Fault(
            "PostgresqlReplicationLagHigh",
            "the standbys stop replaying WAL",
            in_sequence(on_postgresql(f"kill -STOP $({REPLAY})", standbys=True), on_postgresql(WRITE, standbys=False)),
            on_postgresql(f"kill -CONT $({REPLAY})", standbys=True),
        ),
        Fault(
            "DiskFull",
            "a disk is filled",
            on("data-a1", f"{mount(FULL)}; cat /dev/zero > {FULL}/file 2>/dev/null || true"),
            on("data-a1", f"umount {FULL}; rm -r {FULL} {FULL}.image"),
            {"host": "data-a1", "mountpoint": FULL},
        ),
        Fault(
            "CertificateExpiringSoon",
            "a certificate expires in six days",
            on(
                "data-a1",
                f"set -e; mkdir {AGED}; openssl req -x509 -newkey ed25519 -nodes -subj /CN=aged -days 6"
                f" -keyout {AGED}/aged.key -out {AGED}/aged.crt 2>/dev/null; {REFRESH_EXPIRY_METRICS}",
            ),
            on("data-a1", f"rm -r {AGED}; {REFRESH_EXPIRY_METRICS}"),
            {"host": "data-a1", "certificate": "aged"},
        ),
        Fault(
            "BackupTooOld",
            "the latest backups are 14 hours old",
            on(
                ALL,
                f"cd {BACKUP_STATE}/metrics && test -e backup.prom || exit 0; cp -p backup.prom {BACKUP_STATE}/kept;"
                " systemctl stop holdfast-postgresql-backup.timer;"  # its hourly run rewrites the metrics
                f' sed -i "/^holdfast_backup_finished/s/ [0-9.]*$/ $(date -d "14 hours ago" +%s)/" backup.prom',
            ),
            on(
                ALL,
                f"test -e {BACKUP_STATE}/kept || exit 0; mv {BACKUP_STATE}/kept {BACKUP_STATE}/metrics/backup.prom;"
                " systemctl start holdfast-postgresql-backup.timer",
            ),
            {"service": "postgresql"},
        ),
    ),
    (
        Fault(
            "ConsulLeaderless",
            "two of three servers are stopped",
            on("data-b1 data-c1", "systemctl stop consul"),
            on("data-b1 data-c1", "systemctl start --no-block consul"),
        ),
        Fault(
            "PublishersBlocked",
            "a member exceeds its memory watermark",
            on("data-a1", "rabbitmqctl set_vm_memory_high_watermark absolute 1MB"),
            on(
                "data-a1",
                "rabbitmqctl set_vm_memory_high_watermark"
                " $(sed -n 's/^vm_memory_high_watermark.relative *= *//p' /etc/rabbitmq/rabbitmq.conf)",
            ),
        ),
    ),
    (
        Fault(
            "RabbitmqMajorityLost",
            "two of three members are stopped",
            on("data-b1 data-c1", "systemctl stop rabbitmq-server"),
            on("data-b1 data-c1", "systemctl start --no-block rabbitmq-server"),
        ),
    ),
    (
        Fault(
            "NodeNotReady",
            "a kubelet is stopped",
            on("application-b1", "systemctl stop kubelet"),
            on("application-b1", "systemctl start kubelet"),
            {"host": "application-b1"},
            takes=60,  # the node grace period is 40 s, and the cluster is polled twice a minute
            lasts=30,
        ),
    ),
    (
        Fault(
            "ErrorBudgetBurnRateHigh",
            "no member of a service can be reached",
            on(ALL, BLOCK_PORT),
            on(ALL, UNBLOCK_PORT),
            {"service": "redis", "window": "1h"},
            takes=60,
            lasts=300,
        ),
    ),
    (
        Fault(
            "AlertsUndelivered",
            "a receiver rejects notifications",
            lambda _, pager: pager.failing_paths.add("/pulse"),
            lambda _, pager: pager.failing_paths.discard("/pulse"),
            takes=120,  # the Watchdog is sent once a minute and retried for another minute
            lasts=300,
        ),
        Fault(
            "NoSynchronousStandby",
            "both standbys are stopped",
            on_postgresql("systemctl stop patroni", standbys=True),
            on(ALL, "systemctl start patroni"),
        ),
    ),
    (*OUTAGES, VAULT_OUTAGE),
    (
        Fault(
            "EtcdLeaderless",
            "two of three members are stopped",
            on("data-b1 data-c1", "systemctl stop etcd"),
            on("data-b1 data-c1", "systemctl start --no-block etcd"),
            {"host": "data-a1"},
        ),
    ),
    (
        Fault(
            "HostDown",
            "a monitoring host loses power",
            lambda lab, _: lab.stop("watch-b1"),
            lambda lab, _: lab.start("watch-b1"),
            {"host": "watch-b1"},
        ),
        Fault(
            "ZoneDown",
            "a zone is partitioned",
            lambda lab, _: lab.lab.zone_cut("c", "both"),
            lambda lab, _: lab.lab.zone_heal("c"),
            {"zone": "c"},
        ),
    ),
)
