# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make Kong's configuration of what a site declares."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kong_entities
short_description: What Kong serves, as one configuration in its own format
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Checks what the variables C(kong_services), C(kong_consumers), C(kong_certificates) and C(kong_plugins) declare,
    finds the members of the services that they name, and the values of the secrets that count now.
options:
  _terms:
    description: A mapping of these variables' names to their values, and C(roots), the site's own authorities in PEM.
    type: list
    elements: dict
    required: true
  deck:
    description: decK files to add, as P(holdfast.platform.documents#lookup) returns them.
    type: list
    elements: dict
    default: []
  deck_env:
    description: The values of the variables in those files, by name.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Show what Kong would get, without credentials
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.kong_entities', declared).shown }}"
  vars:
    declared:
      kong_services: {shop: {service: shop, plugins: {key-auth: {}}}}
      kong_consumers: {office: {key: kong/office}}
      kong_certificates: {}
      kong_plugins: {}
      roots: "{{ lookup('holdfast.platform.trusted_roots') }}"
"""

RETURN = r"""
_raw:
  description:
    - One item with C(text), the configuration, C(shown), the same without credentials, and C(names), which the
      site's certificate has to have.
  type: list
  elements: dict
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._edge import deck, kong
from ansible_collections.holdfast.platform.plugins.plugin_utils._edge.behind import Known
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import reader
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.kong_entities', {kong_services: ..., ...})`."""

    def run(self, terms: list[Any], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[dict[str, Any]]:
        """Return a list that holds the configuration."""
        self.set_options(var_options=variables, direct=kwargs)
        given = dict(terms[0])
        roots = str(given.pop("roots"))
        with reader(variables or {}, self._templar, self._loader) as read:
            entities = kong.configuration(given, Known.of(Inventory(variables or {}, self._templar)), read, roots)
        entities = deck.merged(entities, self.get_option("deck"), self.get_option("deck_env"))
        return [
            {
                "text": kong.text(entities),
                "shown": kong.shown(entities),
                "names": kong.names(entities),
            }
        ]
