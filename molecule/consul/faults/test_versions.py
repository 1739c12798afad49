# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only an upgrade changes versions. This file runs last, because Consul cannot be downgraded.

Only one release is built here. The next one is that binary with another version string.
"""

from __future__ import annotations

import json
import platform
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from ansible_collections.holdfast.platform.plugins.module_utils._artifact import elf
from ansible_collections.holdfast.platform.plugins.plugin_utils._artifacts import archives, lock, mirror
from molecule.consul.conftest import MEMBERS, WIPE_DATA, Consul
from tests.runs import assert_succeeded
from tests.waiting import eventually

(LOCKED,) = lock.load().select(["consul"])
NEXT = LOCKED.version[:-1] + str(int(LOCKED.version[-1]) + 1)
AGENTS = ("app-c1", "lock-a1", "lock-b1", "lock-c1")
HOSTS = (*MEMBERS, *AGENTS)


def lock_file_options(version: str, directory: Path) -> tuple[str, str]:
    """Return the options for a run with a lock file that pins the version."""
    document = yaml.safe_load(lock.LOCK.read_text())
    document["artifacts"]["consul"]["version"] = version
    file = directory / f"{version}.yml"
    file.write_text(yaml.safe_dump(document))
    return "-e", f"mirror_lock={file}"


def running_versions(consul: Consul) -> dict[str, str]:
    return {member["Name"]: member["Tags"]["build"].partition(":")[0] for member in consul.api("agent/members")}


@pytest.fixture
def upgrade(tmp_path: Path) -> Iterator[tuple[str, ...]]:
    """Yield the options for a run with a lock file and a mirror that have the next version."""
    options, architecture = lock_file_options(NEXT, tmp_path), elf.host_architecture(platform.machine())
    (artifact,) = lock.load(tmp_path / f"{NEXT}.yml").select(["consul"])
    built = mirror.Mirror(mirror.resolve_directory(), architecture, "build").directory_for(LOCKED, "build") / "consul"
    directory, binary = (
        mirror.Mirror(tmp_path / "mirror", architecture, "build").directory_for(artifact),
        tmp_path / "consul",
    )
    directory.mkdir(parents=True)
    binary.write_bytes(built.read_bytes().replace(LOCKED.version.encode(), NEXT.encode()))
    archive = directory / "consul.tar"
    archives.archive({"consul": binary}, archive)
    record = {"file": archive.name, "sha256": archives.sha256(archive), "size": archive.stat().st_size}
    (directory / mirror.RECORD).write_text(json.dumps({"archive": record}))
    yield *options, "-e", f"mirror_directory={directory.parent}"
    binary.unlink()
    shutil.rmtree(directory)


def test_a_new_member_gets_the_version_of_the_cluster(consul: Consul, tmp_path: Path) -> None:
    consul.cli("kv put test/kept 1")
    for host in ("data-b1", "app-c1"):
        consul.lab.run(host, f"{WIPE_DATA} /opt/holdfast/artifacts/consul /usr/local/bin/consul")
    # A server of Consul 1.20 or newer has no raft.db. This one keeps the file open under another name.
    raft = "/var/lib/consul/raft"
    consul.lab.run("data-c1", f"mv {raft}/raft.db {raft}/moved")
    try:
        assert_succeeded(consul.play("site", *lock_file_options("1.16.0", tmp_path), tags="consul,consul_agent"))
    finally:
        consul.lab.run("data-c1", f"mv {raft}/moved {raft}/raft.db")
    eventually(consul.is_healthy, 90, "all servers are voters again")
    assert consul.cli("kv get -stale test/kept", "data-b1") == "1"
    for host in HOSTS:
        assert f"Consul v{LOCKED.version}\n" in consul.lab.run(host, "consul version")


def test_an_unsupported_jump_is_refused(consul: Consul, tmp_path: Path) -> None:
    refused = consul.play("upgrade", *lock_file_options("1.22.0", tmp_path))
    assert refused.returncode == 2
    assert "Upgrade servers and agents to 1.16 first" in refused.stdout


def test_servers_upgrade_first_and_an_interrupted_agent_upgrade_resumes(
    consul: Consul, upgrade: tuple[str, ...], tmp_path: Path
) -> None:
    refused = consul.play("upgrade", *upgrade, tags="consul_agent")
    assert refused.returncode == 2
    assert "an agent must not be newer than the servers" in refused.stdout
    assert_succeeded(consul.play("upgrade", *upgrade))
    # Simulate an upgrade that was interrupted before the restart.
    install = {"names": ["consul"], "lock": "{{ mirror_lock }}", "directory": "{{ mirror_directory }}"}
    play = {"hosts": "consul_agent", "gather_facts": False, "become": True}
    (tmp_path / "play.yml").write_text(json.dumps([{**play, "tasks": [{"holdfast.platform.artifact": install}]}]))
    assert_succeeded(consul.lab.play(tmp_path / "play.yml", *upgrade))
    assert running_versions(consul) == {**dict.fromkeys(MEMBERS, NEXT), **dict.fromkeys(AGENTS, LOCKED.version)}
    assert_succeeded(consul.play("upgrade", *upgrade, tags="consul_agent"))
    eventually(lambda: running_versions(consul) == dict.fromkeys(HOSTS, NEXT), 30, "the agents run the new version")
