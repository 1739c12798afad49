# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up public keys."""

from __future__ import annotations

DOCUMENTATION = r"""
name: public_keys
short_description: The public keys of an SSH key secret of the site
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the public key of every version that is in use or about to be, the current version first. A server
    therefore accepts the right keys in every phase of a rotation.
options:
  _terms:
    description: The secret, C(owner/name).
    type: list
    elements: str
    required: true
  version:
    description: Return only this version. The list is empty if the secret has no such version.
    type: str
    choices: [current, next, previous, retired]
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the authorized keys of the deploy user
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.public_keys', 'base/deploy_key') }}"
"""

RETURN = r"""
_raw:
  description: One item, the list of keys.
  type: list
  elements: list
"""


from ansible.errors import AnsibleError

from ..plugin_utils._secrets.lookup import SecretsLookup
from ..plugin_utils._secrets.model import split_path, ssh_public_key
from ..plugin_utils._services.backup import public_keys


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.public_keys', 'base/deploy_key')`."""

    def find(self, terms: list[str]) -> list[list[str]]:
        """Return the list of keys as a single item."""
        if len(terms) != 1:
            raise AnsibleError("public_keys: expected one secret, such as base/deploy_key")
        owner, name = split_path(terms[0])
        if version := self.get_option("version"):
            value = getattr(self.store.read(owner).get(name), version, None)
            return [[ssh_public_key(value)] if value else []]
        return [public_keys(self.store, owner, name, check=self.check)]
