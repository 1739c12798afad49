# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an etcd restore, against a fake cluster with scripted responses."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.preflight import PreflightError
from ansible_collections.holdfast.platform.plugins.module_utils._etcd import restore as rules
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import (
    INVALID_ARGUMENT,
    NOT_FOUND,
    UNAVAILABLE,
    Refused,
)
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.snapshot import is_leader
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import CommandResult, Failed

PLAN = rules.Plan(
    "data-a1",
    {"data-b1": "https://10.0.2.11:2380", "data-a1": "https://10.0.1.11:2380"},
    "north-etcd-20261121T100000",
    Path("/var/lib/etcd/holdfast"),
)
KEYS = ["/holdfast/postgresql/north/config", "/holdfast/postgresql/north/sync", "/holdfast/postgresql/x/failover"]


class Cluster:
    """Returns scripted responses and records the requests."""

    def __init__(self, responses: Mapping[str, Any], user: str = "root", password: str = "old") -> None:  # noqa: S107
        self.responses, self.user, self.password = responses, user, password
        self.requests: list[tuple[str, dict[str, Any]]] = []

    def post(self, path: str, body: dict[str, Any] | None = None) -> dict[str, Any]:
        self.requests.append((path, body or {}))
        response = self.responses.get(path, {})
        if isinstance(response, Exception):
            raise response
        return dict(response)


def test_snapshot_restore_arguments_describe_one_new_cluster() -> None:
    argv = rules.arguments(PLAN, Path("/copy/snapshot.db"))
    pairs = dict(zip(argv[4::2], argv[5::2], strict=False))
    assert argv[:4] == ["etcdutl", "snapshot", "restore", "/copy/snapshot.db"]
    assert pairs["--data-dir"] == "/var/lib/etcd/holdfast/restored"
    assert pairs["--initial-cluster"] == "data-a1=https://10.0.1.11:2380,data-b1=https://10.0.2.11:2380"
    assert pairs["--initial-advertise-peer-urls"] == "https://10.0.1.11:2380"
    assert pairs["--initial-cluster-token"] == "north-etcd-20261121T100000"
    assert argv[-3:] == ["--bump-revision", "1000000000", "--mark-compacted"]


def write_member_data(place: Path, content: str) -> None:
    place.mkdir()
    (place / "member").write_text(content, encoding="utf-8")


def test_interrupted_swap_resumes_and_never_overwrites_old_data(tmp_path: Path) -> None:
    plan = rules.Plan("a", PLAN.members, PLAN.token, tmp_path / "etcd")
    plan.data.mkdir()
    write_member_data(plan.prepared, "new")
    write_member_data(plan.aside, "old")
    rules.exchange(plan)
    assert (plan.data / "member").read_text(encoding="utf-8") == "new"
    write_member_data(plan.prepared, "newer")
    with pytest.raises(Failed, match="check their contents"):
        rules.exchange(plan)
    assert (plan.aside / "member").read_text(encoding="utf-8") == "old"


