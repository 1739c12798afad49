# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbook of a standby site. The tests build on each other."""

from __future__ import annotations

import re
import time
from dataclasses import replace
from datetime import datetime
from urllib.parse import urlsplit

from tests import disasters
from tests.chaos import services
from tests.lab.running import ANSIBLE_MODULES, ROOT
from tests.standby import NameServer, Site, pause_between, writing_to_both
from tests.waiting import eventually

METRICS = "cat /var/lib/holdfast/postgresql-fence/metrics/standby.prom"


def addresses(site: Site) -> list[str]:
    return [site.lab.address(host) for host in site.postgresql.members]


def bucket_address(site: Site) -> str:
    return str(urlsplit(disasters.settings(site.lab)["endpoint"]).hostname)


def lag(site: Site) -> float:
    """Return the standby's lag in seconds, as the alert computes it from one site's metrics."""
    texts = "".join(site.lab.run(host, METRICS) for host in site.postgresql.members)
    return time.time() - max(map(int, re.findall(r"(?m)^holdfast_standby_synced\S+ (\d+)", texts)))


def rejoin(site: Site) -> None:
    """Deploy a fenced site, which asks before it discards anything."""
    refusal = " ".join(site.holdfast("deploy", "postgresql", code=2).split())
    assert "this site is fenced" in refusal
    name = re.findall(r"--confirm-data-loss (postgresql/diverged-\d+)", refusal)[0]
    site.holdfast("deploy", "postgresql", "--confirm-data-loss", name, "--yes")
    site.holdfast("verify", "postgresql")


def test_standby_is_added_and_follows(north: Site, south: Site) -> None:
    north.postgresql.prepare(north.client, "")
    south.runbook("--site south deploy base")
    north.runbook("--site north deploy")
    south.runbook("--site south deploy")

    for site in (south, north):
        site.runbook(f"--site {site.lab.site} verify")
        assert lag(site) < 60
    assert re.search(r"\b0 changed", south.holdfast("deploy"))
    assert south.primaries() == []
    members = south.holdfast.services()["postgresql"]["members"]
    assert sorted(member["role"] for member in members) == ["replica", "replica", "standby leader"]
    assert south.lab.secret("postgresql/app_rw") == north.lab.secret("postgresql/app_rw")
    assert south.lab.secret("etcd/root") != north.lab.secret("etcd/root")


def test_refresh_restores_the_other_services_on_the_standby_only(north: Site, south: Site) -> None:
    redis, rabbitmq, consul = (services.load(name, south.lab) for name in ("redis", "rabbitmq", "consul"))
    source = services.load("redis", north.lab)
    assert source.cli(source.leader(), "set app:mark north") == "OK"
    rabbitmq.api(north.client, "/queues/app/undeclared", "PUT", {"durable": True})
    access = "CONSUL_HTTP_ADDR=https://127.0.0.1:8501 CONSUL_CACERT=/etc/holdfast/ca.crt CONSUL_HTTP_TOKEN=$(cat)"
    north.lab.run(north.client, f"{access} consul kv put mark north", north.lab.secret("consul/management"))
    search_north, search_south = (services.load("elasticsearch", site.lab) for site in (north, south))
    assert search_north.api(north.client, "/marks", "PUT", {"settings": {"number_of_replicas": 0}})
    assert search_north.api(north.client, "/marks/_doc/north", "PUT", {"site": "north"})
    north.runbook("--site north backup", "consul,elasticsearch,rabbitmq,redis")

    south.runbook("--site south refresh")

    assert redis.cli(redis.leader(), "get app:mark") == "north"
    assert rabbitmq.api(south.client, "/queues/app/undeclared?columns=name")
    assert consul.api(south.client, "kv/mark")[0]["Value"] == "bm9ydGg="
    assert search_south.api(south.client, "/marks/_source/north") == {"site": "north"}
    assert source.cli(source.leader(), "set app:mark newer") == "OK"
    assert "north is not the standby" in north.holdfast("refresh")
    assert source.cli(source.leader(), "get app:mark") == "newer"
    south.holdfast("verify", "consul,elasticsearch,rabbitmq,redis,credentials")  # with this site's own passwords


