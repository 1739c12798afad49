# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The KV backend against a real Vault: the contract tests that also run against the fake, plus server faults.

Building Vault takes minutes, once per machine, so these tests run only in `make test-full`.
"""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from tests.kv import PATH, store
from tests.kv.contract import *  # noqa: F403 - its tests run here against the real server
from tests.kv.contract import ONE, ROTATING, put, refused
from tests.kv.vault import Vault
from tests.lab import vault
from tests.unit.plugins.plugin_utils._secrets.test_site_vault import Controller

pytestmark = pytest.mark.full


@pytest.fixture(scope="session", autouse=True)
def build_vault() -> None:
    vault.ensure()


@pytest.fixture
def storage(tmp_path: Path) -> Path:
    return tmp_path / "storage"


@pytest.fixture
def server(tmp_path: Path, storage: Path) -> Iterator[Vault]:
    running = Vault(tmp_path, storage)
    yield running
    running.stop()


@pytest.fixture
def small_disk(tmp_path: Path) -> Iterator[Path]:
    """A file system of 64 MB."""
    disk = tmp_path / "disk"
    disk.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m,mode=700", "tmpfs", str(disk)], check=True)
    yield disk
    subprocess.run(["umount", "--lazy", str(disk)], check=True)


def test_server_killed_during_a_write_restarts_with_the_old_state(server: Vault) -> None:
    put(server, root=ONE, app=ROTATING)
    backend = store(server)
    with refused("The server became unavailable during the write"), backend.transaction("etcd") as secrets:
        secrets["new"] = ONE
        server.stop()
    server.start()
    with refused("the server is sealed or out of service"):
        backend.read("etcd")
    server.unseal()
    assert store(server).read("etcd") == {"root": ONE, "app": ROTATING}


def test_full_server_disk_keeps_the_last_successful_write(tmp_path: Path, small_disk: Path) -> None:
    server = Vault(tmp_path, small_disk / "storage")
    try:
        put(server, root=ONE)
        backend = store(server)
        (small_disk / "ballast").write_bytes(b"x" * shutil.disk_usage(small_disk).free)
        expected = {"root": ONE}
        with pytest.raises(SecretsError) as caught:  # noqa: PT012 - writes succeed while its files have free pages
            for number in range(200):
                with backend.transaction("etcd") as secrets:
                    secrets["new"] = replace(ONE, current=f"{number}" * 100_000)
                expected["new"] = secrets["new"]
        assert "hunter2" not in str(caught.value)
        (small_disk / "ballast").unlink()
        server.stop()
        server.start()
        server.unseal()
        assert store(server).read("etcd") == expected
    finally:
        server.stop()


def test_the_site_backend_outlasts_a_seal_and_a_restore(server: Vault, tmp_path: Path) -> None:
    controller = Controller(server, tmp_path / "secrets")
    controller.put("first")
    snapshot = server.admin.sys.take_raft_snapshot().content
    controller.put("second")
    server.admin.sys.restore_raft_snapshot(snapshot)
    server._until(lambda: server.admin.read(f"secret/data/{PATH}/etcd")["data"]["metadata"]["version"] == 1 or 1 / 0)
    assert controller.values() == ("second", "second", "first")
    controller.open().synchronize()
    assert controller.values() == ("second",) * 3
    sealed = controller.open()
    server.seal()
    assert sealed.read("etcd")["root"].current == "second"
