# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build Kong's declarative configuration from the inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kong_entities
short_description: Build Kong's declarative configuration
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates C(kong_services), C(kong_consumers), C(kong_certificates) and C(kong_plugins). Looks up the members of
    the referenced services and the currently valid values of the referenced secrets.
options:
  _terms:
    description: A mapping of these variables to their values, plus C(roots), the site's CA certificates in PEM format.
    type: list
    elements: dict
    required: true
  deck:
    description: The decK files to merge, as returned by P(holdfast.platform.documents#lookup).
    type: list
    elements: dict
    default: []
  deck_env:
    description: The values of the variables in those files, by name.
    type: dict
    default: {}
  sso:
    description: Whether this host can serve routes with single sign-on.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show Kong's configuration without credentials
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
    - One item with C(text) (the configuration), C(shown) (the configuration with credentials redacted) and C(names)
      (the DNS names that the certificate from the site CA must include).
  type: list
  elements: dict
"""

from typing import Any

from ..plugin_utils._edge import deck, kong
from ..plugin_utils._edge.backends import SiteContext
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.kong_entities', {kong_services: ..., ...})`."""

    def find(self, terms: list[Any]) -> list[dict[str, Any]]:
        """Return a one-item list with the configuration."""
        declared = dict(terms[0])
        roots = str(declared.pop("roots"))
        context = SiteContext.from_inventory(self.inventory)
        entities = kong.build_entities(declared, context, self.read, roots, sso=self.get_option("sso"))
        entities = deck.merge(entities, self.get_option("deck"), self.get_option("deck_env"))
        return [
            {
                "text": kong.serialize(entities),
                "shown": kong.serialize_redacted(entities),
                "names": kong.certificate_names(entities),
            }
        ]
