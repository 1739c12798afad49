# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backend with a server inside the site: two controllers, outages and restores."""

from __future__ import annotations

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import site_vault
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.shared import SharedStore
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import load
from tests.kv import PATH, store
from tests.kv.contract import ONE, refused
from tests.kv.fake import FakeKV
from tests.unit.plugins.plugin_utils._secrets.test_moving import files, server

__all__ = ["server"]


class Controller:
    """A checkout. Each call is a new run."""

    def __init__(self, server: FakeKV, directory: Path) -> None:
        self.server, self.files = server, files(directory)

    def open(self) -> site_vault.SiteVault:
        site_vault._unavailable.clear()
        opened = store(self.server)
        return site_vault.SiteVault(opened.settings, opened.environment, files=self.files)

    def put(self, value: str, owner: str = "etcd") -> None:
        with self.open().transaction(owner) as stored:
            stored["root"] = replace(ONE, current=value)

    def values(self) -> tuple[str, ...]:
        """Return what a run reads, and what the file and the server have."""
        read = [self.open().read("etcd"), self.files.read("etcd"), store(self.server).read("etcd")]
        return tuple(secrets["root"].current for secrets in read)


@pytest.fixture
def one(server: FakeKV, tmp_path: Path) -> Controller:
    return Controller(server, tmp_path / "one")


def test_a_new_site_starts_in_files_and_the_key_shares_stay_there(one: Controller) -> None:
    one.server.sealed = True
    one.put("first")
    one.put("shares", "vault")
    one.server.sealed = False
    one.open().synchronize()
    assert (store(one.server).owners(), one.open().owners()) == (["etcd"], ["etcd", "vault"])
    assert one.values() == ("first",) * 3


def test_a_standby_synchronizes_its_own_server(one: Controller, tmp_path: Path) -> None:
    one.server.sealed = True
    one.put("first")
    one.server.sealed = False
    SharedStore(one.open(), files(tmp_path / "primary"), load(check=False)).synchronize()
    assert one.values() == ("first",) * 3


def test_another_controllers_change_is_read_at_once_and_copied_by_a_deployment(one: Controller, tmp_path: Path) -> None:
    one.put("first")
    Controller(one.server, tmp_path / "other").put("second")
    assert one.values() == ("second", "first", "second")
    one.open().synchronize()
    assert one.values() == ("second",) * 3


def test_without_the_server_a_run_asks_once_and_changes_only_vaults_own_secrets(one: Controller) -> None:
    one.put("first")
    one.server.sealed, run, asked = True, one.open(), one.server.asked()
    run.synchronize()
    assert (run.read("etcd")["root"].current, run.read("other")) == ("first", {})
    assert one.server.asked() == asked + 1
    with refused("etcd: cannot change until the server is back"):
        one.put("second")
    one.put("shares", "vault")
    one.server.sealed = False
    assert one.values() == ("first",) * 3


def test_a_restored_server_gets_the_newer_file_and_an_older_checkout_accepts_it(
    one: Controller, tmp_path: Path
) -> None:
    for value in ("first", "second", "third"):
        one.put(value)
    stale = Controller(one.server, shutil.copytree(one.files.directory, tmp_path / "stale"))
    one.put("fourth")
    del one.server.entries[f"{PATH}/etcd"][1:]
    assert one.values() == ("fourth", "fourth", "first")
    one.open().synchronize()
    stale.open().synchronize()
    assert stale.values() == ("fourth",) * 3


def test_a_server_whose_reads_lag_behind_its_writes_never_reverts_the_file(one: Controller) -> None:
    one.put("first")
    one.server.lagging = True
    one.put("second")
    assert one.values() == ("second", "second", "first")
    one.server.lagging = False
    assert one.values() == ("second",) * 3


def test_a_write_whose_response_is_lost_reaches_the_file(one: Controller) -> None:
    one.put("first")
    one.server.lose = "after"
    one.put("second")
    assert one.values() == ("second",) * 3
    assert (one.files.directory / "etcd.version").read_text().split() == ["2", one.server.times[f"{PATH}/etcd", 2]]


@pytest.mark.parametrize("recorded", [True, False])
def test_a_file_that_changed_without_the_server_is_never_overwritten(one: Controller, recorded: bool) -> None:
    one.put("first")
    with one.files.transaction("etcd") as stored:
        stored["root"] = ONE
    if not recorded:
        (one.files.directory / "etcd.version").unlink()
    with refused("does not show which is newer"):
        one.open().synchronize()
    assert one.files.read("etcd") == {"root": ONE}
