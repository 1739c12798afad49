# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application on this host: start a release, move the traffic to it, and stop what is left."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._host import durable
from .._host.run import Failed, run
from .._host.wait import until
from . import analysis
from .history import History, Release, identity
from .installation import Installation
from .proxy import Proxy, Route
from .slots import Slot

#: How many of the latest releases stay installed.
KEPT = 3
#: Seconds that a canary's share outlasts its step, for the tasks in between.
CANARY_GRACE = 120


class Instance:
    """A worker or a job, which has one slot. All methods may raise Failed."""

    def __init__(self, spec: Mapping[str, Any]) -> None:
        self.spec = spec
        self.slots = [Slot(spec, name) for name in spec["slots"] if name != "migrate"]
        self.installation = Installation(Path(spec["directory"], "releases"))
        self._applied = Path(spec["state"], "applied.json")

    def applied(self) -> tuple[int, Release | None]:
        """Return the revision of the history that this host has applied, and its release."""
        if not self._applied.exists():
            return 0, None
        stored = json.loads(self._applied.read_text(encoding="utf-8"))
        return stored["revision"], stored["release"]

    def active(self) -> Slot | None:
        """Return the slot that does the work."""
        return self.slots[0]

    def differences(self, release: Release) -> list[str]:
        """Return why this host is not simply running a release."""
        if not (active := self.active()) or active.release != identity(release):
            return [f"runs {active.release if active and active.release else 'nothing'}, not {identity(release)}"]
        found = [] if active.runs(release) else [f"{active.unit} is stopped, or has an outdated environment"]
        return found + ([] if active.is_enabled() else [f"{active.unit} does not start at boot"])

    def stage(self, release: Release) -> Slot:  # noqa: ARG002 - one slot leaves no room beside the old version
        """Get a release ready for the switch, and return its slot."""
        return self.slots[0]

    def switch(self, release: Release, *, watch: bool) -> None:
        """Let a release do the work. watch: check afterwards that it stays healthy."""
        slot = self.stage(release)
        if not slot.runs(release):
            slot.stop()
            slot.start(release, self.installation.path(release))
            if watch and self.spec["kind"] == "worker":
                slot.watch(self.spec["release"]["settle"])
        self._enable(slot)

    def _enable(self, chosen: Slot | None) -> None:
        """Let only this slot start at boot."""
        changed = [slot for slot in self.slots if slot.is_enabled() != (slot is chosen)]
        for slot in sorted(changed, key=lambda slot: slot is not chosen):
            run(["systemctl", "enable" if slot is chosen else "disable", "--no-reload", "--", slot.unit])
        if changed:
            run(["systemctl", "daemon-reload"])

    def shut_down(self) -> None:
        """Stop all slots, after a first release has failed."""
        for slot in self.slots:
            slot.stop()
        self._enable(None)

    def retire(self, *, keep: bool) -> None:
        """Stop the slots that do no work. keep: only after the time that a blue-green release keeps them."""

    def record(self, history: History, *, force: bool = False) -> None:
        """Note that this host runs the current release, and remove old ones. force: even if it has seen a later one."""
        if force or history.revision >= self.applied()[0]:
            durable.write(self._applied, json.dumps({"revision": history.revision, "release": history.current}))
        self.installation.prune({*map(identity, history.stack[-KEPT:]), *(slot.release for slot in self.slots)})


class WebInstance(Instance):
    """An application with a port, which has two slots behind a proxy."""

    def __init__(self, spec: Mapping[str, Any]) -> None:
        super().__init__(spec)
        self.proxy = Proxy(spec["socket"], Path(spec["state"], "route/route.cfg"))

    def active(self) -> Slot | None:
        """See Instance."""
        stable = self.proxy.route().stable
        return next((slot for slot in self.slots if slot.name == stable), None)

    def _others(self) -> list[Slot]:
        active = self.active()
        return [slot for slot in self.slots if slot is not active]

    def differences(self, release: Release) -> list[str]:
        """See Instance."""
        route, found = self.proxy.route(), super().differences(release)
        found += ["a canary is in the route"] if route != Route(route.stable) else []
        found += ["the proxy does not use the stored route"] if self.proxy.live_route() != route else []
        strays = (slot for slot in self._others() if slot.is_enabled() or not (slot.is_stopped() or slot.expires()))
        return found + [f"{slot.unit} is left from an unfinished release" for slot in strays]

    def _drain_and_stop(self, slot: Slot) -> None:
        if not slot.is_stopped():
            if (route := self.proxy.route()).canary == slot.name:
                self.proxy.set_route(Route(route.stable))
            until(lambda: self.proxy.busy(slot.name), self.spec["stop_timeout"])
        slot.stop()

    def stage(self, release: Release) -> Slot:
        """Start a release beside the active one, unless it runs already, and test it."""
        if (active := self.active()) and active.runs(release):
            return active
        slot = self._others()[0]
        slot.cancel_expiry()
        try:
            if fresh := not slot.runs(release):
                self._drain_and_stop(slot)
                slot.start(release, self.installation.path(release))
            slot.await_ready(fresh=fresh)
        except Failed:
            self._drain_and_stop(slot)
            raise
        self.proxy.mark_up(slot.name)
        return slot

    def _require_canary_alive(self, release: Release) -> None:
        """Raise Failed if this release is the canary and has crashed, so that it does not start over."""
        route, other = self.proxy.route(), self._others()[0]
        if route.percent and route.canary == other.name and other.release == identity(release):
            other.await_ready(fresh=True)

    def split(self, release: Release, percent: int) -> None:
        """Send a share of the requests to a release."""
        self._require_canary_alive(release)
        if not self.proxy.route().percent:
            self.proxy.clear_statistics()
        slot, deadline = self.stage(release), int(time.time()) + self.spec["release"]["step"] + CANARY_GRACE
        # A host without a stable version has nothing else to serve.
        self.proxy.set_route(Route((self.active() or slot).name, slot.name, percent, deadline))

    def switch(self, release: Release, *, watch: bool) -> None:
        """See Instance."""
        if watch:
            self._require_canary_alive(release)
        before, slot = self.active(), self.stage(release)
        self.proxy.set_route(Route(slot.name))
        self._enable(slot)
        if watch and slot is not before:
            earlier = self.proxy.responses()
            slot.watch(self.spec["release"]["settle"])
            requests, errors = (now - then for now, then in zip(self.proxy.responses(), earlier))
            reason = slot.problem([self.spec["health"]]) or analysis.early_failure(
                self.spec["release"], requests, errors
            )
            if reason:
                raise Failed(f"after the switch, {reason}")

    def shut_down(self) -> None:
        """See Instance."""
        self.proxy.set_route(Route("none"))
        super().shut_down()

    def retire(self, *, keep: bool) -> None:
        """See Instance."""
        for slot in self._others():
            if slot.expires():
                continue
            if keep and not slot.is_stopped():
                slot.stop_after(self.spec["release"]["keep"])
            else:
                self._drain_and_stop(slot)