def test_all_preflight_errors_are_reported_before_any_change(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plan = rules.Plan("a", PLAN.members, PLAN.token, tmp_path / "etcd")
    snapshot = tmp_path / "snapshot.db"
    with snapshot.open("wb") as file:
        file.truncate(1 << 43)  # a sparse file
    monkeypatch.setattr("os.path.ismount", lambda path: path == plan.data / "member")
    with pytest.raises(PreflightError) as refused:
        rules.prepare(plan, snapshot, "root", lambda: ["there is no key"])
    full, mounted, key = refused.value.reasons
    assert "MiB free" in full
    assert "is a mount point and cannot be moved: mount that disk at" in mounted
    assert key == "there is no key"
    assert not plan.data.exists()


def test_swap_keeps_the_old_data_and_is_idempotent(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rules, "run", lambda *_, **__: CommandResult(0, "", ""))
    starts = []
    monkeypatch.setattr(rules, "start_first_time", lambda *args: starts.append(args))
    plan = rules.Plan("a", PLAN.members, PLAN.token, tmp_path / "holdfast")
    write_member_data(plan.data, "old")
    write_member_data(plan.prepared, "new")
    write_member_data(plan.data / "others", "another service's")
    place = plan.data.stat().st_ino
    for _ in range(2):
        rules.swap(plan, "etcd.service", "https://127.0.0.1:2379")
        assert (tmp_path / "holdfast/member").read_text(encoding="utf-8") == "new"
        assert (tmp_path / "holdfast/before-20261121T100000/member").read_text(encoding="utf-8") == "old"
        assert (tmp_path / "holdfast/others/member").read_text(encoding="utf-8") == "another service's"
        assert plan.data.stat().st_ino == place, "a mount point can't be renamed, so the directory has to stay"
        assert starts.pop() == ("etcd.service", plan.data, "ETCD_LISTEN_CLIENT_URLS=https://127.0.0.1:2379\n")


@pytest.mark.parametrize("revoked", [{}, Refused("requested lease not found", NOT_FOUND)], ids=["revoked", "expired"])
def test_restore_drops_leases_and_stale_keys_and_resets_the_password(revoked: Any) -> None:
    keys = [{"key": base64.b64encode(key.encode()).decode()} for key in KEYS]
    leases = {"leases": [{"ID": "7"}, {"ID": "8"}]}
    cluster = Cluster({"lease/leases": leases, "lease/revoke": revoked, "kv/range": {"kvs": keys}})
    patterns = ["/holdfast/postgresql/*/sync", "/holdfast/postgresql/*/failover"]
    found = rules.clear_stale_state(cluster, user="root", password="new", forget=patterns)
    assert found == {"leases": 2, "forgotten": KEYS[1:]}
    paths = [path for path, _ in cluster.requests]
    assert paths == [
        "lease/leases",
        "lease/revoke",
        "lease/revoke",
        "kv/range",
        "kv/deleterange",
        "kv/deleterange",
        "auth/user/changepw",
    ]
    assert cluster.requests[-1][1] == {"name": "root", "password": "new"}
    assert cluster.requests[1][1] == {"ID": "7"}


def test_current_password_is_not_set_again() -> None:
    cluster = Cluster({}, password="new")
    rules.clear_stale_state(cluster, user="root", password="new", forget=[])
    assert [path for path, _ in cluster.requests] == ["lease/leases"]


def test_current_administrator_is_created_if_the_backup_has_another() -> None:
    """The administrator from the backup gets a random password."""
    cluster = Cluster({"auth/user/list": {"users": ["root"]}})
    rules.clear_stale_state(cluster, user="root_b", password="new", forget=[])
    requests = [(path, body.get("name", body.get("user")), body.get("password")) for path, body in cluster.requests[2:]]
    assert [entry[:2] for entry in requests] == [
        ("auth/user/add", "root_b"),
        ("auth/user/grant", "root_b"),
        ("auth/user/changepw", "root_b"),
        ("auth/user/changepw", "root"),
    ]
    assert requests[2][2] == "new"
    assert requests[3][2] not in ("new", "old", None)


def test_login_uses_the_backup_password_or_the_current_password() -> None:
    wrong = Cluster({"auth/user/list": Refused("authentication failed", INVALID_ARGUMENT)})
    right = Cluster({})
    assert rules.first_authenticated([wrong, right]) is right
    with pytest.raises(Failed, match=r"^the restored cluster accepts neither"):
        rules.first_authenticated([wrong])
    with pytest.raises(Refused):
        rules.first_authenticated([Cluster({"auth/user/list": Refused("no leader", UNAVAILABLE)})])


def test_missing_credentials_file_is_named_in_the_error(tmp_path: Path) -> None:
    with pytest.raises(Failed, match=r"cannot read the credentials for the restored cluster from .*/access\.json"):
        rules.read_credentials(tmp_path / "access.json")


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ({"header": {"member_id": 7}, "leader": 7}, True),
        ({"header": {"member_id": 7}, "leader": 8}, False),
        ({"header": {"member_id": 7}}, False),
    ],
)
def test_snapshot_leader_check_compares_member_id_with_leader(status: dict[str, Any], expected: bool) -> None:
    assert is_leader(status) is expected
