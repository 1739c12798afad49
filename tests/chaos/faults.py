# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults common to all services. Each selects targets in the live cluster, is injected, and heals idempotently."""

from __future__ import annotations

import json
import time
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from random import Random
from typing import Any, ClassVar

from tests.lab.machine import LabError
from tests.lab.running import ROOT

from .judge import Limits
from .services import Service

#: Seconds to wait for the last step of a killed run to finish and release the lock.
LOCK_TIMEOUT = 600.0


class Skipped(Exception):
    """A named prerequisite of this fault is missing on this machine."""


def await_sync(service: Service, seconds: float) -> str:
    """Wait until the service is fully in sync. Return an empty string, or the remaining problem on timeout."""
    deadline = time.monotonic() + seconds
    while problem := service.sync_problem():
        if time.monotonic() > deadline:
            return problem
        time.sleep(1)
    return ""


class Fault(ABC):
    """One kind of failure.

    `hold` is the minimum duration in seconds. The fault lasts until writes are acknowledged again, up to `hold_most`.
    """

    what: ClassVar[str]
    limits: ClassVar[Limits] = Limits()
    hold: ClassVar[float] = 25.0
    hold_most: ClassVar[float] = 60.0
    afterwards: ClassVar[float] = 4.0
    """Seconds for which the load continues after the service is back in sync."""

    def __init__(self, service: Service, random: Random) -> None:
        self.service, self.random, self.lab = service, random, service.lab
        self.victims: list[str] = []
        self.zones: set[str] = set()
        self.given_up: tuple[float, float] | None = None
        """Wall-clock interval whose writes a restore discards on purpose."""

        self.inside = ""  # a host inside the failed zone that keeps writing for as long as it can

    def select_victims(self) -> None:
        """Select the victims in the live cluster and prepare them. Raises Skipped."""
        self.victims = [self.service.leader()]

    @abstractmethod
    def inject(self) -> None:
        """Inject the fault."""

    @abstractmethod
    def heal(self) -> None:
        """Undo the fault, whatever state it is in."""

    def clean(self) -> None:  # noqa: B027 - most faults need no cleanup
        """Undo the preparation of the victims after the evaluation."""

    def others(self) -> list[str]:
        """Return the members that are not victims, shuffled by the seed."""
        others = [host for host in self.service.members if host not in self.victims]
        self.random.shuffle(others)
        return others

    def zone(self, host: str) -> str:
        return str(self.lab.containers[host].labels["holdfast.zone"])


class _Zone(Fault):
    """The leader's zone fails."""

    def select_victims(self) -> None:
        super().select_victims()
        self.zones = {self.zone(self.victims[0])}

    def heal(self) -> None:
        for zone in self.zones:
            self.lab.lab.zone_heal(zone)


class ZoneKill(_Zone):
    what = "the leader's zone loses power"

    def inject(self) -> None:
        for zone in self.zones:
            self.lab.lab.zone_kill(zone)


class ZoneCut(_Zone):
    what = "the leader's zone is partitioned in both directions"
    way: ClassVar[str] = "both"

    def select_victims(self) -> None:
        super().select_victims()
        self.inside = self.victims[0]

    def inject(self) -> None:
        for zone in self.zones:
            self.lab.lab.zone_cut(zone, self.way)


class ZoneCutIn(ZoneCut):
    what = "inbound traffic to the leader's zone is dropped, outbound traffic passes"
    way = "in"


class ZoneCutOut(ZoneCut):
    what = "outbound traffic from the leader's zone is dropped, inbound traffic passes"
    way = "out"


def zone_faults(limits: Limits) -> dict[str, type[Fault]]:
    """Return the zone faults by name, with service-specific limits."""
    variants = {"zone-kill": ZoneKill, "zone-cut": ZoneCut, "zone-cut-in": ZoneCutIn, "zone-cut-out": ZoneCutOut}
    return {name: type(variant.__name__, (variant,), {"limits": limits}) for name, variant in variants.items()}


class Kill(Fault):
    """SIGKILL to one process of the leader."""

    hold = 5.0
    command: ClassVar[str]

    def inject(self) -> None:
        self.lab.run(self.victims[0], self.command)

    def heal(self) -> None:
        """Do nothing: the service must recover on its own."""


def server_faults(unit: str, lost: Limits, restarted: Limits | None = None, kill: str = "") -> dict[str, type[Fault]]:
    """Return the faults of the leader's server process by name.

    These are SIGKILL, after which systemd restarts the process, and the clean restart that every upgrade performs.
    kill: the command to use if killing the unit's main process is not enough.
    """
    killed = {"what": f"kill -9 of {unit} on the leader", "limits": lost}
    killed["command"] = kill or f"kill -9 $(systemctl show -P MainPID {unit})"
    restart = {"what": f"{unit} restarts on the leader", "limits": restarted or lost}
    restart["command"] = f"systemctl restart {unit}"
    return {"kill-server": type("KillServer", (Kill,), killed), "restart": type("Restart", (Kill,), restart)}


