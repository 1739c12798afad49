# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proof of ownership for objects that have no field for a marker: a list of fingerprints, stored in the service."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping
from typing import Any

from .._host.run import Failed
from .plan import Claim

#: The fingerprints of each declared object. The last one is that of the body as the service stores it.
Ledger = dict[tuple[str, ...], tuple[str, ...]]


def fingerprint(body: Any, length: int = 12) -> str:
    """Return a short hash of a body, independent of key order."""
    return hashlib.sha256(json.dumps(body, sort_keys=True).encode()).hexdigest()[:length]


def load(stored: Mapping[str, Any] | None, where: str, width: int = 1) -> Ledger:
    """Parse a stored ledger with `width` fingerprints per object. Raises Failed for a newer format."""
    if stored is None:
        return {}
    if stored["format"] != 1:
        raise Failed(f"{where} has format {stored['format']}: a newer version of Holdfast wrote it")
    return {tuple(row[:-width]): tuple(row[-width:]) for row in stored["objects"]}


def dump(ledger: Ledger) -> dict[str, Any]:
    """Return a ledger in its stored form."""
    return {"format": 1, "objects": sorted([*key, *marks] for key, marks in ledger.items())}


def claim(ledger: Ledger, key: tuple[str, ...], body: Any, digest: Callable[[Any], str] = fingerprint) -> Claim:
    """Return what the ledger proves about a live object."""
    if key not in ledger:
        return Claim.NONE
    return Claim.INTACT if ledger[key][-1] == digest(body) else Claim.MODIFIED
