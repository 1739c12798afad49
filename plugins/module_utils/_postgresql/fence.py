# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a site from taking writes while the other site of its pair may be active, and measure the standby's lag.

Runs on every member as postgres: `watch` as a service, and `allow` as Patroni's pre_promote hook. A member may be the
primary until the time in LEASE, which a reboot removes. The role's restore_command also reads that file.
"""

from __future__ import annotations

import fcntl
import json
import math
import os
import signal
import subprocess
import sys
import threading
import time
from collections import deque
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from .._host import durable
from . import sites
from .sites import Claim, Cluster, Settings

LEASE = Path("/run/holdfast-postgresql-fence/lease")
STATE = Path("/var/lib/holdfast/postgresql-fence/state.json")
METRICS = STATE.parent / "metrics/standby.prom"
#: A standby takes no backups, so the metrics from its time as the active site would only age.
BACKUP_METRICS = [Path("/var/lib/holdfast/postgresql-backup", name) for name in ("metrics/backup.prom", "backup.prom")]
#: Seconds between polls, and between checks of the lease.
POLL_INTERVAL, CHECK_INTERVAL = 5, 0.5
#: The number of the primary's positions to remember: one day.
HISTORY = 86400 // POLL_INTERVAL


@dataclass(frozen=True)
class Evidence:
    """What one poll found.

    own, other: this site's claim, and the newest one that the other site or the witness knows. confirmed: the other
    site responded as a standby, or the witness responded. serving: another member of this site is the primary.
    """

    own: Claim
    other: Claim
    confirmed: bool
    serving: bool = False


def decide(site: str, evidence: Evidence, expiry: float, now: float) -> tuple[float, str]:
    """Return the lease's new expiry, and why it was not renewed. now: the time before the poll's first request."""
    own = evidence.own
    if (latest := sites.newest(own, evidence.other)).excludes(site):
        return 0, f"{latest.active} is the active site"
    if not own.paired:
        return math.inf, ""
    if evidence.confirmed:
        return now + own.lease if own.lease else math.inf, ""
    if not own.lease and (expiry or evidence.serving):
        return math.inf, ""
    return min(expiry, now + own.lease), "neither the standby site nor a witness confirms that this site is active"


class Lag:
    """Finds the latest time at which the primary had written nothing that the standby lacks now."""

    def __init__(self, synced: float) -> None:
        """Start with the previous result."""
        self.synced = synced
        self._positions: deque[tuple[float, int]] = deque(maxlen=HISTORY)

    def update(self, when: float, active: Cluster, standby: Cluster) -> None:
        """Add an observation. when: the time before the primary was queried."""
        if active.primary:
            while self._positions and self._positions[-1][1] >= active.primary.position:  # idle, or another timeline
                self._positions.pop()
            self._positions.append((when, active.primary.position))
        # A fenced former primary can be ahead without having the data.
        followers = [one for one in standby.members if one.streaming and standby.standby]
        replayed = max((one.position for one in followers), default=0) if active.system in ("", standby.system) else 0
        while self._positions and self._positions[0][1] <= replayed:
            self.synced = self._positions.popleft()[0]


def uptime() -> float:
    """Return a monotonic time that also advances while the host is suspended."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def read_expiry() -> float:
    """Return the uptime at which this member's lease expires, or 0 if it has none."""
    try:
        return float(LEASE.read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return 0


def read_state() -> dict[str, Any]:
    """Return this site's last known `claim`, `synced` (see Lag), and the `reason` why the lease was not renewed."""
    try:
        return dict(json.loads(STATE.read_text(encoding="utf-8")))
    except (OSError, ValueError):
        return {"claim": {}, "synced": 0, "reason": ""}


def poll(settings: Settings, lag: Lag) -> str:
    """Renew or revoke the lease. Returns why it was not renewed."""
    with LEASE.with_name("lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # an older poll must not overwrite a newer one
        started, now, before, expiry = uptime(), time.time(), read_state(), read_expiry()
        local = {settings.name: settings.members[settings.name]}
        own, peer = sites.observe(local, settings.ca), sites.observe(settings.peers, settings.ca)
        claim = sites.newest(own.claim, Claim(**before["claim"]))
        undecided = not peer.standby and not sites.newest(claim, peer.claim).excludes(settings.site)
        witness = sites.read_witness(settings) if undecided else None
        confirmed = peer.standby or witness is not None
        serving = undecided and not expiry and sites.observe(settings.members, settings.ca).primary is not None
        evidence = Evidence(claim, sites.newest(peer.claim, witness), confirmed, serving)
        expiry, reason = decide(settings.site, evidence, expiry, started)
        durable.write(LEASE, f"{expiry:.3f}\n")
        if peer.primary:
            lag.update(now, peer, sites.observe(local, settings.ca))
        elif own.primary:
            lag.update(now, own, peer)
        with suppress(OSError):  # a full disk must not end the lease
            _record(settings, {"claim": asdict(claim), "synced": lag.synced, "reason": reason}, before, own)
    return reason


def _record(settings: Settings, state: dict[str, Any], before: dict[str, Any], own: Cluster) -> None:
    if state["reason"] != before["reason"]:
        print(f"the lease is not renewed: {state['reason']}" if state["reason"] else "the lease is renewed", flush=True)
    METRICS.parent.mkdir(exist_ok=True)
    if state != before:
        durable.write(STATE, json.dumps(state) + "\n", 0o644)
    gauges = (
        ("standby", "Whether this site is the standby", int(own.standby)),
        ("standby_synced_timestamp_seconds", "When the standby last had all data", int(state["synced"])),
        (
            "standby_fenced",
            "Whether this member may not take writes",
            int(not own.standby and read_expiry() < uptime()),
        ),
    )
    labels = f'{{service="postgresql",peer="{settings.peer}"}}'
    text = "".join(
        f"# HELP holdfast_{name} {help_text}.\n# TYPE holdfast_{name} gauge\nholdfast_{name}{labels} {value}\n"
        for name, help_text, value in gauges
    )
    durable.write(METRICS, text, 0o644)
    for path in BACKUP_METRICS if own.standby else ():
        path.unlink(missing_ok=True)


def enforce(settings: Settings) -> None:
    """Stop a primary without a lease. Patroni restarts it as a replica, and `allow` prevents its promotion."""
    data = Path(settings.data)
    in_recovery = any((data / name).exists() for name in ("standby.signal", "recovery.signal"))
    if read_expiry() > uptime() or in_recovery or not (data / "postmaster.pid").exists():
        return
    print("fencing: the lease has expired, stopping the primary", flush=True)
    with suppress(OSError):
        (data / "standby.signal").touch(0o600)
    subprocess.run([f"{settings.bin}/pg_ctl", "stop", "-D", str(data), "-m", "immediate"], check=False, timeout=60)


def watch(settings: Settings) -> None:
    """Poll in the background, so that a request that hangs cannot delay the fencing."""
    lag = Lag(read_state()["synced"])

    def keep_polling() -> None:
        while True:
            poll(settings, lag)  # first, because a reload interrupts the previous process's poll
            time.sleep(POLL_INTERVAL)

    try:
        if read_expiry() <= uptime():
            poll(settings, lag)
    finally:
        enforce(settings)
    poller = threading.Thread(target=keep_polling, daemon=True)
    poller.start()
    while poller.is_alive():  # systemd restarts the service
        enforce(settings)
        time.sleep(CHECK_INTERVAL)


def main() -> int:
    """Run `watch` or `allow`."""
    settings = Settings.load()
    os.chdir("/")
    if sys.argv[1] == "watch":
        argv = [sys.executable, "-B", "-m", f"{__package__}.fence", "watch"]
        signal.signal(signal.SIGHUP, lambda *_: os.execv(argv[0], argv))  # noqa: S606 - reloads code and settings
        watch(settings)
        return 1
    reason = poll(settings, Lag(read_state()["synced"])) if read_expiry() <= uptime() else ""
    if read_expiry() > uptime():
        return 0
    print(f"fenced: {reason}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
