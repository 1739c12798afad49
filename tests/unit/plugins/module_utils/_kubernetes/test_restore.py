# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the surviving control plane node may recover from quorum loss alone, and how its etcd is configured for it."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import Status
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed
from ansible_collections.holdfast.platform.plugins.module_utils._kubernetes import restore, static

MANIFEST = """\
  containers:
  - command:
    - etcd
    - --name=control-a1
    name: etcd
"""


def test_force_new_cluster_flag_is_added_only_once() -> None:
    forced = restore.with_force_new_cluster(MANIFEST)
    assert forced == MANIFEST.replace("    - etcd\n", "    - etcd\n    - --force-new-cluster\n")
    assert restore.with_force_new_cluster(forced) == forced


class Member:
    """A fake etcd member. With leader None it does not respond."""

    def __init__(self, leader: str | None) -> None:
        self.leader = leader

    def status(self) -> Status:
        if self.leader is None:
            raise Failed("no response")
        return Status("https://a:2379", "1", self.leader, "3.6.8", 1, 1, 1, False)


@pytest.mark.parametrize(
    ("own_leader", "peers", "reason"),
    [
        pytest.param("0", [None, None], "", id="the other members are lost"),
        pytest.param("7", ["7", None], "it has not lost quorum", id="quorum is intact"),
        pytest.param("0", ["0", None], "the etcd member on b still responds", id="another survivor could also recover"),
        pytest.param(None, [None, None], "", id="kubelet waits for the API and has not started etcd"),
        pytest.param(None, ["0", None], "the etcd member on b still responds", id="only another member responds"),
    ],
)
def test_only_the_sole_surviving_member_may_force_a_new_cluster(
    own_leader: str | None, peers: list[str | None], reason: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(restore, "STOPPED", tmp_path)
    monkeypatch.setattr(static, "MANIFESTS", tmp_path / "manifests")
    peer_members = dict(zip("bc", map(Member, peers), strict=True))
    with pytest.raises(Failed, match="has no etcd"):
        restore.check_sole_survivor(Member(own_leader), peer_members)
    (tmp_path / "manifests").mkdir()
    (tmp_path / "manifests/etcd.yaml").write_text(MANIFEST)
    if reason:
        with pytest.raises(Failed, match=reason):
            restore.check_sole_survivor(Member(own_leader), peer_members)
    else:
        restore.check_sole_survivor(Member(own_leader), peer_members)
    # An interrupted recovery resumes, whatever its etcd reports.
    (tmp_path / "kube-apiserver.yaml").touch()
    restore.check_sole_survivor(Member(own_leader), peer_members)
