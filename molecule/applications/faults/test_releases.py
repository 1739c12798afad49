# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases while customers order. Each test starts from the version that the one before has left."""

from __future__ import annotations

import tarfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from molecule.applications.conftest import HOSTS, Shop
from tests.lab.running import ROOT
from tests.runs import assert_unchanged
from tests.waiting import eventually

FAILS_HALF = """
import random
from fastapi import Response

@app.middleware("http")
async def fail(request, call_next):
    return Response(status_code=500) if request.method == "POST" and random.random() < 0.5 else await call_next(request)
"""


def test_a_rolling_release_fails_no_request_and_migrates_once(shop: Shop) -> None:
    version = shop.build("1.1.0")
    with shop.load("rolling release") as load:
        shop.release(version)
    assert load.failures == []
    assert set(load.versions()) == {"1.0.0", version}
    assert shop.versions() == {version}
    assert [shop.processes(host) for host in HOSTS] == [1, 1, 1]
    assert shop.sql("SELECT version FROM migrations ORDER BY at") == ["1.0.0", version]
    point = shop.history()["attempts"][0]["restore_point"]
    assert point.startswith(f"shop_api-{version}-")
    assert shop.lab.run("data-c1", f"grep -rlaF {point} /var/lib/postgresql/*/*/pg_wal")


def test_a_deployment_does_not_undo_a_release(shop: Shop) -> None:
    assert_unchanged(shop.lab.play(ROOT / "playbooks/site.yml", "--tags", "shop_api"))
    assert shop.versions() == {"1.1.0"}


def test_blue_green_keeps_the_old_version_for_a_rollback(shop: Shop) -> None:
    version = shop.build("1.2.0")
    with shop.load("blue-green release") as load:
        shop.release(version, "--strategy", "blue-green")
    assert load.failures == []
    assert shop.versions() == {version}
    assert [shop.processes(host) for host in HOSTS] == [2, 2, 2]
    assert "-expiry.timer" in shop.lab.run("app-a1", "systemctl list-timers")

    with shop.load("rollback") as load:
        shop.holdfast("rollback", "shop_api")
    print(f"the last response of {version} came {load.times(version)[-1]:.1f} s after the command")
    assert load.failures == []
    assert shop.versions() == {"1.1.0"}
    assert [shop.processes(host) for host in HOSTS] == [1, 1, 1]
    assert "-expiry.timer" not in shop.lab.run("app-a1", "systemctl list-timers")


def test_a_canary_is_promoted_and_a_second_release_is_refused_meanwhile(shop: Shop) -> None:
    version = shop.build("1.3.0")
    with shop.load("canary release") as load, ThreadPoolExecutor() as pool:
        releasing = pool.submit(shop.release, version, "--strategy", "canary")
        eventually(lambda: releasing.done() or shop.versions(X_Canary="always") == {version}, 120, "the canary runs")
        assert shop.versions(X_Canary="never") == {"1.1.0"}
        assert "another controller is active" in shop.release("1.2.0", code=2)
        assert "canary at 25 %: " in releasing.result()
    assert load.failures == []
    assert shop.versions(X_Canary="never") == {version}


def test_a_canary_that_fails_half_its_requests_never_passes_five_percent(shop: Shop) -> None:
    version = shop.build("1.4.0", api=FAILS_HALF)
    with shop.load("bad canary") as load:
        output = shop.release(version, "--strategy", "canary", code=2)
    assert "Judge the canary at 5 %" in output
    assert "release.max_error_rate" in output
    assert "Rolled back: 1.3.0 runs on app-a1, app-b1, app-c1" in output
    first, last = load.failures[0][0], load.failures[-1][0]
    bodies = [body for when, body in load.responses if first <= when <= last]
    share = (len(load.failures) + sum(body["version"] == version for body in bodies)) / (
        len(bodies) + len(load.failures)
    )
    print(f"the canary had {share:.1%} of the requests, for {last - first:.0f} s")
    assert share < 0.08  # 5 %, with the spread of a random choice
    assert shop.versions(X_Canary="always") == {"1.3.0"}
    assert [shop.processes(host) for host in HOSTS] == [1, 1, 1]


def test_a_canary_without_traffic_does_not_pass(shop: Shop) -> None:
    assert "data on 0 requests" in shop.release("1.2.0", "--strategy", "canary", code=2)
    assert shop.sql("SELECT count(*) FROM migrations WHERE version = '1.2.0'") == ["1"]


def test_a_version_that_crashes_or_cannot_migrate_gets_no_request(shop: Shop) -> None:
    crashes = shop.build("1.5.0", api="raise SystemExit('no configuration')")
    unmigrated = shop.build("1.6.0", migrate="raise SystemExit('the column exists')")
    with shop.load("failed releases") as load:
        assert "no configuration" in shop.release(crashes, code=2)
        assert "the column exists" in shop.release(unmigrated, code=2)
    assert load.failures == []
    assert set(load.versions()) == {"1.3.0"}
    assert [one["outcome"] for one in shop.history()["attempts"][:2]] == ["failed", "failed"]


