# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a test tier: ``python -m tests.tiers TIER``. The Makefile has a target for each."""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from tests import changed, scenarios
from tests.lab import engine
from tests.lab.machine import LabError
from tests.tiers import plan, report, runner, steps

TIERS = ("fast", "default", "ci", "changed", "everything", "lint", "sanity", "unit", "integration", "molecule")


def parse(argv: Sequence[str]) -> argparse.Namespace:
    """What follows `--` goes to the tool of a tier that has only one."""
    parser = argparse.ArgumentParser(prog="python -m tests.tiers", description=__doc__)
    parser.add_argument("tier", choices=TIERS)
    parser.add_argument("--lab", default="", help="name of the lab")
    parser.add_argument("--scenario", default="", help="for `molecule`: names, separated by commas or spaces")
    parser.add_argument("--since", default="HEAD", help="for `changed`: a commit")
    parser.add_argument("--on", default="", choices=["", "newest", "older"], help="for `unit`: which Pythons")
    parser.add_argument("--reports", type=Path, default=steps.ROOT / ".cache/reports", help="where JUnit files go")
    end = argv.index("--") if "--" in argv else len(argv)
    return parser.parse_args(argv[:end], argparse.Namespace(arguments=argv[end + 1 :]))


def planned(given: argparse.Namespace) -> list[steps.Step]:
    """Raises LookupError for an unknown scenario or commit."""
    lab = given.lab or plan.LAB
    match given.tier:
        case "changed":
            found = changed.since(given.since)
            print(*changed.explain(found), sep="\n")
            return plan.changed(list(found.scenarios), list(found.integration), lab)
        case "molecule":
            usual = scenarios.load() if os.environ.get("HOLDFAST_TEST_FULL") else ["site", "site_faults"]
            return plan.molecule(given.scenario.replace(",", " ").split() or list(usual), lab, given.arguments)
        case "integration":
            return [steps.integration(given.arguments, lab=given.lab)]
        case "sanity":
            return [steps.sanity(given.arguments)]
        case "unit":
            return plan.unit(given.arguments, given.on)
        case "fast" | "lint":
            return {"fast": plan.fast, "lint": plan.lint}[given.tier]()
    return {"default": plan.default, "ci": plan.ci, "everything": plan.everything}[given.tier](lab)


def no_lab() -> str:
    """Say why this machine cannot run a lab; empty when it can. Starts a container engine if none is running."""
    if os.geteuid() != 0:
        return "a lab needs root"
    try:
        engine.ensure()
    except LabError as error:
        return f"a lab needs a container engine: {' '.join(str(error).split())}"
    return ""


def main(argv: Sequence[str]) -> int:
    """Return 0 when nothing failed, 1 when a test did, and 2 when the tier could not start."""
    start, given = time.monotonic(), parse(argv)
    try:
        todo = planned(given)
    except LookupError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    if any(step.lab and not step.missing for step in todo) and (reason := no_lab()):
        # A tier that exists for its labs must not pass without them.
        if given.tier not in ("default", "changed"):
            print(f"error: {reason}", file=sys.stderr)
            return 2
        todo = plan.skip_labs(todo, reason)
    (steps.ROOT / ".cache").mkdir(exist_ok=True)
    results = list(runner.run(todo, given.reports.resolve()))
    print("", *report.table(results, time.monotonic() - start), sep="\n")
    return int(any(result.failed for result in results))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
