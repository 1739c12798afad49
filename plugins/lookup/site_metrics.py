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


from ansible.errors import AnsibleError

from ..plugin_utils._runs import evidence, evidence_file, site_metrics
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.site_metrics')`."""

    errors = (*SecretsLookup.errors, evidence.EvidenceError)

    def find(self, terms: list[str]) -> list[str]:
        """Return the metrics text as a single item."""
        if terms:
            raise AnsibleError("expected no terms: this lookup returns the metrics of the whole site")
        secrets = {
            f"{owner}/{name}": item for owner in self.store.owners() for name, item in self.store.read(owner).items()
        }
        records = evidence.valid_records(evidence.read(evidence_file.path(self.variables, self._templar))[0])
        groups = self.inventory.groups_with_hosts()
        drilled = [item.name for item in self.catalogue.plays("drill") if item.name in groups]
        return [site_metrics.metrics(secrets, records, drilled)]
