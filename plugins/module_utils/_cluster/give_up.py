# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What can't be undone happens only when a person has named it: the one way to ask, and the one way to say yes.

A step that would lose something describes each loss and asks `withheld`; whatever is left is a reason to refuse. Names
carry what tells one loss from the next of its kind (a cluster's identity, say): a yes of yesterday is none today.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass

#: The variable that says yes, a list of names. docs/operations/give-up.md lists the names.
VARIABLE = "site_give_up"


@dataclass(frozen=True)
class Loss:
    """Something that would be gone for good: `name`, by which it is given up, and `what`, as a sentence begins."""

    name: str
    what: str


def withheld(losses: Iterable[Loss], given_up: Collection[str]) -> list[str]:
    """Say why not to go on: a reason for each loss that nobody has named. Empty when all of them are."""
    return [
        f"{loss.what}; only when that may be lost for good, run again with {VARIABLE}={loss.name} "
        f"(holdfast: --confirm-data-loss {loss.name})"
        for loss in losses
        if loss.name not in given_up
    ]
