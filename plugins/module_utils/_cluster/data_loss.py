# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirmation of data loss: an irreversible step runs only after an operator has confirmed the loss by name.

A destructive step describes each loss and calls `unconfirmed`; every result is a reason to refuse. A name includes
something unique to the loss, such as a cluster's identity, so an old confirmation never applies to a new loss.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass

#: The variable that lists the confirmed losses. docs/operations/data-loss.md documents the names.
VARIABLE = "site_confirm_data_loss"


@dataclass(frozen=True)
class Loss:
    """A permanent loss. `name` is used to confirm it; `what` describes it and starts the error message."""

    name: str
    what: str


def unconfirmed(losses: Iterable[Loss], confirmed: Collection[str]) -> list[str]:
    """Return an error message for each loss that has not been confirmed."""
    return [
        f"{loss.what}; to confirm this permanent loss, rerun with {VARIABLE}={loss.name} "
        f"(holdfast: --confirm-data-loss {loss.name})"
        for loss in losses
        if loss.name not in confirmed
    ]
