# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan and apply the changes to one member's systemd units, and wait until the member is ready.

`plan` is a pure function. The functions that apply it call systemd and the member's health endpoint.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._host import processes
from .._host.journal import last_log_lines
from .._host.run import Failed, run
from . import rest

#: Properties that list the units which start a unit.
STARTERS = ("WantedBy", "RequiredBy", "TriggeredBy", "UpheldBy")
#: Where `systemctl enable` creates a unit's aliases.
UNIT_DIRECTORY = Path("/etc/systemd/system")
EFFECT_PRIORITY = {"none": 0, "reload": 1, "restart": 2}
#: The module options that describe an HTTP endpoint. They are the first fields of `Ready`.
ENDPOINT: dict[str, Any] = {
    "url": {"type": "str", "required": True},
    "ca": {"type": "path"},
    "certificate": {"type": "path"},
    "key": {"type": "path", "no_log": False},
}


@dataclass(frozen=True)
class Unit:
    """The state of one unit, from `systemctl show`.

    Holds LoadState, ActiveState, UnitFileState, Type, RemainAfterExit, NeedDaemonReload and the units that start it.
    """

    name: str
    load: str
    active: str
    enabled: str
    kind: str = ""
    remains: str = "no"
    stale: str = "no"
    starters: str = ""

    @property
    def lacks_autostart(self) -> bool:
        """Whether the unit would not start after a reboot: it cannot be enabled, and no other unit wants it."""
        return self.enabled == "static" and self.kind != "oneshot" and not self.starters

    @property
    def is_active(self) -> bool:
        """Whether the unit may have processes: it is neither stopped nor failed."""
        return self.active not in ("inactive", "failed", "")

    @property
    def is_running(self) -> bool:
        """Whether the unit is active, is becoming active, or is a finished oneshot such as a timer's service."""
        finished = self.kind == "oneshot" and self.remains == "no" and self.active != "failed"
        return self.active in ("active", "activating", "reloading") or finished


@dataclass(frozen=True)
class Step:
    """One action on a unit: enable, start, restart, reload, stop or disable."""

    verb: str
    unit: str


@dataclass(frozen=True)
class Ready:
    """A member's readiness probe: a GET request that must return one of `statuses`.

    ca, certificate and key are files on the host; without ca, the system CAs are used. user and password are for
    basic authentication.
    """

    url: str
    ca: str | None = None
    certificate: str | None = None
    key: str | None = None
    statuses: Sequence[int] = (200,)
    user: str | None = None
    password: str | None = None


def plan(units: Sequence[Unit], effects: Mapping[str, str]) -> list[Step]:
    """Return the steps that enable and start the units and apply the effects ({unit: reload or restart}).

    Starting a stopped unit satisfies any effect. An effect may name a unit that is not in `units` (a oneshot such as
    systemd-sysctl.service); only the effect is applied to it. Raises Failed for an effect that is neither reload nor
    restart.
    """
    steps: list[Step] = []
    invalid = {unit: effect for unit, effect in effects.items() if effect not in EFFECT_PRIORITY}
    if invalid:
        raise Failed(f"effects: {invalid} - an effect must be one of {', '.join(EFFECT_PRIORITY)}")
    for unit in units:
        if unit.enabled in ("disabled", "") and unit.load != "masked":
            steps.append(Step("enable", unit.name))
        if not unit.is_running:
            steps.append(Step("start", unit.name))
        elif effects.get(unit.name, "none") != "none":
            steps.append(Step(effects[unit.name], unit.name))
    known = {unit.name for unit in units}
    steps.extend(Step(effect, unit) for unit, effect in effects.items() if unit not in known and effect != "none")
    return steps


def plan_stop(units: Sequence[Unit]) -> list[Step]:
    """Return the steps that stop and disable the units, in reverse order. Missing units are skipped."""
    steps: list[Step] = []
    for unit in reversed(units):
        if unit.is_active:
            steps.append(Step("stop", unit.name))
        if unit.enabled == "enabled":
            steps.append(Step("disable", unit.name))
    return steps


def interrupted_units(steps: Sequence[Step]) -> set[str]:
    """Return the units whose service the steps interrupt. Restarting a timer only reschedules it."""
    return {
        step.unit
        for step in steps
        if step.verb == "stop" or (step.verb == "restart" and not step.unit.endswith(".timer"))
    }