def test_standby_follows_switchovers_and_rotations(north: Site, south: Site) -> None:
    for site in (north, south):
        site.holdfast("switchover", "postgresql", "--yes")
    assert "Run this command for north" in south.holdfast("restore", "postgresql", "--yes", code=2)
    south.holdfast("rotate", "postgresql/patroni", "--yes")
    north.holdfast("rotate", "postgresql/superuser", "--yes")
    south.holdfast("deploy", "postgresql")
    south.holdfast("verify", "postgresql")


def test_primary_keeps_taking_writes_without_its_standby(north: Site, south: Site, failover_options) -> None:
    with writing_to_both(north, south) as (writes, refused), north.cut_off(addresses(south)):
        time.sleep(45)  # longer than the lease
        writes.await_write(5)
        assert lag(north) > 40
        assert lag(south) > 40
        assert "needs north" in south.runbook("failover --to south --planned", "--yes", code=2)
    assert refused.numbers == set()
    eventually(lambda: lag(south) < 20, 180, "the standby has caught up")
    wrong_key = failover_options(south, key_secret="d3Jvbmc=")
    refusal = south.runbook("failover --to south --planned", "--yes", *wrong_key, code=2)
    assert re.search("site_failover_dns: .*signature", refusal), refusal
    assert "still taking writes" in south.runbook("failover --to south --fenced", "--yes", code=2)
    assert len(north.primaries()) == 1


def test_planned_failover_loses_nothing(north: Site, south: Site, bind: NameServer, failover_options, tmp_path) -> None:
    command = disasters.documented("standby", "failover --to south --planned")
    redis = services.load("redis", south.lab)
    north.runbook("--site north backup", "redis")
    with south.stalled_refresh("redis") as refresh, writing_to_both(north, south) as (old, new):
        plan, summary = disasters.confirm(north.lab, [*command, *failover_options(south)])
        new.await_write()
        assert redis.cli(redis.leader(), "set app:mark south") == "OK"

    assert "south is not the standby" in refresh.result()
    assert redis.cli(redis.leader(), "get app:mark") == "south"
    pause = pause_between(old, new)
    print(plan[plan.index("Site:") :], summary, f"{len(old.numbers)} writes, paused for {pause:.1f} s", sep="\n")
    assert old.numbers <= south.rows(old.run)
    assert pause < 60
    assert "redis: has north's backup of" in plan
    assert "elasticsearch: has north's backup of" in plan
    assert bind.resolve("shop") == [south.lab.address(south.client)]
    assert (tmp_path / "hook.log").read_text() == "south north\n"
    for site in (north, south):
        assert re.search(r"\b0 changed", site.holdfast("deploy", "postgresql"))
        site.holdfast("verify", "postgresql")
    assert north.primaries() == []


def test_killed_failback_resumes(north: Site, south: Site, bind: NameServer, failover_options) -> None:
    def kill_after_demotion(_output: str) -> bool:
        if south.primaries():
            return False
        for host in north.postgresql.members:
            north.lab.run(host, f"pkill -KILL -u root -f {ANSIBLE_MODULES}", check=False)
        return True

    with writing_to_both(south, north) as (old, new):
        north.lab.play_and_kill(
            ROOT / "playbooks/failover.yml", "-e", "failover_planned=true", when=kill_after_demotion
        )
        assert north.primaries() == []
        north.runbook("failover --to north --planned", "--yes", *failover_options(north))
        new.await_write()

    pause_between(old, new)
    assert old.numbers <= north.rows(old.run)
    assert bind.resolve("shop") == [north.lab.address(north.client)]


