# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a deployment, a release and a rollback, as one host performs them.

Steps that change something hold the application's lock, which the run keeps between them. The lock can expire in a long
gap, so each step of an attempt also checks that the pending attempt is still this run's.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Any

from .._cluster import rest
from .._cluster.lock import Lock
from .._host import directories
from .._host.run import Failed
from . import analysis
from .history import History, Release, is_same
from .instance import Instance, WebInstance
from .slots import Slot

Result = dict[str, Any]


class Steps:
    """Each public method is a step of the module `application`, and may raise Failed or Missing."""

    def __init__(self, params: Mapping[str, Any], lock: Lock, *, check: bool) -> None:
        self.params, self.spec, self.lock, self.check = params, params["spec"], lock, check
        self.instance = (WebInstance if self.spec["kind"] == "web" else Instance)(self.spec)
        self._key = f"/holdfast/{self.spec['name']}/releases"

    def _read(self) -> History:
        entry = self.lock.store.get(self._key)
        return History.parse(entry[0]) if entry else History()

    def _write(self, history: History) -> None:
        self.lock.confirm_held()
        self.lock.store.put(self._key, history.text())

    @contextmanager
    def _locked(self) -> Iterator[History]:
        self.lock.join()
        try:
            # A step of a killed run may still be running on this host.
            with directories.locked(Path(self.spec["state"])):
                yield self._read()
        finally:
            self.lock.leave()

    def _is_own(self, history: History) -> bool:
        return bool(history.pending and history.pending["run"] == self.lock.me.controller)

    @contextmanager
    def _attempt(self) -> Iterator[tuple[History, Release]]:
        with self._locked() as history:
            if not history.pending or not self._is_own(history):
                raise Failed("another run has taken over while this one was paused")
            yield history, history.pending

    def _current(self, history: History) -> Release | None:
        """Return the current release. Raises Failed if this host has seen a later one."""
        revision, applied = self.instance.applied()
        if applied and revision > history.revision:
            raise Failed(
                f"this host runs {applied['version']}, which is newer than the release history, as after a restore of "
                f"etcd; run `holdfast release {self.spec['name']} VERSION` with the version that you want"
            )
        return history.current

    def _restore(self, release: Release, history: History) -> None:
        self.instance.installation.require(release, self.params["artifact"])
        self.instance.switch(release, watch=False)
        self.instance.retire(keep=False)
        self.instance.record(history)

    def inspect(self) -> Result:
        """Return the history, and the release that this host runs."""
        active = self.instance.active()
        return {
            "history": asdict(self._read()),
            "running": active.release if active and not active.is_stopped() else "",
        }

    def verify(self) -> Result:
        """Fail unless this host runs the current release, and is healthy."""
        history = self._read()
        if not (release := self._current(history)):
            raise Failed(f"no version is released; run `holdfast deploy {self.spec['name']}`")
        if history.pending and self.lock.current_holder():
            return {"notes": [f"the {history.pending['operation']} of {history.pending['version']} is in progress"]}
        if problems := self.instance.differences(release):
            raise Failed(f"{'; '.join(problems)}. Run `holdfast deploy {self.spec['name']}`")
        return {}

    def converge(self) -> Result:
        """Run the current release with the current environment. `initial` is true if there is none yet."""
        history = self._read()
        if not (release := self._current(history)):
            return {"changed": self.check, "initial": True}
        if not (history.pending or self.instance.differences(release)):
            if not self.check and self.instance.applied()[0] != history.revision:
                self.instance.record(history)
            return {}
        if self.check:
            return {"changed": True}
        with self._locked() as history:
            self._restore(self._current(history) or release, history)
        return {"changed": True, "locked": True}

    def begin(self) -> Result:
        """Take the lock, and record the attempt. Return its release, its strategy, and whether it needs a migration."""
        if self.check:
            return self._begin(self._read())
        try:
            with self._locked() as history:
                result = self._begin(history)
                self._write(history)
        except Failed:
            self.lock.release()
            raise
        return result

    def _begin(self, history: History) -> Result:
        release, strategy, operation = self.params["release"], self.params["strategy"], "release"
        if not release:
            self._current(history)
            release, strategy, operation = history.previous(), "immediate", "rollback"
        elif not history.current or is_same(history.current, release):
            strategy = "immediate"
        migrate = operation == "release" and "migrate" in self.spec["slots"]
        migrate = migrate and not any(is_same(one, release) for one in history.stack)
        migrate = migrate and history.needs_migration(release, self.params["migration"])
        history.begin(operation, release, strategy, self.lock.me.controller)
        return {"changed": True, "operation": operation, "release": release, "strategy": strategy, "migrate": migrate}

    def install(self) -> Result:
        """Install the release."""
        with self._attempt() as (_, release):
            return {"changed": self.instance.installation.require(release, self.params["artifact"])}

    def migrate(self) -> Result:
        """Run the migration. Its start is recorded first, so that a lost result is never taken for a failure."""
        with self._attempt() as (history, release):
            entry = {"state": "started", "host": self.lock.me.host, "restore_point": self.params["restore_point"]}
            history.migrations[release["sha256"]] = entry
            self._write(history)
            slot = Slot(self.spec, "migrate")
            try:
                slot.start(release, self.instance.installation.path(release), self.spec["migrate_timeout"] + 120)
                entry["state"] = "done"
            except Failed as error:
                if slot.is_stopped():
                    entry["state"] = "failed"
                    slot.stop()
                raise Failed(f"the migration failed: {error}") from error
            finally:
                self._write(history)
        return {"changed": True}

    def stage(self) -> Result:
        """Start and test the release beside the current one."""
        with self._attempt() as (_, release):
            self.instance.stage(release)
        return {"changed": True}

    def split(self) -> Result:
        """Send a share of the requests to the release."""
        with self._attempt() as (_, release):
            if not isinstance(self.instance, WebInstance):
                raise Failed("a canary needs a port")
            self.instance.split(release, self.params["percent"])
        return {"changed": True}

    def judge(self) -> Result:
        """Judge the canary for one step."""
        access = self.params["prometheus"]
        client = rest.Client(access["urls"], ca_path=access["ca"], username=access["user"], password=access["password"])
        with self._attempt():
            statistics = analysis.judge(client, self.spec["name"], self.spec["release"])
        return {"summary": f"canary at {self.params['percent']} %: {statistics}"}

    def switch(self) -> Result:
        """Send all requests to the release."""
        with self._attempt() as (_, release):
            self.instance.installation.require(release, self.params["artifact"])
            self.instance.switch(release, watch=release["operation"] == "release")
        return {"changed": True}

    def commit(self) -> Result:
        """Make the release the current one, and release the lock."""
        with self._attempt() as (history, _):
            history.commit(self.instance.applied()[0])
            self._write(history)
        self.lock.release()
        return {"changed": True}

    def retire(self) -> Result:
        """Stop the old version, now or after the time that a blue-green release keeps it."""
        # Another run may have begun. It needs the host's lock for each step, and retires the old version itself.
        with directories.locked(Path(self.spec["state"])):
            history = self._read()
            if not history.pending and history.log[-1]["run"] == self.lock.me.controller:
                self.instance.retire(keep=history.log[-1]["strategy"] == "blue-green")
                self.instance.record(history, force=True)
        return {"changed": True}

    def abort(self) -> Result:
        """Return to the release from before the attempt."""
        with self._locked() as history:
            if history.pending and not self._is_own(history):
                raise Failed("another run has taken over while this one was paused")
            revision, applied = self.instance.applied()
            if release := applied if revision > history.revision else history.current:
                self._restore(release, history)
            else:
                self.instance.shut_down()
        return {"changed": True, "serving": release["version"] if release else ""}

    def finish(self) -> Result:
        """End the pending attempt, if there is one, and release the lock."""
        with self._locked() as history:
            if history.pending:
                history.end(*(("failed", self.params["reason"]) if self._is_own(history) else ("interrupted",)))
                self._write(history)
        self.lock.release()
        return {}
