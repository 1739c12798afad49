# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster lock for multi-step operations, tested with a fake etcd."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.holdfast.platform.plugins.module_utils._cluster.lock import LEASE_TTL, Lock
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import NOT_FOUND, Refused, encode_field
from ansible_collections.holdfast.platform.plugins.module_utils._etcd.lock import Store
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

LOCK = encode_field("/guard/lock")


class Etcd:
    """A fake etcd in which the lock is a key bound to a lease. Time advances only in `sleep`.

    Leases in `renewed` never expire. `others` holds the keys without a lease.
    """

    def __init__(self) -> None:
        self.value: dict[str, str] | None = None
        self.others: dict[str, dict[str, str]] = {}
        self.leases: dict[str, int] = {}
        self.renewed: set[str] = set()

    def post(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
        lease = str(body.get("ID", ""))
        if path == "lease/grant":
            lease = str(len(self.leases) + 1)
            self.leases[lease] = LEASE_TTL
            return {"ID": lease}
        if path == "lease/keepalive":
            self.leases[lease] = LEASE_TTL if self.leases.get(lease, 0) > 0 else 0
            return {"result": {"TTL": self.leases[lease]} if self.leases[lease] else {}}
        if path == "lease/timetolive":
            return {"TTL": self.leases[lease]}
        if path == "lease/revoke":
            self.end(lease)
            return {}
        if path == "kv/put":
            if "lease" not in body:
                self.others[body["key"]] = {"value": body["value"]}
            return {}
        if path == "kv/range" and body["key"] != LOCK:
            return {"kvs": [self.others[body["key"]]]} if body["key"] in self.others else {}
        found = {"kvs": [self.value]} if self.value else {}
        if path == "kv/range":
            return found
        put = body["success"][0]["request_put"]
        if self.value is None:
            self.value = {"value": put["value"], "lease": put["lease"]}
            return {"succeeded": True}
        return {"responses": [{"response_range": found}]}

    def end(self, lease: str) -> None:
        self.leases[lease] = 0
        if self.value and self.value["lease"] == lease:
            self.value = None

    def sleep(self, seconds: float) -> None:
        for lease, ttl in self.leases.items():
            self.leases[lease] = LEASE_TTL if lease in self.renewed else max(0, ttl - int(seconds))
            if not self.leases[lease]:
                self.end(lease)


@pytest.fixture
def etcd() -> Etcd:
    return Etcd()


def lock(etcd: Any, controller: str = "alice", host: str = "a") -> Lock:
    return Lock(Store(etcd), Store(etcd), "/guard/", controller, host)


def test_steps_of_a_run_share_one_lease_until_release(etcd: Etcd) -> None:
    first, second = lock(etcd), lock(etcd, host="b")
    first.join()
    second.join()  # on another host, at the same time
    first.leave()
    second.leave()
    assert etcd.value is not None
    assert etcd.value["lease"] == "1"
    lock(etcd, host="c").release()
    assert etcd.value is None


def test_join_is_refused_as_soon_as_the_holder_renews_its_lease(etcd: Etcd) -> None:
    holder = lock(etcd, "bob")
    holder.join()
    etcd.leases["1"] = 28
    waited: list[float] = []

    def sleep(seconds: float) -> None:
        waited.append(seconds)
        if len(waited) == 3:
            etcd.renewed.add("1")
        etcd.sleep(seconds)

    with pytest.raises(
        Failed, match=r"another controller is active: bob has held the lock for a \(process \d+ on that host\)"
    ):
        lock(etcd).join(sleep)
    assert len(waited) == 3
    lock(etcd).release()
    assert etcd.value is not None, "another run's lock must not be released"
    holder.leave()


def test_lock_of_a_dead_run_is_acquired_after_its_lease_expires(etcd: Etcd) -> None:
    dead = lock(etcd, "bob")
    dead.join()
    dead.leave()
    own_lock = lock(etcd)
    own_lock.join(etcd.sleep)
    assert etcd.value is not None
    assert etcd.value["lease"] == "2"
    own_lock.leave()


def test_join_fails_when_another_run_finishes_during_the_wait(etcd: Etcd) -> None:
    """The other run may have changed everything."""
    other = lock(etcd, "bob")
    other.join()
    other.leave()

    def sleep(seconds: float) -> None:
        etcd.sleep(seconds)
        other.release()

    with pytest.raises(Failed, match="was active until now"):
        lock(etcd).join(sleep)


def turn(etcd: Etcd, host: str, controller: str = "alice", *, stops: bool = True, fails: bool = False) -> None:
    with lock(etcd, controller, host) as own_lock:
        own_lock.announce()
        assert own_lock.take() is None
        if stops:
            own_lock.confirm_held()
        if fails:
            raise Failed(f"{host} is not serving")


def test_failed_member_blocks_the_remaining_members_of_the_run(etcd: Etcd) -> None:
    with pytest.raises(Failed, match="a is not serving"):
        turn(etcd, "a", fails=True)
    for _ in range(2):
        with pytest.raises(Failed, match="aborted because a failed earlier in this run"):
            turn(etcd, "b")
    assert etcd.value is None, "the lock must be released"
    turn(etcd, "b", "alice, once more")


def test_failure_before_the_stop_does_not_block_other_members(etcd: Etcd) -> None:
    with pytest.raises(Failed, match="a is not serving"):
        turn(etcd, "a", stops=False, fails=True)
    turn(etcd, "b")


def test_retried_take_recognizes_its_own_lock(etcd: Etcd) -> None:
    own_lock = lock(etcd)
    own_lock.announce()
    assert own_lock.take() is None
    assert own_lock.take() is None, "a client that retries after a lost response must recognize its own key"
    neighbor = lock(etcd, host="b")
    neighbor.announce()
    holder = neighbor.take()
    assert holder is not None
    assert holder.host == "a"


def test_starting_member_is_visible_to_others_until_start_ends() -> None:
    keys_by_lease: dict[str, str] = {}

    class LeasedKeys:
        """A fake etcd that stores each key under its lease and deletes it when the lease is revoked."""

        def post(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
            if path == "kv/put":
                keys_by_lease[body["lease"]] = body["key"]
            elif path == "lease/revoke":
                keys_by_lease.pop(body["ID"])
            return {"ID": "7", "kvs": [{"key": key} for key in keys_by_lease.values()]}

    with lock(LeasedKeys(), host="b").starting():
        assert lock(LeasedKeys()).starting_members() == ["b"]
        assert lock(LeasedKeys(), host="b").starting_members() == []
    assert lock(LeasedKeys()).starting_members() == []


def test_member_can_start_while_etcd_is_unreachable() -> None:
    class UnreachableEtcd:
        def post(self, *_: Any) -> dict[str, Any]:
            raise Failed("no endpoint responds")

    with lock(UnreachableEtcd()).starting():
        assert lock(UnreachableEtcd(), host="b").starting_members() == []


def test_unreachable_store_is_named() -> None:
    class FullEtcd:
        def post(self, *_: Any) -> dict[str, Any]:
            raise Failed("no space")

    for access in (lock(FullEtcd()).announce, lock(FullEtcd()).current_holder):
        with pytest.raises(Failed, match=r"^cannot access the cluster lock in etcd: no space$"):
            access()


def test_lease_that_expired_in_the_queue_is_requested_again() -> None:
    class Strict(Etcd):
        def post(self, path: str, body: Mapping[str, Any]) -> dict[str, Any]:
            if path == "kv/txn" and not self.leases[body["success"][0]["request_put"]["lease"]]:
                raise Refused("requested lease not found", NOT_FOUND)
            return super().post(path, body)

    etcd = Strict()
    with lock(etcd) as own_lock:
        own_lock.announce()
        etcd.end("1")
        assert own_lock.take() is None
        assert etcd.value is not None
        assert etcd.value["lease"] == "2"
