# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state machine of a secret's rotation: how each phase changes the versions. No I/O.

These are the usual phases of a rotation without downtime. The new value is persisted (prepared), accepted alongside
the old one (added), tested from every consumer (verified) and put into use (switched). The old value is then no longer
used (drained), rejected (retired) and deleted (closed). A service never acts on the phase name alone: the secret's
versions determine what it must accept and what its clients must use. A deployment in the middle of a rotation is
therefore safe, and every phase is idempotent.

The versions during and after each phase:

=========  =======  ====  ========  =======
phase      current  next  previous  retired
=========  =======  ====  ========  =======
prepared   old      new
added      old      new
verified   old      new
switched   new            old
drained    new            old
retired    new                      old
=========  =======  ====  ========  =======
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from .._site.duration import parse_duration
from .model import SLOTS, Journal, Secret, SecretsError, stamp

#: In order. `closed` is not a phase, because a closed secret has no journal.
PHASES = ("prepared", "added", "verified", "switched", "drained", "retired")

#: How long a run counts as active without renewing its lease. It renews at the start and end of each phase.
LEASE = timedelta(minutes=10)
#: Lease duration on hosts during the last phase.
FINAL_LEASE = timedelta(seconds=30)


@dataclass(frozen=True)
class Run:
    """The run that performs a rotation. controller: its name. now: in UTC. dead: other controllers known to be dead.

    take_over: the operator confirms that the run holding the lease is dead.
    """

    controller: str
    now: datetime
    dead: frozenset[str] = frozenset()
    take_over: bool = False

    @property
    def until(self) -> str:
        """The expiry time of this run's lease."""
        return stamp(self.now + LEASE)

    def token(self, last: int) -> int:
        """Return a new fencing token: the time in seconds, but always greater than the last token."""
        return max(last + 1, int(self.now.timestamp()))


def why_not_rotatable(secret: Secret, *, served: bool = True) -> str:
    """Return why a secret cannot be rotated, or an empty string. served: a Holdfast service applies new values."""
    kind = secret.policy.rotation if secret.policy else "none"
    if kind == "none":
        return "is never rotated (rotation: none)"
    if kind == "replace" and not served:
        return (
            "its service accepts one value at a time (rotation: replace) and is not managed by Holdfast, which "
            "therefore cannot apply a new one; declare it `dual` or `alternate` if the service can accept two"
        )
    return ""


def begin(path: str, secret: Secret, value: str, rotation: str, run: Run) -> Secret:
    """Start a rotation to a new value, or resume the one in progress.

    Raises SecretsError if the secret cannot be rotated, or if another run is rotating it.
    """
    if reason := why_not_rotatable(secret):
        raise SecretsError(f"{path}: {reason}")
    if secret.journal:
        return acquire_lease(path, secret, run)
    journal = Journal(
        id=rotation,
        phase="prepared",
        began=stamp(run.now),
        before=secret.created,
        controller=run.controller,
        until=run.until,
        token=run.token(0),
    )
    return replace(secret, next=value, previous=None, retired=None, journal=journal)


def acquire_lease(path: str, secret: Secret, run: Run) -> Secret:
    """Acquire or renew the rotation's lease for this run. Raises SecretsError if another run holds it."""
    journal = _journal(path, secret)
    if journal.controller == run.controller:
        return replace(secret, journal=replace(journal, until=run.until))
    if not (run.take_over or journal.controller in run.dead or journal.until <= stamp(run.now)):
        raise SecretsError(
            f"{path}: {journal.controller} is already rotating it, in the phase after '{journal.phase}'; nothing was "
            f"changed. Wait for that run. If it has died, its lock expires at {journal.until}, or break the lock now "
            "with rotate_take_over=true"
        )
    return replace(
        secret,
        journal=replace(journal, controller=run.controller, until=run.until, token=run.token(journal.token)),
    )


def host_lease(secrets: Iterable[Secret], controller: str) -> tuple[int, timedelta]:
    """Return the fencing token and the duration of a controller's lease on hosts. The token is 0 if it rotates nothing.

    Secrets of all owners count, because a service also applies those of its clients, such as their backup keys.
    """
    held = [
        (secret, secret.journal) for secret in secrets if secret.journal and secret.journal.controller == controller
    ]
    last = all(remaining(secret) in ((), ("retired",)) for secret, _ in held)
    return max((journal.token for _, journal in held), default=0), FINAL_LEASE if last else LEASE


def remaining(secret: Secret) -> tuple[str, ...]:
    """Return the remaining phases in order; empty if no rotation is in progress."""
    return PHASES[PHASES.index(secret.journal.phase) + 1 :] if secret.journal else ()


def is_at_phase(secret: Secret, phase: str, controller: str) -> bool:
    """Return whether this controller is rotating the secret and the rotation is at this phase."""
    return secret.journal is not None and secret.journal.controller == controller and remaining(secret)[:1] == (phase,)


def enter(path: str, secret: Secret, phase: str, run: Run) -> Secret:
    """Return the secret's state during a phase, to be written before any host changes. This is idempotent.

    Raises SecretsError if this is not the next phase, or if another run has taken over the rotation.
    """
    journal = _owned_journal(path, secret, run)
    phases = remaining(secret)
    if phases[:1] != (phase,):
        expected = f"'{phases[0]}'" if phases else "the end"
        raise SecretsError(f"{path}: '{journal.phase}' is followed by {expected}, not '{phase}'")
    secret = replace(secret, journal=replace(journal, until=run.until))
    if phase == "switched" and secret.next is not None:
        return replace(
            secret,
            current=secret.next,
            previous=secret.current,
            next=None,
            slot=secret.other_slot,
            created=journal.began,
            journal=replace(journal, until=run.until, switched=stamp(run.now)),
        )
    if phase == "retired" and secret.previous is not None:
        return replace(secret, previous=None, retired=secret.previous)
    return secret


