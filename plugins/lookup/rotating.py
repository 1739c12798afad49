# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up which secrets this run is rotating."""

from __future__ import annotations

DOCUMENTATION = r"""
name: rotating
short_description: List a service's secrets that this run is rotating and that are at a given phase
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Lists the secrets that a role's C(rotate) entry point works on, as C(owner/name). These are the service's own
    secrets and those that other services use to log in to it (C(uses) in their descriptors). Values are never returned.
options:
  _terms:
    description: The service and the phase.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the secrets that this run is rotating
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.rotating', 'postgresql', 'added') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of secret names.
  type: list
  elements: list
"""


from ansible.errors import AnsibleError

from ..plugin_utils._runs import controller
from ..plugin_utils._secrets import rotation
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.rotating', owner, phase)`."""

    def find(self, terms: list[str]) -> list[list[str]]:
        """Return the secret names, wrapped in a one-item list."""
        if len(terms) != 2 or terms[1] not in rotation.PHASES:
            raise AnsibleError(f"rotating: specify a service and one of the phases {', '.join(rotation.PHASES)}")
        service, phase = map(str, terms)
        uses = [use for consumer in self.catalogue.services.values() for use in consumer.uses]
        stored = {f"{service}/{name}": secret for name, secret in self.store.read(service).items()}
        for use in uses:
            if use.of == service and use.secret in (secrets := self.store.read(use.service)):
                stored[f"{use.service}/{use.secret}"] = secrets[use.secret]
        return [[path for path, secret in stored.items() if rotation.is_at_phase(secret, phase, controller.name())]]
