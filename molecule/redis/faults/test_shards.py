# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis Cluster on six members: bootstrap, zone failure, configuration changes, removal of a primary, and restore.

The tests reuse the lab's hosts with different services, so the members of the Sentinel topology are wiped first.
"""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path
from typing import Any

import pytest
import yaml

from molecule.redis.conftest import CLI, WIPE
from tests.chaos.client_errors import assert_no_client_errors
from tests.chaos.services.redis import Redis as Service
from tests.chaos.services.redis_client import KEYS
from tests.integration import newer_packages
from tests.integration.conftest import BIN_DIRECTORY, ROOT, RunningLab
from tests.runs import assert_succeeded, assert_unchanged, confirm_data_loss
from tests.waiting import eventually

pytestmark = pytest.mark.full

MEMBERS = ("app-c1", "backup-a1", "backup-b1", "data-a1", "data-c1", "spare-b1")
#: The writer hosts, with the minimum and maximum lifetime of their connections in seconds.
WRITERS = {"app-c1": (0.5, 8.0), "data-c1": (5.0, 20.0)}
FILE = "/etc/app/cache.json"
#: A non-default server port. The bus port keeps its default.
PORT = 10020


@dataclass(frozen=True)
class Shards:
    """The members, and the inventory that declares them as a Redis Cluster."""

    lab: RunningLab
    place: Path

    def play(self, name: str, *options: str, tags: str = "redis") -> subprocess.CompletedProcess[str]:
        argv: list[str | Path] = [
            BIN_DIRECTORY / "ansible-playbook",
            "-i",
            self.place,
            ROOT / f"playbooks/{name}.yml",
            "--tags",
            tags,
            *options,
        ]
        return subprocess.run(
            argv, cwd=ROOT, env=self.lab.environment(), stdin=subprocess.DEVNULL, capture_output=True, text=True,
            check=False, timeout=1800,
        )  # fmt: skip

    def cli(self, command: str, host: str = "data-a1", *, check: bool = True) -> str:
        return self.lab.run(host, f"{CLI} -c {command}", check=check).strip()

    def primaries(self, host: str = "data-a1") -> dict[str, str]:
        """Return the primaries that are not marked as failed, with their first slot range, from a member's view."""
        names = {self.lab.address(name): name for name in MEMBERS}
        lines = [line.split() for line in self.cli("cluster nodes", host).splitlines()]
        return {
            names[words[1].split(":")[0]]: words[8]
            for words in lines
            if len(words) > 8 and "master" in words[2] and "fail" not in words[2].split(",")
        }

    def start_time(self, host: str) -> int:
        """Return the start time of a member's server, in microseconds since boot."""
        return int(self.lab.run(host, "systemctl show -P ExecMainStartTimestampMonotonic redis-server"))

    def kill_run(self, name: str, when: str, *options: str) -> None:
        """Kill a run shortly after a task starts."""
        moved = replace(self.lab, site=str(self.place))  # an absolute path is used unchanged
        moved.play_and_kill(ROOT / f"playbooks/{name}.yml", "--tags", "redis", *options, when=when, after=1)

    def zones(self, host: str = "data-a1") -> list[str]:
        """Return the zones of the primaries."""
        return sorted(name[-2] for name in self.primaries(host))


@pytest.fixture(scope="module")
def shards(lab: RunningLab, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shards]:
    inventory = tmp_path_factory.mktemp("inventories") / "shards"
    shutil.copytree(lab.inventory, inventory)
    for name in ("postgresql", "tier_app"):
        (inventory / f"group_vars/{name}.yml").unlink()
    with (inventory / "group_vars/redis.yml").open("a", encoding="utf-8") as file:
        file.write("redis_topology: cluster\n")
    site = yaml.safe_load((inventory / "site.yml").read_text(encoding="utf-8"))
    network = site["network"].split(".")[:2]

    def pool(services: list[str], *hosts: str) -> dict[str, object]:
        entries = [
            {"name": host, "zone": host[-2], "address": ".".join(network + lab.address(host).split(".")[2:])}
            for host in hosts
        ]
        return {"tier": "data", "services": services, "hosts": entries}

    site["pools"] = {
        "both": pool(["etcd", "redis"], "data-a1", "data-c1"),
        "third": pool(["etcd"], "data-b1"),
        "stores": pool(["redis", "backup_store"], "backup-a1", "backup-b1"),
        "more": pool(["redis"], "app-c1", "spare-b1"),
    }
    site["ports"] = {"redis": {"server": PORT}}
    (inventory / "site.yml").write_text(f"---\n{yaml.safe_dump(site, sort_keys=False)}", encoding="utf-8")
    result = Shards(lab, inventory).play("site")
    assert result.returncode == 2
    assert "redis_topology: cluster is declared, but" in result.stdout, result.stdout[-3000:]
    for host in ("data-a1", "data-b1", "data-c1"):
        lab.run(host, WIPE)
    yield Shards(lab, inventory)