def finish(path: str, secret: Secret, phase: str, run: Run) -> Secret:
    """Return the secret's state after a phase has completed on every affected host."""
    entered = enter(path, secret, phase, run)
    if replace(entered, journal=None) != replace(secret, journal=None):
        raise SecretsError(f"{path}: the phase '{phase}' was never entered, so it cannot be finished")
    return replace(entered, journal=replace(_journal(path, entered), phase=phase))


def close(path: str, secret: Secret, run: Run) -> Secret:
    """Delete the old value. Raises SecretsError if it has not yet been verified as rejected."""
    _owned_journal(path, secret, run)
    if remaining(secret):
        raise SecretsError(f"{path}: cannot be closed before {', '.join(remaining(secret))}")
    return replace(secret, retired=None, journal=None)


def abort(path: str, secret: Secret, run: Run) -> Secret:
    """Reverse the rotation, so that the remaining phases roll back to the old value.

    Raises SecretsError if no rotation is in progress, or if the old value is already rejected.
    """
    leased = acquire_lease(path, secret, run)
    journal = _journal(path, leased)
    if journal.back:
        return leased
    if leased.retired is not None:
        raise SecretsError(
            f"{path}: the old value is already rejected, so rollback is not possible; finish this rotation, "
            "then start another one"
        )
    if leased.previous is None:
        # The new value is not in use yet, so retire it like a drained old value.
        return replace(leased, next=None, retired=leased.next, journal=replace(journal, back=True, phase="drained"))
    return replace(
        leased,
        current=leased.previous,
        previous=leased.current,
        slot=leased.other_slot,
        created=journal.before,
        journal=replace(journal, back=True, phase="verified", switched=stamp(run.now)),
    )


def is_due(secret: Secret, now: datetime) -> bool:
    """Return whether the secret's lifetime has passed or it is being rotated. Without a lifetime it never expires."""
    if secret.journal:
        return True
    due_at = next_rotation(secret)
    return due_at is not None and due_at <= now


def next_rotation(secret: Secret) -> datetime | None:
    """Return when rotation is due, or None if the secret has no lifetime or is never rotated."""
    policy = secret.policy
    if policy is None or policy.lifetime is None or policy.rotation == "none" or not secret.created:
        return None
    return datetime.fromisoformat(secret.created) + parse_duration(policy.lifetime)


@dataclass(frozen=True)
class Account:
    """A user and password that the service must accept. If login is False, the user exists but cannot log in."""

    user: str
    password: str | None
    login: bool = True


def alternates(secret: Secret) -> bool:
    """Return whether the secret alternates between two users."""
    return secret.policy is not None and secret.policy.rotation == "alternate"


def accounts(user: str, secret: Secret, *, own: bool = False) -> list[Account]:
    """Return a secret's users: `<user>_a` and `<user>_b` if it alternates, otherwise the user itself.

    Both users always exist, so a rotation never involves grants or drops. own: a user that services use internally.
    The first of its two users has no suffix, for compatibility with sites that had only one.
    """
    if not alternates(secret):
        return [Account(user, secret.current)]
    other = secret.next if secret.next is not None else secret.previous
    pairs = {
        secret.slot: Account(_user_name(user, secret.slot, own), secret.current),
        secret.other_slot: Account(_user_name(user, secret.other_slot, own), other, login=other is not None),
    }
    return [pairs[slot] for slot in sorted(pairs)]


def credential(user: str, secret: Secret, version: str = "current", *, own: bool = False) -> Account | None:
    """Return a client's credential for a version of the secret, or None if the secret lacks that version.

    With `rotation: replace`, `next` returns None, because the service does not accept it yet. own: see `accounts`.
    """
    password = getattr(secret, version)
    if password is None or (version == "next" and secret.policy and secret.policy.rotation == "replace"):
        return None
    if not alternates(secret):
        return Account(user, password)
    return Account(_user_name(user, secret.slot if version == "current" else secret.other_slot, own), password)


def _user_name(user: str, slot: str, own: bool) -> str:
    return user if own and slot == SLOTS[0] else f"{user}_{slot}"


def select_secrets(
    held: Mapping[str, Secret], names: Iterable[str], now: datetime, served: Container[str], *, due: bool = False
) -> dict[str, Secret]:
    """Select the secrets to rotate, by path: the named ones, and with `due` also all that are due.

    served: the secrets that a Holdfast service applies. If a named secret cannot be rotated, this raises SecretsError
    that lists those that can.
    """
    rotatable = {path: secret for path, secret in held.items() if not why_not_rotatable(secret, served=path in served)}
    requested = [*names, *(path for path, secret in rotatable.items() if due and is_due(secret, now))]
    for path in requested:
        if path not in rotatable:
            reason = (
                why_not_rotatable(held[path], served=path in served) if path in held else "is not a secret of this site"
            )
            raise SecretsError(f"{path}: {reason}; secrets that can be rotated: {', '.join(sorted(rotatable))}")
    return {path: rotatable[path] for path in requested}


def _journal(path: str, secret: Secret) -> Journal:
    if secret.journal is None:
        raise SecretsError(f"{path}: no rotation is in progress")
    return secret.journal


def _owned_journal(path: str, secret: Secret, run: Run) -> Journal:
    """Return the journal if this run holds the lease. Raises SecretsError otherwise."""
    journal = _journal(path, secret)
    if journal.controller != run.controller:
        raise SecretsError(
            f"{path}: {journal.controller} has taken over its rotation (token {journal.token}); this run stops here"
        )
    return journal
