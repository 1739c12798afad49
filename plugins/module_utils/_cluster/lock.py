# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lock that admits one member at a time across all controllers, and lasts as long as the holding process.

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
from typing import Protocol

from .._host.run import Failed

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


class LeaseExpired(Failed):
    """A key cannot be bound to a lease that has expired."""


class Store(Protocol):
    """A consistent key-value store with leases. Every method raises Failed if it is unreachable."""

    #: The store's name in messages.
    name: str

    def grant(self, ttl: int) -> str:
        """Return a new lease that expires after `ttl` seconds."""

    def renew(self, lease: str) -> bool:
        """Renew a lease, and return whether it was still valid."""

    def remaining(self, lease: str) -> int:
        """Return the seconds until a lease expires."""

    def revoke(self, lease: str) -> None:
        """End a lease and delete its keys, unless it has already expired."""

    def put(self, key: str, value: str, lease: str = "") -> None:
        """Write a key. Without a lease, it persists."""

    def create(self, key: str, value: str, lease: str) -> tuple[str, str] | None:
        """Write a key that does not exist, or else return its value and lease. Raises LeaseExpired."""

    def get(self, key: str) -> tuple[str, str] | None:
        """Return the value and the lease of a key, if it exists."""

    def names(self, directory: str) -> list[str]:
        """Return the keys under a prefix that ends with `/`, without that prefix."""


class Lock:
    """The lock of one cluster.

    keeper is a second connection to the store, for the thread that renews the lease. prefix ends with `/`.
    wait_timeout is how many seconds to wait for another controller's lock: longer than a dead controller can hold it.
    """

    def __init__(self, store: Store, keeper: Store, prefix: str, controller: str, host: str) -> None:
        """Store the connections and the identity of the requester."""
        self.store, self.keeper, self.prefix = store, keeper, prefix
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
                self.store.put(f"{self.prefix}failed", json.dumps(asdict(self.me)))
        if self._lease:
            with contextlib.suppress(Failed):
                self.store.revoke(self._lease)
            self._lease = ""

    def announce(self) -> None:
        """Queue for the lock. Raises Failed if the store is unreachable."""
        with self._accessing():
            self._publish("waiting")

    @contextlib.contextmanager
    def _accessing(self) -> Iterator[None]:
        try:
            yield
        except Failed as error:
            raise Failed(f"cannot access the cluster lock in {self.store.name}: {error}") from error

    @contextlib.contextmanager
    def starting(self) -> Iterator[None]:
        """Notify the other members that this one is starting, if the store is reachable."""
        try:
            with contextlib.suppress(Failed):
                self._publish("starting")
            yield
        finally:
            self.__exit__()

    def starting_members(self) -> list[str]:
        """Return the other members that are starting, if the store is reachable."""
        with contextlib.suppress(Failed):
            return self._members_with_status("starting")
        return []

    def _publish(self, what: str) -> None:
        self._grant()
        self.store.put(f"{self.prefix}{what}/{self.me.host}", json.dumps(asdict(self.me)), self._lease)

    def _grant(self) -> None:
        self._start_renewal(self.store.grant(LEASE_TTL))

    def _start_renewal(self, lease: str) -> None:
        """Start renewing a lease in the background."""
        self._end.set()
        self._lease, self._end, self._renewed = lease, threading.Event(), time.monotonic()
        threading.Thread(target=self._renew, args=(lease, self._end), daemon=True).start()

    def _renew(self, lease: str, end: threading.Event) -> None:
        while not end.wait(LEASE_TTL / 6):
            with contextlib.suppress(Failed):
                self._renew_once(self.keeper, lease)

    def _renew_once(self, store: Store, lease: str) -> bool:
        """Renew a lease once, and return whether it was still valid."""
        if not store.renew(lease):
            return False
        self._renewed = time.monotonic()
        return True

    def confirm_held(self) -> None:
        """Mark the member as stopping. Raises Failed if the lease may have expired: the lock may have a new holder."""
        if time.monotonic() - self._renewed > LEASE_TTL * 0.8:
            raise Failed(f"the cluster lock in {self.store.name} was lost: its lease could not be renewed")
        self._stopping = True

    def waiting_members(self) -> list[str]:
        """Return the other members that are queued for the lock."""
        return self._members_with_status("waiting")

    def _members_with_status(self, what: str) -> list[str]:
        """Return the other members that have published this status."""
        return sorted(name for name in self.store.names(f"{self.prefix}{what}/") if name != self.me.host)

    def take(self) -> Holder | None:
        """Acquire the lock, or return its holder. A lease that expired while waiting is requested again.

        Raises Failed if another member was stopped in this run and did not recover.
        """
        try:
            holder = self._take()
        except LeaseExpired:
            self.announce()
            holder = self._take()
        failed = None if holder else self._read("failed")
        if failed and self.same_run(failed[0]) and failed[0].host != self.me.host:
            raise Failed(failed_earlier(failed[0].host))
        return holder

    def _take(self) -> Holder | None:
        entry = self.store.create(f"{self.prefix}lock", json.dumps(asdict(self.me)), self._lease)
        # After a lost response, the client retries and finds its own key.
        return None if entry is None or entry[1] == self._lease else _holder(entry[0])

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
                if self._renew_once(self.store, lease):
                    self._start_renewal(lease)
                    return
                sleep(1)
                continue
            previous_ttl, ttl = ttl, self.store.remaining(lease)
            if previous_ttl is not None and ttl > previous_ttl:
                raise Failed(f"another controller is active: {holder}. If it was killed, its last step will finish")
            sleep(1)

    def leave(self) -> None:
        """End a step. The next step of this run must start within one lease TTL."""
        self._end.set()
        with contextlib.suppress(Failed):
            self._renew_once(self.store, self._lease)
        self._lease = ""

    def release(self) -> None:
        """Release the lock that the steps of this run held."""
        current = self._read("lock")
        if current and self.same_run(current[0]):
            self.store.revoke(current[1])

    def current_holder(self) -> Holder | None:
        """Return the lock holder without acquiring the lock. Raises Failed if the store is unreachable."""
        with self._accessing():
            current = self._read("lock")
        return current[0] if current else None

    def _read(self, key: str) -> tuple[Holder, str] | None:
        """Return the holder stored in a key, and the lease that the key is bound to."""
        entry = self.store.get(f"{self.prefix}{key}")
        return (_holder(entry[0]), entry[1]) if entry else None

    def same_run(self, holder: Holder) -> bool:
        """Return whether the holder belongs to this run, and so will release the lock by itself."""
        return bool(self.me.controller) and holder.controller == self.me.controller


class Unlocked(Lock):
    """A no-op lock, for a service whose play already processes one member at a time."""

    def __init__(self) -> None:
        """Initialize without a store."""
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


def failed_earlier(member: str) -> str:
    """Explain why a rolling restart ends after this member."""
    return f"aborted because {member} failed earlier in this run: see the error for that host"


def _holder(value: str) -> Holder:
    """Parse the holder from the value of a key."""
    try:
        return Holder(**json.loads(value))
    except (TypeError, ValueError):
        return Holder("", "an unknown member", 0, "an unknown time")
