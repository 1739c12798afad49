# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage the passphrases of restic repositories.

A repository has one master key, stored once per passphrase and encrypted with it (see restic's "Keys, Encryption and
MAC"). Adding or removing a passphrase therefore rewrites no data and does not change the master key.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace

from .._host import directories
from . import restic
from .restic import BackupError, Settings

# Maximum number of keys with the same passphrase: concurrent runs can add duplicates.
_MAX_DUPLICATES = 5


@dataclass(frozen=True)
class Passphrases:
    """The passphrases that a repository must accept, and those that it must reject."""

    accepted: Sequence[str] = field(repr=False)
    refused: Sequence[str] = field(default=(), repr=False)


def opens(settings: Settings, repository: str, passphrase: str) -> bool | None:
    """Return whether a passphrase opens a repository, or None if there is no repository yet. Raises BackupError."""
    with _opened_with(settings, passphrase) as access:
        result = restic.restic(access, repository, "--no-lock", "cat", "config", timeout=120)
    if result.returncode == restic.NO_REPOSITORY:
        return None
    if result.returncode and "wrong password" not in result.stderr:
        raise BackupError(f"repository {repository}: {' '.join(result.stderr.split())[-300:]}")
    return not result.returncode


def ensure(settings: Settings, repository: str, wanted: Passphrases, *, check: bool) -> bool:
    """Reconcile the passphrases of a repository. Returns whether anything was, or would be, changed."""
    results = {passphrase: opens(settings, repository, passphrase) for passphrase in wanted.accepted}
    if None in results.values():  # the first backup creates the repository, with the passphrase current at that time
        return False
    working = next((passphrase for passphrase, valid in results.items() if valid), None)
    if working is None:
        raise BackupError(f"repository {repository}: no version of the passphrase opens it")
    missing = [passphrase for passphrase, valid in results.items() if not valid]
    obsolete = [passphrase for passphrase in wanted.refused if opens(settings, repository, passphrase)]
    if check:
        return bool(missing or obsolete)
    for passphrase in missing:
        with _opened_with(settings, working) as access, _opened_with(settings, passphrase) as new:
            _run_restic(access, repository, "key", "add", "--new-password-file", new.password_file)
    for passphrase in obsolete:
        for _ in range(_MAX_DUPLICATES):
            with _opened_with(settings, passphrase) as old, _opened_with(settings, working) as access:
                _run_restic(access, repository, "key", "remove", current(_run_restic(old, repository, "key", "list")))
            if not opens(settings, repository, passphrase):
                break
    return bool(missing or obsolete)


def problems(settings: Settings, repository: str, wanted: Passphrases) -> Iterator[str]:
    """Yield the differences from the desired passphrases."""
    if any(opens(settings, repository, passphrase) is False for passphrase in wanted.accepted):
        yield f"repository {repository}: the passphrase does not open it"
    if any(opens(settings, repository, passphrase) for passphrase in wanted.refused):
        yield f"repository {repository}: the old passphrase still opens it"


def current(output: str) -> str:
    """Return the ID of the current key from the output of `restic key list --json`. Raises BackupError."""
    for key in json.loads(output):
        if key.get("current"):
            return str(key["id"])
    raise BackupError("restic did not report which key opened the repository")


def _run_restic(settings: Settings, repository: str, *arguments: str) -> str:
    result = restic.restic(settings, repository, *arguments, timeout=300)
    if result.returncode:
        message = " ".join(result.stderr.split())[-300:]
        raise BackupError(f"repository {repository}: restic {' '.join(arguments[:2])}: {message}")
    return result.stdout


@contextmanager
def _opened_with(settings: Settings, passphrase: str) -> Iterator[Settings]:
    """Yield the settings with a temporary root-only file that contains the passphrase."""
    with directories.private_files({"passphrase": f"{passphrase}\n"}) as files:
        yield replace(settings, password_file=str(files["passphrase"]))
