# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up the guard for a service with identical members."""

from __future__ import annotations

DOCUMENTATION = r"""
name: guard
short_description: Build the guard for a service with identical members
version_added: 0.2.0
author: [Holdfast founders (@holdfast)]
description:
  - Returns the O(holdfast.platform.member#module:guard) option for a service with several members and no leader.
    Members stop one at a time, and only while all others respond.
  - The guard is derived from the service's descriptor, which needs C(probe) (an endpoint that returns status 200 on
    each member), a client certificate, and C(uses) with C(etcd), which stores the lock.
  - If the descriptor has C(hooks), the guard is the service's own, and its kind is the service's name. Without a
    C(probe), its members' URLs then have the port of C(login).
options:
  _terms:
    description: The service.
    type: list
    elements: str
    required: true
  program:
    description:
      - A command that the service provides for checks beyond reachability, such as whether the members' data is in
        sync. See the C(program) suboption of O(holdfast.platform.member#module:guard).
    type: list
    elements: str
    default: []
  lock:
    description:
      - Whether to use a lock in etcd to exclude other members and controllers. Without a lock, the play must process
        one member at a time.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Start or restart the shop service
  holdfast.platform.member:
    service: shop
    units: [shop.service]
    effects: "{{ shop_bundle.effects }}"
    bundles: [shop]
    rollback: "{{ shop_bundle.rollback }}"
    ready: {url: "https://{{ address }}:8443/", ca: /etc/holdfast/ca.crt}
    guard: "{{ lookup('holdfast.platform.guard', 'shop') }}"
"""

RETURN = r"""
_raw:
  description: A single item, the value of the option.
  type: list
  elements: dict
"""

from typing import Any

from ansible.errors import AnsibleError

from ..filter.network import endpoints
from ..plugin_utils._runs import controller
from ..plugin_utils._secrets import etcd_login
from ..plugin_utils._secrets.lookup import SecretsLookup


class LookupModule(SecretsLookup):
    """`lookup('holdfast.platform.guard', service)`."""

    def find(self, terms: list[str]) -> list[dict[str, Any]]:
        """Return a list that holds the option."""
        locked = self.get_option("lock")
        (name,) = self.exact_terms(terms, 1, "one service")
        service, overrides = self.catalogue.service(name), self.inventory.overrides()
        members = self.hosts(service.name)
        use = next((use for use in service.uses if use.of == "etcd" and use.prefixes), None)
        is_client = any("client" in certificate.usage for certificate in service.certificates)
        entry = service.probe or (service.login if service.hooks else None)
        if entry is None or not is_client or (locked and not use):
            raise AnsibleError(
                f"guard: the descriptor of {service.name} needs `probe`, a certificate with the usage `client`, and "
                "`uses` of etcd with a prefix for the lock"
            )
        port = self.catalogue.port(service.name, entry.port, overrides)
        urls = (f"{url}{service.probe.path if service.probe else ''}" for url in endpoints(members, port))
        lock: dict[str, Any] = {}
        if locked and use:
            lock = etcd_login.access(service, self.catalogue, self.inventory, self.read)
            lock["prefix"] = f"{use.prefixes[0]}guard/"
        return [
            {
                **({"kind": service.name, "hooks": service.hooks} if service.hooks else {"kind": "replicas"}),
                "name": self.variables["inventory_hostname"],
                "controller": controller.name(),
                "members": dict(zip((host["name"] for host in members), urls, strict=True)),
                "access": etcd_login.client_files(service),
                "program": self.get_option("program"),
                **({"lock": lock} if lock else {}),
            }
        ]
