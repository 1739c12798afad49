# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Export the controller's data about a site as Prometheus metrics."""

from __future__ import annotations

DOCUMENTATION = r"""
name: site_metrics
short_description: Export site data that only the controller has as Prometheus metrics
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reports the age and rotation due date of the site's secrets, the rotations in progress, and the last successful
    restore test of each service's backups. The metrics contain names and timestamps, never secret values.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the controller's metrics
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.site_metrics') }}"
"""

RETURN = r"""
_raw:
  description: A single string in the Prometheus text exposition format.
  type: list
  elements: str
"""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.holdfast.platform.plugins.plugin_utils._runs import evidence, evidence_file, site_metrics
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.model import SecretsError
from ansible_collections.holdfast.platform.plugins.plugin_utils._secrets.store import open_store
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.problems import InvalidError


class LookupModule(LookupBase):
    """`lookup('holdfast.platform.site_metrics')`."""

    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[str]:
        """Return the metrics text as a single item."""
        self.set_options(var_options=variables, direct=kwargs)
        if terms:
            raise AnsibleError("expected no terms: this lookup returns the metrics of the whole site")
        variables = variables or {}
        try:
            store = open_store(variables, self._templar, self._loader)
            secrets = {f"{owner}/{name}": item for owner in store.owners() for name, item in store.read(owner).items()}
            records = evidence.valid_records(evidence.read(evidence_file.path(variables, self._templar))[0])
            groups = Inventory(variables, self._templar).groups_with_hosts()
            services = catalogue.load(check=False).backed_up(groups)
        except (SecretsError, InvalidError, evidence.EvidenceError) as error:
            raise AnsibleError(str(error)) from error
        return [site_metrics.metrics(secrets, records, [item.name for item in services if "drill" in item.operations])]
