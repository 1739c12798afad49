# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host's record of which controller is rotating an owner's secrets: a lease with a fencing token.

A controller that resumes after an interruption, or that uses another copy of the secrets, has a lower token than its
successor. Every host that has seen the higher token rejects it.
"""

from __future__ import annotations

import fcntl
import json
import re
import time
from dataclasses import asdict, dataclass
from pathlib import Path

from .._host import durable
from .._host.run import Failed

ROOT = Path("/var/lib/holdfast/rotation")


class LeaseHeld(Failed):
    """Another controller holds the rotation lease; `holder` is its name."""

    def __init__(self, holder: str, reason: str) -> None:
        """Store the holder's name and the error message."""
        super().__init__(reason)
        self.holder = holder


@dataclass(frozen=True)
class Lease:
    """A rotation lease. until: expiry as Unix time on the host's clock; 0 once the rotation has finished."""

    controller: str
    token: int
    until: float


def refusal_reason(held: Lease | None, wanted: Lease, now: float, gone: frozenset[str] | None) -> str:
    """Return why the requested lease is refused, or an empty string if it is granted.

    now: Unix time. gone: controllers known to have exited; None means any controller.
    """
    if held is None or held.controller == wanted.controller:
        return ""
    if wanted.token < held.token:
        return (
            f"{held.controller} has taken over the rotation: this host has seen its token {held.token}, and this run's "
            f"token is {wanted.token}; nothing was changed on this host. Rerun with the secrets from the other run"
        )
    if held.until > now and gone is not None and held.controller not in gone:
        return (
            f"{held.controller} is running a rotation, and its lease on this host expires in {held.until - now:.0f} s; "
            "nothing was changed on this host. Wait for it, or confirm that it is dead with rotate_take_over=true"
        )
    return ""


def acquire(owner: str, wanted: Lease, *, gone: frozenset[str] | None = frozenset(), root: Path = ROOT) -> None:
    """Record the lease on this host. Raises Held if another controller holds it, Failed if it cannot be stored."""
    if not re.fullmatch(r"[a-z][a-z0-9_]*", owner):
        raise Failed(f"owner: {owner!r} is not a valid name for an owner of secrets")
    path = root / f"{owner}.json"
    try:
        root.mkdir(mode=0o700, parents=True, exist_ok=True)
        with (root / ".lock").open("w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            held = _read(path)
            refusal = refusal_reason(held, wanted, time.time(), gone)
            if held and refusal:
                raise LeaseHeld(held.controller, refusal)
            durable.write(path, json.dumps(asdict(wanted)))
    except OSError as error:
        raise Failed(f"{path}: cannot store the rotation lease on this host: {error.strerror}") from error


def _read(path: Path) -> Lease | None:
    """Read the stored lease. A corrupt file, as after a disk crash, counts as no lease."""
    try:
        return Lease(**json.loads(path.read_text(encoding="utf-8")))
    except (FileNotFoundError, ValueError, TypeError):
        return None
