# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Migrate a site's secrets from one backend to the other, including every version and journal.

The source changes only on request, and only after the target has been read back and compared. A migration that is
killed at any point can therefore be rerun, and skips the secrets that it already copied.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime

from .model import Secret, SecretsError, Store, stamp

Content = Mapping[str, Mapping[str, Secret]]


@dataclass(frozen=True)
class Plan:
    """A migration plan. copy: the owners to write. kept: the owners that exist only in the target and remain there."""

    copy: list[str] = field(default_factory=list)
    kept: list[str] = field(default_factory=list)


def content(store: Store) -> dict[str, dict[str, Secret]]:
    """Read all secrets from a backend, by owner and name, bypassing the cache. Raises SecretsError."""
    by_owner = {}
    for owner in store.owners():
        with store.transaction(owner) as stored:  # a transaction reads the backend, not this run's cache
            by_owner[owner] = dict(stored)
    return by_owner


def plan(source: Content, target: Content, now: datetime, gone: Callable[[str], bool], *, replace: bool) -> Plan:
    """Compare the source and the target. gone: returns whether a controller's run has ended.

    Raises SecretsError if there is nothing to move, if a rotation is running, or if the target has a different value
    under a name and `replace` is not set.
    """
    if not source:
        raise SecretsError("there are no secrets to move")
    busy = [
        f"{owner}/{name} ({secret.journal.controller})"
        for owner, secrets in source.items()
        for name, secret in secrets.items()
        if secret.journal and secret.journal.until > stamp(now) and not gone(secret.journal.controller)
    ]
    if busy:
        raise SecretsError(f"a rotation is running for {', '.join(sorted(busy))}; nothing was moved, wait for it")
    conflicts = [
        f"{owner}/{name}"
        for owner, secrets in target.items()
        if owner in source
        for name, secret in secrets.items()
        if source[owner].get(name) != secret
    ]
    if conflicts and not replace:
        raise SecretsError(
            f"the target already has different values: {', '.join(sorted(conflicts))}; nothing was moved. If they are "
            "outdated, set secrets_move_replace=true to replace them"
        )
    return Plan(
        copy=[owner for owner in sorted(source) if target.get(owner) != source[owner]],
        kept=sorted(target.keys() - source.keys()),
    )


def migrate(source: Store, target: Store, planned: Plan, *, remove: bool) -> None:
    """Copy the secrets, read them back and compare, then remove the source if requested. Raises SecretsError."""
    for owner in planned.copy:
        with source.transaction(owner) as stored:  # with the file backend, this blocks concurrent changes
            copied = dict(stored)
            with target.transaction(owner) as written:
                written.clear()
                written.update(copied)
    source_secrets, target_secrets = content(source), content(target)
    mismatched = sorted(owner for owner in source_secrets if source_secrets[owner] != target_secrets.get(owner))
    if mismatched:
        raise SecretsError(
            f"{', '.join(mismatched)}: differs after copying, possibly because another run changed it; nothing was "
            "removed, run again"
        )
    if remove:
        for owner in source_secrets:
            source.remove(owner)
