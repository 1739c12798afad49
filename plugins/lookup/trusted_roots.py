# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the root certificates that hosts trust."""

from __future__ import annotations

DOCUMENTATION = r"""
name: trusted_roots
short_description: Get the root certificates that the site's hosts trust
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the root certificate of the site CA. During a CA rotation, it returns both the old and the new root.
  - In check mode, on a site that has never been deployed, it returns a placeholder that is never stored.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the trusted root certificates
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.trusted_roots') }}"
"""

RETURN = r"""
_raw:
  description: A single item, the concatenated PEM certificates.
  type: list
  elements: str
"""


from ansible.errors import AnsibleError

from ..plugin_utils._pki import authority as pki
from ..plugin_utils._pki import site_ca
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.trusted_roots')`."""

    errors = (*SecretsLookup.errors, pki.PkiError)

    def find(self, terms: list[str]) -> list[str]:
        """Return the root certificates as one string."""
        if terms:
            raise AnsibleError("this lookup takes no terms: the roots apply to the whole site")
        authority = site_ca.authority_of(self.store.read(site_ca.OWNER))
        root_path = f"{site_ca.OWNER}/{site_ca.ROOT[0]}"
        return [authority.bundle if authority else self.value(root_path)]