def test_interrupted_bootstrap_resumes(shards: Shards) -> None:
    """The bootstrap replaces the previous cluster only after the data loss is confirmed."""
    assert_succeeded(shards.play("site", tags="base,backup_store"))
    confirmation = confirm_data_loss(shards.play("site"), "redis")
    shards.kill_run("site", "Reconcile the shards", *confirmation)
    assert_succeeded(shards.play("site"))
    assert_succeeded(shards.play("verify"))
    assert shards.zones() == ["a", "b", "c"]
    assert_unchanged(shards.play("site"))
    assert_unchanged(shards.play("site", "--check"))


def test_zone_failure_loses_no_slots_and_deploy_rebalances_primaries(shards: Shards) -> None:
    for number in range(30):
        shards.cli(f"set test:{number} {number}")
    lost = [host for host in MEMBERS if host[-2] == "b"]
    for host in lost:
        shards.lab.stop(host)
    try:
        eventually(
            lambda: len(shards.primaries()) == 3 and "b" not in shards.zones(), 120, "replicas are promoted", pause=1
        )
        assert [shards.cli(f"get test:{number}") for number in range(30)] == [str(number) for number in range(30)]
        result = shards.play("verify")
        assert result.returncode == 2
        summary = f"Every service is serving; unreachable: {', '.join(lost)}."
        assert summary in " ".join(result.stdout.split()), result.stdout[-4000:]
    finally:
        for host in lost:
            shards.lab.start(host)
    assert_succeeded(shards.play("site"))
    assert shards.zones() == ["a", "b", "c"]
    assert_succeeded(shards.play("verify"))
    assert_unchanged(shards.play("site"))


def test_rolling_restart_and_primary_removal_lose_no_data(shards: Shards) -> None:
    shards.cli("set test:restart kept")
    assert_succeeded(shards.play("site", "-e", json.dumps({"redis_settings": {"io-threads": 2}})))
    assert {shards.cli("config get io-threads", host).split()[1] for host in MEMBERS} == {"2"}
    assert shards.cli("get test:restart") == "kept"
    removed = next(host for host in shards.primaries() if not host.startswith("data"))
    assert_succeeded(shards.play("remove", "-e", f"remove_host={removed}"))
    assert shards.lab.address(removed) not in shards.cli("cluster nodes")
    assert shards.cli("get test:restart") == "kept"
    shards.lab.run(removed, "rm -rf /var/lib/redis/holdfast")
    # This run also reverts the setting, so the member joins in a run that restarts the others.
    assert_succeeded(shards.play("site"))
    assert {shards.cli("config get io-threads", host).split()[1] for host in MEMBERS} == {"1"}
    assert_succeeded(shards.play("verify"))
    assert shards.zones() == ["a", "b", "c"]


def run_commands(lab: RunningLab, commands: Sequence[str]) -> list[str]:
    """Run many commands and return their output lines, without the redirection notices."""
    output = lab.run(MEMBERS[0], f"{CLI} -c", "".join(f"{command}\n" for command in commands))
    return [line for line in output.splitlines() if line and not line.startswith("-> ")]


class Clients(Service):
    """Redis Cluster clients, each of which writes to all shards."""

    @cached_property
    def members(self) -> Sequence[str]:
        return MEMBERS

    def prepare(self, host: str, run: str) -> Mapping[str, Any]:
        settings = dict(super().prepare(host, run))
        return {**settings, "shards": [self.lab.address(member) for member in MEMBERS], "port": PORT}

    def present(self, run: str) -> Mapping[str, Sequence[int]]:
        """Return the combined writes of all primaries."""
        numbers = run_commands(self.lab, [f"lrange app:chaos:{run}:{number} 0 -1" for number in range(KEYS)])
        return {"all": [int(number) for number in numbers]}


def test_rotation_while_applications_write(shards: Shards) -> None:
    entry = [{"secret": "redis/app_cache", "path": FILE}]
    files = f"{{{{ {entry} if inventory_hostname in {list(WRITERS)} else [] }}}}"
    options = ["--extra-vars", json.dumps({"rotate_secret": "redis/app_cache", "credentials_files": files})]
    assert_succeeded(shards.play("site", *options, tags="credentials"))
    before = shards.lab.run("app-c1", f"cat {FILE}")
    clients = {host: {"credentials": FILE, "lifetime": lifetime, "timeout": 30} for host, lifetime in WRITERS.items()}
    with assert_no_client_errors(Clients(shards.lab), clients, "shards-rotation"):
        result = shards.play("rotate", *options, tags="all")
    assert_succeeded(result)
    assert shards.lab.run("app-c1", f"cat {FILE}") != before
    assert_succeeded(shards.play("verify"))


