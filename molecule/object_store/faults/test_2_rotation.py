# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access keys are rotated while an application is writing, and no request fails."""

from __future__ import annotations

import pytest

from molecule.object_store.conftest import MEMBERS, Store, error_code, runbook


def test_no_request_fails_while_access_keys_are_rotated(store: Store) -> None:
    old, admin, processes = store.client(store.shop()), store.admin(), store.processes()
    (rotate,) = runbook("Key rotation")
    with store.writing(MEMBERS, store.shop) as ledger:
        store.holdfast(*rotate, "--yes")
    print(f"{len(ledger.acknowledged)} writes acknowledged, {len(ledger.errors)} failed")
    assert ledger.errors == []
    assert len(ledger.acknowledged) > 30
    assert store.processes() == processes
    for client in (old, admin):
        assert error_code(client.list_objects_v2, Bucket="uploads") == "InvalidAccessKeyId"
    store.assert_intact(ledger, MEMBERS[1])


@pytest.mark.full
def test_no_object_is_lost_while_the_internal_passwords_are_rotated(store: Store) -> None:
    with store.writing(MEMBERS, store.shop) as ledger:
        store.holdfast("rotate", "object_store/database,object_store/etcd", "--yes")
    print(f"{len(ledger.acknowledged)} writes acknowledged, longest gap {ledger.longest_gap():.0f} s")
    store.assert_intact(ledger, MEMBERS[1])
    store.holdfast("verify", "object_store")
