# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd drill, and the sandbox and preflight checks that all drills of restic backups share."""

from __future__ import annotations

import json
import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from molecule.etcd.conftest import MEMBERS, Etcd
from tests.drills import Drills
from tests.operating import Holdfast
from tests.waiting import eventually

#: Suspends the drill's module while its server runs, and prints the process IDs of both.
SUSPEND = """
until server=$(pgrep -f '^[^ ]*etcd --name=drill'); do [ $SECONDS -lt 100 ] && sleep 0.05 || exit 1; done
module=$(ps -o ppid= -p $(pgrep -f '^systemd-run .*--unit=holdfast-drill-etcd .*--pipe'))
kill -STOP $module && echo $module $server
"""


@pytest.fixture
def drills(etcd: Etcd) -> Drills:
    return Drills(etcd.lab, "etcd", "etcd")


def test_drill_finds_the_keys_of_the_backup_and_changes_nothing(etcd: Etcd, drills: Drills) -> None:
    def count() -> int:
        return int(json.loads(etcd.ctl("get '' --from-key --limit 1 -w json"))["count"])

    etcd.ctl("del drilled/ --prefix")
    etcd.ctl("put drilled/before 1")
    backed_up = count()
    drills.back_up()
    etcd.ctl("put drilled/after 2")
    assert drills.passes()["keys"] == backed_up
    assert etcd.ctl("get drilled/after --print-value-only").strip() == "2"
    assert etcd.ctl("get holdfast/drill") == ""


def test_corrupt_repository_fails_the_drill(drills: Drills) -> None:
    with drills.corrupt_repositories():
        assert "reading backup" in drills.fails()


def test_truncated_snapshot_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(then="truncate -s -4096 snapshot.db"):
        assert "failed the drill: etcdutl snapshot restore" in drills.fails()


def test_snapshot_that_lacks_writes_fails_the_drill(drills: Drills) -> None:
    with drills.faulty_backup(revision=10**11):
        assert f"but should have {10**11}" in drills.fails()


def test_drill_refuses_a_backup_that_exceeds_the_disk(drills: Drills) -> None:
    with drills.faulty_backup(bytes=2**55):
        assert re.search(r"nothing was changed, because \S+ needs \d+ MiB", drills.fails())


def test_drill_refuses_a_backup_that_exceeds_the_memory(etcd: Etcd, drills: Drills) -> None:
    memory = int(etcd.lab.run(MEMBERS[0], "grep MemTotal /proc/meminfo").split()[1]) * 1024
    if int(etcd.lab.run(MEMBERS[0], "df -B1 --output=avail /var/lib/holdfast").split()[1]) < memory + 2**31:
        pytest.skip("this machine has less free disk space than memory")
    with drills.faulty_backup(bytes=memory):
        assert "MiB of memory, but may use only" in drills.fails()


def test_server_is_isolated_and_disappears_when_the_drill_is_killed(etcd: Etcd, drills: Drills) -> None:
    def run(command: str) -> str:
        return etcd.lab.run(MEMBERS[0], command, timeout=120)

    with ThreadPoolExecutor() as pool:
        drill = pool.submit(Holdfast(etcd.lab).run, "drill", "etcd")
        module, server = run(SUSPEND).split()
        try:
            assert re.findall(r"(\w+):", run(f"cat /proc/{server}/net/dev")) == ["lo"]
            assert run(f"ls /proc/{server}/root/var/lib/holdfast/backup/etcd").split() == ["drill"]
            assert int(run(f"stat -c %u /proc/{server}")) not in (0, int(run("id -u etcd")))
            assert run(f"ls /proc/{server}/root/var/lib").split() == ["holdfast"]
            assert run(f"ls /proc/{server}/root/etc/holdfast") == ""
            assert "holdfast-drill-etcd-server.service" in drills.leftovers()
        finally:
            run(f"kill -KILL {module}")
        assert drill.result().returncode == 2
    eventually(lambda: drills.leftovers() == "", 10, "systemd has removed the sandbox")


def test_drill_removes_the_files_that_a_power_failure_left(etcd: Etcd, drills: Drills) -> None:
    stale = "/var/lib/holdfast/backup/etcd/drill/backup"
    etcd.lab.run(MEMBERS[0], f"mkdir -p {stale} && echo stale > {stale}/manifest.json")
    assert drills.passes()["keys"] > 0
