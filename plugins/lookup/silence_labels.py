# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the labels of a silence against the site."""

from __future__ import annotations

DOCUMENTATION = r"""
name: silence_labels
short_description: Check the labels of a silence against the site
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Splits values at commas, and drops labels without a value.
  - A host, zone or service that is not part of the site is an error. It is only a warning if the inventory defines
    custom Prometheus jobs or rules, because their alerts can have any labels.
options:
  _terms:
    description: One mapping of C(host), C(zone) and C(service) to their values.
    type: list
    elements: dict
    required: true
  check:
    description: Whether to check the values.
    type: bool
    default: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: >-
      {{ lookup('holdfast.platform.silence_labels', {'host': 'db1,db2', 'zone': ''}) }}
"""

RETURN = r"""
_raw:
  description: A single item, the labels in the format that M(holdfast.platform.silence) expects.
  type: list
  elements: dict
"""

from typing import Any

from ansible.utils.display import Display

from ..plugin_utils._services import metrics
from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site.inputs import listed
from ..plugin_utils._site.problems import InvalidError, Problem, nearest

CUSTOM_VARIABLES = (
    "prometheus_jobs",
    "prometheus_extra_jobs",
    "prometheus_rules",
    "prometheus_extra_rules",
    "prometheus_rule_files",
)


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.silence_labels', labels)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the labels as a single item."""
        labels = {name: list(map(str, listed(value))) for name, value in terms[0].items() if listed(value)}
        if self.get_option("check"):
            self._check(labels)
        return [labels]

    def _check(self, labels: dict[str, list[str]]) -> None:
        """Raise InvalidError, or warn, if a label value is not part of the site."""
        hosts, placed = self.hosts("site"), self.site_services()
        rules = [rule for group in metrics.rules(placed) for rule in group.get("rules") or ()]
        service_labels = {str((rule.get("labels") or {}).get("service", "")) for rule in rules}
        # The service label of an alert about a secret is the secret's owner.
        service_labels |= {"pki", *self.inventory.setting("site_secrets", {})}
        known = {
            "host": {host["name"] for host in hosts},
            "zone": {host["zone"] for host in hosts},
            "service": {service.name for service in placed}
            | {name for name in service_labels if name and "{{" not in name},
        }
        problems = [
            Problem(
                "the command line", f"silence_{label}", value, f"the site has no such {label}", nearest(value, names)
            )
            for label, names in known.items()
            for value in labels.get(label, ())
            if value not in names
        ]
        servers = [self.inventory.variables_of(host["name"]) for host in self.hosts("prometheus")]
        if problems and not any(server.get(name) for server in servers for name in CUSTOM_VARIABLES):
            raise InvalidError(problems)
        for problem in problems:
            Display().warning(f"{problem}. The silence only matches alerts of your own jobs and rules")
