# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import stat
import time
from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.fence import Lease, acquire, refusal_reason
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

NOW = 1_000_000.0
HELD = Lease("alice@laptop, process 1", 7, NOW + 600)


def bob(token: int) -> Lease:
    return Lease("bob@desk, process 2", token, NOW + 600)


@pytest.mark.parametrize(
    ("held", "wanted", "now", "gone", "message"),
    [
        (None, bob(1), NOW, frozenset(), ""),
        (HELD, Lease(HELD.controller, 7, NOW + 900), NOW, frozenset(), ""),
        (
            HELD,
            bob(8),
            NOW,
            frozenset(),
            "alice@laptop, process 1 is running a rotation, and its lease on this host expires in 600 s",
        ),
        (HELD, bob(8), NOW + 600, frozenset(), ""),
        (HELD, bob(8), NOW, frozenset({HELD.controller}), ""),
        (HELD, bob(8), NOW, None, ""),
        (HELD, bob(6), NOW + 600, frozenset(), "has seen its token 7, and this run's token is 6"),
        (HELD, bob(6), NOW, None, "has taken over the rotation"),
    ],
)
def test_rotation_lease_is_refused_for_live_holder_or_stale_token(
    held: Lease | None, wanted: Lease, now: float, gone: frozenset[str] | None, message: str
) -> None:
    refusal = refusal_reason(held, wanted, now, gone)
    assert message in refusal
    assert bool(message) == bool(refusal)


def test_host_persists_the_last_granted_lease(tmp_path: Path) -> None:
    root = tmp_path / "rotation"
    alice_lease = Lease("alice@laptop, process 1", 5, time.time() + 60)
    acquire("postgresql", alice_lease, root=root)
    assert json.loads((root / "postgresql.json").read_text())["token"] == 5
    assert stat.S_IMODE(root.stat().st_mode) == 0o700
    with pytest.raises(Failed, match="alice@laptop, process 1 is running a rotation"):
        acquire("postgresql", Lease("bob@desk, process 2", 6, time.time() + 60), root=root)
    acquire("redis", Lease("bob@desk, process 2", 1, time.time() + 60), root=root)
    acquire("postgresql", Lease("bob@desk, process 2", 6, time.time() + 60), gone=None, root=root)
    with pytest.raises(Failed, match="bob@desk, process 2 has taken over the rotation"):
        acquire("postgresql", alice_lease, root=root)


def test_corrupt_lease_file_does_not_block_a_new_lease(tmp_path: Path) -> None:
    (tmp_path / "etcd.json").write_text('{"controller": "alice"')
    acquire("etcd", Lease("bob", 1, time.time() + 60), root=tmp_path)
    assert json.loads((tmp_path / "etcd.json").read_text())["controller"] == "bob"


def test_invalid_owner_name_or_unusable_lease_directory_fails(tmp_path: Path) -> None:
    with pytest.raises(Failed, match=r"'\.\./etc' is not a valid name"):
        acquire("../etc", HELD, root=tmp_path)
    (tmp_path / "file").touch()
    with pytest.raises(Failed, match="cannot store the rotation lease"):
        acquire("etcd", HELD, root=tmp_path / "file")
