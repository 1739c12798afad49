# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Member removal, replacement and upgrades, including interrupted runs."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from molecule.redis.conftest import MEMBERS, WIPE, Redis
from tests.integration import newer_packages
from tests.integration.conftest import ROOT
from tests.runs import assert_succeeded, assert_unchanged, confirm_data_loss
from tests.waiting import eventually

pytestmark = pytest.mark.full


@pytest.fixture(autouse=True, scope="module")
def _no_leftovers(redis: Redis) -> Iterator[None]:
    yield
    newer_packages.withdraw(redis.lab, MEMBERS)


def assert_healthy(redis: Redis) -> None:
    """Assert that there is one primary with all its replicas, and that every Sentinel lists exactly these members."""
    eventually(redis.is_converged, 180, "all replicas follow one primary", pause=1)
    assert_succeeded(redis.play("verify"))


def test_interrupted_upgrade_resumes_with_primary_last(redis: Redis) -> None:
    flavor = redis.lab.redis_flavor()
    packages = [f"{flavor}-{part}" for part in ("server", "sentinel", "tools")]
    newer_packages.offer(redis.lab, MEMBERS, packages, "1")
    leader = redis.primary()
    redis.cli("set test:upgrade kept", leader)
    redis.lab.play_and_kill(
        ROOT / "playbooks/upgrade.yml", "--tags", "redis",
        when=lambda _: any(
            versions[f"{flavor}-server"].endswith("+lab1")
            for versions in newer_packages.versions(redis.lab, MEMBERS, packages).values()
        ),
    )  # fmt: skip
    assert redis.primary() == leader, "the primary must not be upgraded before the replicas"
    assert_succeeded(redis.play("upgrade"))
    installed = newer_packages.versions(redis.lab, MEMBERS, packages)
    assert all(version.endswith("+lab1") for versions in installed.values() for version in versions.values()), installed
    start_times = {host: int(redis.start_time(host)) for host in MEMBERS}
    assert max(start_times, key=lambda host: start_times[host]) == leader, start_times
    assert redis.primary() != leader
    assert redis.cli("get test:upgrade", redis.primary()) == "kept"
    assert "no newer packages: no member was changed" in assert_succeeded(redis.play("upgrade"))
    assert_healthy(redis)


def test_removed_primary_is_replaced_by_empty_host(redis: Redis) -> None:
    leader = redis.primary()
    redis.cli("set test:replaced kept", leader)
    assert_succeeded(redis.play("remove", "-e", f"remove_host={leader}"))
    others = [host for host in MEMBERS if host != leader]
    assert all(redis.primary(host) != leader for host in others)
    assert all("num-other-sentinels 1 " in " ".join(redis.sentinel("master lab", host).split()) for host in others)
    redis.lab.run(leader, WIPE)
    assert_succeeded(redis.play("site"))
    assert_healthy(redis)
    assert redis.cli("get test:replaced", leader) == "kept"
    assert_unchanged(redis.play("site"))


@pytest.mark.parametrize("when", ["Bootstrap the cluster", "Start or restart the member", "Reconcile users"])
def test_interrupted_bootstrap_results_in_one_cluster(redis: Redis, when: str) -> None:
    for host in MEMBERS:
        redis.lab.run(host, WIPE)
    confirmation = confirm_data_loss(redis.play("site"), "redis")
    redis.lab.play_and_kill(ROOT / "playbooks/site.yml", "--tags", "redis", *confirmation, when=when, after=1)
    assert_succeeded(redis.play("site", *confirmation))
    assert_healthy(redis)


def test_interrupted_restore_can_be_rerun(redis: Redis) -> None:
    redis.cli("set test:restored before", redis.primary())
    assert_succeeded(redis.play("backup"))
    redis.cli("set test:restored after", redis.primary())
    redis.lab.play_and_kill(
        ROOT / "playbooks/restore.yml", "--tags", "redis", when="Swap the data of all members", after=1
    )
    assert_succeeded(redis.play("restore"))
    assert_healthy(redis)
    assert redis.cli("get test:restored", redis.primary()) == "before"
