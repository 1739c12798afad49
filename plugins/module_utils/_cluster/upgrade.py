# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find, download and install a member's pending package upgrades.

Pending work is read from the host each time, so an interrupted upgrade resumes. A package is pending if apt has a
newer version, and a unit is pending if it started before its package was unpacked.
"""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timezone
from pathlib import Path

from .._host import packages as host_packages
from .._host.run import Failed, run
from .hooks import Services

DPKG_INFO = Path("/var/lib/dpkg/info")
#: Free bytes required on the file systems that packages are installed to, in addition to apt's own requirement.
MIN_FREE_BYTES = 512 * 1024 * 1024


@dataclass(frozen=True)
class Package:
    """A package according to apt and dpkg: installed version, candidate version and unpack time (Unix time)."""

    name: str
    installed: str
    candidate: str
    unpacked: float = 0.0


@dataclass(frozen=True)
class Pending:
    """Pending work: packages mapped to `old version -> new version`, and the units to restart, in order."""

    packages: Mapping[str, str] = field(default_factory=dict)
    units: Sequence[str] = ()


def decide(
    packages: Sequence[Package], owners: Mapping[str, str], started: Mapping[str, float], services: Services
) -> Pending:
    """Return the pending work. Raises Failed if a package must not be upgraded to its candidate.

    owners: the unit that runs each package. started: each unit's start time (Unix time; 0 if it is not running), in
    start order. A different candidate is assumed to be newer, because apt selects it.
    """
    changing = [
        package
        for package in packages
        if package.installed and package.candidate and package.candidate != package.installed
    ]
    reasons = [
        refusal(package.installed, package.candidate)
        for package in changing
        if (refusal := services.find(package.name).refusals.get(package.name))
    ]
    if any(reasons):
        raise Failed(f"nothing was changed: {'; and '.join(filter(None, reasons))}")
    newer = {package.name: f"{package.installed} -> {package.candidate}" for package in changing}
    stale = {
        owners[package.name] for package in packages if 0 < started.get(owners[package.name], 0) < package.unpacked
    }
    stale |= {owners[name] for name in newer}
    return Pending(newer, [unit for unit in started if unit in stale])


def started(shown: str, unit: str) -> float:
    """Return the Unix time at which a unit's process started; 0 if it is not running or has none, like a timer.

    shown: output of `systemctl show -p Id,ExecMainStartTimestamp --timestamp=us+utc`. Whole seconds are too coarse:
    a unit often starts in the same second in which its package was unpacked.
    """
    for block in shown.split("\n\n"):
        values = dict(line.partition("=")[::2] for line in block.splitlines())
        timestamp = values.get("ExecMainStartTimestamp", "")
        if values.get("Id") == unit and timestamp.endswith(" UTC"):
            moment = datetime.strptime(timestamp.partition(" ")[2], "%Y-%m-%d %H:%M:%S.%f UTC").replace(
                tzinfo=timezone.utc
            )
            return moment.timestamp()
    return 0.0


def read(owners: Mapping[str, str], units: Sequence[str], services: Services, options: Sequence[str] = ()) -> Pending:
    """Query apt, dpkg and systemd for pending work. options: apt options. Raises Failed."""
    policy = host_packages.parse_policy(run(["apt-cache", *options, "policy", *owners]).out)
    packages = [Package(name, *policy.get(name, ("", "")), unpacked=_unpacked(name)) for name in owners]
    output = run(["systemctl", "show", "--timestamp=us+utc", "-p", "Id,ExecMainStartTimestamp", "--", *units]).out
    return decide(packages, owners, {unit: started(output, unit) for unit in units}, services)


def _unpacked(name: str) -> float:
    """Return when dpkg last unpacked a package."""
    paths = [DPKG_INFO / f"{name}.list", *DPKG_INFO.glob(f"{name}:*.list")]
    return max((path.stat().st_mtime for path in paths if path.exists()), default=0.0)


def preview(owners: Mapping[str, str], units: Sequence[str], services: Services) -> Pending:
    """Return the pending work according to fresh package lists, without changing the host's lists. Raises Failed."""
    with tempfile.TemporaryDirectory() as lists:
        Path(lists).chmod(0o755)  # apt downloads as its own user
        options = [f"-oDir::State::Lists={lists}", "-oDir::Cache::pkgcache=", "-oDir::Cache::srcpkgcache="]
        host_packages.apt("update", "--error-on=any", *options)
        return read(owners, units, services, options)


def fetch(owners: Mapping[str, str], units: Sequence[str], services: Services) -> Pending:
    """Update the package lists and download the pending packages without installing them. Raises Failed."""
    host_packages.apt("update", "--error-on=any")
    pending = read(owners, units, services)
    for path in ("/usr", "/var"):
        free = os.statvfs(path).f_bavail * os.statvfs(path).f_frsize
        if pending.packages and free < MIN_FREE_BYTES:
            raise Failed(f"{path} has {free >> 20} MiB free; an upgrade needs {MIN_FREE_BYTES >> 20} MiB")
    if pending.packages:
        host_packages.apt("--download-only", "--only-upgrade", "install", *pending.packages)
    return pending


def install(names: Iterable[str]) -> None:
    """Upgrade packages to their candidates without stopping or starting any service. Raises Failed."""
    arguments = ["--only-upgrade", "install", *names]
    with host_packages.prevent_service_starts():
        if host_packages.apt(*arguments, timeout=1800, check=False).status:
            host_packages.configure()
            host_packages.apt(*arguments, timeout=1800)
