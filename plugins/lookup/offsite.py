# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the off-site bucket."""

from __future__ import annotations

DOCUMENTATION = r"""
name: offsite
short_description: The settings of the site's off-site bucket
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - Validates C(site_offsite) and adds its defaults. The result contains the bucket's secret key.
options:
  _terms:
    description: Optionally, a service. The result then includes its C(path) in the bucket, C(address) and C(port).
    type: list
    elements: str
  holders:
    description: Return the names of the hosts that have the key instead, because they take backups.
    type: bool
    default: false
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show where Elasticsearch keeps its off-site snapshots
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.offsite', 'elasticsearch').path }}"
"""

RETURN = r"""
_raw:
  description:
    - A single item, a mapping with C(endpoint), C(bucket), C(region), C(prefix), C(addressing), C(ca) (PEM text),
      C(access_key) and C(secret_key). It is empty if the site has no bucket.
  type: list
  elements: dict
"""

from typing import Any

from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site import offsite


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.offsite', service)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return a list that holds the mapping, or the names of hosts."""
        bucket = offsite.bucket(self.inventory.setting)
        if self.get_option("holders"):
            services = self.catalogue.backed_up(self.inventory.groups_with_hosts()) if bucket else []
            return sorted({host for one in services for host in self.inventory.host_names(one.name, self.catalogue)})
        return [offsite.repository(bucket, str(terms[0])) if bucket and terms else bucket]
