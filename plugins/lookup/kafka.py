# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up Kafka's declarations in the form that its modules take."""

from __future__ import annotations

DOCUMENTATION = r"""
name: kafka
short_description: Validate Kafka's declarations, or convert them for its modules
version_added: 1.0.0
author: [Holdfast founders (@holdfast)]
description:
  - V(valid) takes the role's variables by name, and fails with their errors.
  - V(servers) takes C(brokers) and C(controllers), and returns each member's node ID, address and ports.
  - V(peers) takes the broker port of the other site of a pair, and returns that site's members in the same form.
  - V(topics) and V(accounts) convert topics and the result of P(holdfast.platform.accounts#lookup) for
    M(holdfast.platform.kafka_state). V(properties) formats settings as a file.
options:
  _terms:
    description: One of these views, and its input.
    type: list
    elements: raw
    required: true
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Show the topics with their defaults
  ansible.builtin.debug:
    msg: "{{ lookup('holdfast.platform.kafka', 'topics', {'orders': {}}) }}"
"""

RETURN = r"""
_raw:
  description: A single item, the view.
  type: list
  elements: raw
"""

from collections.abc import Callable, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..plugin_utils._kafka import declarations
from ..plugin_utils._services.lookup import SiteLookup
from ..plugin_utils._site import pair
from ..plugin_utils._site.problems import plain


class LookupModule(SiteLookup):
    """`lookup('holdfast.platform.kafka', view, input)`."""

    def find(self, terms: list[Any]) -> list[Any]:
        """Return the view as a single item."""
        views: dict[str, Callable[[Any], Any]] = {
            "valid": self._valid,
            "servers": self._servers,
            "peers": self._peers,
            "topics": declarations.topics,
            "accounts": lambda accounts: [one | {"acls": declarations.acls(one.get("acls", ()))} for one in accounts],
            "properties": declarations.properties,
        }
        if len(terms) != 2 or terms[0] not in views:
            raise AnsibleError(f"expected one of the views {', '.join(views)}, and its input")
        return [views[terms[0]](plain(terms[1]))]

    def _valid(self, declared: Mapping[str, Any]) -> bool:
        declarations.validate(declared, self.hosts("kafka"))
        return True

    def _servers(self, roles: Mapping[str, list[str]]) -> dict[str, dict[str, Any]]:
        listeners = {"client": "brokers", "broker": "brokers", "controller": "controllers"}
        ports = {name: self.catalogue.port("kafka", name, self.inventory.overrides()) for name in listeners}
        return {
            host["name"]: {"id": declarations.node_id(host["name"]), "address": host["address"]}
            | {name: ports[name] if host["name"] in roles[role] else 0 for name, role in listeners.items()}
            for host in self.hosts("kafka")
        }

    def _peers(self, port: int) -> dict[str, dict[str, Any]]:
        ports = {"client": 0, "broker": port, "controller": 0}  # a host that is only a controller does not respond
        return {
            host["name"]: {"id": declarations.node_id(host["name"]), "address": host["address"], **ports}
            for host in self.variables[pair.VARIABLE]["members"]["kafka"]
        }
