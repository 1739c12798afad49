# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's recovery targets: the variable `report_targets`, with defaults from the descriptors."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .._site.duration import parse_duration
from .._site.problems import InvalidError, Problem, nearest

VARIABLE = "report_targets"
#: The keys for the default of all services, and for a restore of the whole site.
DEFAULT, SITE = "default", "site"
#: In seconds. The RPO is for services whose descriptor has none.
DEFAULT_RTO, DEFAULT_RPO = 15 * 60.0, 3600.0
_OBJECTIVES = ("rto", "rpo")


@dataclass(frozen=True)
class Target:
    """The recovery time and recovery point objectives in seconds."""

    rto: float
    rpo: float


def _problems(given: Any, services: Collection[str], file: str) -> Iterator[Problem]:
    if not isinstance(given, Mapping):
        yield Problem(file, VARIABLE, given, "not a mapping", "write it like {default: {rto: 15m}}")
        return
    known = [DEFAULT, SITE, *services]
    for name, entry in given.items():
        key = f"{VARIABLE}.{name}"
        if name not in known:
            yield Problem(file, key, None, "not a service of this site that has backups", nearest(name, known))
        elif not isinstance(entry, Mapping):
            yield Problem(file, key, entry, "not a mapping", "write it like {rto: 15m, rpo: 1h}")
        else:
            for objective, value in entry.items():
                if objective not in _OBJECTIVES:
                    yield Problem(file, f"{key}.{objective}", None, "unknown key", nearest(objective, _OBJECTIVES))
                    continue
                try:
                    parse_duration(str(value))
                except ValueError:
                    fix = "use a number and one of the units s, m, h, d, w, such as 15m"
                    yield Problem(file, f"{key}.{objective}", value, "not a duration", fix)


def resolve(given: Any, rpos: Mapping[str, float | None], file: str) -> dict[str, Target]:
    """Return the target of each service and of SITE, whose RPO defaults to the longest of the services'.

    rpos: each service's own RPO. file: where `given` is defined. Raises InvalidError.
    """
    if problems := list(_problems(given, rpos, file)):
        raise InvalidError(problems)

    def target(name: str, rpo: float) -> Target:
        declared = {**given.get(DEFAULT, {}), **given.get(name, {})}
        seconds = {objective: parse_duration(str(value)).total_seconds() for objective, value in declared.items()}
        return Target(seconds.get("rto", DEFAULT_RTO), seconds.get("rpo", rpo))

    targets = {name: target(name, rpo or DEFAULT_RPO) for name, rpo in rpos.items()}
    return targets | {SITE: target(SITE, max((one.rpo for one in targets.values()), default=DEFAULT_RPO))}
