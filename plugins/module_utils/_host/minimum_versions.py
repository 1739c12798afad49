# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a service whose packages are too old in the host's repositories, before any is installed."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from . import packages
from .run import Failed, run

#: {service: its title, versions: {package: the oldest supported version}, repository: the vendor's URL, if any}.
Minimum = Mapping[str, Any]
#: {package: (installed version, candidate)}, as `packages.parse_policy` returns it.
Policy = Mapping[str, tuple[str, str]]


def too_old(minimum: Minimum, policy: Policy) -> tuple[str, str] | None:
    """Return why the service cannot be installed and the remedy, or None if it can."""
    problems = []
    for name, oldest in minimum["versions"].items():
        installed, candidate = policy.get(name, ("", ""))
        if not (installed or candidate):
            problems.append(f"{name}, which no repository of this host has")
        elif _numbers(installed or candidate) < _numbers(str(oldest)):
            source = f"{installed} is installed" if installed else f"this host's repositories have {candidate}"
            problems.append(f"{name} {oldest} or newer, but {source}")
    if not problems:
        return None
    repository = minimum.get("repository")
    remedy = f"add {repository} to base_repositories, or " if repository else ""
    return (
        f"{minimum['service']} needs {', and '.join(problems)}",
        f"{remedy}use another distribution: docs/distributions.md",
    )


def _numbers(version: str) -> list[int]:
    """Return the leading numbers of a Debian version, without its epoch: [7, 0, 15] for 5:7.0.15-1."""
    match = re.match(r"(?:\d+:)?(\d+(?:\.\d+)*)", version)
    return [int(number) for number in match[1].split(".")] if match else []


def _has_current_lists() -> bool:
    return any(packages.LISTS.glob("*_Packages*")) and not packages.lists_are_stale()


def read(minimums: Sequence[Minimum]) -> list[tuple[str, str]]:
    """Return the cause and remedy for each service that is too old, or nothing if the package lists are stale."""
    if not minimums or not _has_current_lists():
        return []
    names = [name for minimum in minimums for name in minimum["versions"]]
    policy = packages.parse_policy(run(["apt-cache", "-oDir::Cache::pkgcache=", "policy", *names]).out)
    return [problem for minimum in minimums if (problem := too_old(minimum, policy))]


def enforce(minimums: Sequence[Minimum]) -> None:
    """Raise Failed if a service is too old even after the package lists are updated."""
    if minimums and (not _has_current_lists() or read(minimums)):
        packages.update_lists()
        if problems := read(minimums):
            raise Failed("nothing was installed: " + "\n".join(f"{cause}; {remedy}" for cause, remedy in problems))
