# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The base class of lookups that read the service catalog and the inventory."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any, ClassVar

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from .._site.inventory import Inventory
from .._site.problems import InvalidError, InvalidValueError, Problem
from .catalogue import Catalogue, Service, load


class SiteLookup(LookupBase):  # type: ignore[misc]
    """Sets the options, loads the catalog and the inventory on first use, and reports `errors` to the user."""

    errors: ClassVar[tuple[type[Exception], ...]] = (InvalidError,)
    variables: dict[str, Any]

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the lookup's items."""
        raise NotImplementedError

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[Any]:
        """Return the items of `find`. Raises AnsibleError."""
        self.set_options(var_options=variables, direct=kwargs)
        self.variables = variables or {}
        try:
            return self.find(terms)
        except self.errors as error:
            raise AnsibleError(str(error)) from None
        except InvalidValueError as error:
            raise AnsibleError(str(Problem("inventory", *error.args))) from None

    @property
    def catalogue(self) -> Catalogue:
        """The descriptors of all services."""
        return load(check=False)

    @cached_property
    def inventory(self) -> Inventory:
        """The inventory as the current host sees it."""
        return Inventory(self.variables, self._templar)

    def hosts(self, group: str) -> list[dict[str, str]]:
        """Return the hosts of a service, a group or the whole `site`."""
        return self.inventory.hosts(group, self.catalogue)

    def site_services(self) -> list[Service]:
        """Return the services that have hosts in this inventory."""
        return self.catalogue.site_services(self.inventory.groups_with_hosts())

    def exact_terms(self, terms: list[Any], count: int, description: str) -> list[str]:
        """Return the terms as strings. Raises AnsibleError unless there are `count` of them."""
        if len(terms) != count:
            raise AnsibleError(f"expected {description}, got {len(terms)} terms")
        return [str(term) for term in terms]

    def implied_terms(self, replaced: Mapping[str, str]) -> list[str]:
        """Return the first term that the name in the call stands for, if `meta/runtime.yml` redirected that name."""
        return [term for name, term in replaced.items() if self.matches_name([f"holdfast.platform.{name}"])]
