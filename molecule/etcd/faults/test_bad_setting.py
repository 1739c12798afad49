# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A setting that prevents startup costs the cluster one member, even if another member restarts afterwards."""

from __future__ import annotations

from molecule.etcd.conftest import MEMBERS, Etcd
from tests.runs import ROLLED_BACK, assert_succeeded
from tests.waiting import eventually

BAD_VALUE = "fortnight"


def test_the_other_members_keep_a_configuration_that_starts(etcd: Etcd) -> None:
    try:
        for _attempt in range(2):  # in the second run, the guard finds a member that was already down
            failed = etcd.play("site", "-e", f"etcd_auto_compaction_retention={BAD_VALUE}")
            assert failed.returncode == 2
            assert ROLLED_BACK in failed.stdout, failed.stdout[-3000:]
            intact = [host for host in MEMBERS if BAD_VALUE not in etcd.lab.run(host, "cat /etc/default/etcd")]
            assert len(intact) == 2
        assert etcd.lab.run(intact[0], "systemctl show -P NeedDaemonReload etcd").strip() == "no"
        etcd.lab.run(intact[0], "systemctl restart etcd")
        eventually(lambda: "OK" in etcd.ctl("put /test/quorum kept", intact[0]), 30, "the cluster accepts a write")
    finally:
        assert_succeeded(etcd.play("site"))
    assert_succeeded(etcd.play("verify"))
