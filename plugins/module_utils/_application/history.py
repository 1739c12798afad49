# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application's release history, which is one JSON document in etcd.

A release is {version, sha256, source}. `stack` has the successful releases, the current one last, and a rollback pops
it. `revision` counts the changes of the stack. `pending` is the attempt that has begun and not ended, and `log` has
those that have ended. `migrations` has the state of each migration by checksum: started, failed or done.
"""

from __future__ import annotations

import json
import time
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

from .._host.run import Failed

Release = Mapping[str, str]
FORMAT, STACK, LOG = 1, 20, 100


@dataclass
class History:
    """The document. Its methods change it in memory."""

    revision: int = 0
    stack: list[Release] = field(default_factory=list)
    pending: dict[str, Any] | None = None
    log: list[dict[str, Any]] = field(default_factory=list)
    migrations: dict[str, dict[str, str]] = field(default_factory=dict)

    @classmethod
    def parse(cls, text: str) -> History:
        """Read the stored document. Raises Failed."""
        try:
            document = json.loads(text)
            if document.pop("format") == FORMAT:
                return cls(**document)
        except (ValueError, KeyError, TypeError, AttributeError):
            pass
        raise Failed("the release history in etcd is damaged, or was written by a newer Holdfast")

    def text(self) -> str:
        """Return the document to store."""
        return json.dumps({"format": FORMAT, **asdict(self)})

    @property
    def current(self) -> Release | None:
        """The release that all hosts must run."""
        return self.stack[-1] if self.stack else None

    def previous(self) -> Release:
        """Return the release that a rollback returns to. Raises Failed."""
        if not self.stack[:-1]:
            raise Failed("there is no earlier release to roll back to")
        return self.stack[-2]

    def begin(self, operation: str, release: Release, strategy: str, run: str) -> None:
        """Start an attempt. Raises Failed if the version was released with other contents."""
        for other in self.stack:
            if other["version"] == release["version"] and other["sha256"] != release["sha256"]:
                raise Failed(
                    f"version {other['version']} was released with the checksum {other['sha256']}, but this artifact "
                    f"has {release['sha256']}; give it a new version"
                )
        self.end("interrupted")
        self.pending = {**release, "operation": operation, "strategy": strategy, "run": run, "time": time.time()}

    def end(self, outcome: str, reason: str = "") -> None:
        """End the pending attempt, if there is one."""
        if self.pending:
            self.log = [*self.log, {**self.pending, "outcome": outcome, "reason": reason[:300]}][-LOG:]
        self.pending = None

    def commit(self, host_revision: int) -> None:
        """Make the pending attempt current. host_revision: the hosts', which is higher after a restore of etcd."""
        if not (pending := self.pending):
            return
        release = {key: pending[key] for key in ("version", "sha256", "source")}
        if pending["operation"] == "rollback":
            self.stack.pop()
        elif is_same(self.current, release):
            self.stack[-1] = release
        else:
            self.stack = [*self.stack, release][-STACK:]
        self.revision = max(self.revision, host_revision) + 1
        self.end("succeeded")
        known = {one["sha256"] for one in (*self.stack, *self.log)}
        self.migrations = {checksum: one for checksum, one in self.migrations.items() if checksum in known}

    def needs_migration(self, release: Release, decision: str) -> bool:
        """Return whether a release must be migrated. Raises Failed if the result of an earlier attempt is unknown.

        decision: rerun or skip, for that case.
        """
        earlier = self.migrations.get(release["sha256"], {})
        if earlier.get("state") == "started" and not decision:
            raise Failed(
                f"the migration of {release['version']} was started on {earlier['host']}, and its result is unknown. "
                "Check its journal there and the database, then add --migration rerun or --migration skip"
            )
        return earlier.get("state") != "done" and (earlier.get("state"), decision) != ("started", "skip")


def is_same(one: Release | None, other: Release | None) -> bool:
    """Return whether two releases are the same version with the same contents, wherever they came from."""
    return bool(one and other and identity(one) == identity(other))


def identity(release: Release) -> str:
    """Return the name of a release's directory."""
    return f"{release['version']}-{release['sha256'][:12]}"
