# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lock in etcd that admits one member at a time across all controllers, and lasts as long as the holding process.

The keys are under the service's prefix and bound to a lease that a thread renews: `waiting/<member>` for each queued
member, `lock` for the holder, and `starting/<member>` for each member that was down and starts without the lock. If
the process dies, its keys expire with the lease. `failed` persists: it names the last member that did not recover
after a stop, and its run. No other member gets the lock in that run.

An operation with many steps on many hosts, such as a restore, holds `lock` from its first step to its last. Each step
continues with the previous step's lease (`join`) and renews it at the end (`leave`).
"""

from __future__ import annotations

import contextlib
import json
import os
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass
from typing import Any

from ansible_collections.holdfast.platform.plugins.module_utils._etcd.client import (
    NOT_FOUND,
    Client,
    Refused,
    decode_field,
    encode_field,
    revoke_lease,
)
from ansible_collections.holdfast.platform.plugins.module_utils._host.run import Failed

#: Lease TTL in seconds.
LEASE_TTL = 30


@dataclass(frozen=True)
class Holder:
    """The lock holder: the requesting run, the member, the process ID on that member, and the start time (UTC)."""

    controller: str
    host: str
    pid: int
    since: str

    def __str__(self) -> str:
        """Describe the holder for error messages."""
        run = self.controller or "an unknown controller"
        return f"{run} has held the lock for {self.host} (process {self.pid} on that host) since {self.since}"


class Lock:
    """The lock of one cluster.

    client connects to etcd; keeper is the client of the thread that renews the lease. prefix ends with `/`.
    wait_timeout is how many seconds to wait for another controller's lock: longer than a dead controller can hold it.
    """

    def __init__(self, client: Client, keeper: Client, prefix: str, controller: str, host: str) -> None:
        """Store the etcd clients and the identity of the requester."""
        self.client, self.keeper, self.prefix = client, keeper, prefix
        self.wait_timeout: float = LEASE_TTL + 10
        self.me = Holder(controller, host, os.getpid(), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()))
        self._lease = ""
        self._end = threading.Event()
        self._renewed = 0.0
        self._stopping = False

    def __enter__(self) -> Lock:
        """Enter the context without requesting the lock yet."""
        return self

    def __exit__(self, kind: object = None, *_: object) -> None:
        """Release all keys; a lease that cannot be revoked expires. Record a failed stop, since it would recur."""
        self._end.set()
        if kind and self._stopping:
            with contextlib.suppress(Failed):
                value = encode_field(json.dumps(asdict(self.me)))
                self.client.post("kv/put", {"key": encode_field(f"{self.prefix}failed"), "value": value})
        if self._lease:
            with contextlib.suppress(Failed):
                revoke_lease(self.client, self._lease)
            self._lease = ""

    def announce(self) -> None:
        """Queue for the lock. Raises Failed if etcd is unreachable."""
        try:
            self._publish("waiting")
        except Failed as error:
            raise Failed(f"cannot access the cluster lock in etcd: {error}") from error

    @contextlib.contextmanager
    def starting(self) -> Iterator[None]:
        """Notify the other members that this one is starting, if etcd is reachable."""
        try:
            with contextlib.suppress(Failed):
                self._publish("starting")
            yield
        finally:
            self.__exit__()

    def starting_members(self) -> list[str]:
        """Return the other members that are starting, if etcd is reachable."""
        with contextlib.suppress(Failed):
            return self._members_with_status("starting")
        return []

    def _publish(self, what: str) -> None:
        self._grant()
        key, value = f"{self.prefix}{what}/{self.me.host}", json.dumps(asdict(self.me))
        self.client.post("kv/put", {"key": encode_field(key), "value": encode_field(value), "lease": self._lease})

    def _grant(self) -> None:
        self._start_renewal(str(self.client.post("lease/grant", {"TTL": LEASE_TTL})["ID"]))

    def _start_renewal(self, lease: str) -> None:
        """Start renewing a lease in the background."""
        self._end.set()
        self._lease, self._end, self._renewed = lease, threading.Event(), time.monotonic()
        threading.Thread(target=self._renew, args=(lease, self._end), daemon=True).start()

    def _renew(self, lease: str, end: threading.Event) -> None:
        while not end.wait(LEASE_TTL / 6):
            with contextlib.suppress(Failed):
                self._renew_once(self.keeper, lease)

    def _renew_once(self, client: Client, lease: str) -> bool:
        """Renew a lease once, and return whether it was still valid."""
        response = client.post("lease/keepalive", {"ID": lease}).get("result", {})
        if int(response.get("TTL", 0)) <= 0:
            return False
        self._renewed = time.monotonic()
        return True

    def confirm_held(self) -> None:
        """Mark the member as stopping. Raises Failed if the lease may have expired: the lock may have a new holder."""
        if time.monotonic() - self._renewed > LEASE_TTL * 0.8:
            raise Failed("the cluster lock in etcd was lost: its lease could not be renewed")
        self._stopping = True

    def waiting_members(self) -> list[str]:
        """Return the other members that are queued for the lock."""
        return self._members_with_status("waiting")

    def _members_with_status(self, what: str) -> list[str]:
        """Return the other members that have published this status."""
        start = f"{self.prefix}{what}/"
        body = {
            "key": encode_field(start),
            "range_end": encode_field(start[:-1] + chr(ord("/") + 1)),
            "keys_only": True,
        }
        entries = self.client.post("kv/range", body).get("kvs", ())
        names = (decode_field(item["key"]).removeprefix(start) for item in entries)
        return sorted(name for name in names if name != self.me.host)

    def take(self) -> Holder | None:
        """Acquire the lock, or return its holder. A lease that expired while waiting is requested again.

        Raises Failed if another member was stopped in this run and did not recover.
        """
        try:
            holder = self._take()
        except Refused as refusal:
            if refusal.code != NOT_FOUND:
                raise
            self.announce()
            holder = self._take()
        failed = None if holder else self._read("failed")
        if failed and self.same_run(failed[0]) and failed[0].host != self.me.host:
            raise Failed(f"aborted because {failed[0].host} failed earlier in this run: see the error for that host")
        return holder

    def _take(self) -> Holder | None:
        key = encode_field(f"{self.prefix}lock")
        put = {"key": key, "value": encode_field(json.dumps(asdict(self.me))), "lease": self._lease}
        response = self.client.post(
            "kv/txn",
            {
                "compare": [{"key": key, "target": "CREATE", "result": "EQUAL", "create_revision": "0"}],
                "success": [{"request_put": put}],
                "failure": [{"request_range": {"key": key}}],
            },
        )
        if response.get("succeeded"):
            return None
        entry = response["responses"][0]["response_range"]["kvs"][0]
        # After a lost response, the client retries and finds its own key.
        return None if entry.get("lease") == self._lease else _holder(entry)

    def join(self, sleep: Callable[[float], None] = time.sleep) -> None:
        """Acquire the lock for a multi-step run, or continue with it if this run already holds it.

        Waits for the lease of a dead run to expire; a renewed lease indicates a live run. Raises Failed if another run
        holds the lock or has just released it, because earlier observations are then out of date.
        """
        ttl: int | None = None
        while True:
            current = self._read("lock")
            if current is None:
                if ttl is not None and ttl > 2:  # noqa: PLR2004 - seconds that two reads may take
                    raise Failed("another controller was active until now; review its changes, then rerun")
                self._grant()
                if self._take() is None:
                    return
                self.__exit__()
                continue
            holder, lease = current
            if self.same_run(holder):
                if self._renew_once(self.client, lease):
                    self._start_renewal(lease)
                    return
                sleep(1)
                continue
            previous_ttl, ttl = ttl, int(self.client.post("lease/timetolive", {"ID": lease}).get("TTL", 0))
            if previous_ttl is not None and ttl > previous_ttl:
                raise Failed(f"another controller is active: {holder}. If it was killed, its last step will finish")
            sleep(1)

    def leave(self) -> None:
        """End a step. The next step of this run must start within one lease TTL."""
        self._end.set()
        with contextlib.suppress(Failed):
            self._renew_once(self.client, self._lease)
        self._lease = ""

    def release(self) -> None:
        """Release the lock that the steps of this run held."""
        current = self._read("lock")
        if current and self.same_run(current[0]):
            revoke_lease(self.client, current[1])

    def current_holder(self) -> Holder | None:
        """Return the lock holder without acquiring the lock. Raises Failed if etcd is unreachable."""
        current = self._read("lock")
        return current[0] if current else None

    def _read(self, key: str) -> tuple[Holder, str] | None:
        """Return the holder stored in a key, and the lease that the key is bound to."""
        entries = self.client.post("kv/range", {"key": encode_field(f"{self.prefix}{key}")}).get("kvs", ())
        return (_holder(entries[0]), str(entries[0].get("lease", "0"))) if entries else None

    def same_run(self, holder: Holder) -> bool:
        """Return whether the holder belongs to this run, and so will release the lock by itself."""
        return bool(self.me.controller) and holder.controller == self.me.controller


class Unlocked(Lock):
    """A no-op lock, for a service whose play already processes one member at a time."""

    def __init__(self) -> None:
        """Initialize without an etcd client."""
        self.wait_timeout = 0

    def __exit__(self, *_: object) -> None:
        """Do nothing: there is no lock to release."""

    def announce(self) -> None:
        """Do nothing: there is no queue."""

    @contextlib.contextmanager
    def starting(self) -> Iterator[None]:
        """Do nothing: no other member is waiting."""
        yield

    def starting_members(self) -> list[str]:
        """Return no members: none starts concurrently."""
        return []

    def confirm_held(self) -> None:
        """Do nothing: there is no lock to lose."""

    def leave(self) -> None:
        """Do nothing: there is no lease to renew."""

    def release(self) -> None:
        """Do nothing: there is no lease to revoke."""

    def waiting_members(self) -> list[str]:
        """Return no members: there is no queue."""
        return []

    def take(self) -> None:
        """Succeed immediately."""

    def current_holder(self) -> None:
        """Return None: there is no holder."""


def _holder(entry: dict[str, Any]) -> Holder:
    """Parse the holder from a key-value entry."""
    try:
        return Holder(**json.loads(decode_field(entry["value"])))
    except (KeyError, TypeError, ValueError):
        return Holder("", "an unknown member", 0, "an unknown time")
