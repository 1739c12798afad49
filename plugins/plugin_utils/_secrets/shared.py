# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets backend of a standby site. Secrets that replicate with the data live in the primary site's backend."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, MutableMapping
from contextlib import contextmanager
from dataclasses import dataclass

from .._pki import site_ca
from .._services.catalogue import Catalogue
from .model import Secret, SecretsError, Store


def is_shared(catalogue: Catalogue, owner: str, name: str) -> bool:
    """Return whether both sites need the same value.

    That applies to the accounts inside a streamed service, and to secrets of applications, whose data may need them.
    """
    service = catalogue.services.get(owner)
    if service is None:
        return owner != site_ca.OWNER  # each site has its own CA, so that it can rotate it alone
    if service.standby is None or service.standby.method != "stream":
        return False
    return name in service.standby.shared or all(secret.name != name for secret in service.secrets)


@dataclass(frozen=True)
class SharedStore:
    """A Store that keeps each secret in exactly one of two backends."""

    own: Store
    primary: Store
    catalogue: Catalogue

    def _part(self, owner: str, secrets: Mapping[str, Secret], *, shared: bool) -> dict[str, Secret]:
        return {name: one for name, one in secrets.items() if is_shared(self.catalogue, owner, name) == shared}

    def _has_shared(self, owner: str) -> bool:
        return is_shared(self.catalogue, owner, "")

    def read(self, owner: str) -> Mapping[str, Secret]:
        """Return all of an owner's secrets by name."""
        if not self._has_shared(owner):
            return self.own.read(owner)
        own = self._part(owner, self.own.read(owner), shared=False)
        return own | self._part(owner, self.primary.read(owner), shared=True)

    @contextmanager
    def transaction(self, owner: str) -> Iterator[MutableMapping[str, Secret]]:
        """Yield an owner's secrets for modification, and write each one to its backend."""
        if not self._has_shared(owner):
            with self.own.transaction(owner) as stored:
                yield stored
            return
        if not self.primary.read(site_ca.OWNER):  # new values would not match those of a deployed site
            raise SecretsError(
                f"{self.primary.describe(site_ca.OWNER)}: missing. A standby shares secrets with its primary site: "
                "deploy that site first, or check out its secrets"
            )
        with self.own.transaction(owner) as own, self.primary.transaction(owner) as primary:
            merged = self._part(owner, own, shared=False) | self._part(owner, primary, shared=True)
            yield merged
            for stored, shared in ((own, False), (primary, True)):
                for name in self._part(owner, stored, shared=shared).keys() - merged.keys():
                    del stored[name]
                stored.update(self._part(owner, merged, shared=shared))

    def owners(self) -> list[str]:
        """Return the sorted names of the owners that have secrets."""
        return sorted({*self.own.owners(), *filter(self._has_shared, self.primary.owners())})

    def remove(self, owner: str) -> None:
        """Remove an owner's secrets from this site's own backend."""
        self.own.remove(owner)

    def describe(self, owner: str) -> str:
        """Return the locations of an owner's secrets, for messages."""
        own = self.own.describe(owner)
        return f"{own} or {self.primary.describe(owner)}" if self._has_shared(owner) else own

    def synchronize(self) -> None:
        """Synchronize this site's own backend. The primary's is up to that site's deployments."""
        self.own.synchronize()
