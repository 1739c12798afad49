# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base classes for lookups that cover the whole site or the current host."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, ClassVar

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


class SiteLookup(LookupBase):  # type: ignore[misc]
    """A lookup that takes no terms and returns one item. In messages, `about` names the item and `whose` its scope."""

    about: ClassVar[str]
    whose: ClassVar[str] = "the whole site"

    def services(self, catalogue: Catalogue, inventory: Inventory) -> list[Service]:
        """Return the services in scope."""
        return catalogue.site_services(inventory.groups_with_hosts())

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> Any:
        """Build the item from the services of this inventory or of the current host. Raises InvalidError."""
        raise NotImplementedError

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[Any]:
        """Return the result as a single item."""
        self.set_options(var_options=variables, direct=kwargs)
        if terms:
            raise AnsibleError(f"expected no terms: this lookup returns {self.about} of {self.whose}")
        try:
            catalogue, inventory = services_catalogue.load(check=False), Inventory(variables or {}, self._templar)
            return [self.build_result(self.services(catalogue, inventory), catalogue, inventory)]
        except InvalidError as error:
            raise AnsibleError(str(error)) from error


class HostLookup(SiteLookup):
    """A site lookup that is limited to the services of the current host."""

    about = "the services"
    whose = "the current host"

    def services(self, catalogue: Catalogue, inventory: Inventory) -> list[Service]:
        """Return the services of the current host."""
        return inventory.host_services(catalogue)
