# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which steps each tier has. docs/development.md describes the tiers."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import replace

from tests import scenarios
from tests.tiers import steps
from tests.tiers.steps import Step

#: The lab of scenarios, unless LAB names another.
LAB = "molecule"


def fast() -> list[Step]:
    """What needs no Ansible process, no root and no containers."""
    return [steps.mypy(), steps.ruff(), steps.unit("unit", "-m", "not ansible")]


def lint() -> list[Step]:
    return [steps.ansible_lint(), steps.mypy(), steps.ruff(), steps.yamllint(), steps.actionlint()]


def without_lab() -> list[Step]:
    """All that needs no lab. Of the steps that run side by side, the longest start first."""
    with_ansible = steps.unit("unit, with Ansible", "-m", "ansible", append=True)
    shared = [steps.sanity(), steps.ansible_lint(), steps.docs(), steps.yamllint(), steps.actionlint()]
    return [*fast(), with_ansible, *shared]


def unit(arguments: Sequence[str], on: str = "") -> list[Step]:
    """on: `newest` or `older` for those Pythons alone."""
    every = bool(os.environ.get("HOLDFAST_TEST_FULL"))
    newest = [] if on == "older" else [steps.unit("unit", *arguments)]
    return [*newest, *([] if on == "newest" else steps.unit_on_older_pythons(arguments, every=every))]


def molecule(names: Sequence[str], lab: str = LAB, arguments: Sequence[str] = ()) -> list[Step]:
    """Raises LookupError for an unknown scenario."""
    return [steps.scenario(one, lab, arguments) for one in scenarios.select(names)]


def default(lab: str = LAB) -> list[Step]:
    return [*without_lab(), *molecule(["smoke"], lab)]


def ci(lab: str = LAB) -> list[Step]:
    return [*default(lab), *molecule(["full"], lab)]


def changed(names: Sequence[str], integration: Sequence[str], lab: str = LAB) -> list[Step]:
    """names: of scenarios. integration: files of integration tests."""
    return [*without_lab(), *([steps.integration(integration)] if integration else []), *molecule(names, lab)]


def everything(lab: str = LAB) -> list[Step]:
    older = steps.unit_on_older_pythons(every=True)
    return [*without_lab(), *older, steps.integration(), *molecule(list(scenarios.load()), lab)]


def skip_labs(planned: Sequence[Step], reason: str) -> list[Step]:
    """Mark the steps that need a lab as impossible on this machine."""
    return [replace(step, missing=reason) if step.lab else step for step in planned]
