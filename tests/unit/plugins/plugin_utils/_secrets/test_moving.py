# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import (
    Journal,
    Secret,
    SecretsError,
    Store,
)
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.moving import Plan, content, migrate, plan
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_files import Passwords, VaultFiles
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.vault_kv import VaultKV
from tests.kv import store as kv_store
from tests.kv.contract import ONE, ROTATING
from tests.kv.fake import FakeKV

NOW = datetime(2026, 11, 21, 10, 0, tzinfo=UTC)
ALL = {"etcd": {"root": ONE}, "postgresql": {"app": ROTATING, "super": ONE}, "shop": {"key": ONE}}
LIVE = Secret(
    current="a", next="b", created="x", journal=Journal("1", "added", "x", "x", "ci3:9", "2026-11-21T10:05:00Z", 7)
)


@pytest.fixture
def server(tmp_path: Path) -> Iterator[FakeKV]:
    fake = FakeKV(tmp_path)
    yield fake
    fake.stop()


def files(directory: Path) -> VaultFiles:
    loader = DataLoader()
    loader.set_vault_secrets([("default", VaultSecret(b"sesame"))])
    return VaultFiles(directory, Passwords(loader))


def fill(store: Store, secrets: dict[str, dict[str, Secret]]) -> None:
    for owner, entries in secrets.items():
        with store.transaction(owner) as changed:
            changed.update(entries)


def move(source: Store, target: Store, *, replace: bool = False, remove: bool = False) -> Plan:
    planned = plan(content(source), content(target), NOW, lambda _: False, replace=replace)
    migrate(source, target, planned, remove=remove)
    return planned


@pytest.mark.parametrize("direction", ["to kv", "to files"])
@pytest.mark.parametrize("remove", [False, True])
def test_move_between_backends_preserves_all_secrets(
    server: FakeKV, tmp_path: Path, direction: str, remove: bool
) -> None:
    stores: list[Store] = [files(tmp_path / "secrets"), kv_store(server)]
    source, target = stores if direction == "to kv" else reversed(stores)
    fill(source, ALL)
    assert move(source, target, remove=remove) == Plan(copy=["etcd", "postgresql", "shop"])
    assert content(target) == ALL
    assert content(source) == ({} if remove else ALL)
    if not remove:
        assert move(source, target) == Plan()  # a second move has nothing to do


def test_conflicting_target_values_are_reported_unless_replaced(server: FakeKV, tmp_path: Path) -> None:
    source, target = files(tmp_path / "secrets"), kv_store(server)
    fill(source, ALL)
    fill(target, {"etcd": {"root": replace(ONE, current="stale")}, "shop": {"old": ONE}, "left": {"x": ONE}})
    before = content(target)
    with pytest.raises(
        SecretsError, match="the target already has different values: etcd/root, shop/old; nothing was moved"
    ):
        move(source, target)
    assert content(target) == before
    assert move(source, target, replace=True) == Plan(copy=["etcd", "postgresql", "shop"], kept=["left"])
    assert content(target) == {**ALL, "left": {"x": ONE}}


def test_move_refuses_an_empty_source_or_an_active_rotation() -> None:
    with pytest.raises(SecretsError, match="there are no secrets to move"):
        plan({}, ALL, NOW, lambda _: False, replace=False)
    with pytest.raises(SecretsError, match=r"a rotation is running for shop/app \(ci3:9\); nothing was moved, wait"):
        plan({"shop": {"app": LIVE}}, {}, NOW, lambda _: False, replace=True)
    assert plan({"shop": {"app": LIVE}}, {}, NOW, lambda name: name == "ci3:9", replace=False).copy == ["shop"]


def test_failed_verification_leaves_the_source_intact(tmp_path: Path) -> None:
    class MisdirectedFiles(VaultFiles):
        def transaction(self, owner: str) -> Any:
            return super().transaction(f"not_{owner}")

    source, target = files(tmp_path / "one"), files(tmp_path / "two")
    fill(source, ALL)
    with pytest.raises(SecretsError, match="etcd, postgresql, shop: differs after copying"):
        migrate(source, MisdirectedFiles(target.directory, target.passwords), Plan(copy=sorted(ALL)), remove=True)
    assert content(source) == ALL


KILLED = """
import os, signal, sys
from pathlib import Path
from tests.unit.plugins.plugin_utils._secrets.test_moving import files, move
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import vault_files
source, target, writes = files(Path(sys.argv[1])), files(Path(sys.argv[2])), int(sys.argv[3])
real = vault_files.replace_file
def replace(path, data):
    global writes
    if not writes: os.kill(os.getpid(), signal.SIGKILL)
    writes -= 1
    real(path, data)
vault_files.replace_file = replace
move(source, target, remove=True)
"""


@pytest.mark.parametrize("writes", [0, 1, 2])
def test_kill_during_a_move_leaves_the_source_intact(tmp_path: Path, writes: int) -> None:
    source, target = files(tmp_path / "one"), files(tmp_path / "two")
    fill(source, ALL)
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    argv = [sys.executable, "-c", KILLED, str(source.directory), str(target.directory), str(writes)]
    process = subprocess.run(argv, env=environment, capture_output=True, text=True, check=False)
    assert process.returncode == -signal.SIGKILL, process.stderr
    assert content(source) == ALL
    assert len(content(target)) == writes
    assert len(move(source, target, remove=True).copy) == 3 - writes
    assert (content(source), content(target)) == ({}, ALL)


def test_server_outage_during_a_move_leaves_the_source_intact(server: FakeKV, tmp_path: Path) -> None:
    source, target = files(tmp_path / "secrets"), kv_store(server)
    fill(source, ALL)
    planned = plan(content(source), content(target), NOW, lambda _: False, replace=False)

    class FailingKV(VaultKV):
        def transaction(self, owner: str) -> Any:
            if owner == "postgresql":
                server.stop()
            return super().transaction(owner)

    with pytest.raises(SecretsError, match="the server does not respond"):
        migrate(source, FailingKV(target.settings, target.environment), planned, remove=True)
    assert content(source) == ALL
