# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard refuses restarts in real unsafe states, and otherwise restarts one member at a time, in the right order."""

from __future__ import annotations

import base64
import json
import re
import shlex
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import pairwise

import pytest

from tests.chaos.judge import acknowledged
from tests.chaos.ledger import Ledger, writing
from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded
from tests.waiting import eventually

SITE, VERIFY = ROOT / "playbooks/site.yml", ROOT / "playbooks/verify.yml"
MEMBERS = ("data-a1", "data-b1", "data-c1")
DOWN = "received fast shutdown request"
UP = "database system is ready to accept"

# Sends one request to etcd's gateway as root or as PostgreSQL's user. Path and body are arguments; password on stdin.
ETCD = """
import base64, json, os, ssl, sys, urllib.request
user, password, host, path, body = sys.argv[1], sys.stdin.readline().strip(), sys.argv[2], sys.argv[3], sys.argv[4]
pki = "/etc/holdfast/pki/etcd/"
tls = ssl.create_default_context(cafile=pki + "ca.crt")
tls.load_cert_chain(pki + "etcd.crt", pki + "etcd.key")
def post(path, body, token=""):
    headers = {"Authorization": token} if token else {}
    request = urllib.request.Request(f"https://{host}:2379/v3/{path}", json.dumps(body).encode(), headers)
    return json.load(urllib.request.urlopen(request, context=tls))
token = post("auth/authenticate", {"name": user, "password": password})["token"]
print(json.dumps(post(path, json.loads(body), token)))
"""

Etcd = Callable[..., dict[str, object]]


@pytest.fixture
def etcd(lab: RunningLab) -> Etcd:
    """Return a function that sends requests to etcd as root."""
    password = lab.secret("etcd/root")

    def post(path: str, body: dict[str, object], host: str = "data-a1") -> dict[str, object]:
        argv = ["python3", "-c", ETCD, "root", lab.address(host), path, json.dumps(body)]
        return dict(json.loads(lab.run(host, shlex.join(argv), password + "\n")))

    return post


def encode_base64(value: str) -> str:
    return base64.b64encode(value.encode()).decode()


def wait_until_healthy(lab: RunningLab) -> None:
    """Wait until the site passes verification."""

    def verified() -> bool:
        result = lab.play(VERIFY, "--tags", "etcd,postgresql")
        assert result.returncode == 0, result.stdout[-3000:]
        return True

    eventually(verified, 180, "the site passes verification", pause=2)


def leader(lab: RunningLab) -> str:
    return PostgreSQL(lab).leader()


def start_times(lab: RunningLab) -> dict[str, str]:
    """Return the start times of etcd, Patroni and PostgreSQL on each member."""
    command = (
        "systemctl show -P MainPID -P ExecMainStartTimestampMonotonic etcd patroni; "
        "head -n 3 /var/lib/postgresql/*/holdfast/postmaster.pid | tail -n 1"
    )
    return {host: lab.run(host, command, check=False) for host in MEMBERS}


@contextmanager
def converge_afterwards(lab: RunningLab) -> Iterator[None]:
    """Converge the site on exit, which reverts what a refused run wrote and completes any pending work."""
    try:
        yield
    finally:
        result = lab.play(SITE, "--tags", "etcd,postgresql")
        assert result.returncode == 0, result.stdout[-3000:]
        wait_until_healthy(lab)


def assert_refused(lab: RunningLab, what: str, reason: str, *limit: str) -> None:
    """Apply a change that needs restarts, and assert that it is refused for `reason` and restarts none of `limit`."""
    variables = {"postgresql": {"postgresql_max_connections": 210}, "etcd": {"etcd_snapshot_count": 10002}}[what]
    before = start_times(lab)
    hosts = limit or MEMBERS
    result = lab.play(SITE, "--tags", what, "--limit", ",".join(hosts), "--extra-vars", json.dumps(variables))
    assert result.returncode != 0, result.stdout[-3000:]
    assert re.search(reason, result.stdout), result.stdout[-3000:]
    assert "cannot be stopped now" in result.stdout
    after = start_times(lab)
    assert {host: after[host] for host in hosts} == {host: before[host] for host in hosts}


