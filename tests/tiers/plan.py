# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of each tier. docs/development.md describes the tiers."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import replace

from tests import scenarios
from tests.tiers import steps
from tests.tiers.steps import Step

#: The default lab for scenarios; LAB overrides it.
LAB = "molecule"


def fast() -> list[Step]:
    """Return the steps that need no Ansible process, root or containers."""
    return [steps.mypy(), steps.ruff(), steps.import_linter(), steps.unit("unit", "-m", "not ansible")]


def lint() -> list[Step]:
    return [
        steps.ansible_lint(),
        steps.mypy(),
        steps.ruff(),
        steps.import_linter(),
        steps.yamllint(),
        steps.actionlint(),
    ]


def without_lab() -> list[Step]:
    """Return all steps that need no lab. Among parallel steps, the longest start first."""
    with_ansible = steps.unit("unit, with Ansible", "-m", "ansible", append=True)
    shared = [steps.sanity(), steps.ansible_lint(), steps.docs(), steps.yamllint(), steps.actionlint()]
    return [*fast(), with_ansible, *shared]


def unit(arguments: Sequence[str], on: str = "") -> list[Step]:
    """Return the unit test steps. on: `newest` or `older` to run only on those Python versions."""
    every = bool(os.environ.get("HOLDFAST_TEST_FULL"))
    newest = [] if on == "older" else [steps.unit("unit", *arguments)]
    return [*newest, *([] if on == "newest" else steps.unit_on_older_pythons(arguments, every=every))]


def molecule(names: Sequence[str], lab: str = LAB, arguments: Sequence[str] = ()) -> list[Step]:
    """Return a step for each scenario. Raises LookupError for an unknown scenario."""
    return [steps.scenario(scenario, lab, arguments) for scenario in scenarios.select(names)]


def default(lab: str = LAB) -> list[Step]:
    return [*without_lab(), *molecule(["smoke"], lab)]


def ci(lab: str = LAB) -> list[Step]:
    return [*default(lab), *molecule(["full"], lab)]


def changed(names: Sequence[str], integration: Sequence[str], lab: str = LAB) -> list[Step]:
    """Return the steps for a change. names: scenario names. integration: integration test files."""
    return [*without_lab(), *([steps.integration(integration)] if integration else []), *molecule(names, lab)]


def everything(lab: str = LAB) -> list[Step]:
    older = steps.unit_on_older_pythons(every=True)
    return [*without_lab(), *older, steps.integration(), *molecule(list(scenarios.load()), lab)]


def skip_labs(planned: Sequence[Step], reason: str) -> list[Step]:
    """Mark the steps that need a lab as skipped on this machine."""
    return [replace(step, missing=reason) if step.lab else step for step in planned]