class PowerLoss(Fault):
    """Quorum is lost, so no write succeeds until two members are back."""

    what = "all members lose power at once and restart in random order"
    limits = Limits(gap=None)
    hold = 3.0
    hold_most = 3.0

    def select_victims(self) -> None:
        self.victims = list(self.service.members)
        self.random.shuffle(self.victims)

    def inject(self) -> None:
        for host in self.victims:
            self.lab.stop(host)

    def heal(self) -> None:
        for host in self.victims:
            self.lab.start(host)


class FullDisk(Fault):
    """During the round, each member's data is on a small dedicated file system, so nothing else fills up."""

    what = "the leader's disk is full"
    unit: ClassVar[str]
    """The server's systemd unit; also the name of its user and data directory."""
    room: ClassVar[int] = 64
    """Free space in MiB before the fault."""
    sync_timeout: ClassVar[float] = 120.0
    """Timeout in seconds for a member to rejoin."""

    @property
    def data(self) -> str:
        return f"/var/lib/{self.unit}"

    def move(self, commands: str) -> None:
        """Run the commands on one member at a time, with its server stopped."""
        for host in self.service.members:
            script = f"systemctl stop {self.unit}; set -e; {commands}; systemctl start {self.unit}"
            self.lab.run(host, f"data={self.data}; {script}", timeout=120)
            if problem := await_sync(self.service, self.sync_timeout):
                raise LabError(problem)

    def select_victims(self) -> None:
        self.move(
            "mv $data $data.kept; mkdir -m 750 $data; size=$(du -sm $data.kept | cut -f 1); "
            f"mount -t tmpfs -o size=$((size + {self.room}))m,mode=750,uid={self.unit},gid={self.unit} tmpfs $data; "
            "cp -a $data.kept/. $data/"
        )
        super().select_victims()

    def inject(self) -> None:
        filler = f"{self.data}/filler"
        self.lab.run(self.victims[0], f"dd if=/dev/zero of={filler} bs=64k 2>/dev/null; test -s {filler}")

    def heal(self) -> None:
        self.lab.run(self.victims[0], f"rm -f {self.data}/filler")

    def clean(self) -> None:
        self.move(
            "if mountpoint -q $data; then find $data.kept -mindepth 1 -delete; cp -a $data/. $data.kept/; "
            "umount $data; rmdir $data; mv $data.kept $data; fi"
        )


class ControllerKilled(Fault):
    """The controller dies mid-run: its whole process group gets SIGKILL. Healing reruns the playbook."""

    limits = Limits(gap=20.0, in_sync=None)  # healing takes a full run
    hold = 3.0
    hold_most = 600.0
    playbook: ClassVar[str]

    def select_victims(self) -> None:
        super().select_victims()
        self.options: Sequence[str] = ()
        if not (ROOT / self.playbook).is_file():
            raise Skipped(f"{self.playbook} does not exist")
        self.done = False

    def is_midway(self) -> bool:
        """Return whether the service's state shows that the run is partway through."""
        raise NotImplementedError

    def inject(self) -> None:
        self.lab.play_and_kill(ROOT / self.playbook, *self.options, when=lambda _: self.is_midway())

    def heal(self) -> None:
        if not self.done:
            self.rerun()
            self.done = True

    def rerun(self) -> None:
        """Rerun the playbook to completion.

        A step that the killed run started keeps running on its host and holds the cluster lock until it finishes. A
        rerun that starts too early reports this and is retried.
        """
        deadline = time.monotonic() + LOCK_TIMEOUT
        while (result := self.lab.play(ROOT / self.playbook, *self.options)).returncode:
            if "another controller " not in result.stdout or time.monotonic() > deadline:
                break
            time.sleep(5)
        if result.returncode:
            raise RuntimeError(f"the second run failed:\n{result.stdout[-3000:]}{result.stderr[-1000:]}")


class ControllerRestart(ControllerKilled):
    """The controller is killed during a rolling restart for a new setting."""

    what = "the controller is killed during a rolling restart for a new setting"
    playbook = "playbooks/site.yml"
    unit: ClassVar[str]
    setting: ClassVar[Mapping[str, Any]]
    """A role variable with a value that triggers a restart."""

    def select_victims(self) -> None:
        super().select_victims()
        self.options = ("--tags", self.service.name, "--extra-vars", json.dumps(self.setting))
        self.began = self.starts()

    def starts(self) -> list[str]:
        show = f"systemctl show -P ExecMainStartTimestampMonotonic {self.unit}"
        return [self.lab.run(host, show) for host in self.service.members]

    def is_midway(self) -> bool:
        return self.starts() != self.began

    def clean(self) -> None:
        self.options = self.options[:2]
        self.rerun()
