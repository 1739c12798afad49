# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbooks for off-site backups and for the loss of a site. The tests build on each other."""

from __future__ import annotations

import json
import re
import time
from datetime import UTC, datetime

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.s3 import S3Error
from tests import disasters
from tests.chaos import services
from tests.chaos.ledger import Ledger, writing
from tests.disasters import documented
from tests.lab.running import ANSIBLE_MODULES, ROOT, RunningLab, running
from tests.operating import Holdfast, assert_no_lost_writes
from tests.waiting import eventually

SERVICES = ("etcd", "postgresql", "redis")
#: The file in the lab's directory with the last time at which the data was good.
TARGET = "last-good-time"
JOURNAL = "/var/lib/holdfast/site-restore.json"


@pytest.fixture
def lab() -> RunningLab:
    """The lab's current hosts."""
    return running()


def now() -> str:
    """Return a time that is clearly after everything before, and before everything after."""
    time.sleep(2)
    moment = datetime.now(UTC).isoformat(" ", "seconds")
    time.sleep(2)
    return moment


def write(lab: RunningLab, value: str) -> None:
    postgresql, redis = services.load("postgresql", lab), services.load("redis", lab)
    table = "SET ROLE app; CREATE TABLE IF NOT EXISTS app.marks (at timestamptz DEFAULT now(), value text);"
    postgresql.sql(postgresql.leader(), f"{table} INSERT INTO app.marks (value) VALUES ('{value}')")
    assert redis.cli(redis.leader(), f"set app:mark {value}") == "OK"
    assert postgresql.etcdctl("data-a1", f"put /mark {value}").strip() == "OK"


def read(lab: RunningLab) -> dict[str, str]:
    postgresql, redis = services.load("postgresql", lab), services.load("redis", lab)
    return {
        "etcd": postgresql.etcdctl("data-a1", "get --print-value-only /mark").strip(),
        "postgresql": postgresql.sql(postgresql.leader(), "SELECT value FROM app.marks ORDER BY at DESC LIMIT 1"),
        "redis": redis.cli(redis.leader(), "get app:mark"),
    }


def segments(lab: RunningLab) -> set[str]:
    """Return the WAL segments in the bucket."""
    keys = [one.key for one in disasters.hosts_view(lab).versions() if one.latest and not one.deleted]
    return {match[1] for key in keys if (match := re.search(r"/([0-9A-F]{24})-", key))}


def refused(lab: RunningLab, **variables: object) -> str:
    """Return the output of a restore that must fail, without line breaks."""
    return " ".join(Holdfast(lab)("restore", "--all", "--yes", "-e", json.dumps(variables), code=2).split())


def test_every_service_has_an_offsite_backup(lab: RunningLab) -> None:
    holdfast = Holdfast(lab)
    listed = holdfast.json("backup", "list")["repositories"]
    assert {one["service"] for one in listed if one["repository"] == "offsite" and one["backups"]} == set(SERVICES)
    assert [one["point_in_time"] for one in listed if one["service"] == "postgresql"] == [True] * 3
    assert re.search(r"Off-site +etcd \w+ ago, postgresql \w+ ago, redis \w+ ago", holdfast("status"))
    key = disasters.settings(lab)["secret_key"]
    modes = f"grep -rlF -e {key} /etc /usr/local /var/lib/holdfast /var/log | xargs stat --format=%a"
    assert set(lab.run("data-a1", modes).split()) == {"600"}


def test_site_with_data_is_refused(lab: RunningLab) -> None:
    assert "data-a1 is not empty" in refused(lab)


def test_frozen_bucket_stalls_nothing_and_misses_no_wal(lab: RunningLab) -> None:
    postgresql, holdfast = services.load("postgresql", lab), Holdfast(lab)
    leader, written = postgresql.leader(), []
    switch = "SELECT pg_current_xact_id() \\g /dev/null\nSELECT pg_walfile_name(pg_switch_wal());"
    with disasters.frozen_bucket(lab):
        written += [postgresql.sql(leader, switch) for _ in range(24)]
        archived = f"SELECT last_archived_wal >= '{written[-1]}' FROM pg_stat_archiver"
        eventually(lambda: postgresql.sql(leader, archived) == "t", 120, "the backup stores have all WAL")
        # Neither the old nor the new leader has the first segments anymore.
        first = f"CHECKPOINT; SELECT count(*) FROM pg_ls_waldir() WHERE name = '{written[0]}'"
        for host in (leader, *postgresql.members):
            eventually(lambda host=host: postgresql.sql(host, first) == "0", 120, f"{host} has recycled its WAL")
        holdfast("switchover", "postgresql", "--yes")
        written.append(postgresql.sql(postgresql.leader(), switch))
    eventually(lambda: segments(lab) >= set(written), 240, "the bucket has all WAL")
    assert "may not survive" not in holdfast("verify")


