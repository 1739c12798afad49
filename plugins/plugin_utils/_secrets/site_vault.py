# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets backend for a server inside the site: its entries, with a copy of each in the site's files.

The server may be sealed, lost, or restored to an earlier time, and a run must be able to repair that. So a run reads
the files whenever the server is unavailable or behind them. `<owner>.version` beside a file records which version of
the entry it was last equal to. Until that exists, the file is the original.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping, MutableMapping
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from ansible.utils.display import Display

from .model import Secret, SecretsError
from .vault_files import VaultFiles, replace_file
from .vault_kv import Entry, Settings, VaultKV

#: The server's own secrets, with its key shares, never leave the files.
LOCAL = "vault"
#: Why a server was unavailable in this process or, before the fork, in its parent. Reads do not try it again.
_unavailable: dict[Settings, str] = {}


@dataclass
class SiteVault(VaultKV):
    """A Store backed by a server and by files."""

    files: VaultFiles = field(kw_only=True)

    def describe(self, owner: str) -> str:
        """Return the location of an owner's secrets, for messages."""
        return (
            self.files.describe(owner) if owner == LOCAL or self.settings in _unavailable else super().describe(owner)
        )

    def read(self, owner: str) -> Mapping[str, Secret]:
        """Return all of an owner's secrets by name, from this run's cache if possible."""
        return self.files.read(owner) if owner == LOCAL else super().read(owner)

    def owners(self) -> list[str]:
        """Return the sorted names of the owners that have secrets."""
        listed: list[str] = []
        if self.settings not in _unavailable:
            with self._tolerating_outage():
                listed = super().owners()
        return sorted({*listed, *self.files.owners()})

    @contextlib.contextmanager
    def transaction(self, owner: str) -> Iterator[MutableMapping[str, Secret]]:
        """Write the mapping to the server, and then to the file, wherever it differs.

        Without the server, only a file that it never had can change: another controller may have a newer version.
        """
        entry = None if owner == LOCAL else self._entry_if_available(owner)
        if entry is None:
            with self.files.transaction(owner) as stored:
                before = dict(stored)
                yield stored
                if stored != before and self._record(owner).exists():
                    raise SecretsError(
                        f"{owner}: cannot change until the server is back: {_unavailable[self.settings]}"
                    )
        else:
            stored = dict(self._newer(owner, entry))
            yield stored
            if stored != entry.secrets:
                entry = self._write(owner, stored, entry.version)
            self._copy(owner, entry)
        self._update_cache(owner, stored)

    def synchronize(self) -> None:
        """Bring the server's entries and the files up to date with each other."""
        for owner in self.owners():
            if self.settings not in _unavailable:
                with self.transaction(owner):
                    pass

    def _current(self, owner: str) -> Mapping[str, Secret]:
        entry = None if self.settings in _unavailable or self._is_unlisted(owner) else self._entry_if_available(owner)
        return self.files.read(owner) if entry is None else self._newer(owner, entry)

    def _entry_if_available(self, owner: str) -> Entry | None:
        with self._tolerating_outage():
            return self._entry(owner)
        return None

    @contextlib.contextmanager
    def _tolerating_outage(self) -> Iterator[None]:
        """Accept any error: a server that is being rebuilt responds, but knows no login."""
        try:
            yield
        except SecretsError as error:
            if self.settings not in _unavailable:
                Display().warning(f"using the secrets in {self.files.directory}, which must be up to date: {error}")
            _unavailable[self.settings] = str(error)

    def _record(self, owner: str) -> Path:
        return self.files.path(owner).with_suffix(".version")

    def _newer(self, owner: str, entry: Entry) -> Mapping[str, Secret]:
        """Return the entry's secrets, or the file's if the server lacks them. Raises SecretsError."""
        copy, record = self.files.read(owner), self._record(owner)
        if not entry.version or not copy or copy == entry.secrets:
            return entry.secrets or copy
        try:
            version, time = record.read_text(encoding="utf-8").split()
            # A restore resets the version numbers, and the members' clocks may differ, so both must agree.
            behind = entry.version <= int(version) and datetime.fromisoformat(entry.time) < datetime.fromisoformat(time)
            edited = (str(entry.version), entry.time) == (version, time)
        except (OSError, ValueError):
            behind, edited = False, True
        if edited:
            raise SecretsError(
                f"{self.files.describe(owner)}: differs from {super().describe(owner)}, and {record.name} does not "
                "show which is newer; delete the outdated one of the two"
            )
        return copy if behind else entry.secrets

    def _copy(self, owner: str, entry: Entry) -> None:
        record, text = self._record(owner), f"{entry.version} {entry.time}\n"
        if not entry.version or self.files.passing:
            return
        with self.files.transaction(owner) as stored:
            stored.clear()
            stored.update(entry.secrets)
        try:
            if not record.exists() or record.read_text(encoding="utf-8") != text:
                replace_file(record, text.encode())
        except OSError as error:
            raise SecretsError(f"{record}: cannot be written: {error.strerror}") from error
