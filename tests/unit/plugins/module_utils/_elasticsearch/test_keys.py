# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""API keys: which key an application's credential file keeps, and how the other keys expire."""

from __future__ import annotations

import base64
import json
import time
from collections.abc import Mapping
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.members import Refused, Unreachable
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch import hooks, keys
from ansible_collections.holdfast.platform.plugins.module_utils._elasticsearch.keys import (
    Keys,
    declared_metadata,
    extract_key,
    is_reusable,
    needs_renewal,
    obsolete_keys,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.login import Login
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

DAY = 86400
ENCODED = base64.b64encode(b"VuaCfGcBCdbkQm-e5aOx:ui2lp2axTNmsyakw9tvNnw").decode()
KEY = {"id": "VuaCfGcBCdbkQm-e5aOx", "api_key": "ui2lp2axTNmsyakw9tvNnw", "encoded": ENCODED}
DECLARED = {"name": "app-c1:/etc/shop/key.json", "role_descriptors": {"a": {"cluster": ["all"]}}, "expiration": "90d"}


@pytest.mark.parametrize(
    ("text", "key"),
    [
        pytest.param(json.dumps(KEY), KEY, id="default JSON format"),
        pytest.param(
            f"URL=https://search.internal:9200\nES_API_KEY={ENCODED}\n", KEY, id="application-specific format"
        ),
        pytest.param('{"user": "shop_a", "password": "0123456789abcdef0123456789abcdef"}', {}, id="a password"),
        pytest.param(ENCODED[:30], {}, id="truncated key"),
        pytest.param("", {}, id="empty file"),
    ],
)
def test_api_key_is_extracted_from_file_content(text: str, key: dict[str, str]) -> None:
    assert extract_key(text) == key


def key(identity: str = "x", created: float = 0, expires: float | None = None, **declared: Any) -> dict[str, Any]:
    """Return a key as Elasticsearch describes it. Times are in days."""
    expiry = {} if expires is None else {"expiration": int(expires * DAY * 1000)}
    return {
        "id": identity,
        "creation": int(created * DAY * 1000),
        **expiry,
        "invalidated": False,
        "metadata": {"holdfast": declared_metadata({**DECLARED, **declared})},
    }


@pytest.mark.parametrize(
    ("api_key", "day", "renewal_due", "kept"),
    [
        pytest.param(key(expires=90), 59, False, True, id="recent key"),
        pytest.param(key(expires=90), 61, True, False, id="two thirds of the lifetime have passed"),
        pytest.param(key(expiration=""), 10_000, False, False, id="declared expiration changed"),
        pytest.param(key(expires=90, role_descriptors={}), 1, False, True, id="declared roles changed"),
        pytest.param({**key(expires=90), "metadata": {}}, 1, False, False, id="unmanaged key"),
    ],
)
def test_key_is_kept_unless_aging_unmanaged_or_expiration_changed(
    api_key: dict[str, Any], day: float, renewal_due: bool, kept: bool
) -> None:
    assert (needs_renewal(api_key, day * DAY), is_reusable(api_key, DECLARED, day * DAY)) == (renewal_due, kept)


def test_only_unused_keys_that_are_still_marked_are_surplus() -> None:
    api_keys = [key("used"), key("previous"), {**key("expiring"), "metadata": {}}, {**key("manual"), "metadata": None}]
    assert obsolete_keys(api_keys, "used") == ["previous"]


class Cluster:
    """A minimal fake of the Elasticsearch API key endpoints for one user."""

    def __init__(self) -> None:
        self.members, self.read_order, self.ca = {"a": "https://a:9200"}, ["a"], "/ca"
        self.keys: dict[str, dict[str, Any]] = {}
        self.methods: list[str] = []
        self.refusal: Failed | None = None

    def request_member(self, _: str, path: str, *, method: str, body: Any, seconds: float) -> Any:
        assert seconds
        self.methods.append(method)
        if self.refusal:
            raise self.refusal
        if method == "GET":
            assert path.endswith("?owner=true&name=app-c1%3A%2Fetc%2Fshop%2Fkey.json")
            return {"api_keys": list(self.keys.values())}
        fields = dict(body)
        if expiration := fields.pop("expiration", ""):
            fields["expiration"] = (time.time() + int(expiration[:-1]) * DAY) * 1000
        if method == "PUT":
            kept = self.keys[path.rpartition("/")[2]]
            updated = any(kept.get(name) != value for name, value in fields.items())
            kept.update(fields)
            return {"updated": updated}
        identity = f"identity{len(self.keys)}"
        self.keys[identity] = {
            "id": identity,
            "creation": time.time() * 1000,
            "invalidated": False,
            "value": "v1",
            **fields,
        }
        encoded = base64.b64encode(f"{identity}:v1".encode()).decode()
        return {"id": identity, "name": body["name"], "api_key": "v1", "encoded": encoded}

    def valid_ids(self, days: float = 2) -> list[str]:
        """Return the IDs of the keys that stay valid for more than `days`."""
        cutoff = (time.time() + days * DAY) * 1000
        return [name for name, api_key in self.keys.items() if api_key.get("expiration", cutoff + 1) > cutoff]


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    cluster = Cluster()

    def authenticate(
        members: Mapping[str, str], ca: str, key: Mapping[str, str], retry_for: float
    ) -> dict[str, Any] | None:
        found = cluster.keys[key["id"]]
        return found if found["value"] == key["api_key"] else None

    monkeypatch.setattr(keys, "get_key_info", authenticate)
    return cluster


def run(cluster: Cluster, file: Path, declared: Mapping[str, Any] = DECLARED, *, check: bool = False) -> bool:
    """Simulate a run, and return whether it changed anything."""
    manager = Keys(cluster, file, declared, check=check)
    key, roles_updated = manager.get()
    written = json.dumps(key) != (file.read_text() if file.exists() else "")
    if written and not check:
        file.write_text(json.dumps(key))
    expired_others = manager.expire_others(key["id"]) if key["id"] else False
    return roles_updated or written or expired_others


def test_key_creation_is_idempotent(cluster: Cluster, tmp_path: Path) -> None:
    file = tmp_path / "key.json"
    assert run(cluster, file, check=True)
    assert not cluster.methods  # there may be no cluster yet
    assert run(cluster, file)
    assert not run(cluster, file, check=True)
    assert not run(cluster, file)
    assert cluster.valid_ids() == ["identity0"]


def test_role_change_updates_the_key_in_place(cluster: Cluster, tmp_path: Path) -> None:
    file, fewer_roles = tmp_path / "key.json", {**DECLARED, "role_descriptors": {}}
    run(cluster, file)
    before = file.read_text()
    assert run(cluster, file, fewer_roles, check=True)
    assert run(cluster, file, fewer_roles)
    assert not run(cluster, file, fewer_roles)
    assert (file.read_text(), cluster.keys["identity0"]["role_descriptors"]) == (before, {})


@pytest.mark.parametrize("cause", ["file deleted", "key corrupted", "renewal due", "expiration changed"])
def test_replaced_key_stays_valid_for_one_day(cluster: Cluster, tmp_path: Path, cause: str) -> None:
    file, declared = tmp_path / "key.json", dict(DECLARED)
    run(cluster, file)
    if cause == "file deleted":
        file.unlink()
    elif cause == "key corrupted":
        file.write_text(json.dumps({"encoded": base64.b64encode(b"identity0:v").decode()}))
    elif cause == "renewal due":
        cluster.keys["identity0"]["creation"] -= 300 * DAY * 1000
    else:
        declared["expiration"] = ""
    assert run(cluster, file, declared, check=True)
    assert run(cluster, file, declared)
    assert not run(cluster, file, declared)
    assert (cluster.valid_ids(), cluster.valid_ids(0.9)) == (["identity1"], ["identity0", "identity1"])


def test_keys_from_killed_runs_expire_and_the_active_key_is_kept(cluster: Cluster, tmp_path: Path) -> None:
    file = tmp_path / "key.json"
    run(cluster, file)
    for _ in range(3):
        Keys(cluster, tmp_path / "never-written", DECLARED, check=False).get()
    assert run(cluster, file, check=True)
    assert run(cluster, file)
    assert not run(cluster, file)
    assert cluster.valid_ids() == ["identity0"]


@pytest.mark.parametrize(
    ("status", "message"),
    [
        (403, "one of its roles needs the cluster privilege manage_own_api_key"),
        (400, "rejected the API key request: no such privilege"),
        (401, "no such privilege"),
    ],
)
def test_api_key_refusals_are_explained(cluster: Cluster, tmp_path: Path, status: int, message: str) -> None:
    cluster.refusal = Refused("no such privilege", status)
    with pytest.raises(Refused, match=message):
        run(cluster, tmp_path / "key.json")


@pytest.mark.parametrize("refusal", [Refused("wrong user name or password", 401), Unreachable("no member responds")])
def test_check_mode_tolerates_a_missing_user_or_cluster(cluster: Cluster, tmp_path: Path, refusal: Failed) -> None:
    file = tmp_path / "key.json"
    run(cluster, file)
    cluster.refusal = refusal
    assert run(cluster, file, check=True)


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        pytest.param(key(expires=90, created=0), "", id="recent key"),
        pytest.param(
            key(expires=30, created=-70),
            "the API key x expires in 30 days: run `holdfast deploy`",
            id="key expires soon",
        ),
        pytest.param(None, "h: the API key was rejected", id="key is rejected"),
    ],
)
def test_login_check_fails_for_an_expiring_or_rejected_key(
    monkeypatch: pytest.MonkeyPatch, fields: dict[str, Any] | None, message: str
) -> None:
    monkeypatch.setattr(time, "time", lambda: 0.0)
    monkeypatch.setattr(keys, "get_key_info", lambda *_: fields and {**fields, "name": "x"})
    login = Login("elasticsearch_key", "", ("h",), 9200, "", "/ca")
    with pytest.raises(Failed, match=message) if message else nullcontext():
        hooks.log_in_with_key(login, "h", "x", "encoded")