def assert_check_mode_warns(lab: RunningLab, what: str, reason: str) -> None:
    """Assert that check mode succeeds and warns of the refusal that a real run would get."""
    variables = {"postgresql": {"postgresql_max_connections": 210}, "etcd": {"etcd_snapshot_count": 10002}}[what]
    result = lab.play(SITE, "--check", "--tags", what, "--extra-vars", json.dumps(variables))
    assert result.returncode == 0, result.stdout[-3000:]
    pattern = f"a run would be refused: {what}: data-.1 cannot be stopped now: .*{reason}"
    output = "".join(result.stderr.split())  # warnings are wrapped, also at hyphens
    assert re.search(pattern.replace(" ", ""), output), result.stderr


@pytest.mark.full
def test_refuses_when_replica_lag_exceeds_limit(lab: RunningLab) -> None:
    """One replica receives WAL but does not replay it, as if its disk hung. The other is in sync.

    Pausing the replay is not enough, because Patroni would resume it.
    """
    service = PostgreSQL(lab)
    first = service.leader()
    *_, lagging = sorted(host for host in MEMBERS if host != first)
    reason = rf"{lagging} lags by \d+ bytes \(limit: 16777216\)"
    with converge_afterwards(lab):
        lab.run(lagging, "pkill -STOP -f '[s]tartup recovering'")
        try:
            bulk = "SELECT number, repeat('x', 900) AS filler FROM generate_series(1, 30000) AS number"
            service.sql(first, f"CREATE TABLE guard_bulk AS {bulk}")
            assert_check_mode_warns(lab, "postgresql", reason)
            assert_refused(lab, "postgresql", reason)
        finally:
            lab.run(lagging, "pkill -CONT -f '[s]tartup recovering'")
            service.sql(first, "DROP TABLE IF EXISTS guard_bulk")


@pytest.mark.contract
def test_refuses_when_another_postgresql_member_is_down(lab: RunningLab) -> None:
    dead = next(host for host in MEMBERS if host != leader(lab))
    with converge_afterwards(lab):
        lab.run(dead, "systemctl stop patroni", timeout=120)
        assert_refused(lab, "postgresql", f"{dead} is down", *(host for host in MEMBERS if host != dead))


@pytest.mark.contract
def test_host_removal_supports_check_mode(lab: RunningLab) -> None:
    """In check mode, each service on the host reports whether its cluster can tolerate the removal."""
    assert_succeeded(lab.make("remove", "HOST=data-b1", "ARGS=--check"))


@pytest.mark.full
def test_refuses_without_synchronous_standby(lab: RunningLab) -> None:
    first = leader(lab)
    with converge_afterwards(lab):
        for host in MEMBERS:
            if host != first:
                lab.run(
                    host, "sed -i 's/nosync: false/nosync: true/' /etc/patroni/config.yml; systemctl reload patroni"
                )
        deadline = time.monotonic() + 60
        while any(item["role"].endswith("standby") for item in PostgreSQL(lab).cluster().values()):
            assert time.monotonic() < deadline
            time.sleep(1)
        assert_refused(lab, "postgresql", "there is no synchronous standby", first)


@pytest.mark.contract
@pytest.mark.long
@pytest.mark.full
def test_refuses_when_another_controller_holds_postgresql_lock(lab: RunningLab, etcd: Etcd) -> None:
    with converge_afterwards(lab), lock_held(etcd, "/holdfast/postgresql/guard/lab/lock"):
        assert_refused(lab, "postgresql", "alice@laptop, process 7 has held the lock for data-x9")


@pytest.mark.full
def test_refuses_when_another_controller_holds_etcd_lock(lab: RunningLab, etcd: Etcd) -> None:
    with converge_afterwards(lab), lock_held(etcd, "/holdfast/etcd/guard/lock"):
        assert_refused(lab, "etcd", "alice@laptop, process 7 has held the lock for data-x9")
        # The other controller may be about to restart the members with these files.
        assert all("SNAPSHOT_COUNT=10002" in lab.run(host, "cat /etc/default/etcd") for host in MEMBERS)