def parse_units(names: Sequence[str], shown: str) -> list[Unit]:
    """Parse the output of `systemctl show -p ...`: one block of key=value lines per name, in the same order."""
    blocks = [dict(line.partition("=")[::2] for line in block.splitlines()) for block in shown.strip().split("\n\n")]
    return [
        Unit(
            name=name,
            load=block.get("LoadState", ""),
            active=block.get("ActiveState", ""),
            enabled=block.get("UnitFileState", ""),
            kind=block.get("Type", ""),
            remains=block.get("RemainAfterExit", "no"),
            stale=block.get("NeedDaemonReload", "no"),
            starters=" ".join(filter(None, (block.get(by, "") for by in STARTERS))),
        )
        for name, block in zip(names, blocks)
    ]


def read_units(names: Sequence[str]) -> list[Unit]:
    """Query systemd. A unit that does not exist has the load state `not-found`."""
    if not names:
        return []
    properties = ("LoadState", "ActiveState", "UnitFileState", "Type", "RemainAfterExit", "NeedDaemonReload", *STARTERS)
    return parse_units(names, run(["systemctl", "show", "-p", ",".join(properties), "--", *names]).out)


def require_running(units: Sequence[Unit]) -> None:
    """Raise Failed if a unit is not running. With unmet conditions, a start succeeds but starts nothing."""
    stopped = [unit.name for unit in units if not unit.is_running]
    if stopped:
        raise Failed("\n".join(f"{name} was started but is not running: {last_log_lines(name)}" for name in stopped))


def probe(ready: Ready, timeout: float = 5) -> str:
    """Run the readiness probe once. Returns an empty string if the member is ready, otherwise the reason."""
    transport = rest.Transport(lambda: rest.tls_context(ready.ca, ready.certificate, ready.key), allow_http=True)
    try:
        status = transport.status(ready.url, rest.basic_auth(ready.user, ready.password) if ready.user else {}, timeout)
    except (rest.UnreachableError, rest.TlsError) as error:
        return str(error)
    return "" if status in ready.statuses else f"{ready.url}: status {status}"


def enable_units(units: Sequence[Unit]) -> None:
    """Enable the units without reloading systemd. A unit that is active does not get its aliases.

    At the next reload, a new alias can overwrite the state of an active unit (systemd issue 38817). systemd then loses
    the unit's processes, or crashes. With ssh.service and its alias sshd.service, that ends SSH access.
    """
    before = set(UNIT_DIRECTORY.iterdir())
    # Online, each unit would cost up to three reloads.
    run(["systemctl", "enable", "--", *(unit.name for unit in units)], env={"SYSTEMD_OFFLINE": "1"})
    active = {unit.name for unit in units if unit.is_active}
    for link in set(UNIT_DIRECTORY.iterdir()) - before:
        if link.is_symlink() and link.name not in active and link.readlink().name in active:
            link.unlink()


def prepare(names: Sequence[str], *, enable: bool, changed: bool) -> tuple[list[Unit], list[Step]]:
    """Enable the units and reload systemd at most once. Returns the units and the steps performed.

    changed: whether unit files may have changed, including those of other units.
    """
    units = read_units(names)
    steps = [step for step in plan(units, {}) if step.verb == "enable"] if enable else []
    if steps:
        enable_units([unit for unit in units if Step("enable", unit.name) in steps])
    if steps or changed or any(unit.stale == "yes" for unit in units):
        run(["systemctl", "daemon-reload"])
        units = read_units(names)
    return units, steps


def apply_step(step: Step, timeout: float) -> None:
    """Apply one step. A reload of nginx, Kong or HAProxy ends when it has taken effect. Raises Failed."""
    master = processes.main_pid(step.unit) if step.verb == "reload" else 0
    with processes.reloading(step.unit, master, timeout):
        _systemctl(step, timeout)


def _systemctl(step: Step, timeout: float) -> None:
    """Run the step's command. Raises Failed with the unit's last log lines."""
    verb = "reload-or-restart" if step.verb == "reload" else step.verb
    result = run(["systemctl", verb, "--", step.unit], timeout=timeout, check=False)
    if result.status and step.verb in ("restart", "reload") and read_units([step.unit])[0].load == "not-found":
        # The bundle removed the unit, so stop its remaining processes.
        result = run(["systemctl", "stop", "--", step.unit], timeout=timeout, check=False)
        if not read_units([step.unit])[0].is_running:
            return
    if result.status:
        raise Failed(f"{step.unit}: {step.verb} failed: {result.err.strip()}\n{last_log_lines(step.unit)}")