def test_unplanned_failover_fences_a_site_that_returns(north: Site, south: Site, failover_options) -> None:
    command = disasters.documented("standby", "failover --to south")
    eventually(lambda: lag(south) < 20, 120, "the standby has caught up")
    with writing_to_both(north, south) as (old, new):
        with north.cut_off(addresses(south)):  # these writes are lost
            time.sleep(5)
            for host in north.postgresql.members:
                north.lab.stop(host)
        started = time.monotonic()
        plan, summary = disasters.confirm(north.lab, [*command, *failover_options(south)])
        new.await_write()
        for host in north.postgresql.members:
            north.lab.start(host)
        refusals = "journalctl -b -u patroni --since=-3min | grep -c 'fenced: south is the active site'"
        members = north.postgresql.members
        eventually(
            lambda: any(int(north.lab.run(one, refusals, check=False)) for one in members), 180, "north is fenced"
        )
        time.sleep(10)

    pause_between(old, new)
    seconds = min(entry.ended for entry in new.acknowledged) - started
    kept = south.rows(old.run)
    lost = [entry for entry in old.acknowledged if entry.number not in kept]
    print(plan[plan.index("Site:") :], summary, f"{len(lost)} writes lost, resumed after {seconds:.0f} s", sep="\n")
    announced = datetime.fromisoformat(re.findall(r"writes to north since (\S+)", plan)[0]).timestamp()
    assert lost
    assert announced <= min(entry.wall for entry in lost) < announced + 30
    assert seconds < 120
    assert north.primaries() == []
    rejoin(north)
    count = f"SELECT count(*) FROM app.chaos_ledger WHERE run = '{old.run}'"
    assert {north.postgresql.sql(host, count) for host in members} == {str(len(kept))}


def test_isolated_primary_stops_before_the_standby_takes_over(north: Site, south: Site) -> None:
    """South is active. It keeps its clients, but loses north and the bucket."""
    isolation = [*addresses(north), bucket_address(south)]
    with writing_to_both(south, north) as (writes, _):
        with south.cut_off(isolation):
            eventually(lambda: south.primaries() == [], 60, "the lease has expired")
        writes.await_write(120)  # no failover happened, so it resumes by itself
    eventually(lambda: lag(north) < 20, 180, "the standby has caught up")

    spare = next(name for name, one in north.postgresql.cluster().items() if one["role"] == "replica")
    north.lab.stop(spare)  # a host that is down must not block a failover
    with writing_to_both(south, north) as (old, new), south.cut_off(isolation):
        north.holdfast("failover", "--to", "north", "--yes")
        new.await_write()
        time.sleep(25)  # Patroni retries the promotion in south
    north.lab.start(spare)

    print(f"neither site took writes for {pause_between(old, new):.1f} s")
    assert south.primaries() == []
    rejoin(south)


def test_primary_without_a_lease_needs_neither_standby_nor_witness(north: Site, south: Site) -> None:
    for host in south.postgresql.members:
        south.lab.stop(host)
    north.holdfast("deploy", "postgresql", "-e", "postgresql_standby_lease=0")
    (primary,) = north.primaries()
    started = north.postgresql.sql(primary, "SELECT pg_postmaster_start_time()")

    with north.cut_off([bucket_address(north)]):
        time.sleep(45)  # longer than the former lease
        assert north.primaries() == [primary]
    assert north.postgresql.sql(primary, "SELECT pg_postmaster_start_time()") == started


def test_removed_standby_leaves_no_fencing_and_no_slot(north: Site, tmp_path) -> None:
    (tmp_path / "site.yml").write_text((north.lab.inventory / "site.yml").read_text().replace("standby: south\n", ""))
    (tmp_path / "group_vars").symlink_to(north.lab.inventory / "group_vars")
    alone = Site(replace(north.lab, site=str(tmp_path)), north.client)

    alone.holdfast("deploy", "postgresql")

    alone.holdfast("verify", "postgresql")
    for host in north.postgresql.members:
        assert north.lab.run(host, "systemctl is-active holdfast-postgresql-fence", check=False).strip() == "inactive"
        assert "standby_site" not in north.postgresql.sql(host, "SELECT slot_name FROM pg_replication_slots")
