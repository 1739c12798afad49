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
#: What `make molecule` runs by default.
SITE_SCENARIOS = ("site", "site_check_mode", "site_faults")


def parse(argv: Sequence[str]) -> argparse.Namespace:
    """Parse the command line. In a single-tool tier, arguments after `--` are passed to that tool."""
    parser = argparse.ArgumentParser(prog="python -m tests.tiers", description=__doc__)
    parser.add_argument("tier", choices=TIERS)
    parser.add_argument("--lab", default="", help="name of the lab")
    parser.add_argument("--scenario", default="", help="for `molecule`: names, separated by commas or spaces")
    parser.add_argument("--since", default="HEAD", help="for `changed`: a commit")
    parser.add_argument("--on", default="", choices=["", "newest", "older"], help="for `unit`: which Pythons")
    parser.add_argument("--reports", type=Path, default=steps.ROOT / ".cache/reports", help="directory for JUnit files")
    end = argv.index("--") if "--" in argv else len(argv)
    return parser.parse_args(argv[:end], argparse.Namespace(arguments=argv[end + 1 :]))


def planned(options: argparse.Namespace) -> list[steps.Step]:
    """Return the steps of the selected tier. Raises LookupError for an unknown scenario or commit."""
    lab = options.lab or plan.LAB
    match options.tier:
        case "changed":
            affected = changed.since(options.since)
            print(*changed.explain(affected), sep="\n")
            return plan.changed(list(affected.scenarios), list(affected.integration), lab)
        case "molecule":
            usual = scenarios.load() if os.environ.get("HOLDFAST_TEST_FULL") else SITE_SCENARIOS
            return plan.molecule(options.scenario.replace(",", " ").split() or list(usual), lab, options.arguments)
        case "integration":
            return [steps.integration(options.arguments, lab=options.lab)]
        case "sanity":
            return [steps.sanity(options.arguments)]
        case "unit":
            return plan.unit(options.arguments, options.on)
        case "fast" | "lint":
            return {"fast": plan.fast, "lint": plan.lint}[options.tier]()
    return {"default": plan.default, "ci": plan.ci, "everything": plan.everything}[options.tier](lab)


def no_lab() -> str:
    """Return why this machine cannot run a lab; empty if it can. Starts a container engine if none is running."""
    if os.geteuid() != 0:
        return "a lab needs root"
    try:
        engine.ensure()
    except LabError as error:
        return f"a lab needs a container engine: {' '.join(str(error).split())}"
    return ""


def main(argv: Sequence[str]) -> int:
    """Return 0 if nothing failed, 1 if a test failed, and 2 if the tier could not start."""
    start, options = time.monotonic(), parse(argv)
    try:
        todo = planned(options)
    except LookupError as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    if any(step.lab and not step.missing for step in todo) and (reason := no_lab()):
        # A tier whose purpose is to run lab tests must not pass without them.
        if options.tier not in ("default", "changed"):
            print(f"error: {reason}", file=sys.stderr)
            return 2
        todo = plan.skip_labs(todo, reason)
    (steps.ROOT / ".cache").mkdir(exist_ok=True)
    results = list(runner.run(todo, options.reports.resolve()))
    print("", *report.table(results, time.monotonic() - start), sep="\n")
    return int(any(result.failed for result in results))


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
