# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of lookups that read the site's secrets."""

from __future__ import annotations

from functools import cached_property
from typing import Any, ClassVar

from .._services.lookup import SiteLookup
from .model import Secret, SecretsError, Store
from .store import open_store, read_secret, read_value, site_secrets


class SecretsLookup(SiteLookup):
    """A site lookup that also opens the secrets backend on first use."""

    errors: ClassVar[tuple[type[Exception], ...]] = (*SiteLookup.errors, SecretsError)

    @cached_property
    def store(self) -> Store:
        """The secrets backend."""
        return open_store(self.variables, self._templar, self._loader)

    @cached_property
    def check(self) -> bool:
        """Whether the run is in check mode, in which a missing secret has a placeholder."""
        return bool(self._templar.template(self.variables.get("ansible_check_mode", False)))

    def read(self, path: str) -> Secret:
        """Return a secret by path."""
        return read_secret(self.store, path, self._site_secrets, check=self.check)

    def value(self, path: str, version: str = "current") -> str:
        """Return one version of a secret."""
        return read_value(self.store, path, self._site_secrets, version=version, check=self.check)

    def _site_secrets(self) -> dict[str, dict[str, Any]]:
        return site_secrets(self.variables, self._templar)
