# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lost hosts are replaced by empty ones, and the data is restored."""

from __future__ import annotations

import datetime
import json

import pytest

from molecule.etcd.conftest import MEMBERS, Etcd
from tests.runs import assert_succeeded

pytestmark = pytest.mark.full


def test_restore_to_a_time_on_empty_hosts(etcd: Etcd) -> None:
    etcd.ctl("put /test/kept before")
    assert_succeeded(etcd.play("backup"))
    moment = datetime.datetime.now(datetime.UTC).isoformat(timespec="seconds")
    etcd.ctl("put /test/kept after")
    assert_succeeded(etcd.play("backup"))
    for host in MEMBERS:
        etcd.lab.renew(host)
    refused = etcd.play("site", "--tags", "base")
    assert refused.returncode != 0
    assert "have backups of a previous etcd cluster" in refused.stdout
    assert "holdfast restore etcd" in refused.stdout
    assert_succeeded(etcd.play("restore", "--extra-vars", f"etcd_restore_time={moment}"))
    assert etcd.ctl("get /test/kept --print-value-only").strip() == "before"
    assert_succeeded(etcd.play("site"))
    assert_succeeded(etcd.play("verify"))


def test_two_members_join_in_one_run(etcd: Etcd) -> None:
    for host in MEMBERS[1:]:
        assert_succeeded(etcd.play("remove", "--extra-vars", f"remove_host={host} etcd_remove_data=true"))
    assert len(json.loads(etcd.ctl("member list -w json"))["members"]) == 1
    assert_succeeded(etcd.play("site"))
    members = json.loads(etcd.ctl("member list -w json"))["members"]
    assert sorted(member["name"] for member in members if not member.get("isLearner")) == list(MEMBERS)
