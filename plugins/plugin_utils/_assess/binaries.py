# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Binaries that a deployment needs and that are missing from the mirror, or do not match their pins."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Sequence

from ...module_utils._artifact import elf
from ...module_utils._host.run import Failed
from .._artifacts import lock, mirror
from .._services.catalogue import Service
from .._site.problems import InvalidError, Problem
from .findings import Row


def mismatched(services: Sequence[Service], directory: str, load: Callable[[], lock.Lock]) -> list[Row]:
    """Report an invalid lock file or version, and the binaries of any service that do not match their pins."""
    required = sorted({program for service in services for program in service.binaries})
    if not required:
        return []
    try:
        artifacts = load().artifacts
    except InvalidError as error:
        return [_row(problem) for problem in error.problems]
    place = mirror.resolve_directory(directory)
    problems = [mirror.unverified(place, artifacts[name]) for name in required if name in artifacts]
    return [_row(problem) for problem in problems if problem]


def _row(problem: Problem) -> Row:
    return Row("in the way", str(problem).removesuffix(f"; {problem.fix}"), problem.fix, stops=True)


def missing(
    services: Sequence[Service], known: Container[str], machine: str, directory: str, load: Callable[[], lock.Lock]
) -> Iterator[Row]:
    """Report the binaries that the mirror lacks for a host's new services. Managed services already have theirs.

    machine: the host's architecture, as its kernel reports it. directory: the mirror, if it is not the default.
    load: reads its lock file.

    :raises InvalidError: a binary is not in the lock file.
    """
    installed = {program for service in services if service.name in known for program in service.binaries}
    needed = {service.title: {*service.binaries} - installed for service in services if service.name not in known}
    required = sorted(set().union(*needed.values()))
    if not required:
        return
    try:
        architecture = elf.host_architecture(machine)
    except Failed as error:
        yield Row("in the way", str(error), stops=True)
        return
    artifacts = load().select(required)
    if unpinned := [problem for artifact in artifacts if (problem := artifact.missing_pin(architecture))]:
        yield from map(_row, unpinned)
        return
    offers, _ = mirror.offers(mirror.resolve_directory(directory), artifacts, "")
    unavailable = [
        artifact["name"]
        for artifact in offers
        if not any("sha256" in offer for offer in artifact["offers"][architecture])
    ]
    by_source: dict[str, list[str]] = {}
    for artifact in artifacts:
        if artifact.name in unavailable:
            by_source.setdefault(artifact.sources()[0], []).append(artifact.name)
    for source, names in by_source.items():
        titles = ", ".join(title for title, binaries in needed.items() if binaries & {*names})
        remedy = _remedy(",".join(names), source, architecture)
        yield Row("in the way", f"the mirror has no {', no '.join(names)} for {titles}", remedy, stops=True)


def _remedy(names: str, source: str, architecture: str) -> str:
    variables = f"mirror_names={names} and mirror_architecture={architecture}"
    if source == "build":
        return f"there is no release to download: set `release` in the lock file, then run `holdfast mirror {names}`"
    return f"populate the mirror: `holdfast mirror {names}`, or playbooks/mirror.yml with {variables}"
