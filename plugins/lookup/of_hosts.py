# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up a variable of other hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: of_hosts
short_description: The value of an inventory variable on other hosts of the site
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Unlike C(hostvars), this also covers hosts that a controller omits from the run, as AWX does with disabled hosts
    and with the hosts of other job slices.
options:
  _terms:
    description: Names of hosts.
    type: list
    elements: str
    required: true
  variable:
    description: The name of the variable.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the pools of two hosts
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.of_hosts', 'db1', 'app1', variable='pool') }}"
"""

RETURN = r"""
_raw:
  description: One item, the values by host. Hosts without the variable are omitted.
  type: list
  elements: dict
  sample: [{db1: data, app1: app}]
"""

from typing import Any

from ..plugin_utils._services.lookup import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.of_hosts', *hosts, variable=name)`."""

    def find(self, terms: list[str]) -> list[dict[str, Any]]:
        """Return the values by host as a single item."""
        return [self.inventory.settings(terms, self.get_option("variable"))]