@contextmanager
def lock_held(etcd: Etcd, key: str) -> Iterator[None]:
    """Hold a lock as another controller would, with a lease that stays alive."""
    lease = etcd("lease/grant", {"TTL": 600})["ID"]
    holder = {"controller": "alice@laptop, process 7", "host": "data-x9", "pid": 7, "since": "2026-01-01T00:00:00Z"}
    etcd("kv/put", {"key": encode_base64(key), "value": encode_base64(json.dumps(holder)), "lease": lease})
    try:
        yield
    finally:
        etcd("lease/revoke", {"ID": lease})


@pytest.mark.contract
@pytest.mark.long
@pytest.mark.full
def test_refuses_when_another_etcd_member_is_down(lab: RunningLab) -> None:
    with converge_afterwards(lab):
        lab.run("data-c1", "systemctl stop etcd")
        assert_check_mode_warns(lab, "etcd", "data-c1 is down.*1 of 3 voters would remain healthy")
        assert_refused(lab, "etcd", "data-c1 is down.*1 of 3 voters would remain healthy", "data-a1", "data-b1")


@pytest.mark.full
def test_refuses_with_etcd_learner(lab: RunningLab, etcd: Etcd) -> None:
    with converge_afterwards(lab):
        url = f"https://{lab.address('spare-b1')}:2380"
        added = etcd("cluster/member/add", {"peerURLs": [url], "isLearner": True})
        try:
            assert_refused(lab, "etcd", "is a learner, and not a voter yet")
        finally:
            member = added["member"]
            assert isinstance(member, dict)
            etcd("cluster/member/remove", {"ID": member["ID"]})


@pytest.mark.full
def test_refuses_with_etcd_alarm(lab: RunningLab, etcd: Etcd) -> None:
    members = etcd("cluster/member/list", {})["members"]
    assert isinstance(members, list)
    alarm = {"alarm": "NOSPACE", "memberID": members[0]["ID"]}
    with converge_afterwards(lab):
        etcd("maintenance/alarm", {"action": "ACTIVATE", **alarm})
        try:
            assert_refused(lab, "etcd", "alarm NOSPACE on member")
        finally:
            etcd("maintenance/alarm", {"action": "DEACTIVATE", **alarm})


def outages(lab: RunningLab, since: float) -> list[tuple[float, float, str]]:
    """Return each member's PostgreSQL downtime intervals from its log, in seconds and in order."""
    intervals = []
    for host in MEMBERS:
        log = lab.run(host, f"journalctl -q -o short-unix --no-pager -u patroni --since @{int(since)}")
        stopped = None
        for line in log.splitlines():
            timestamp = float(line.split()[0])
            if DOWN in line:
                stopped = timestamp
            elif UP in line and stopped is not None:
                intervals.append((stopped, timestamp, host))
                stopped = None
    return sorted(intervals)


@pytest.mark.parametrize(
    ("connections", "leader_first"),
    [pytest.param(230, False, id="raise"), pytest.param(200, True, id="lower", marks=pytest.mark.full)],
)
def test_rolling_restart_is_ordered_and_loses_no_commits(
    lab: RunningLab, connections: int, leader_first: bool, capsys: pytest.CaptureFixture[str]
) -> None:
    service = PostgreSQL(lab)
    old, run = service.leader(), f"{time.time_ns():x}"
    host = service.clients[0]
    with writing(Ledger(lab, host, service.rate), service.client, service.prepare(host, run), "guard") as entries:
        since = time.time()
        result = lab.play(
            SITE, "--tags", "postgresql", "--forks", "20",
            "--extra-vars", json.dumps({"postgresql_max_connections": connections}),
        )  # fmt: skip
    assert result.returncode == 0, result.stdout[-3000:]
    down = outages(lab, since)
    assert {host for _, _, host in down} == set(MEMBERS)
    assert all(one[1] < other[0] for one, other in pairwise(down)), f"two members were down at once: {down}"
    order = [host for _, _, host in down]
    assert order.index(old) == (0 if leader_first else 2), order
    assert (service.leader() == old) is leader_first, (
        "raising causes a switchover; lowering restarts the leader in place"
    )
    shown = {service.sql(host, "SHOW max_connections") for host in MEMBERS}
    assert shown == {str(connections)}
    numbers, gap = acknowledged(entries)
    present = service.present(run)
    with capsys.disabled():
        print(f"\nmax_connections {connections}: {order}, {len(numbers)} acknowledged, longest write gap {gap:.1f} s")
    assert all(numbers <= set(held) for held in present.values())
