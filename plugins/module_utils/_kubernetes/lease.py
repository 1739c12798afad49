# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lock across all controllers, as a Lease in the cluster. It ends with the process that holds it.

Expiry is judged by watching the Lease, not by comparing clocks. The Lease also keeps a note, which outlives its holder.
"""

from __future__ import annotations

import contextlib
import os
import socket
import threading
import time
from collections.abc import Iterator
from datetime import datetime, timezone

from .._host.run import Failed
from .client import Client, Object

#: Seconds without a renewal after which the holder counts as dead.
TTL = 20
_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"
_NOTE = "platform.holdfast/note"


class Lease:
    """A named lock. `note` is the last note that any holder wrote."""

    def __init__(self, client: Client, name: str) -> None:
        """Read the Lease without taking it."""
        self._client, self._name, self._path = client, name, f"{_LEASES}/{name}"
        self._identity = f"process {os.getpid()} on {socket.gethostname()}"
        self._mutex = threading.Lock()
        self._live = client.get(self._path)
        self.note = _note(self._live)

    @contextlib.contextmanager
    def held(self) -> Iterator[None]:
        """Take the lock, and renew it in the background. Raises Failed if a living process holds it."""
        if holder := _holder(self._live):
            time.sleep(TTL)
        if not self._write(self._identity):
            raise Failed(f"another run is at work ({holder or 'it has just started'}); rerun when it has finished")
        done = threading.Event()
        threading.Thread(target=self._renew, args=(done,), daemon=True).start()
        try:
            yield
        finally:
            done.set()
            with self._mutex, contextlib.suppress(Failed):
                self._write("")

    def set_note(self, note: str) -> None:
        """Store a note. Raises Failed if the lock was lost, so call it before each step."""
        with self._mutex:
            self.note = note
            if not self._write(self._identity):
                raise Failed("another run has taken over the lock; rerun when it has finished")

    def _renew(self, done: threading.Event) -> None:
        while not done.wait(TTL / 5):
            with self._mutex, contextlib.suppress(Failed):
                if not done.is_set():
                    self._write(self._identity)

    def _write(self, holder: str) -> bool:
        """Write the Lease, unless another process has done so since it was read."""
        metadata = {"name": self._name, "annotations": {_NOTE: self.note}}
        now = f"{datetime.now(timezone.utc):%Y-%m-%dT%H:%M:%S.%fZ}"
        body = {"spec": {"holderIdentity": holder, "leaseDurationSeconds": TTL, "renewTime": now}}
        while True:
            if self._live:
                version = {"resourceVersion": self._live["metadata"]["resourceVersion"]}
                written = self._client.request_unless_stale("PUT", self._path, {**body, "metadata": metadata | version})
            else:
                written = self._client.request_unless_stale("POST", _LEASES, {**body, "metadata": metadata})
            # After a lost response, the conflict is with this process's own write.
            live = written or self._client.get(self._path)
            if not written and _holder(live) != self._identity:
                return False
            self._live = live
            if written:
                return True


def _holder(lease: Object | None) -> str:
    return str(lease["spec"].get("holderIdentity", "")) if lease else ""


def _note(lease: Object | None) -> str:
    return str((lease["metadata"].get("annotations") or {}).get(_NOTE, "")) if lease else ""
