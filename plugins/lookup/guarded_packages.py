# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the packages of the host's services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: guarded_packages
short_description: List the packages that only a service upgrade may change
version_added: 0.1.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the packages of the current host's services from the service catalog, to exclude from automatic updates.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the packages excluded from automatic updates
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.guarded_packages') }}"
"""

RETURN = r"""
_raw:
  description: A single item, the sorted list of regular expressions that match package names.
  type: list
  elements: list
  sample: [[etcd-.*, patroni]]
"""

from collections.abc import Sequence

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import HostLookup


class LookupModule(HostLookup):
    """`lookup('holdfast.platform.guarded_packages')`."""

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[str]:  # noqa: ARG002 - the interface
        """Return the sorted package patterns."""
        return sorted({package for service in services for package in service.packages})