def test_upgrade_restarts_primaries_last(shards: Shards) -> None:
    packages = [f"{shards.lab.redis_flavor()}-{part}" for part in ("server", "tools")]
    # An earlier test upgraded some of these hosts to +lab1, with a Sentinel that needs the same version of the tools.
    newer_packages.offer(shards.lab, MEMBERS, [*packages, f"{shards.lab.redis_flavor()}-sentinel"], "2")
    try:
        shards.cli("set test:upgrade kept")
        former = set(shards.primaries())
        assert_succeeded(shards.play("upgrade"))
        installed = newer_packages.versions(shards.lab, MEMBERS, packages)
        assert all(version.endswith("+lab2") for versions in installed.values() for version in versions.values()), (
            installed
        )
        start_order = sorted(MEMBERS, key=shards.start_time)
        assert set(start_order[3:]) == former, start_order
        assert shards.cli("get test:upgrade") == "kept"
        assert_succeeded(shards.play("verify"))
        assert shards.zones() == ["a", "b", "c"]
        assert "no newer packages: no member was changed" in assert_succeeded(shards.play("upgrade"))
    finally:
        newer_packages.withdraw(shards.lab, MEMBERS)


#: Commands that create a key of each type, followed by the commands that read them.
WRITE_COMMANDS = [
    *(f"set restored:{number} {number * 7}" for number in range(300)),
    "hset restored:hash a 1 b 2",
    "rpush restored:list x y z",
    "sadd restored:set one",
    "zadd restored:sorted 1 first 2 second",
    "xadd restored:stream 1-1 field value",
]
READ_COMMANDS = [
    *(f"get restored:{number}" for number in range(300)),
    "hgetall restored:hash",
    "lrange restored:list 0 -1",
    "smembers restored:set",
    "zrange restored:sorted 0 -1 withscores",
    "xrange restored:stream - +",
]


def test_restore_recovers_every_key_on_wiped_members(shards: Shards) -> None:
    """The restore is interrupted and rerun."""
    run_commands(shards.lab, WRITE_COMMANDS)
    before = run_commands(shards.lab, READ_COMMANDS)
    assert_succeeded(shards.play("backup"))
    first = next(host for host, slots in shards.primaries().items() if slots.startswith("0-"))
    manifest = json.loads(shards.lab.run(first, "cat /var/lib/holdfast/backup/redis/last.json"))["manifest"]
    slot_ranges = [pair for shard in manifest["figures"]["shards"] for pair in shard["slots"]]
    assert sum(last - begin + 1 for begin, last in slot_ranges) == 16384
    assert f"keys: {manifest['figures']['keys']}, shards: 3" in " ".join(assert_succeeded(shards.play("drill")).split())
    run_commands(shards.lab, ["set restored:1 other", "set restored:later other"])
    refused = shards.play("restore", "-e", json.dumps({"redis_cluster_replicas": 2}))
    assert refused.returncode == 2
    assert "this backup has 3 shards, which require 9 members" in refused.stdout
    assert shards.cli("get restored:1") == "other"
    for host in MEMBERS:
        shards.lab.run(host, WIPE)
    refused = shards.play("site")
    assert refused.returncode == 2
    assert "have backups of a previous redis cluster" in refused.stdout, refused.stdout[-3000:]
    shards.kill_run("restore", "Swap the data of all members")
    assert_succeeded(shards.play("restore"))
    assert run_commands(shards.lab, READ_COMMANDS) == before
    assert shards.cli("exists restored:later") == "0"
    assert shards.zones() == ["a", "b", "c"]
    assert_succeeded(shards.play("verify"))
    assert_unchanged(shards.play("site"))


def test_a_lost_shard_fails_the_backup_and_shows_in_the_status(shards: Shards) -> None:
    lines = [line.split() for line in shards.cli("cluster nodes").splitlines()]
    names = {shards.lab.address(name): name for name in MEMBERS}
    leader, slots = next(item for item in shards.primaries().items() if item[0] != "data-a1" and item[1] != "0-5460")
    id_of = {names[words[1].split(":")[0]]: words[0] for words in lines}
    replicas = [names[words[1].split(":")[0]] for words in lines if words[3] == id_of[leader]]
    for host in (*replicas, leader):
        shards.lab.run(host, "systemctl stop redis-server")
    observer = next(host for host in MEMBERS if host not in (*replicas, leader))
    eventually(lambda: leader not in shards.primaries(observer), 60, f"{leader} is marked as failed")
    result = shards.play("backup")
    assert result.returncode == 2
    assert f"no reachable primary serves slots {slots}; refusing to take an incomplete backup" in result.stdout
    status = " ".join(shards.play("status", "-e", "site_service=redis").stdout.split())
    assert "Not serving: redis." in status, status
    assert "of 16384 slots have no primary" in status
    for host in (*replicas, leader):
        shards.lab.run(host, "systemctl start redis-server")
    assert_succeeded(shards.play("site"))
    assert_succeeded(shards.play("verify"))
