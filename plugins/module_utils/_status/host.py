# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backup results, certificate expiry and pending reboots, read from this host's own files."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from .._certificate import expiry

_SAMPLE = re.compile(r"^holdfast_backup_(\w+)\{(.*)\} ([\d.]+)$", re.MULTILINE)
_SYNCED = re.compile(r'^holdfast_offsite_synced_timestamp_seconds\{service="(\w+)"\} (\d+)$', re.MULTILINE)


def parse_backups(text: str) -> list[dict[str, Any]]:
    """Read backup metrics: per service and repository the last success and last failure (epoch, or None)."""
    samples: dict[tuple[str, str], dict[str, float]] = {}
    for name, pairs, value in _SAMPLE.findall(text):
        labels = dict(re.findall(r'(\w+)="([^"]*)"', pairs))
        if repository := labels.get("repository") or labels.get("store"):
            samples.setdefault((labels.get("service", ""), repository), {})[name] = float(value)
    return [
        {
            "service": service,
            "repository": repository,
            "succeeded": sample.get("finished_timestamp_seconds")
            or sample.get("time_seconds" if sample.get("success") else "last_success_timestamp_seconds"),
            "ok": bool(sample.get("success")),
            "interval": sample.get("interval_seconds"),
        }
        for (service, repository), sample in samples.items()
    ]


def backups(state: Path = Path("/var/lib/holdfast")) -> list[dict[str, Any]]:
    """Return the last backup attempts that ran on this host, each with the time at which it was recorded."""
    attempts = []
    for path in sorted(state.glob("*backup/metrics/*.prom")):
        with suppress(OSError):
            recorded = path.stat().st_mtime
            attempts += [
                {**attempt, "recorded": recorded} for attempt in parse_backups(path.read_text(encoding="utf-8"))
            ]
    return attempts


def offsite_synced() -> dict[str, float]:
    """Return when each service's continuous archive in the off-site bucket was last complete (epoch)."""
    synced: dict[str, float] = {}
    for path in Path("/var/lib/holdfast").glob("*backup/metrics/offsite.prom"):
        with suppress(OSError):
            synced |= {service: float(when) for service, when in _SYNCED.findall(path.read_text(encoding="utf-8"))}
    return synced


def certificates(members: Iterable[Mapping[str, Any]], pki: Path = Path("/etc/holdfast/pki")) -> dict[str, float]:
    """Return when each service's first certificate expires (epoch); 0 for a certificate that cannot be read.

    A service that stores its certificate elsewhere specifies the path in its guard.
    """
    by_service: dict[str, float] = {}
    for member in members:
        paths = set(expiry.certificates(pki, member["service"]))
        paths |= {Path(member["guard"]["access"]["certificate"])} if member["guard"] else set()
        if expiries := [_expiry(path) for path in paths if path.exists()]:
            by_service[member["service"]] = min(expiries)
    return by_service


def _expiry(certificate: Path) -> float:
    try:
        return expiry.expiry_time(certificate)
    except (ValueError, OSError):
        return 0


def reboot_reason(root: Path = Path("/"), running: str = os.uname().release) -> str:
    """Return why the host needs a reboot; empty when it does not.

    Debian writes `reboot-required` only where unattended-upgrades is installed, so the kernels are checked as well. A
    kernel that was already installed at boot was skipped on purpose, and another reboot would not select it.
    """
    if (root / "run/reboot-required").exists():
        listed = root / "run/reboot-required.pkgs"
        packages = sorted(set(listed.read_text(encoding="utf-8").split())) if listed.is_file() else []
        return f"updated: {', '.join(packages)}" if packages else "/run/reboot-required exists"
    booted = re.search(r"^btime (\d+)$", (root / "proc/stat").read_text(encoding="utf-8"), re.MULTILINE)
    for kernel in sorted((root / "boot").glob("vmlinuz-*"), reverse=True):
        if booted and kernel.exists() and kernel.stat().st_ctime > int(booted[1]):
            return f"kernel {kernel.name.removeprefix('vmlinuz-')} was installed after {running} booted"
    return ""
