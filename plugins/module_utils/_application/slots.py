# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The slots of an application on this host. A slot is a systemd unit and a link to the release that it runs."""

from __future__ import annotations

import hashlib
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from .._cluster import member
from .._host import durable
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from .._host.wait import until
from .history import Release, identity


class Slot:
    """One slot. spec: the application, as the action `application` describes it."""

    def __init__(self, spec: Mapping[str, Any], name: str) -> None:
        self.name, self.spec = name, spec
        self.unit: str = spec["slots"][name]["unit"]
        self.link = Path(spec["directory"], name)
        self._started_with = Path(spec["state"], f"{name}.checksum")
        self._expiry = f"app-{spec['name']}-{name}-expiry"
        self._invocation = ""

    def _show(self, name: str) -> str:
        return run(["systemctl", "show", "--value", "-p", name, "--", self.unit]).out.strip()

    def _inputs(self) -> str:
        """Return the checksum of the files that a process reads when it starts."""
        contents = (Path(path).read_bytes() for path in self.spec["slots"][self.name]["inputs"])
        return hashlib.sha256(b"\0".join(contents)).hexdigest()

    @property
    def release(self) -> str:
        """The identity of the linked release, or an empty string."""
        return self.link.readlink().name if self.link.is_symlink() else ""

    def is_stopped(self) -> bool:
        """Return whether the unit neither runs nor is about to."""
        return self._show("ActiveState") in ("inactive", "failed")

    def is_enabled(self) -> bool:
        """Return whether the unit starts at boot."""
        return self._show("UnitFileState") == "enabled"

    def runs(self, release: Release) -> bool:
        """Return whether the unit is running this release with the current environment."""
        started = self._started_with.read_text(encoding="utf-8") if self._started_with.exists() else ""
        return self.release == identity(release) and started == self._inputs() and self._show("ActiveState") == "active"

    def point_at(self, release: Release, directory: Path) -> None:
        """Make the unit's next start use a release."""
        durable.write(Path(self.spec["state"], f"{self.name}.env"), f"APP_VERSION={release['version']}\n")
        durable.symlink(self.link, directory)

    def start(self, release: Release, directory: Path, timeout: float = 90) -> None:
        """Start a release in the stopped slot. Raises Failed."""
        self._started_with.unlink(missing_ok=True)
        self.point_at(release, directory)
        member.prepare([self.unit], enable=False, changed=self.unit.endswith(".timer"))
        inputs = self._inputs()
        member.apply_step(member.Step("start", self.unit), timeout)
        self._invocation = self._show("InvocationID")
        durable.write(self._started_with, inputs, 0o600)

    def stop(self) -> None:
        """Stop the unit. Raises Failed."""
        member.apply_step(member.Step("stop", self.unit), self.spec["stop_timeout"] + 60)
        run(["systemctl", "reset-failed", "--", self.unit], check=False)

    def stop_after(self, seconds: int) -> None:
        """Schedule the stop."""
        self.cancel_expiry()
        timer = [f"--unit={self._expiry}", f"--on-active={seconds}", "--timer-property=AccuracySec=1s", "--collect"]
        run(["systemd-run", *timer, "--", "systemctl", "stop", "--", self.unit])

    def expires(self) -> bool:
        """Return whether a stop is scheduled."""
        return not run(["systemctl", "is-active", "--quiet", f"{self._expiry}.timer"], check=False).status

    def cancel_expiry(self) -> None:
        """Cancel a scheduled stop."""
        run(["systemctl", "stop", f"{self._expiry}.timer"], check=False)

    def problem(self, paths: Sequence[str]) -> str:
        """Return why one of these paths does not respond with status 200, or an empty string."""
        urls = (f"http://127.0.0.1:{self.spec['slots'][self.name]['port']}{path}" for path in paths)
        return next(filter(None, (member.probe(member.Ready(url)) for url in urls)), "")

    def _failure(self, reason: str) -> Failed:
        """Return an error with the log of the process that this object has started, or else with the unit's."""
        return Failed(f"{reason}\n{last_log_lines(self.unit, 20, self._invocation)}".strip())

    def _exited(self) -> Failed:
        return self._failure(f"{self.unit} has exited (result: {self._show('Result')})")

    def _require_alive(self) -> None:
        """Raise Failed if the process has exited since this class started it."""
        if self._show("ActiveState") != "active" or self._show("NRestarts") not in ("", "0"):
            raise self._exited()

    def await_ready(self, *, fresh: bool) -> None:
        """Wait for the health check, then run the smoke tests. fresh: it was just started. Raises Failed."""

        def poll() -> str:
            if fresh:
                self._require_alive()
            return self.problem([self.spec["health"]])

        if reason := until(poll, self.spec["start_timeout"]):
            raise self._failure(f"not ready after {self.spec['start_timeout']} s: {reason}")
        if reason := self.problem(self.spec["smoke"]):
            raise self._failure(f"a smoke test failed: {reason}")

    def watch(self, seconds: float) -> None:
        """Wait, and raise Failed if the process exited meanwhile."""
        invocation = self._show("InvocationID")
        time.sleep(seconds)
        if self._show("InvocationID") != invocation or self._show("ActiveState") != "active":
            raise self._exited()
