# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the dashboards of a site's services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: dashboards
short_description: Get the dashboards of the site's services
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Reads C(meta/dashboard.yml) next to the descriptor of each service that has hosts in this inventory. Ansible does
    not template the file.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show all panels
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.dashboards') | map(attribute='panels') | flatten | map(attribute='title') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, the list of dashboards, starting with the site overview. With C(query), use the first item.
    - A dashboard has C(name), C(title) and C(panels). A panel has C(title), C(description) (how to read the panel),
      C(unit) and C(query), in which C($zone) is a placeholder for the selected zones.
  type: list
  elements: list
  sample:
    - - name: etcd
        title: etcd
        panels: [{title: Leader, description: 0 where a member has none, unit: count, query: etcd_server_has_leader}]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._dashboards import panels
from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import SiteLookup


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.dashboards')`."""

    about = "the dashboards"

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> list[Any]:  # noqa: ARG002 - the interface
        """Return the dashboards."""
        return panels.dashboards(services)
