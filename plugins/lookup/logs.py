# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the log sources of a host's services."""

from __future__ import annotations

DOCUMENTATION = r"""
name: logs
short_description: Look up the log sources of a host's services
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Collects the C(logs) key from the descriptors of all services on the current host.
options:
  _terms:
    description: This lookup takes no terms.
    type: list
    elements: str
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the log sources and their services
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.logs') }}"
"""

RETURN = r"""
_raw:
  description:
    - A single dictionary. C(units) maps each systemd unit that logs to the journal to its service.
    - C(files) maps each log file to its service, and C(audit) does the same for audit logs. Paths may contain V(*).
    - C(containers) lists the container log files.
  type: list
  elements: dict
  sample:
    - units: {patroni.service: postgresql}
      files: {/var/log/nginx/access.log: nginx}
      audit: {/var/log/kubernetes/audit/*.log: kubernetes}
      containers: [/var/log/pods/*/*/*.log]
"""

from collections.abc import Sequence
from typing import Any

from ansible_collections.holdfast.platform.plugins.plugin_utils._services.catalogue import Catalogue, Service
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.inventory import Inventory
from ansible_collections.holdfast.platform.plugins.plugin_utils._site.lookup_base import HostLookup


class LookupModule(HostLookup):
    """`lookup('holdfast.platform.logs')`."""

    def build_result(self, services: Sequence[Service], catalogue: Catalogue, inventory: Inventory) -> dict[str, Any]:  # noqa: ARG002 - the interface
        """Return the log sources of the services."""
        units = {
            unit: service.name
            for service in services
            for unit in (f"{service.name}.service", f"holdfast-backup-{service.name}.service", *service.logs.units)
        }
        return {
            "units": units,
            "files": {path: service.name for service in services for path in service.logs.files},
            "audit": {path: service.name for service in services for path in service.logs.audit},
            "containers": sorted({path for service in services for path in service.logs.containers}),
        }
