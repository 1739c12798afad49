# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The outcome of a run of restore drills, for each service. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from .._runs import columns, evidence
from .catalogue import Service

PASSED, FAILED, NO_HOST, NO_DRILL, SKIPPED = "passed", "failed", "not tested", "no drill", "skipped"


def _outcome(service: Service, reasons: Mapping[str, str], *, check_mode: bool) -> tuple[str, str]:
    if "drill" not in service.operations:
        return NO_DRILL, "its backups are never tested"
    if not reasons:
        return NO_HOST, "no host for its drill is in this run and reachable"
    if failures := {host: reason for host, reason in reasons.items() if reason}:
        return FAILED, evidence.reason(failures)
    return (SKIPPED, "check mode restores nothing") if check_mode else (PASSED, "")


def summarize(
    placed: Iterable[Service],
    selected: Collection[str],
    outcomes: Mapping[str, Mapping[str, str]],
    *,
    everything: bool,
    check_mode: bool = False,
) -> dict[str, Any]:
    """Return a table in `lines`, the services that `passed`, and the `problems` that fail the run.

    placed: the site's services. everything: also list those that have backups but no drill.
    outcomes: {host: {service: the cause of its drill's failure on that host, or an empty string}}.
    """
    rows = []
    for service in placed:
        reasons = {host: own[service.name] for host, own in outcomes.items() if service.name in own}
        if reasons or service.name in selected or (everything and "backup" in service.operations):
            rows.append((service.name, *_outcome(service, reasons, check_mode=check_mode)))
    problems = [f"drill of {name} {state}: {why}" for name, state, why in rows if state in (FAILED, NO_HOST)]
    if everything and all(state == NO_DRILL for _, state, _ in rows):
        problems.append("no service of this site has a drill")
    return {
        "lines": columns.aligned([(name, state, "" if state == FAILED else why) for name, state, why in rows]),
        "passed": [name for name, state, _ in rows if state == PASSED],
        "problems": problems,
    }