def test_one_command_rebuilds_the_site(lab: RunningLab) -> None:
    holdfast, run = Holdfast(lab), f"{time.time_ns():x}"
    write(lab, "first")
    holdfast("backup")
    holdfast("rotate", "redis/app_cache,redis/backup,postgresql/backup", "--yes")  # the backups are older than these
    postgresql = services.load("postgresql", lab)
    ledger = Ledger(lab, "app-c1", 10)
    with writing(ledger, postgresql.client, postgresql.prepare("app-c1", run), "total-loss") as entries:
        time.sleep(50)
        failed_at = time.time()
        for host in postgresql.members:
            lab.stop(host)
    lab = disasters.wipe(lab)

    started = time.monotonic()
    failure = datetime.fromtimestamp(failed_at, UTC).isoformat(" ", "seconds")
    plan, summary = disasters.confirm(lab, documented("site-restore", "restore --all --failed-at TIME", failure))
    seconds = time.monotonic() - started

    for service in SERVICES:
        assert re.search(rf"{service} +\S+Z +\d+[sm] +offsite +\w+", plan), plan
        assert re.search(rf"{service} +\S+Z +\d+ min \d+ s +\d+ min \d+ s", summary), summary
    assert read(lab) == dict.fromkeys(SERVICES, "first")
    acknowledged = {entry.number: entry.wall for entry in entries if entry.outcome == "acknowledged"}
    restored = services.load("postgresql", lab).present(run)
    lost = acknowledged.keys() - set.intersection(*map(set, restored.values()))
    rpo = failed_at - min((acknowledged[number] for number in lost), default=failed_at)
    print(plan[plan.index("Site:") :], summary[summary.rindex("SERVICE") :], sep="\n")
    print(f"command: {seconds:.0f} s; ledger: {len(lost)} of {len(acknowledged)} writes lost, RPO {rpo:.1f} s")
    assert len(lost) < len(acknowledged)
    assert rpo < 60
    with assert_no_lost_writes(lab, ["postgresql", "redis"]):  # with the current passwords
        assert {host: lab.run(host, f"ls {JOURNAL}", check=False) for host in lab.containers} == dict.fromkeys(
            lab.containers, ""
        )
    listed = Holdfast(lab).json("backup", "list")["repositories"]
    assert [(one["service"], one["repository"]) for one in listed if not one["backups"]] == []


def test_drills_and_report_include_the_bucket(lab: RunningLab, tmp_path) -> None:
    holdfast, page = Holdfast(lab), tmp_path / "report.html"
    assert len(re.findall(r"(?:etcd|postgresql|redis) +passed", holdfast("drill", "--all"))) == len(SERVICES)
    assert "Whole-site restore" in holdfast("report", "--output", str(page))
    assert "offsite" in page.read_text(encoding="utf-8")


def test_ransomware_cannot_destroy_the_backups(lab: RunningLab) -> None:
    holdfast, bucket = Holdfast(lab), disasters.hosts_view(lab)
    write(lab, "good")
    holdfast("backup")
    (lab.lab.home / TARGET).write_text(now())
    write(lab, "encrypted")
    holdfast("backup")
    before_attack = now()

    lab = disasters.wipe(lab)
    holdfast, versions = Holdfast(lab), list(bucket.versions())
    for version in versions:
        with pytest.raises(S3Error, match="AccessDenied"):
            bucket.request("DELETE", version.key, {"versionId": version.id})
    for resource in ("versioning", "object-lock", "lifecycle", "policy"):
        with pytest.raises(S3Error, match="AccessDenied"):
            bucket.request("PUT", "", {resource: ""})
    for key in {version.key for version in versions}:
        bucket.request("PUT", key, {})
        bucket.request("DELETE", key, {})
    assert "backup rollback" in refused(lab)

    assert "objects restored" in holdfast(*documented("offsite", "backup rollback --to TIME", before_attack), "--yes")
    assert "0 deleted or overwritten objects" in holdfast("backup", "rollback", "--to", before_attack, "--yes")


def test_wrong_bucket_key_or_secrets_are_refused(lab: RunningLab) -> None:
    correct = disasters.settings(lab)
    assert "site_offsite.secret_key" in refused(lab, site_offsite=correct | {"secret_key": "wrong"})
    assert "cannot list s3://absent/" in refused(lab, site_offsite=correct | {"bucket": "absent"})
    assert "has no backups" in refused(lab, site_offsite=correct | {"prefix": "south"})
    assert "need the site's own secrets" in refused(lab, secrets_dir=str(lab.lab.home / "no-secrets"))
    assert "has no time zone" in refused(lab, site_restore_time="2026-11-21 14:00")
    assert lab.run("data-a1", "ls /etc/holdfast", check=False) == ""
    assert re.search("redis cannot be restored: .*wrong password", refused(lab, redis_backup_passphrase="wrong"))


def test_killed_restore_to_a_point_in_time_resumes(lab: RunningLab) -> None:
    holdfast, target = Holdfast(lab), (lab.lab.home / TARGET).read_text()
    playbook, option = ROOT / "playbooks/restore_site.yml", json.dumps({"site_restore_time": target})

    def postgresql_is_recovering(_output: str) -> bool:
        time.sleep(1)
        return bool(lab.run("data-a1", "ls /var/lib/holdfast/postgresql-restore", check=False))

    lab.play_and_kill(playbook, "-e", option, when=postgresql_is_recovering)
    assert "resume with the same time" in refused(lab)
    # The killed run's step continues on the host, and keeps the cluster's lock until it ends.
    eventually(lambda: not lab.run("data-a1", f"pgrep -f {ANSIBLE_MODULES}", check=False), 300, "it ends")
    output = holdfast(*documented("site-restore", "restore --all --to TIME", target), "--yes")
    assert re.search(r"etcd .*already restored", output), output
    assert read(lab) == dict.fromkeys(SERVICES, "good")
