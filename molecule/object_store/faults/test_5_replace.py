# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member loses its disk, and then a dead member is replaced by a host with another name and address."""

from __future__ import annotations

import shutil
import time
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from molecule.object_store.conftest import MEMBERS, Ledger, Store, runbook
from tests.operating import Holdfast
from tests.waiting import eventually

pytestmark = pytest.mark.full
OLD, NEW = "data-b1", "spare-b1"


@pytest.fixture(scope="module")
def ledger(store: Store) -> Ledger:
    with store.writing(MEMBERS, store.shop) as written:
        eventually(lambda: len(written.acknowledged) > 30, 60, "objects are being written")
    return written


def edited_inventory(store: Store, inventory: Path) -> Path:
    """Return a copy of the inventory in which the spare has replaced the dead member."""
    shutil.copytree(store.lab.inventory, inventory)
    site = yaml.safe_load((inventory / "site.yml").read_text(encoding="utf-8"))
    network = site["network"].split(".")[:2]  # the lab may have moved the site to another network
    del site["pools"]["spare"], site["pools"]["data"]["generate"]
    site["pools"]["data"]["hosts"] = [
        {"name": host, "zone": host[-2], "address": ".".join(network + store.lab.address(host).split(".")[2:])}
        for host in (NEW, "data-a1", "data-c1")
    ]
    (inventory / "site.yml").write_text(f"---\n{yaml.safe_dump(site, sort_keys=False)}", encoding="utf-8")
    return inventory


def test_the_repair_job_replaces_the_replicas_of_an_empty_disk(store: Store, ledger: Ledger) -> None:
    store.lab.run("data-c1", "systemctl stop 'seaweedfs-*'; rm -r /var/lib/seaweedfs/*")
    deploy, verify = runbook("Replacing a disk")
    store.holdfast(*deploy)
    assert "only available replica" in " ".join(store.holdfast(*verify, code=2).split())
    store.lab.run(store.leader(), "systemctl start holdfast-object-store-repair", timeout=300)
    store.holdfast(*verify)
    store.assert_intact(ledger, "data-c1")


def test_a_dead_member_is_replaced(store: Store, ledger: Ledger, tmp_path: Path) -> None:
    remove, deploy, verify = runbook("Replacing a member")
    store.lab.stop(OLD)
    store.holdfast(*remove, "--yes")
    edited = Holdfast(replace(store.lab, site=str(edited_inventory(store, tmp_path / store.lab.site))))
    edited(*deploy)
    edited(*verify)
    key = store.shop()
    store.lab.stop("data-a1")  # the replacement and one original member must have everything
    lost = time.monotonic()
    with store.writing([NEW, "data-c1"], lambda: key) as later:
        eventually(lambda: later.since(lost) > 10, 180, "writes resume")
    store.assert_intact(ledger, NEW, key)
    store.assert_intact(later, NEW, key)