def test_bad_artifacts_are_refused(shop: Shop, tmp_path: Path) -> None:
    assert f"but {'0' * 64} is expected" in shop.release("1.2.0", "--sha256", "0" * 64, code=2)
    assert "no checksum for" in shop.release("9.9.9", code=2)
    with tarfile.open(archive := tmp_path / "web.tar", "w") as file:
        file.addfile(tarfile.TarInfo("../outside"))
    checksum = shop.lab.command("sha256sum", archive).stdout.split()[0]
    output = shop.holdfast("release", "shop_web", "2", "--artifact", str(archive), "--sha256", checksum, code=2)
    assert "is outside the archive's directory" in " ".join(output.split())
    assert b"<h1>Shop</h1>" in shop.request("/")


def test_a_deployment_rolls_back_a_killed_release(shop: Shop) -> None:
    options = ["-e", "site_service=shop_api release_version=1.2.0"]
    shop.lab.play_and_kill(ROOT / "playbooks/release.yml", *options, when=lambda _: "1.2.0" in shop.versions())
    assert shop.versions() == {"1.2.0", "1.3.0"}
    time.sleep(15)  # for the step that is still running on the host
    with shop.load("deployment after a killed release") as load:
        shop.holdfast("deploy", "shop_api")
    assert load.failures == []
    assert shop.versions() == {"1.3.0"}
    assert shop.history()["attempts"][0]["outcome"] == "interrupted"


def test_a_rotation_fails_no_request(shop: Shop) -> None:
    secrets = "postgresql/shop_app,redis/shop_app,rabbitmq/shop_app,consul/shop_app,shop_cleanup/etcd"
    with shop.load("rotation") as load:
        shop.holdfast("rotate", secrets, "--yes")
        time.sleep(3)  # with the old passwords revoked
    assert load.failures == []
    shop.lab.run("app-a1", "timeout 20 systemctl start app-shop_cleanup-claim.service")
    assert load.orders()
    assert load.orders() <= set(shop.sql("SELECT id FROM orders"))
    eventually(lambda: not shop.sql("SELECT id FROM orders WHERE shipped_by IS NULL"), 30, "the worker has shipped all")


def test_a_restart_fails_no_request(shop: Shop) -> None:
    with shop.load("restart") as load:
        shop.holdfast("restart", "shop_api", "--host", "app-a1", "--yes")
    assert load.failures == []


def test_the_other_hosts_serve_for_one_whose_application_is_down(shop: Shop) -> None:
    shop.lab.run("app-a1", "systemctl stop app-shop_api-blue app-shop_api-green")
    eventually(lambda: shop.holdfast.services()["shop_api"]["state"] == "degraded", 60, "the status shows it")
    with shop.load("one application down") as load:
        time.sleep(3)
    assert load.responses
    assert load.failures == []
    shop.holdfast("deploy", "shop_api")
    assert shop.processes("app-a1") == 1


def test_a_replaced_host_gets_the_current_version(shop: Shop) -> None:
    with shop.load("removal") as load:
        shop.holdfast("remove", "app-b1", "--yes")
    assert load.failures == []
    assert shop.processes("app-b1") == 0
    shop.lab.renew("app-b1")
    shop.holdfast("deploy", "--limit", "app-b1")
    assert shop.history()["hosts"] == dict.fromkeys(HOSTS, "1.3.0")
    shop.holdfast("verify", "shop_api")


def test_a_host_that_dies_in_a_migration_stops_the_release_and_catches_up_after_its_boot(shop: Shop) -> None:
    version = shop.build("1.8.0", migrate="import time; time.sleep(600)")
    assert f"Switch zone b to {version}" in shop.release(version, "--check")
    migrations = f"SELECT version FROM migrations WHERE version = '{version}'"
    with ThreadPoolExecutor() as pool:
        releasing = pool.submit(shop.release, version, code=2)
        eventually(lambda: releasing.done() or shop.sql(migrations), 120, "the migration has started")
        shop.lab.stop("app-a1")
    assert "app-a1 is unreachable" in releasing.result()
    assert "Rolled back: 1.3.0 runs on app-b1, app-c1" in releasing.result()
    assert "its result is unknown" in shop.release(version, "--limit", "!app-a1", code=2)
    shop.release(version, "--limit", "!app-a1", "--migration", "skip")
    assert shop.sql(migrations) == [version]
    assert shop.history()["hosts"] == {"app-a1": None, "app-b1": version, "app-c1": version}
    shop.lab.start("app-a1")
    eventually(lambda: shop.history()["hosts"]["app-a1"] == "1.3.0", 60, "the old version starts at boot")
    assert f"not {version}" in " ".join(shop.holdfast("verify", "shop_api", code=2).split())
    shop.holdfast("deploy", "shop_api")
    assert shop.history()["hosts"] == dict.fromkeys(HOSTS, version)
