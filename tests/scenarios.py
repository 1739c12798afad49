# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Molecule scenarios of this checkout, with their settings from molecule/scenarios.yml."""

from __future__ import annotations

import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

from tests.lab import vendor

MOLECULE = Path(__file__).parents[1] / "molecule"


@dataclass(frozen=True)
class Scenario:
    """The keys are explained in molecule/scenarios.yml."""

    name: str
    minutes: int | None = None
    mirror: Sequence[str] = ()
    vendor: str = ""
    command: str = ""

    def missing(self) -> str:
        """Return why this machine cannot run the scenario, or an empty string if it can."""
        if absent := [name for name in self.command.split() if not shutil.which(name)]:
            return f"{absent[0]} is not installed"
        reason = vendor.unavailable_reason(self.vendor) if self.vendor else ""
        return f"{self.vendor}: {reason}" if reason else ""


def _declared() -> dict:
    return yaml.safe_load((MOLECULE / "scenarios.yml").read_text(encoding="utf-8"))


def load() -> dict[str, Scenario]:
    """Return all scenarios by name. A scenario without special requirements needs no entry."""
    declared = _declared()["scenarios"]
    names = sorted(path.parent.name for path in MOLECULE.glob("*/converge.yml"))
    return {name: Scenario(name, **declared.get(name, {})) for name in names}


def select(names: Sequence[str]) -> list[Scenario]:
    """Return the named scenarios, with aliases expanded. Raises LookupError for an unknown name."""
    known, aliases = load(), _declared()["aliases"]
    expanded = dict.fromkeys(target for name in names for target in aliases.get(name, [name]))
    if unknown := [name for name in expanded if name not in known]:
        raise LookupError(f"SCENARIO={unknown[0]} is unknown; known: {', '.join(sorted({*known, *aliases}))}")
    return [known[name] for name in expanded]
