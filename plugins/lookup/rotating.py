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

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import controller
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets import rotation
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.rotating', owner, phase)`."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[list[str]]:
        """Return the secret names, wrapped in a one-item list."""
        self.set_options(var_options=variables, direct=kwargs)
        if len(terms) != 2 or terms[1] not in rotation.PHASES:
            raise AnsibleError(f"rotating: specify a service and one of the phases {', '.join(rotation.PHASES)}")
        service, phase = map(str, terms)
        try:
            store = open_store(variables or {}, self._templar, self._loader)
            uses = [use for consumer in catalogue.load(check=False).services.values() for use in consumer.uses]
            stored = {f"{service}/{name}": secret for name, secret in store.read(service).items()}
            for use in uses:
                if use.of == service and use.secret in (secrets := store.read(use.service)):
                    stored[f"{use.service}/{use.secret}"] = secrets[use.secret]
            return [[path for path, secret in stored.items() if rotation.is_at_phase(secret, phase, controller.name())]]
        except (SecretsError, InvalidError) as error:
            raise AnsibleError(str(error)) from error
